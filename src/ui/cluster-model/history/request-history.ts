/** The requests from outside, as a lane: when they all succeed, and when some fail. */
import { clientsAt } from '../../trace/traffic/responses.ts';
import { requestsBetween } from '../../trace/traffic/sent-requests.ts';
import type { Lane, Reading, Span } from './strip.ts';

const RECOVERED_AFTER = 15;

/** Undefined unless clients are sending. Failures count from `faultUs`, at the time at which each request was sent. */
export function requestLane({ trace, us, t }: Reading, startUs: number, faultUs: number): Lane | undefined {
  if (!clientsAt(trace, us)?.perSecond) return undefined;
  const sent = requestsBetween(trace, faultUs, us);
  const lost = sent.filter(({ isLost }) => isLost);
  const served = (fromUs: number, toUs: number): Span => ({
    kind: 'run',
    fromUs,
    toUs,
    colour: 'var(--st-ready)',
    texts: [t('stage.time.allSucceed'), 'OK'],
  });
  const [name, fromUs] = [t('stage.time.requests'), Math.max(startUs, trace.traffic.sinceUs(us))];
  const [first, last] = [lost[0], lost.at(-1)];
  if (!first || !last) return { name, ticks: [], spans: [served(fromUs, us)] };
  // A few successes in a row can be chance.
  const isOver = sent.length - sent.indexOf(last) > RECOVERED_AFTER;
  const toUs = isOver ? last.atUs : us;
  const params = {
    count: lost.length,
    all: sent.filter(({ atUs }) => atUs >= first.atUs && atUs <= toUs).length,
  };
  const failing: Span = {
    kind: 'gap',
    fromUs: first.atUs,
    toUs,
    texts: [t('stage.time.failOf', params), t('stage.time.fail', params), String(lost.length)],
  };
  return {
    name,
    ticks: [],
    spans: [served(fromUs, first.atUs), failing, ...(isOver ? [served(toUs, us)] : [])],
  };
}
