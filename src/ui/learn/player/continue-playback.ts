/** Continues after a question: plays, or advances one step if reduced motion is on. */
import type { Session } from '../../session/session.ts';

/** On from where the reader was asked: playing, or by a step where nothing shall move. */
export function continuePlayback(session: Session): void {
  if (session.state.reducedMotion) session.playhead.step(1, 'storyStep');
  else session.playhead.play();
}
