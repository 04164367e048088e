/** How much a slow component or link delays things. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from './health.ts';
import { partsWith } from './roles.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Focus, Incident } from './incident.ts';
import type { Meter } from './view.ts';

const USUAL_IN_US = 20 * SECOND_IN_US;
/** A smaller rise is within the usual variation. */
const NOTICEABLE_FACTOR = 1.3;
const RETRANSMIT_IN_US = 200_000;
const MESSAGES_MAX = 10;

interface Latency {
  readonly usual: number;
  readonly now: number;
  readonly isNoticeable: boolean;
}

/** The mean time of the Lease renewals that pass the fault, because these writes go on all the time. */
export function latencyOf({ trace, action, endUs, fault, role, parts }: Incident): Latency | undefined {
  const health = new Health(trace, action.atUs);
  const servers = partsWith(trace, 'apiserver');
  const isOwn = (member: PartId) =>
    parts.includes(member) && (!health.leads(member) || parts.some((one) => servers.includes(one)));
  const isHit = (server: PartId, us: number) => {
    const member = new Health(trace, us).memberOf(server);
    return servers.some((one) => parts.includes(one))
      ? parts.includes(server) && (role !== 'etcd' || isOwn(member))
      : isOwn(member);
  };
  // A slow follower delays only the clients of a kube-apiserver that uses it.
  const isLocal = (role === 'etcd' || role === 'apiserver') && servers.some((one) => isHit(one, action.atUs));
  const passes = ({ from, to, atUs }: HopEvent) => {
    if (isLocal) return isHit(to, atUs);
    return role === 'etcd' || isOnLink(fault, from, to);
  };
  const meanOf = (fromUs: number, toUs: number) => {
    const times = trace
      .eventsBetween(fromUs, toUs)
      .filter((event) => event.kind === 'hop')
      .filter((hop) => hop.verb === 'PUT' && hop.label.includes('/leases/') && passes(hop))
      .flatMap(({ id, atUs }) => {
        const answer = trace.answerOf(id);
        return answer && answer.atUs <= toUs ? answer.dueAtUs - atUs : [];
      });
    return times.reduce((sum, time) => sum + time, 0) / times.length;
  };
  const [usual, now] = [meanOf(action.atUs - USUAL_IN_US, action.atUs), meanOf(action.atUs, endUs)];
  const isNoticeable = now > usual * NOTICEABLE_FACTOR;
  return usual > 0 && now > 0 ? { usual: Math.round(usual), now: Math.round(now), isNoticeable } : undefined;
}

type HopFate = 'arrived' | 'lost' | 'late';

/** What became of each hop among these events. TCP sends a lost one again, so that is only late. */
export function hopFatesOf(events: readonly TraceEvent[]): (hop: HopEvent) => HopFate {
  const lost = new Set(
    events.flatMap((event) => (event.kind === 'note' && event.code === 'fault.lost' ? event.of : [])),
  );
  return ({ id, atUs, dueAtUs }) =>
    lost.has(id) ? 'lost' : dueAtUs - atUs >= RETRANSMIT_IN_US ? 'late' : 'arrived';
}

/** A typical run of messages on a lossy link. */
export function messagesOf({ trace, action, link }: Focus): readonly HopFate[] {
  const events = trace.eventsBetween(action.atUs, action.atUs + USUAL_IN_US);
  const isOnIt = ({ from, to }: HopEvent) =>
    (from === link?.a && to === link.b) || (from === link?.b && to === link.a && !link.isOneWay);
  const fates = events
    .filter((event) => event.kind === 'hop')
    .filter(isOnIt)
    .map(hopFatesOf(events));
  const [share = 0] = trace
    .faultsAt(action.atUs)
    .flatMap(({ fault }) => (fault.kind === 'loss' ? fault.share : []))
    .slice(-1);
  const runs = fates
    .map((_, i) => fates.slice(i, i + MESSAGES_MAX))
    .filter((run, i) => i === 0 || run.length === MESSAGES_MAX);
  const errorOf = (run: typeof fates) =>
    Math.abs(run.filter((fate) => fate !== 'arrived').length - share * run.length);
  return runs.toSorted((a, b) => errorOf(a) - errorOf(b))[0] ?? [];
}

function causeOf({ fault }: Incident, t: Translate): Meter | undefined {
  if (fault.kind === 'slow')
    return { title: t('replay.fault.slow.meter'), usual: [1, '1×'], now: [fault.factor, `${fault.factor}×`] };
  if (fault.kind === 'loss') {
    const now = [fault.share, `${Math.round(fault.share * 100)}%`] as const;
    return { title: t('replay.fault.loss.meter'), usual: [0, '0%'], now, max: 1 };
  }
  if (fault.kind !== 'delay') return undefined;
  const now = [fault.delayInUs, t('replay.fault.delay.label', { delay: fault.delayInUs })] as const;
  return { title: t('replay.fault.delay.meter'), usual: [0, '0'], now };
}

/** The delayed messages that account for a write's time, if they do. */
function crossingsOf({ fault, link }: Incident, { usual, now }: Latency, t: Translate): readonly string[] {
  if (fault.kind !== 'delay' || link?.isOneWay || Math.abs((now - usual) / fault.delayInUs - 2) > 0.2)
    return [];
  const delay = t('replay.fault.delay.label', { delay: fault.delayInUs });
  return [t('replay.fault.request'), t('replay.fault.response')].map((name) => `${name} ${delay}`);
}

/** The fault's own amount, and its measured effect. */
export function metersOf(incident: Incident, t: Translate): readonly Meter[] {
  const cause = incident.isRepair ? undefined : causeOf(incident, t);
  if (cause === undefined) return [];
  const latency = latencyOf(incident);
  const amountOf = (after: number) => [after, t('replay.fault.after', { after })] as const;
  return latency
    ? [
        cause,
        {
          title: t('replay.fault.latency.meter'),
          usual: amountOf(latency.usual),
          now: amountOf(latency.now),
          parts: crossingsOf(incident, latency, t),
        },
      ]
    : [cause];
}
