/** How much a slow component or link delays things. */
import { isOnLink } from '../../../protocol/fault.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from './health.ts';
import { partsWith } from './roles.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Incident } from './incident.ts';
import type { Meter } from './view.ts';

const USUAL_IN_US = 20 * SECOND_IN_US;

interface Latency {
  readonly usual: number;
  readonly now: number;
}

/** The mean time of the Lease renewals that pass the fault, because these writes go on all the time. */
export function latencyOf({ trace, action, endUs, fault, role, parts }: Incident): Latency | undefined {
  const health = new Health(trace, action.atUs);
  const isHit = (server: PartId) => parts.includes(server) || parts.includes(health.memberOf(server));
  // A slow follower delays only the clients of the kube-apiserver that uses it.
  const isLocal =
    fault.kind === 'slow' &&
    !(role === 'etcd' && health.leads(fault.part)) &&
    partsWith(trace, 'apiserver').some(isHit);
  const passes = ({ from, to }: HopEvent) => {
    if (isLocal) return isHit(health.serverOf(from) ?? to);
    return role === 'etcd' || ('a' in fault && isOnLink(fault, from, to));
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
  return usual > 0 && now > 0 ? { usual: Math.round(usual), now: Math.round(now) } : undefined;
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
        },
      ]
    : [cause];
}
