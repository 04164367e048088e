/** Brings back the dropped beginning of the trace, for a lesson that is resumed. */
import type { Session } from './session.ts';

/** Resolves when the trace reaches from the start of the world to the playhead. */
export async function loadWholeTrace(session: Session): Promise<void> {
  const { trace, playhead } = session;
  if (trace.startUs === 0) return;
  const { branch } = trace;
  const us = Math.floor(playhead.us);
  playhead.pause();
  await new Promise<void>((resolve) => {
    session.ask({ kind: 'open-at', atUs: 0 }, (update) => {
      const isOver = update.kind === 'started' || (update.kind === 'trace' && update.openedAtUs === 0);
      if (isOver) resolve();
      return isOver;
    });
  });
  await session.waitForFrontier(us);
  // A seek would make the engine run, and drop the beginning again before the lesson is shown.
  if (trace.branch === branch) playhead.place(us, playhead.playedToUs);
}
