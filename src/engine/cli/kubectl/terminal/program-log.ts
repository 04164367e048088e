/** Keeps what a session's programs have reported, until an event of the trace takes it to the page. */
import type { ProgramCall, ProgramUpdate, RequestReport } from '../../../../protocol/program-call.ts';
import { changeSession, type Draft, sessionOf } from './draft.ts';
import type { Job, ProgramLog } from './state.ts';

const CALLS_MAX = 60;
const ITEMS_MAX = 24;
const LETTERS_MAX = 400;

export const NO_PROGRAMS: ProgramLog = { prompt: 0, lastId: 0, calls: new Map(), unreported: new Set() };

const clipped = (text: string): string => text.slice(0, LETTERS_MAX);

const withClippedTexts = <Value extends object>(value: Value): Value =>
  Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, typeof one === 'string' ? clipped(one) : one]),
  ) as Value;

function updated(call: ProgramCall, { args, flags, scope, results, ...rest }: ProgramUpdate): ProgramCall {
  const all = results && [...call.results, ...results.slice(0, ITEMS_MAX).map(withClippedTexts)];
  const distinct = all && new Map(all.map((one) => [JSON.stringify(one), one]));
  return {
    ...call,
    ...rest,
    ...(args && { args: args.slice(0, ITEMS_MAX).map(clipped) }),
    ...(flags && { flags: withClippedTexts(flags) }),
    ...(scope && { scope: withClippedTexts(scope) }),
    ...(distinct && { results: [...distinct.values()].slice(0, ITEMS_MAX) }),
  };
}

/** A loop that prints nothing loses its oldest calls, and first those that have ended. */
function dropOldest(calls: Map<number, ProgramCall>, unreported: Set<number>): void {
  const isRunning = ({ exitCode }: ProgramCall) => Number(exitCode === undefined);
  const all = [...calls.values()].toSorted((a, b) => isRunning(a) - isRunning(b));
  for (const { id } of all.slice(0, -CALLS_MAX)) {
    calls.delete(id);
    unreported.delete(id);
  }
}

export function recordPrograms(
  draft: Draft,
  session: string,
  started: readonly ProgramCall[],
  updates: readonly (readonly [id: number, update: ProgramUpdate])[],
): void {
  const { programs } = sessionOf(draft, session);
  const calls = new Map(programs.calls);
  const unreported = new Set(programs.unreported);
  for (const call of started) {
    calls.set(call.id, call);
    unreported.add(call.id);
  }
  for (const [id, update] of updates) {
    const call = calls.get(id);
    if (call === undefined) continue;
    calls.set(id, updated(call, update));
    unreported.add(id);
  }
  if (calls.size > CALLS_MAX) dropOldest(calls, unreported);
  const lastId = started.at(-1)?.id ?? programs.lastId;
  changeSession(draft, session, { programs: { ...programs, lastId, calls, unreported } });
}

export function updateProgram(draft: Draft, { session, program }: Job, update: ProgramUpdate): void {
  recordPrograms(draft, session, [], [[program, update]]);
}

/** For a log event. The calls that have ended are then forgotten. */
export function takeUnreported(draft: Draft, session: string): readonly ProgramCall[] {
  const { programs } = sessionOf(draft, session);
  if (programs.unreported.size === 0) return [];
  const calls = new Map([...programs.calls].filter(([, { exitCode }]) => exitCode === undefined));
  changeSession(draft, session, { programs: { ...programs, calls, unreported: NO_PROGRAMS.unreported } });
  return [...programs.unreported].flatMap((id) => programs.calls.get(id) ?? []);
}

/** A program may never print or exit, so its requests report it too. */
export function requestReportOf(draft: Draft, { session, program }: Job): RequestReport {
  const { calls, unreported } = sessionOf(draft, session).programs;
  return { by: program, calls: [...new Set([...unreported, program])].flatMap((id) => calls.get(id) ?? []) };
}
