/** Removes a lab's setup from what the engine sends, so that no view can give the cause away. */
import { isStudentAction } from '../../../protocol/lab.ts';
import { isLabSession } from '../../../protocol/terminal.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import type { BranchInfo, TraceUpdate, Update } from '../../../protocol/update.ts';

const TERMINAL = 'kubectl';

function isFromSetup(event: TraceEvent, startUs: number): boolean {
  if (event.kind === 'log' && isLabSession(event.source)) return true;
  if (event.atUs >= startUs) return false;
  return event.kind === 'hop' ? event.from === TERMINAL || event.to === TERMINAL : event.part === TERMINAL;
}

/** kubectl's view state has each terminal session's last command. The entry stays, because updates are diffs. */
function blankLabSession(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('id' in value) || !isLabSession(String(value.id)))
    return value;
  const fields = Object.entries(value);
  return Object.fromEntries(
    fields.map(([key, one]) => [key, key !== 'id' && typeof one === 'string' ? '' : one]),
  );
}

/** What happened before the start becomes background, which has no captions, and objects lose their history. */
function traceWithoutSetup(trace: TraceUpdate, startUs: number): TraceUpdate {
  const atStart = new Map(trace.objects.filter(({ atUs }) => atUs < startUs).map((one) => [one.key, one]));
  return {
    ...trace,
    events: trace.events
      .filter((event) => !isFromSetup(event, startUs))
      .map((event) => (event.atUs < startUs && !event.background ? { ...event, background: true } : event)),
    viewStates: trace.viewStates.map((one) =>
      one.part === TERMINAL ? { ...one, json: JSON.stringify(JSON.parse(one.json, blankLabSession)) } : one,
    ),
    objects: trace.objects.filter((one) => one.atUs >= startUs || atStart.get(one.key) === one),
  };
}

export function withoutSetup(update: Update, startUs: number): Update {
  if (update.kind === 'trace') return traceWithoutSetup(update, startUs);
  if (update.kind !== 'told-again' && update.kind !== 'compared') return update;
  return { ...update, trace: traceWithoutSetup(update.trace, startUs) };
}

/** Branches list only the student's actions, so the setup can never be undone. */
export function withStudentJournals(update: Update, startUs: number): Update {
  if (update.kind !== 'branches') return update;
  const branches = update.branches.map((branch): BranchInfo => {
    const journal = branch.journal.filter(({ atUs, action }) => atUs >= startUs && isStudentAction(action));
    return { ...branch, journal, canUndo: branch.canUndo && journal.length > 0 };
  });
  return { ...update, branches };
}
