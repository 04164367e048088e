import type { Action } from '../../../protocol/action.ts';
import { isOpenOnCanvas, viewOf } from '../../session/canvas.ts';
import { offersGestures, runGesture } from '../../session/gesture.ts';
import type { Session } from '../../session/session.ts';

/** Starts a fault or a repair like any gesture, so that Slow motion plays it. */
export function runFault(session: Session, action: Action): Promise<void> {
  const { state } = session;
  // A gesture returns to the present, where the message has already arrived. In a lesson, it opens the terminal.
  const isOfMessage = action.kind === 'fault' && 'hop' in action.fault;
  if (isOfMessage || !offersGestures(state)) return session.act(action);
  // These views show the effect themselves.
  const isInstant = isOpenOnCanvas(state, 'inside') || viewOf(state) === 'architecture';
  return runGesture(session, { action, trigger: 'click', isInstant });
}
