import type { Session } from '../../ui/session/session.ts';
import { embedSteps } from './embed-steps.ts';

/** The latest search of a session: an older one gives up. */
const latest = new WeakMap<Session, symbol>();

/** Goes to the n-th thing that is told. What has not happened yet is done and computed on the way; a story that is shorter ends at its end. */
export async function goToStep(session: Session, number: number): Promise<void> {
  const { playhead, placeSignal } = session;
  const mine = Symbol(String(number));
  latest.set(session, mine);
  while (latest.get(session) === mine && !placeSignal.aborted) {
    const storySteps = embedSteps(session);
    const goal = storySteps[number - 1] ?? storySteps.at(-1);
    playhead.pause();
    if (goal !== undefined) playhead.seek(goal.standUs);
    const isComplete = session.state.replay !== null || storySteps.at(-1)?.ending === 'done';
    if (storySteps.length >= number || isComplete) return;
    const more = moreThan(session, storySteps.length);
    playhead.step(1, 'storyStep');
    // oxlint-disable-next-line no-await-in-loop -- a lesson does its next act when the last thing was told
    if (!(await more)) return;
  }
}

/** Resolves when more is told than so many beats, or false when it was looked for in vain. */
function moreThan(session: Session, count: number): Promise<boolean> {
  return new Promise((done) => {
    const isVain = () => session.state.banners.some(({ id }) => id === 'search' || id === 'stalled');
    const look = () => {
      const isMore = embedSteps(session).length > count;
      if (!isMore && !isVain()) return;
      for (const stop of stops) stop();
      done(isMore);
    };
    const stops = [session.trace.subscribe(look), session.store.subscribe(look)];
  });
}
