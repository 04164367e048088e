/** Finds the latest action in the trace. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { bookmarksOf } from '../playback/bookmarks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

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
