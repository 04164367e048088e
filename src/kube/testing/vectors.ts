/** Test support: reads and plays recorded cases. Unlike the rest of the package, it may use Node. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonEqual } from '../json/value.ts';

/** Our own recordings of the real programs. */
export const RECORDED = join(import.meta.dirname, '../../../tests/vectors/recorded');

/** Other projects' files, which stay outside the repository. tests/vectors/README.md says how to get them. */
export const ORACLE = process.env['ORACLE_DIR'] ?? '../shared/oracle';

/** Plays one case against the product's own functions. Undefined: both agree; else what the product answers. */
export type Adapter = (input: never, output: never, id: string) => unknown;

export interface Miss {
  readonly id: string;
  readonly wanted: unknown;
  readonly got: unknown;
}

/** What became of the cases of one file. */
export interface Score {
  readonly total: number;
  readonly misses: readonly Miss[];
}

interface RecordedCase {
  readonly id: string;
  readonly in: unknown;
  readonly out: unknown;
}

/** Whether the reference data has this file or folder. Pass it to `test.runIf`, so that the run reports the skip. */
export const hasOracle = (path: string): boolean => existsSync(`${ORACLE}/${path}`);

export const recordedFile = (path: string): string => readFileSync(join(RECORDED, path), 'utf8');

/** Plays a file of cases, one JSON object a line. A line that is no case, and an adapter that throws, have missed. */
export function playCases(text: string, adapter: Adapter): Score {
  const misses: Miss[] = [];
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  lines.forEach((line, index) => {
    let recorded: RecordedCase = { id: `line ${index + 1}`, in: undefined, out: undefined };
    let got: unknown;
    try {
      recorded = JSON.parse(line) as RecordedCase;
      got = adapter(recorded.in as never, recorded.out as never, recorded.id);
    } catch (error) {
      got = { thrown: String(error instanceof Error ? error.stack : error).slice(0, 400) };
    }
    if (got !== undefined) misses.push({ id: recorded.id, wanted: recorded.out, got });
  });
  return { total: lines.length, misses };
}

/** `mine` where it differs from `wanted`, else undefined. Fields that `leftOut` names are not the product's to answer. */
export function differing(mine: object, wanted: object, leftOut: readonly string[] = []): object | undefined {
  const kept = Object.fromEntries(Object.entries(wanted).filter(([key]) => !leftOut.includes(key)));
  return jsonEqual(mine, kept) ? undefined : mine;
}
