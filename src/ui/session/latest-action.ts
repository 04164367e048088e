/** Finds the latest action in the trace, for a replay to start from. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { bookmarksOf } from '../playback/bookmarks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Replay } from './state.ts';

/** A save in the editor and Ctrl-C belong to the command that was running. */
function continuedBy(trace: TraceWindow, action: NoteEvent): NoteEvent {
  const isTyped = ({ id }: NoteEvent) =>
    trace.effectsOf(id).some((event) => event.kind === 'log' && event.stream === 'prompt');
  if (action.params['editor'] === undefined && action.params['line'] !== '^C') return action;
  return (
    trace.notes.findLast((note) => note.id < action.id && note.code === 'root.action' && isTyped(note)) ??
    action
  );
}

export function latestActionAt(trace: TraceWindow, us: number): NoteEvent | undefined {
  const mark = bookmarksOf(trace).findLast(
    ({ kind, atUs }) => atUs <= us && (kind === 'action' || kind === 'fault'),
  );
  const note = mark && trace.eventById(mark.event);
  return note?.kind === 'note' ? continuedBy(trace, note) : undefined;
}

/** The note of a fault, or the line of a command. Other actions have neither. */
export const promptOf = (trace: TraceWindow, action: NoteEvent): Replay['prompt'] | undefined =>
  action.code === 'root.fault' && action.cause === 0
    ? action
    : trace.effectsOf(action.id).find((event) => event.kind === 'log');

export function latestPromptAt(trace: TraceWindow, us: number): Replay['prompt'] | undefined {
  const action = latestActionAt(trace, us);
  return action && promptOf(trace, action);
}
