const LETTERS_MAX = 36;

/** A long command loses whole words from its end, so that no flag or name is shown in part. */
export function shortCommand(line: string): string {
  if (line.length <= LETTERS_MAX) return line;
  const start = line.slice(0, LETTERS_MAX - 1);
  return `${start.replace(/\s+\S*$/, '')} …`;
}
