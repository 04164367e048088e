/** A command that ends a container's main process, such as `kill 1`, has the same effects as a crash of that process. */
import type { NoteEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type Incident, incidentOf } from './incident.ts';
import { podKeyOf } from '../parts/roles.ts';

/** Undefined unless a program that the action has run in a container ends that container by `untilUs`. */
export function killedProcessOf(
  trace: TraceWindow,
  action: NoteEvent,
  untilUs: number,
): Incident | undefined {
  const exit = trace.notes.find(
    ({ code, part, atUs, cause, id }) =>
      code === 'part.left' &&
      atUs >= action.atUs &&
      atUs <= untilUs &&
      podKeyOf(part) !== undefined &&
      trace.hopById(cause)?.verb === 'ExecSync' &&
      trace.causesOf(id).at(-1)?.id === action.id,
  );
  return exit && incidentOf(trace, { ...exit, params: { fault: 'restart', part: exit.part } });
}
