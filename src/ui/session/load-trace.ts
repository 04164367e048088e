/** Brings a dropped span of the trace back, for a lesson that is resumed or for an export. */
import { LIMITS } from '../../base/limits.ts';
import type { PlayerHost } from './player-host.ts';

const STRIDE_IN_US = 5_000_000;

function openAt(session: PlayerHost, atUs: number): Promise<void> {
  return new Promise((resolve) => {
    session.ask({ kind: 'open-at', atUs }, (update) => {
      const isOver = update.kind === 'started' || (update.kind === 'trace' && update.openedAtUs === atUs);
      if (isOver) resolve();
      return isOver;
    });
  });
}

/**
 * Resolves when the trace covers the span, or as much of it as the page can hold. By default, the span is
 * everything up to the playhead.
 */
export async function loadTrace(
  session: PlayerHost,
  { fromUs, toUs } = { fromUs: 0, toUs: Math.floor(session.playhead.us) },
  signal?: AbortSignal,
): Promise<void> {
  const { trace, playhead } = session;
  if (trace.startUs <= fromUs && trace.frontierUs >= toUs) return;
  const { branch } = trace;
  const us = Math.floor(playhead.us);
  playhead.pause();
  await openAt(session, fromUs);
  const isWanted = () => trace.branch === branch && signal?.aborted !== true;
  while (isWanted() && trace.frontierUs < toUs && trace.events.length < LIMITS.eventsOnPage)
    await session.waitForFrontier(Math.min(toUs, trace.frontierUs + STRIDE_IN_US));
  // A seek would make the engine run, which may drop the span's beginning again.
  const insideUs = Math.max(trace.startUs, Math.min(us, trace.frontierUs));
  if (trace.branch === branch) playhead.place(insideUs, playhead.playedToUs);
}
