/** Shortens a list of names for a row of the fault impact card. */

/** So many are named; of the rest only the number is told. */
const NAMES_MAX = 4;

/** Names as a row of the blast card takes them: the first few, apart by spaces, and how many there are in all. */
export function summarizeNames(
  what: 'nodes' | 'pods',
  names: readonly string[],
): Readonly<Record<string, string | number>> {
  return { [what]: names.slice(0, NAMES_MAX).join(' '), n: names.length };
}
