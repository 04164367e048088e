/** The user's actions, as the chapters that the player plays. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { PROGRAM_NOTE } from '../../../protocol/external-program.ts';
import { UPLOAD } from '../../../protocol/terminal.ts';
import type { LogEvent, NoteEvent } from '../../../protocol/trace.ts';
import { type Bookmark, bookmarksOf } from '../../playback/bookmarks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** A command's line, or the note of any other action. */
export type Prompt = LogEvent | NoteEvent;

/** The story of one action, or a part of it. */
export interface Chapter {
  readonly prompt: Prompt;
  /** Set if it continues a story: the steps up to this instant have been seen. */
  readonly afterUs?: number;
  /** Steps that begin later are left out. */
  readonly untilUs?: number;
  /** A story that now ends before this instant was ended by a later action, and does not continue. */
  readonly lastsToUs?: number;
  /** It opens paused, at this instant or the nearest step. */
  readonly opensAtUs?: number;
  /** Where a continuation's last step holds. Set once it is known to have steps. */
  readonly resultUs?: number;
}

export const isSameAction = (a: Prompt, b: Prompt): boolean => a.id === b.id && a.atUs === b.atUs;

export const promptOf = (trace: TraceWindow, action: NoteEvent): Prompt =>
  trace
    .effectsOf(action.id)
    .find((event): event is LogEvent => event.kind === 'log' && event.stream === 'prompt') ?? action;

/** A save, a download and Ctrl-C continue a command, and a real controller's writes are not the user's. */
const beginsChapter = ({ cause, code, params }: NoteEvent): boolean =>
  cause === 0 && code !== PROGRAM_NOTE.write && params['editor'] === undefined && params['line'] !== '^C';

const isWrite = (trace: TraceWindow, { id }: NoteEvent): boolean =>
  trace.effectsOf(id).some((event) => event.kind === 'hop' && event.verb !== 'GET');

/** One run of a real kubectl sends several requests. Its chapters are its writes, or else its last read. */
function withoutPreliminaryReads(trace: TraceWindow, actions: readonly NoteEvent[]): readonly NoteEvent[] {
  const lastOfRun = new Map(actions.map((action) => [action.params['run'], action]));
  const writes = new Set(actions.filter((action) => 'run' in action.params && isWrite(trace, action)));
  const writingRuns = new Set([...writes].map(({ params }) => params['run']));
  return actions.filter((action) => {
    const { run } = action.params;
    return (
      run === undefined || writes.has(action) || (!writingRuns.has(run) && lastOfRun.get(run) === action)
    );
  });
}

const isRepair = ({ code, params }: NoteEvent): boolean => code === 'root.fault' && 'healed' in params;

/** Heal all has a note for each fault, and the story of the first covers them all. */
const withoutFurtherRepairs = (actions: readonly NoteEvent[]): readonly NoteEvent[] =>
  actions.filter((action, i) => {
    const before = actions[i - 1];
    return !(before?.atUs === action.atUs && isRepair(before) && isRepair(action));
  });

const readerOf = memoizeByIdentity((trace: TraceWindow) =>
  memoizeByIdentity((marks: readonly Bookmark[]): readonly Prompt[] => {
    const notes = marks
      .filter(({ kind }) => kind === 'action' || kind === 'fault')
      .map(({ event }) => trace.eventById(event))
      .filter((event): event is NoteEvent => event?.kind === 'note' && beginsChapter(event));
    return withoutPreliminaryReads(trace, withoutFurtherRepairs(notes))
      .map((action) => promptOf(trace, action))
      .filter((prompt) => prompt.kind !== 'log' || prompt.source !== UPLOAD);
  }),
);

/** Oldest first. */
export const promptsIn = (trace: TraceWindow): readonly Prompt[] => readerOf(trace)(bookmarksOf(trace));

export const latestPromptAt = (trace: TraceWindow, us: number): Prompt | undefined =>
  promptsIn(trace).findLast(({ atUs }) => atUs <= us);

/** Undefined if the trace no longer has the action. */
export function actionOf(trace: TraceWindow, prompt: Prompt): NoteEvent | undefined {
  const action =
    trace.eventById(prompt.id)?.atUs === prompt.atUs ? trace.causesOf(prompt.id).at(-1) : undefined;
  return action?.kind === 'note' ? action : undefined;
}
