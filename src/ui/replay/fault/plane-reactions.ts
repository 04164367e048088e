/** How the control plane reacts to a fault: elections, failovers and Leases. */
import type { PartId } from '../../../protocol/ids.ts';
import type { NoteEvent, PhaseEvent } from '../../../protocol/trace.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import { type Direction, showForm } from '../../narration/direction.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from './health.ts';
import type { Incident } from './incident.ts';
import { nameOf } from './opening.ts';
import { cardOf, machineOf, nodeOf, partsWith, roleOf, shortNameOf } from './roles.ts';
import { caption } from './texts.ts';
import type { Shot, Trail } from './view.ts';

/** Long enough for a few Lease renewals to reach etcd's log. */
const LOG_IN_US = 3 * SECOND_IN_US;
/** A client whose connection was closed has connected to another kube-apiserver by then. */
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

function handoverShots({ action, fault, isRepair }: Incident, name: PartId, t: Translate): readonly Shot[] {
  if (isRepair || !('part' in fault)) return [];
  const link = { a: fault.part, b: name, isOneWay: true };
  const linkNote = { text: t('replay.fault.transfer.label'), tone: 'plain' } as const;
  return [
    {
      ...caption('transfer', 'transfer', { name }),
      atUs: action.atUs,
      chapter: 'takeover',
      picture: { link, linkNote },
    },
  ];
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
    wait: timeout && t('replay.fault.election.wait'),
  };
  if (timeout === undefined) return [...handoverShots(incident, won.part, t), elected];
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
  // Raft's log does not show that a member is slow.
  if (election.length === 0 && /^(?:slow|delay|loss)$/.test(fault.kind)) return [];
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
  const endpointAt = (server: PartId, us: number) => new Health(trace, us).memberOf(server);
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
        server,
        abandoned: endpointAt(server, action.atUs - 1),
      },
      milestone: t('replay.fault.endpoint.milestone', params),
      wait: params.after < SECOND_IN_US ? undefined : t('replay.fault.timeout.wait'),
    },
  ];
}

/** One client stands for all that were connected to the lost replica. */
function balancerShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, parts, endUs } = incident;
  const [before, health] = [new Health(trace, action.atUs - 1), new Health(trace, endUs)];
  const servers = partsWith(trace, 'apiserver');
  const lost = servers.find((server) => parts.includes(server) && !health.works(server));
  const client = (['kubelet', 'scheduler', 'controllers', 'proxy'] as const)
    .flatMap((role) => partsWith(trace, role))
    .find((part) => before.serverOf(part) === lost && health.works(part));
  if (lost === undefined || client === undefined || !servers.some((server) => health.works(server)))
    return [];
  const serverAt = (us: number) => new Health(trace, us).serverOf(client) ?? lost;
  const atUs = turnOf(incident, (us) => serverAt(us) !== lost);
  const trail = { card: cardOf(client), part: client, isInbound: true };
  const [name, sender, chapter] = [nameOf(incident, client, t), nodeOf(client), 'takeover'] as const;
  if (atUs === undefined) {
    const trails = [{ ...trail, verb: t('replay.fault.waits'), isSlow: true }];
    return [
      {
        ...caption('hung', 'hung', { name }),
        atUs: endUs,
        chapter,
        picture: { trails, sender, server: lost },
      },
    ];
  }
  const [server, after] = [serverAt(atUs), atUs - action.atUs];
  const [trails, isSilent] = [[{ ...trail, verb: t('replay.fault.connect') }], after > RECONNECT_IN_US];
  const params = { name, after, machine: machineOf(trace, atUs, server) };
  return [
    {
      ...caption('balanced', isSilent ? 'silent' : 'balanced', params),
      atUs,
      chapter,
      picture: { trails, sender, server, abandoned: lost },
      milestone: t('replay.fault.balanced.milestone', params),
      wait: isSilent ? t('replay.fault.timeout.wait') : undefined,
    },
  ];
}

/** One step for the scheduler and the controller manager, if both step down. */
function lostShots(incident: Incident, notes: readonly NoteEvent[], t: Translate): readonly Shot[] {
  const last = notes.toSorted((a, b) => a.atUs - b.atUs).at(-1);
  if (last === undefined) return [];
  const { part, atUs } = last;
  const params = { name: nameOf(incident, part, t), n: notes.length, after: atUs - incident.action.atUs };
  const health = new Health(incident.trace, atUs);
  const isStoreDown =
    health.reaches(part) &&
    (incident.role === 'etcd' || health.outages([]).some(({ need }) => need === 'store'));
  const renewals = notes.map(
    (note): Trail => ({
      card: cardOf(note.part),
      part: note.part,
      verb: t('replay.fault.renew'),
      isInbound: true,
      fails: !isStoreDown,
    }),
  );
  const note = { text: t('replay.fault.notRenewed'), tone: 'warning' } as const;
  return [
    {
      ...caption('lease-lost', 'lease-lost', params),
      atUs,
      chapter: 'detection',
      picture: {
        trails: isStoreDown
          ? [...renewals, { card: 'etcd', verb: t('replay.fault.store'), fails: true }]
          : renewals,
        stored: { kind: 'Lease', name: '', note },
      },
      milestone: t('replay.fault.lease-lost.milestone', { name: shortNameOf(part), n: notes.length }),
      wait: t('replay.fault.renewal.wait'),
    },
  ];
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
    wait: holder === '' ? undefined : t('replay.fault.lease.wait'),
  } as const;
  // The form shows a Lease that expires because its holder is down.
  if (holder === '' || holder === machine || partFaultOn(trace, atUs, `${component}/${holder}`) === null) {
    const trails = [
      { card: cardOf(part), part, verb: t('replay.fault.acquire'), isInbound: true },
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
  const firstOfEach = (wanted: string) =>
    (['controllers', 'scheduler'] as const).flatMap(
      (own) => notes.find(({ code, part }) => code === wanted && roleOf(part) === own) ?? [],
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
    ...lostShots(incident, firstOfEach('leader.lost'), t),
    ...firstOfEach('leader.won').flatMap((note) => wonShots(incident, note, t)),
  ];
}

export const planeReactions = (incident: Incident, t: Translate): readonly Shot[] =>
  [raftShots, endpointShots, balancerShots, leaseShots].flatMap((read) => read(incident, t));
