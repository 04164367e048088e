/** Opens a Pod's path, with its scheduling decision. */
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { without, withOverlay } from './canvas.ts';
import type { Session } from './session.ts';

function openPath(session: Session, pod: string, us: number | undefined): void {
  const { playhead, state } = session;
  session.set({ canvas: withOverlay(without(state.canvas, 'inside'), { kind: 'decision', pod }) });
  // A lesson decides itself where the playhead is.
  if (us === undefined || state.place.kind === 'lesson') return;
  playhead.pause();
  playhead.seek(us);
}

/** `pod` is an object key. Of several attempts, it opens the last one that has begun at the playhead. */
export function openDecision(session: Session, pod: string): void {
  const cycles = schedulingCyclesOf(session.trace, pod);
  const cycle = cycles.findLast(({ decision }) => decision.startedAtUs <= session.playhead.us) ?? cycles[0];
  openPath(session, pod, cycle?.decision.startedAtUs);
}

/** Opens the path at the request that created the Pod. */
export function followPod(session: Session, pod: string): void {
  const { trace, playhead } = session;
  const created = trace.events.findLast(
    (event) =>
      event.kind === 'object' && event.key === pod && event.verb === 'ADDED' && event.atUs <= playhead.us,
  );
  if (created === undefined) return openDecision(session, pod);
  const request = trace.causesOf(created.id).find((event) => event.kind === 'hop' && event.wire === 'http');
  session.select(null);
  openPath(session, pod, Math.max(trace.startUs, (request ?? created).atUs - 1));
}
