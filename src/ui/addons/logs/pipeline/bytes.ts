const UNITS = ['B', 'kB', 'MB', 'GB'] as const;

/** `712 B`, `1.4 kB`: sizes of files from a line to all that a node keeps. */
export function bytesText(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value >= 1000 && unit < UNITS.length - 1) {
    value /= 1000;
    unit += 1;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${UNITS[unit]}`;
}
