/** How the control plane reacts to a fault: elections, the load balancer and Leases. */
import { fact } from '../../../protocol/cited-text.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Translate } from '../../kit/i18n.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { etcdShots } from './etcd-steps.ts';
import { Health } from '../parts/health.ts';
import type { Incident } from './incident.ts';
import { leaseShots } from './lease-steps.ts';
import { hopFlows, hopsOf, isUnanswered } from './observed.ts';
import { nameOf } from './opening.ts';
import { afterOf, isHindrance, turnOf } from './plane-shots.ts';
import { citedTimingOf, type Lane, type Shot } from './view.ts';
import { machineOf, partsWith, roleOf } from '../parts/roles.ts';
import { caption } from './texts.ts';

/** A client whose connection was closed has connected to another kube-apiserver by then. */
const RECONNECT_IN_US = 3 * SECOND_IN_US;

/** One client stands for all whose connection through the load balancer is hit. */
function clientOf(incident: Incident): PartId | undefined {
  const { trace, action, parts, link, endUs, isRepair } = incident;
  if (isRepair || isHindrance(incident) || incident.fault.kind === 'clock-skew') return undefined;
  const [before, health] = [new Health(trace, action.atUs - 1), new Health(trace, endUs)];
  const isOnLink = (part: PartId) => !link || parts.some((end) => end === part || roleOf(end) === 'balancer');
  return (['kubelet', 'scheduler', 'controllers', 'proxy'] as const)
    .flatMap((role) => partsWith(trace, role))
    .find((part) => parts.includes(before.serverOf(part) ?? '') && isOnLink(part) && health.works(part));
}

/** `atUs` is when the client has another kube-apiserver, if it ever does. */
function failoverShots(
  incident: Incident,
  client: PartId,
  lost: PartId,
  atUs: number | undefined,
  t: Translate,
): readonly Shot[] {
  const { trace, action, endUs, fault } = incident;
  const [server, afterInUs] = [
    new Health(trace, atUs ?? endUs).serverOf(client) ?? lost,
    (atUs ?? endUs) - action.atUs,
  ];
  const [old, machine] = [machineOf(trace, endUs, lost), machineOf(trace, endUs, server)];
  const lane = {
    name: t('replay.fault.clientsOf', { machine: old }),
    before: t('replay.fault.connected'),
    wait: t('replay.fault.timeout.wait'),
  };
  const balancerAt = (us: number) => stateOf(partsWith(trace, 'balancer')[0] ?? '', us);
  const former = balancerAt(action.atUs - 1);
  const params = { name: fact(nameOf(incident, client, t), former), old: fact(old, former) };
  const lanes: readonly Lane[] = [
    atUs === undefined
      ? lane
      : { ...lane, end: { afterInUs, text: t('replay.fault.reconnected'), evidence: balancerAt(atUs) } },
  ];
  const isSilent = afterInUs > RECONNECT_IN_US;
  const view = { open: ['apiserver'], lanes: isSilent ? lanes : [] } as const;
  const requestsTo = (to: PartId) =>
    hopsOf(incident, endUs).filter((hop) => hop.from === client && hop.to === to && hop.role === 'request');
  const hungShot = (name: 'hung' | 'stalled', us: number): Shot => {
    const request = requestsTo(lost).findLast((hop) => hop.atUs <= us && isUnanswered(trace, hop, us));
    const fate = fault.kind === 'pause' ? 'late' : 'lost';
    return {
      ...caption(name, 'hung', params),
      atUs: us,
      chapter: 'impact',
      picture: { ...view, flows: hopFlows(request, { verb: t('replay.fault.noAnswer'), turn: 0, fate }) },
    };
  };
  if (atUs === undefined) {
    const sentUs = requestsTo(lost)[0]?.atUs ?? action.atUs;
    return [{ ...hungShot('hung', Math.min(endUs, sentUs + RECONNECT_IN_US)), lanes }];
  }
  const [first] = requestsTo(server);
  const flows = hopFlows(first, { verb: t('replay.fault.reconnect'), turn: 0 });
  // Of all that a lost machine causes, one hung connection does not need two steps.
  const isTopic = isSilent && fault.kind !== 'power-off';
  return [
    ...(isTopic ? [hungShot('stalled', atUs - Math.round(afterInUs / 3))] : []),
    {
      ...caption('balanced', isSilent ? 'silent' : 'balanced', {
        name: params.name,
        machine: fact(machine, balancerAt(atUs)),
        ...citedTimingOf(action, atUs, balancerAt(atUs)),
      }),
      atUs: Math.max(afterOf(incident, afterInUs + SECOND_IN_US / 2), first?.atUs ?? 0),
      chapter: 'takeover',
      picture: { ...view, flows, former: [client, lost] },
      lanes,
    },
  ];
}

function balancerShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, endUs, link } = incident;
  const [client, health] = [clientOf(incident), new Health(trace, endUs)];
  // While no replica can reach etcd, a reconnection helps nobody.
  if (client === undefined || health.outages([]).some(({ need }) => need === 'store')) return [];
  const lost = new Health(trace, action.atUs - 1).serverOf(client) ?? '';
  const atUs = turnOf(incident, (us) => (new Health(trace, us).serverOf(client) ?? lost) !== lost);
  const isSpared = atUs === undefined && health.works(lost) && (!link || health.reaches(client));
  return isSpared ? [] : failoverShots(incident, client, lost, atUs, t);
}

export const planeReactions = (incident: Incident, t: Translate): readonly Shot[] =>
  [etcdShots, balancerShots, leaseShots].flatMap((read) => read(incident, t));
