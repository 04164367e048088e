/** Finds out which program has printed each part of a line's output, and which program's requests it comes from. */
import type { LogEvent } from '../../../protocol/trace.ts';
import type { Run } from './runs.ts';

export interface Printed extends LogEvent {
  /** The id of the program that printed it, or 0. */
  readonly by?: number;
  /** That program has succeeded, so nothing on its stderr is an error. */
  readonly isHarmless?: boolean;
  /** That program is kubectl with -v. */
  readonly isVerbose?: boolean;
  /** It does not come from the program that sent the requests. */
  readonly isFromStage?: boolean;
}

const logsRequests = (run: Run | undefined): boolean =>
  run !== undefined && run.command.startsWith('kubectl') && 'v' in run.flags;

/** One event for each program's share of the text. */
export function piecesOf(event: LogEvent, runs: ReadonlyMap<number, Run>): readonly Printed[] {
  const { pieces = [] } = event.programs ?? {};
  let start = 0;
  const printed = pieces.map(({ by, length }): Printed => {
    const text = event.text.slice(start, start + length);
    start += length;
    const isHarmless = runs.get(by)?.exitCode === 0;
    const isVerbose = logsRequests(runs.get(by));
    return { ...event, text: pieces.length > 1 ? text.replace(/\n$/, '') : text, by, isHarmless, isVerbose };
  });
  return printed.length > 0 ? printed : [event];
}

/** The programs whose output a program prints or processes, the latest first. */
function suppliersOf({ id, stdin }: Run, runs: readonly Run[]): readonly Run[] {
  return runs
    .filter(({ stdout }) =>
      stdout.to === 'caller' ? stdout.id === id : stdout.to === 'pipe' && stdout.pipe === stdin,
    )
    .toReversed();
}

/**
 * Returns a function that lists the senders whose results a program's output may show, the nearest first. `senders`
 * are the ids of the programs that have sent something.
 */
export function sendersBehind(
  runs: readonly Run[],
  senders: ReadonlySet<number>,
): (id: number) => readonly number[] {
  const byId = new Map(runs.map((run) => [run.id, run]));
  const known = new Map<number, readonly number[]>();
  const find = (id: number): readonly number[] => {
    if (senders.has(id)) return [id];
    const run = byId.get(id);
    if (run !== undefined && !known.has(id)) {
      known.set(id, []);
      known.set(id, [...new Set(suppliersOf(run, runs).flatMap((one) => find(one.id)))]);
    }
    return known.get(id) ?? [];
  };
  return find;
}
