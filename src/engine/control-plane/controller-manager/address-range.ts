/** The next of `count` places that is free: from `next` on, and then from the beginning. */
export function nextFree(
  next: number,
  count: number,
  isTaken: (place: number) => boolean,
): number | undefined {
  for (let i = 0; i < count; i += 1) {
    const place = (next + i) % count;
    if (!isTaken(place)) return place;
  }
  return undefined;
}
