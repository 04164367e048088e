/** Runs an action at a given time with playback paused, so that the result is the same everywhere. */
import type { Action } from '../../protocol/action.ts';
import { whenEngineIdle } from './engine-idle.ts';
import { runDirectly, type RunStep } from './places/loader.ts';
import type { Session } from './session.ts';

/** Leaves the playhead paused at `us`. */
export async function runActionAt(
  session: Session,
  us: number,
  action: Action,
  run: RunStep = runDirectly,
): Promise<void> {
  await run(() => session.waitForFrontier(us));
  session.playhead.pause();
  session.playhead.seek(us);
  await run(() => session.actAsIs(action));
  session.playhead.pause();
  await run(() => whenEngineIdle(session));
}
