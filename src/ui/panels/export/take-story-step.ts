/** Steps through a run on behalf of an export. */
import { storyStepAt } from '../../narration/story-step.ts';
import type { Session } from '../../session/session.ts';

const POLL_IN_MS = 50;
const TIMEOUT_IN_MS = 60_000;

/** Goes to the next story step and waits until it is shown. Returns false if none comes. */
export async function takeStoryStep(session: Session, signal: AbortSignal): Promise<boolean> {
  if (signal.aborted) return false;
  const { playhead } = session;
  const currentUs = () => storyStepAt(session.storySteps, playhead.us)?.atUs ?? -1;
  const beforeUs = currentUs();
  playhead.step(1, 'storyStep');
  const untilMs = performance.now() + TIMEOUT_IN_MS;
  while (currentUs() <= beforeUs && !signal.aborted && performance.now() < untilMs)
    await new Promise((done) => {
      setTimeout(done, POLL_IN_MS);
    });
  playhead.finishMotion();
  return currentUs() > beforeUs;
}
