/** How the control plane reacts to a fault: elections, failovers and Leases. */
import type { PartId } from '../../../protocol/ids.ts';
import type { NoteEvent, PhaseEvent } from '../../../protocol/trace.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { APISERVER, KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Direction, showForm } from '../../narration/direction.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from './health.ts';
import type { Incident } from './incident.ts';
import { nameOf } from './opening.ts';
import { cardOf, machineOf, partsWith, roleOf, shortNameOf } from './roles.ts';
import { caption } from './texts.ts';
import type { Shot, Trail } from './view.ts';

/** Long enough for a few Lease renewals to reach etcd's log. */
const LOG_IN_US = 3 * SECOND_IN_US;
/** By then, the clients of a lost kube-apiserver have connected to another. */
const RECONNECT_IN_US = 3 * SECOND_IN_US;
/** Before the write with which a standby takes a Lease. */
const EXPIRED_IN_US = 200_000;

/** When `test` became true, to a millisecond. Undefined if it is false at the end. */
function turnOf({ action, endUs }: Incident, test: (us: number) => boolean): number | undefined {
  if (!test(endUs)) return undefined;
  let [low, high] = [action.atUs, endUs];
  while (high - low > 1000) {
    const middle = Math.floor((low + high) / 2);
    [low, high] = test(middle) ? [low, middle] : [middle, high];
  }
  return high;
}

const isWithin = ({ action, endUs }: Incident, { atUs }: PhaseEvent | NoteEvent): boolean =>
  atUs >= action.atUs && atUs <= endUs;

function showRaft({ link }: Incident, ...keys: readonly string[]): Direction {
  const subjects = link ? [[link.a, link.b].toSorted().join('~')] : [];
  return showForm('raft', '', { keys, subjects });
}

function electionShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action } = incident;
  const roles = partsWith(trace, 'etcd')
    .flatMap((member) => trace.phasesOf(member))
    .filter((phase) => phase.chart === 'raft-role' && isWithin(incident, phase))
    .toSorted((a, b) => a.id - b.id);
  const won = roles.find(({ to }) => to === 'Leader');
  if (won === undefined) return [];
  const timeout = roles.findLast(
    ({ id, part, to }) => id < won.id && part === won.part && to === 'PreCandidate',
  );
  const params = { name: won.part, after: (timeout ?? won).atUs - action.atUs };
  const elected: Shot = {
    ...caption('elected', timeout || incident.isRepair ? 'elected' : 'handover', params),
    atUs: won.atUs,
    chapter: 'takeover',
    picture: showRaft(incident, 'votes', 'timers'),
    milestone: t('replay.fault.leads', params),
  };
  if (timeout === undefined) return [elected];
  const picture = showRaft(incident, 'timers');
  return [
    { ...caption('timeout', 'timeout', params), atUs: timeout.atUs, chapter: 'detection', picture },
    elected,
  ];
}

function hitsRaft({ trace, fault, link, parts, endUs }: Incident): boolean {
  const members = partsWith(trace, 'etcd');
  const isMember = (part: PartId) => members.includes(part);
  const isHit = link ? isMember(link.a) && isMember(link.b) : parts.some(isMember);
  // If no kube-apiserver is left, nothing writes, and the quorum is beside the point.
  const hasApi = new Health(trace, endUs).outages([]).every(({ need }) => need !== 'api');
  return isHit && hasApi && members.length > 1 && fault.kind !== 'clock-skew';
}

function raftShots(incident: Incident, t: Translate): readonly Shot[] {
  if (!hitsRaft(incident)) return [];
  const { trace, action, fault, endUs, isRepair } = incident;
  const members = partsWith(trace, 'etcd');
  const election = electionShots(incident, t);
  const atUs = Math.min(endUs, (election.at(-1)?.atUs ?? action.atUs) + LOG_IN_US);
  const health = new Health(trace, atUs);
  const quorum = health.quorum();
  const isLed = quorum.some((member) => health.leads(member));
  const isBack = isRepair || fault.kind === 'restart';
  const name = isLed ? (isBack ? 'rejoined' : 'quorum') : quorum.length > 0 ? 'leaderless' : 'no-quorum';
  const params = { all: members.length, needed: Math.floor(members.length / 2) + 1 };
  // The gauge counts a paused member as running.
  const picture = showRaft(incident, 'logs', ...(fault.kind === 'pause' ? [] : ['quorum']));
  return [...election, { ...caption(name, name, params), atUs, chapter: 'impact', picture }];
}

function endpointShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, parts, endUs, isRepair } = incident;
  const health = new Health(trace, endUs);
  const endpointAt = (server: PartId, us: number) =>
    viewStateDetailOf(trace.viewStateAt(server, us), 'kube-apiserver')?.etcdEndpoint ?? '';
  const server = partsWith(trace, 'apiserver').find((one) => {
    const [before, after] = [endpointAt(one, action.atUs - 1), endpointAt(one, endUs)];
    return health.works(one) && parts.includes(before) && after !== before && health.quorum().includes(after);
  });
  if (server === undefined || isRepair) return [];
  const member = endpointAt(server, endUs);
  const atUs = turnOf(incident, (us) => endpointAt(server, us) === member) ?? endUs;
  const params = { name: nameOf(incident, server, t), member, after: atUs - action.atUs };
  return [
    {
      ...caption('endpoint', params.after < SECOND_IN_US ? 'closed' : 'silent', params),
      atUs,
      chapter: 'detection',
      picture: {
        trails: [{ card: 'etcd', verb: t('replay.fault.connect') }],
        marks: new Map([[member, { text: t('replay.fault.connected'), tone: 'good' }]]),
      },
      milestone: t('replay.fault.endpoint.milestone', params),
    },
  ];
}

function balancerShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, parts, endUs } = incident;
  const [[balancer], health] = [partsWith(trace, 'balancer'), new Health(trace, endUs)];
  const servers = partsWith(trace, 'apiserver');
  const lost = servers.find((server) => parts.includes(server) && !health.works(server));
  if (balancer === undefined || lost === undefined || !servers.some((server) => health.works(server)))
    return [];
  const hasClients = (us: number) =>
    viewStateDetailOf(trace.viewStateAt(balancer, us), 'load-balancer')?.servers.some(
      ({ id, clients }) => id === lost && clients.some((client) => client !== KUBECTL),
    );
  const leftUs = turnOf(incident, (us) => hasClients(us) !== true);
  const [picture, chapter] = [showForm('balancer', APISERVER), 'takeover'] as const;
  if (leftUs === undefined) return [{ ...caption('hung', 'hung'), atUs: endUs, chapter, picture }];
  const atUs = Math.min(endUs, leftUs + RECONNECT_IN_US);
  const seconds = Math.ceil((atUs - action.atUs) / SECOND_IN_US - 0.01);
  return [
    {
      ...caption('balanced', leftUs - action.atUs < 2 * SECOND_IN_US ? 'closed' : 'silent', { seconds }),
      atUs,
      chapter,
      picture,
      milestone: t('replay.fault.balanced.milestone'),
    },
  ];
}

function lostShot(incident: Incident, { part, atUs }: NoteEvent, t: Translate): Shot {
  const params = { name: nameOf(incident, part, t), after: atUs - incident.action.atUs };
  const health = new Health(incident.trace, atUs);
  const isStoreDown =
    health.reaches(part) &&
    (incident.role === 'etcd' || health.outages([]).some(({ need }) => need === 'store'));
  const renewal: Trail = {
    card: cardOf(part),
    verb: t('replay.fault.renew'),
    isInbound: true,
    fails: !isStoreDown,
  };
  return {
    ...caption('lease-lost', 'lease-lost', params),
    atUs,
    chapter: 'detection',
    picture: {
      trails: isStoreDown
        ? [renewal, { card: 'etcd', verb: t('replay.fault.store'), fails: true }]
        : [renewal],
      marks: new Map([[part, { text: t('replay.fault.lease-lost.label'), tone: 'warning' }]]),
    },
    milestone: t('replay.fault.lease-lost.milestone', { name: shortNameOf(part) }),
  };
}

function wonShots(
  incident: Incident,
  { part, atUs, params: { lease } }: NoteEvent,
  t: Translate,
): readonly Shot[] {
  const { trace, action, parts } = incident;
  const [component, machine] = [shortNameOf(part), machineOf(trace, atUs, part)];
  const previous = trace
    .objectHistory(`leases.coordination.k8s.io/kube-system/${lease}`)
    .filter((version) => version.atUs <= atUs)
    .at(-2)?.object as { readonly spec: { readonly holderIdentity?: string } } | null | undefined;
  const [holder = ''] = (previous?.spec.holderIdentity ?? '').split('_');
  const params = { name: nameOf(incident, part, t), machine, after: atUs - action.atUs };
  const won = {
    ...caption('lease-won', holder === '' ? 'released' : 'expired', params),
    atUs,
    chapter: 'takeover',
    milestone: t('replay.fault.leads', params),
  } as const;
  // The form shows a Lease that expires because its holder is down.
  if (holder === '' || holder === machine || partFaultOn(trace, atUs, `${component}/${holder}`) === null) {
    const trails = [
      { card: cardOf(part), verb: t('replay.fault.acquire'), isInbound: true },
      { card: 'etcd', verb: t('replay.fault.store') },
    ];
    const note = { text: t('replay.fault.heldBy', params), tone: 'good' } as const;
    const marks = new Map([
      [part, { text: t('replay.fault.leader'), tone: 'good', icon: 'leader' } as const],
    ]);
    return [{ ...won, picture: { trails, marks, stored: { kind: 'Lease', name: '', note } } }];
  }
  const picture = showForm('leader', component);
  const expiry: Shot = {
    ...caption('expiry', 'expiry'),
    atUs: atUs - EXPIRED_IN_US,
    chapter: 'detection',
    picture,
  };
  return [...(parts.length === 1 ? [expiry] : []), { ...won, picture }];
}

function leaseShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, role, parts, endUs } = incident;
  const notes = trace.notes.filter((note) => note.code.startsWith('leader.') && isWithin(incident, note));
  const lost = notes.find(({ code }) => code === 'leader.lost');
  const won = (['scheduler', 'controllers'] as const).flatMap(
    (own) => notes.find(({ code, part }) => code === 'leader.won' && roleOf(part) === own) ?? [],
  );
  const [[part = ''], atUs] = [parts, Math.min(endUs, action.atUs + LOG_IN_US)];
  const health = new Health(trace, atUs);
  const isStandby =
    notes.length === 0 &&
    (role === 'scheduler' || role === 'controllers') &&
    !health.works(part) &&
    partsWith(trace, role).some((other) => health.leads(other));
  if (isStandby)
    return [
      {
        ...caption('standby', 'standby'),
        atUs,
        chapter: 'impact',
        picture: showForm('leader', shortNameOf(part)),
      },
    ];
  return [
    ...(lost ? [lostShot(incident, lost, t)] : []),
    ...won.flatMap((note) => wonShots(incident, note, t)),
  ];
}

export const planeReactions = (incident: Incident, t: Translate): readonly Shot[] =>
  [raftShots, endpointShots, balancerShots, leaseShots].flatMap((read) => read(incident, t));
