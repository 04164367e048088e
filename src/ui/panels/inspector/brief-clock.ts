/** Seconds to one decimal: `38`, `48.4`. A source's own page has the exact time. */
export const briefClock = (us: number): string => String(Math.round(us / 100_000) / 10);
