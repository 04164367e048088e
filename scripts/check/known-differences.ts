/** Compares the results of a conformance run with the list of known differences. */

/** One comparison with a recording, as a judge reports it. A story has `what`, and an HTTP case has `file`. */
export interface Row {
  readonly what?: 'step' | 'object' | 'event';
  readonly story?: string;
  readonly file?: string;
  readonly name: string;
  readonly equal: boolean;
  readonly ours: string;
  readonly theirs: string;
}

/** Reasons, by the key of a row. */
type Reasons = Readonly<Record<string, string>>;

export interface KnownDifferences {
  /** These always differ. */
  readonly differences: Reasons;
  /** These may differ, because real clients race with the controllers. */
  readonly racy: Reasons;
}

export function keyOf({ story, file, what, name }: Row): string {
  const folder = story === undefined ? `http/${file}` : `stories/${story}`;
  return what === 'object' || what === 'event' ? `${folder}: ${what} ${name}` : `${folder}: ${name}`;
}

export const fileOf = (key: string): string => key.slice(0, key.indexOf(':'));

export const newDifferences = (rows: readonly Row[], known: KnownDifferences): readonly Row[] =>
  rows.filter((row) => !row.equal && !(keyOf(row) in known.differences || keyOf(row) in known.racy));

/** What disagrees with the list, in the files that ran. Each line starts with a key. */
export function conformanceProblems(rows: readonly Row[], known: KnownDifferences): readonly string[] {
  const ran = new Set(rows.map((row) => fileOf(keyOf(row))));
  const differing = new Set(rows.filter((row) => !row.equal).map(keyOf));
  const fixed = Object.keys(known.differences).filter((key) => ran.has(fileOf(key)) && !differing.has(key));
  return [
    ...newDifferences(rows, known).map((row) => `${keyOf(row)} differs from the recording`),
    ...fixed.map((key) => `${key} no longer differs; remove it from known-differences.yaml`),
  ];
}
