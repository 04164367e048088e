/** Has the engine compute ahead of the playhead until something is found in the trace. */
import type { PlayerHost } from './player-host.ts';

const FIRST_SPAN_IN_US = 1_000_000;
/** Short runs keep the engine responsive, and little is wasted when the user acts. */
const SPAN_MAX_IN_US = 10_000_000;
const EVENTS_PER_RUN = 1_000;
/** Under heavy traffic, this limit is reached long before the time limit. */
const EVENTS_AHEAD_MAX = 100_000;

/**
 * Resolves to false if the engine has failed. `waitForFrontier` is not used, because after an action it would
 * compute all the way to its target again, and delay the command's output.
 */
function runOnce(session: PlayerHost, untilUs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const id = session.ask({ kind: 'run', untilUs, eventsMax: EVENTS_PER_RUN }, (update) => {
      const isOwn = 'id' in update && update.id === id;
      const isOver = isOwn || update.kind === 'started' || update.kind === 'broken';
      if (isOver) resolve(update.kind === 'frontier');
      return isOver;
    });
  });
}

/**
 * Resolves when `isDone` holds, or the trace reaches `untilUs` or its size limit. The result is false if an
 * action, an undo or a branch switch has changed the future in the meantime.
 */
export async function lookAhead(
  session: PlayerHost,
  untilUs: number,
  isDone: () => boolean,
): Promise<boolean> {
  const { trace, playhead } = session;
  const { cuts } = trace;
  const isValid = () => trace.cuts === cuts && !playhead.isActing;
  const hasRoom = () => trace.events.length - trace.eventCount(playhead.playedToUs) < EVENTS_AHEAD_MAX;
  let spanInUs = FIRST_SPAN_IN_US;
  while (isValid() && !isDone() && trace.frontierUs < untilUs && hasRoom()) {
    if (!(await runOnce(session, Math.min(Math.ceil(untilUs), trace.frontierUs + spanInUs)))) return false;
    spanInUs = Math.min(SPAN_MAX_IN_US, spanInUs * 2);
  }
  return isValid();
}
