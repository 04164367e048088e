import type { EventId } from '../../protocol/ids.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from './trace-window.ts';

/** The notes up to the next prompt whose `param` names a command's terminal. Saves and downloads have `editor`. */
export function notesOfCommand(
  trace: TraceWindow,
  root: EventId,
  param: 'terminal' | 'editor',
): readonly NoteEvent[] {
  const own = trace.effectsOf(root).find((event) => event.kind === 'log');
  if (own === undefined) return [];
  const next = trace
    .logsOf(own.source, trace.frontierUs)
    .find(({ id, stream }) => stream === 'prompt' && id > own.id);
  return trace.notes.filter(
    ({ id, params }) => params[param] === own.source && id > own.id && (next === undefined || id < next.id),
  );
}
