/** Opens a controller's X-ray, which also gives the player its steps. */
import { withInside, without } from '../../../../session/canvas.ts';
import type { Session } from '../../../../session/session.ts';
import { controllerPartAt } from '../../../../trace/js-controller.ts';
import type { TraceWindow } from '../../../../trace/trace-window.ts';
import { controllerSteps } from './steps.ts';

export function openController(session: Session, name: string): void {
  const part = controllerPartAt(session.trace, name, session.playhead.us);
  const { canvas } = session.state;
  const opened =
    part === undefined ? without(canvas, 'inside') : withInside(canvas, { part, view: '', about: '' });
  session.set({ canvas: without(opened, 'decision'), selection: null });
}

/** Pauses at the first step from `fromUs` on. With `playsOn`, it plays from there. */
export function stepThrough(session: Session, name: string, fromUs: number, { playsOn = false } = {}): void {
  const first = controllerSteps(session.trace, name).find(({ standUs }) => standUs >= fromUs);
  session.player.rewind();
  session.playhead.pause();
  session.playhead.seek(first?.standUs ?? fromUs);
  openController(session, name);
  session.player.follow();
  if (!playsOn) return;
  // The notice about a replay's new branch would cover the requests.
  session.unsay('branch');
  if (!session.state.reducedMotion) session.playhead.play();
}

/** When the cause of the latest reconcile happened. One change usually leads to several reconciles, and the last finds nothing to do. */
export function lastChangeUs(trace: TraceWindow, name: string, us: number): number {
  const queued = trace.notes.findLast(
    ({ code, part, atUs }) => code === 'js-controller.queued' && atUs <= us && part.split('/')[3] === name,
  );
  return trace.causesOf(queued?.id ?? 0).at(-1)?.atUs ?? us;
}
