/** Advances the simulation until an alert notification for the outage is sent. */
import type { MetricsAnswer } from '../../../../protocol/addons/metrics.ts';
import type { Session } from '../../../session/session.ts';
import { alertDelayOf } from './alert-delay.ts';

const SECOND = 1_000_000;
/** As often as Prometheus looks with the usual settings. */
const STRIDE = 15 * SECOND;
/** Whoever has heard nothing by then has no rule for it. */
const STRIDES_MAX = 20;

/** Null where no Prometheus answers. */
function askAt(session: Session, atUs: number): Promise<MetricsAnswer | null> {
  const question = { atUs, fromUs: atUs, stepInUs: SECOND, queries: [] };
  return new Promise((answer) => {
    let id = 0;
    id = session.ask({ kind: 'ask-prometheus', question }, (update) => {
      const isLost = update.kind === 'started' || update.kind === 'broken';
      if (!isLost && (update.kind !== 'metrics' || update.id !== id)) return false;
      answer(update.kind === 'metrics' ? update.answer : null);
      return true;
    });
  });
}

/** Lets time pass until somebody is told of what broke, a stride at a time. It ends when the reader moves the playhead, or nobody can notice. */
export async function runUntilNotified(session: Session, sinceUs: number): Promise<void> {
  const { playhead } = session;
  playhead.pause();
  for (let i = 0; i < STRIDES_MAX; i += 1) {
    const atUs = Math.floor(playhead.us);
    const answer = await askAt(session, atUs);
    if (answer === null || playhead.playing || Math.floor(playhead.us) !== atUs) return;
    const toldAtUs = alertDelayOf(answer, sinceUs, () => undefined)?.toldAtUs ?? Number.POSITIVE_INFINITY;
    if (toldAtUs <= atUs) return;
    const nextUs = Math.ceil(Math.min(toldAtUs, atUs + STRIDE));
    await session.waitForFrontier(nextUs);
    if (playhead.playing || Math.floor(playhead.us) !== atUs) return;
    playhead.seek(nextUs);
  }
}
