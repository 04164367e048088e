/** How much a slow component or link delays things. */
import { fact, type Fact } from '../../../protocol/cited-text.ts';
import { allOf, type Cited, observed, observedAll } from '../../../protocol/evidence.ts';
import { ANYONE, isOnLink } from '../../../protocol/fault.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { Health } from '../parts/health.ts';
import { hopsOf } from './observed.ts';
import { partsWith } from '../parts/roles.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Focus, Incident } from './incident.ts';
import type { Meter } from './view.ts';

const USUAL_IN_US = 20 * SECOND_IN_US;
/** A smaller rise is within the usual variation. */
const NOTICEABLE_FACTOR = 1.3;
const RETRANSMIT_IN_US = 200_000;

export interface Latency extends Cited {
  readonly usual: Fact<number>;
  readonly now: Fact<number>;
  readonly isNoticeable: boolean;
  /** When the last measured write has been answered. */
  readonly atUs: number;
  /** The measured write whose time is closest to the mean. */
  readonly typical: HopEvent;
}

export interface RoundTrip {
  readonly request: HopEvent;
  readonly answer: HopEvent;
}

/** Lease renewals go on all the time, so they measure a path without a request of ours. */
export const renewalsOf = (trace: TraceWindow, fromUs: number, toUs: number): readonly RoundTrip[] =>
  trace
    .eventsBetween(fromUs, toUs)
    .filter(isApiRequest)
    .filter(({ verb, subject, from, to }) => verb === 'PUT' && subject.startsWith('leases.') && from !== to)
    .flatMap((request) => {
      const answer = trace.answerOf(request.id);
      return answer && answer.atUs <= toUs ? { request, answer } : [];
    });

const timeOf = ({ request, answer }: RoundTrip): number => answer.dueAtUs - request.atUs;

const meanOf = (trips: readonly RoundTrip[]): number =>
  Math.round(trips.reduce((sum, trip) => sum + timeOf(trip), 0) / trips.length);

/** Undefined unless there are round trips before the fault and since. */
export function compareTrips(before: readonly RoundTrip[], since: readonly RoundTrip[]): Latency | undefined {
  const usual = meanOf(before);
  const now = meanOf(since);
  const [typical] = since.toSorted((a, b) => Math.abs(timeOf(a) - now) - Math.abs(timeOf(b) - now));
  const earlier = observedAll(before.map(({ request }) => request));
  const later = observedAll(since.map(({ request }) => request));
  if (!typical || !earlier || !later) return undefined;
  return {
    usual: fact(usual, earlier),
    now: fact(now, later),
    isNoticeable: now > usual * NOTICEABLE_FACTOR,
    atUs: Math.max(...since.map(({ answer }) => answer.atUs)),
    typical: typical.request,
    evidence: allOf(earlier, later),
  };
}

/** The mean time of the Lease renewals that pass the fault. */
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
  const tripsOf = (fromUs: number, toUs: number) =>
    renewalsOf(trace, fromUs, toUs).filter(({ request }) => passes(request));
  return compareTrips(tripsOf(action.atUs - USUAL_IN_US, action.atUs), tripsOf(action.atUs, endUs));
}

export interface Transit {
  readonly hop: HopEvent;
  /** TCP sends a lost message again, so that is only late. */
  readonly fate: 'arrived' | 'lost' | 'late';
}

/** The messages on the fault's link whose fate is known at `us`. */
export function transitsOf(focus: Focus, us: number): readonly Transit[] {
  const { trace, link } = focus;
  const lost = new Set(trace.notes.flatMap(({ code, of }) => (code === 'fault.lost' ? of : [])));
  const joins = (a: PartId, b: PartId) =>
    (link?.a === a || link?.a === ANYONE) && (link.b === b || link.b === ANYONE);
  return hopsOf(focus, us)
    .filter(
      ({ from, to, dueAtUs }) => dueAtUs <= us && (joins(from, to) || (joins(to, from) && !link?.isOneWay)),
    )
    .map((hop) => {
      const isLate = hop.dueAtUs - hop.atUs >= RETRANSMIT_IN_US;
      return { hop, fate: lost.has(hop.id) ? 'lost' : isLate ? 'late' : 'arrived' };
    });
}

function causeOf({ fault, action }: Incident, t: Translate): Meter | undefined {
  const evidence = observed(action);
  if (fault.kind === 'slow') {
    const now = [fault.factor, `${fault.factor}×`] as const;
    return { title: t('replay.fault.slow.meter'), usual: [1, '1×'], now, evidence };
  }
  if (fault.kind === 'loss') {
    const now = [fault.share, `${Math.round(fault.share * 100)}%`] as const;
    return { title: t('replay.fault.loss.meter'), usual: [0, '0%'], now, max: 1, evidence };
  }
  if (fault.kind !== 'delay') return undefined;
  const now = [fault.delayInUs, t('replay.fault.delay.label', { delay: fault.delayInUs })] as const;
  return { title: t('replay.fault.delay.meter'), usual: [0, '0'], now, evidence };
}

/** The delayed messages that account for a write's time, if they do. */
function crossingsOf({ fault, link }: Incident, { usual, now }: Latency, t: Translate): readonly string[] {
  const extraInUs = now.value - usual.value;
  if (fault.kind !== 'delay' || link?.isOneWay || Math.abs(extraInUs / fault.delayInUs - 2) > 0.2) return [];
  const delay = t('replay.fault.delay.label', { delay: fault.delayInUs });
  return [t('replay.fault.request'), t('replay.fault.response')].map((name) => `${name} ${delay}`);
}

/** The fault's own amount, and its effect once that has been measured. */
export function metersOf(incident: Incident, t: Translate): (us: number) => readonly Meter[] {
  const cause = incident.isRepair ? undefined : causeOf(incident, t);
  const latency = cause && latencyOf(incident);
  if (!cause || !latency) return () => (cause ? [cause] : []);
  const amountOf = (after: number) => [after, t('replay.fault.after', { after })] as const;
  const effect: Meter = {
    title: t('replay.fault.latency.meter'),
    usual: amountOf(latency.usual.value),
    now: amountOf(latency.now.value),
    parts: crossingsOf(incident, latency, t),
    evidence: latency.evidence,
  };
  return (us) => (us < latency.atUs ? [cause] : [cause, effect]);
}
