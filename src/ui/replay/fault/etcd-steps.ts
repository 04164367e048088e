/** How etcd and its clients react to a fault: an election, another member, and the majority that still commits. */
import type { PartId } from '../../../protocol/ids.ts';
import { memberAt, quorumSizeOf } from '../../forms/control-plane/raft/members.ts';
import type { Translate } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { Health } from './health.ts';
import type { Incident } from './incident.ts';
import { latencyOf } from './latency.ts';
import { observed } from './observed.ts';
import { nameOf } from './opening.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  isWithin,
  resentFlows,
  turnOf,
  withResponse,
} from './plane-shots.ts';
import { machineOf, partsWith, roleOf } from './roles.ts';
import { caption } from './texts.ts';
import { type Flow, type Lane, type Shot, shotAbout, timingOf, type View } from './view.ts';

/** Long enough for a few Lease renewals to reach etcd's log. */
const LOG_IN_US = 3 * SECOND_IN_US;
/** The followers' timers are shown this long before the first runs out. */
const TIMER_LEFT_IN_US = 300_000;

function leaderAt({ trace }: Incident, us: number): PartId | undefined {
  const health = new Health(trace, us);
  return health.quorum().find((member) => health.leads(member));
}

/** A kube-apiserver and its member, from which a write gets to this one. It is the member itself, if possible. */
function entranceTo(incident: Incident, us: number, target: PartId): readonly [PartId, PartId] | undefined {
  const health = new Health(incident.trace, us);
  const pairs = partsWith(incident.trace, 'apiserver')
    .map((server) => [server, health.memberOf(server)] as const)
    .filter((pair) => pair.every((part) => health.works(part)))
    .filter(
      ([server, member]) => !isCut(incident, us, server, member) && !isCut(incident, us, member, target),
    );
  return pairs.find(([, member]) => member === target) ?? pairs[0];
}

function stuckFlow(incident: Incident, us: number, server: PartId, t: Translate): Flow {
  const health = new Health(incident.trace, us);
  const member = health.memberOf(server);
  const arrives = health.works(member) && !isCut(incident, us, server, member);
  const verb = t(`replay.fault.${arrives ? 'writeWaits' : 'noAnswer'}`);
  return { stops: ['kubectl', server, member], verb, turn: 0, fate: arrives ? 'late' : 'lost' };
}

function blockedFlows(incident: Incident, us: number, t: Translate): readonly Flow[] {
  const health = new Health(incident.trace, us);
  const servers = partsWith(incident.trace, 'apiserver').filter((one) => health.works(one));
  const server = servers.find((one) => health.works(health.memberOf(one))) ?? servers[0];
  return server === undefined ? [] : [stuckFlow(incident, us, server, t)];
}

function electionShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, fault, link, isRepair } = incident;
  const roles = partsWith(trace, 'etcd')
    .flatMap((member) => trace.phasesOf(member))
    .filter((phase) => phase.chart === 'raft-role' && isWithin(incident, phase))
    .toSorted((a, b) => a.id - b.id);
  const won = roles.find(({ to }) => to === 'Leader');
  if (won === undefined) return [];
  const timeout = roles.find(({ id, to }) => id < won.id && to === 'PreCandidate');
  const [old, afterInUs] = [leaderAt(incident, action.atUs - 1), won.atUs - action.atUs];
  const params = { name: won.part, ...timingOf(afterInUs) };
  const lane: Lane = {
    name: t('replay.fault.store.lane'),
    before: old ? t('replay.fault.leads', { name: old }) : t('replay.fault.noQuorum'),
    wait: t('replay.fault.election.wait'),
    end: { afterInUs, text: t('replay.fault.leads', params) },
  };
  const subjects = link ? [[link.a, link.b].toSorted().join('~')] : [];
  const elected: Shot = {
    ...caption('elected', timeout || isRepair ? 'elected' : 'handover', params),
    atUs: won.atUs,
    chapter: 'takeover',
    picture: showForm('raft', '', { keys: ['votes', 'timers'], subjects }),
    lanes: [lane],
  };
  if (isRepair) return [elected];
  if (timeout) {
    const atUs = Math.max(action.atUs, timeout.atUs - TIMER_LEFT_IN_US);
    const plane = {
      open: ['etcd'],
      hasTimers: true,
      flows: blockedFlows(incident, atUs, t),
      lanes: [lane],
    } as const;
    return [{ ...caption('timeout', 'timeout'), atUs, chapter: 'detection', picture: plane }, elected];
  }
  if (!('part' in fault)) return [elected];
  const flows = observed(incident, won.atUs, [
    { stops: [fault.part, won.part], verb: t('replay.fault.transfer.label'), turn: 0 },
  ]);
  const picture = { open: ['etcd'], flows } as const;
  return [
    { ...caption('transfer', 'transfer', params), atUs: action.atUs, chapter: 'takeover', picture },
    elected,
  ];
}

/** A kube-apiserver gives up its member for another. */
function endpointShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, parts, endUs, isRepair } = incident;
  const health = new Health(trace, endUs);
  const endpointAt = (server: PartId, us: number) => new Health(trace, us).memberOf(server);
  const server = partsWith(trace, 'apiserver').find((one) => {
    const [before, after] = [endpointAt(one, action.atUs - 1), endpointAt(one, endUs)];
    return health.works(one) && parts.includes(before) && after !== before && health.quorum().includes(after);
  });
  if (server === undefined || isRepair) return [];
  const [old, member] = [endpointAt(server, action.atUs - 1), endpointAt(server, endUs)];
  const atUs = turnOf(incident, (us) => endpointAt(server, us) === member) ?? endUs;
  const afterInUs = atUs - action.atUs;
  const params = { name: nameOf(incident, server, t), member, old, ...timingOf(afterInUs) };
  const isSilent = afterInUs > LOG_IN_US;
  const lanes = [
    {
      name: t('replay.fault.on', { name: 'kube-apiserver', machine: machineOf(trace, atUs, server) }),
      before: t('replay.fault.uses', { name: old }),
      wait: t(`replay.fault.${isHindrance(incident) ? 'late' : 'timeout'}.wait`),
      end: { afterInUs, text: t('replay.fault.uses', { name: member }) },
    },
  ];
  const view = { open: ['etcd', 'apiserver'], lanes: isSilent ? lanes : [] } as const;
  const stuckUs = afterOf(incident, Math.min(Math.round(afterInUs / 2), 3 * LOG_IN_US));
  const blocked = stuckFlow(incident, stuckUs, server, t);
  const stuck: Shot = {
    ...caption('stuck', blocked.fate === 'late' ? 'cut-off' : 'stuck', params),
    atUs: stuckUs,
    chapter: 'impact',
    picture: { ...view, flows: [blocked] },
  };
  const flows = observed(incident, endUs, [
    { stops: [server, member], verb: t('replay.fault.connect'), turn: 0 },
  ]);
  return [
    ...(isSilent && !isHindrance(incident) ? [stuck] : []),
    {
      ...caption('endpoint', isSilent ? 'timed-out' : 'closed', params),
      atUs,
      chapter: 'takeover',
      picture: { ...view, flows, former: [server, old] },
      lanes,
    },
  ];
}

const behindOf = ({ trace }: Incident, us: number, member: PartId): number =>
  Math.max(...partsWith(trace, 'etcd').map((one) => memberAt(trace, one, us).lastIndex)) -
  memberAt(trace, member, us).lastIndex;

/** The leader sends an entry to the followers that it reaches. */
function replicationOf(incident: Incident, us: number, leader: PartId, turn: number, t: Translate) {
  const { trace, fault } = incident;
  const [health, members] = [new Health(trace, us), partsWith(trace, 'etcd')];
  const isReached = (one: PartId) => health.works(one) && !isCut(incident, us, leader, one);
  const isLate = (one: PartId) =>
    isHindrance(incident) &&
    one !== leader &&
    (isFaultyLink(incident, leader, one) || ('part' in fault && fault.part === one));
  const entryOf = (one: PartId): Note => {
    if (!isReached(one))
      return { text: t('replay.fault.behind', { n: behindOf(incident, us, one) + 1 }), tone: 'bad' };
    return isLate(one)
      ? { text: t('replay.fault.entryLate'), tone: 'warning' }
      : { text: t('replay.fault.hasEntry'), tone: 'good' };
  };
  const flows = members
    .filter((one) => one !== leader && isReached(one))
    .map(
      (one): Flow => ({
        stops: [leader, one],
        verb: t('replay.fault.replicate'),
        turn,
        fate: isLate(one) ? 'late' : undefined,
      }),
    );
  return {
    flows: observed(incident, incident.endUs, flows),
    entries: new Map(members.map((one) => [one, entryOf(one)])),
    late: members.find(isLate),
  };
}

/** From kubectl to the leader. A follower forwards a write. */
function writeFlows(
  [server, member]: readonly [PartId, PartId],
  leader: PartId,
  t: Translate,
): readonly Flow[] {
  const write = { stops: ['kubectl', server, member], verb: t('replay.fault.write'), turn: 0 };
  return member === leader
    ? [write]
    : [write, { stops: [member, leader], verb: t('replay.fault.forward'), turn: 1 }];
}

/** A candidate asks members that cannot answer. */
function voteFlows(incident: Incident, us: number, t: Translate): readonly Flow[] {
  const [health, members] = [new Health(incident.trace, us), partsWith(incident.trace, 'etcd')];
  const candidate = members.find(
    (one) => health.works(one) && memberAt(incident.trace, one, us).role.endsWith('Candidate'),
  );
  if (candidate === undefined) return [];
  const votes = members
    .filter((one) => !health.works(one))
    .slice(0, 2)
    .map(
      (one): Flow => ({
        stops: [candidate, one],
        verb: t('replay.fault.vote'),
        fate: 'lost',
        isSecond: true,
      }),
    );
  return observed(incident, us, votes, ({ verb }) => verb === 'MsgPreVote' || verb === 'MsgVote');
}

function commitShot(incident: Incident, atUs: number, t: Translate): Shot {
  const { trace, link, fault } = incident;
  const all = partsWith(trace, 'etcd').length;
  const [leader, params] = [leaderAt(incident, atUs), { all, needed: quorumSizeOf(all) }];
  if (leader === undefined) {
    const name = new Health(trace, atUs).quorum().length > 0 ? 'leaderless' : 'no-quorum';
    const plane = {
      open: ['etcd'],
      flows: [...blockedFlows(incident, atUs, t), ...voteFlows(incident, atUs, t)],
    } as const;
    return { ...caption(name, name, params), atUs, chapter: 'impact', picture: plane };
  }
  const entrance = entranceTo(incident, atUs, leader);
  const write = entrance ? writeFlows(entrance, leader, t) : [];
  const { flows, entries } = replicationOf(incident, atUs, leader, write.length, t);
  const isIdle = link !== undefined && !incident.isRepair && ![link.a, link.b].includes(leader);
  const count = [...entries.values()].filter(({ tone }) => tone === 'good').length;
  const why = fault.kind === 'clock-skew' ? 'raft-clock' : isIdle ? 'idle-link' : 'quorum';
  return {
    ...caption('quorum', why, { ...params, count, missing: all - count }),
    atUs,
    chapter: 'impact',
    picture: {
      open: ['etcd'],
      flows: [...write, ...flows],
      entries,
      gauge: why === 'raft-clock' ? 'clocks' : undefined,
    },
  };
}

function catchUpShot(incident: Incident, atUs: number, t: Translate): Shot | undefined {
  const { trace, action, parts } = incident;
  const [leader, members] = [leaderAt(incident, atUs), partsWith(trace, 'etcd')];
  const missedOf = (one: PartId) => behindOf(incident, action.atUs - 1, one);
  const back = members.filter((one) => parts.includes(one) && one !== leader && missedOf(one) > 2);
  const [name] = back;
  if (leader === undefined || name === undefined || behindOf(incident, atUs, name) > 2) return undefined;
  const flows = back.map((one) => ({
    stops: [leader, one],
    verb: t('replay.fault.entries', { n: missedOf(one) }),
    turn: 0,
  }));
  const note = { text: t('replay.fault.upToDate'), tone: 'good' } as const;
  const entries = new Map(
    members.filter((one) => behindOf(incident, atUs, one) <= 2).map((one) => [one, note]),
  );
  return {
    ...caption('rejoined', 'rejoined', { name, n: missedOf(name) }),
    atUs,
    chapter: 'recovery',
    picture: { open: ['etcd'], flows: observed(incident, atUs, flows), entries },
  };
}

/** A slow member, or a slow or lossy link between two. */
function hindranceShots(incident: Incident, t: Translate): readonly Shot[] {
  const { fault, link } = incident;
  const atUs = afterOf(incident, SECOND_IN_US / 2);
  const leader = leaderAt(incident, atUs);
  if (leader === undefined || (link && ![link.a, link.b].includes(leader)))
    return [commitShot(incident, atUs, t)];
  const { flows, entries, late } = replicationOf(incident, atUs, leader, 0, t);
  const latency = latencyOf(incident);
  const shots: Shot[] = [];
  const add = (said: ReturnType<typeof caption>, view: Partial<View>) =>
    shots.push({ ...said, atUs, chapter: 'impact', picture: { open: ['etcd'], ...view } });
  if (late && fault.kind === 'loss')
    add(caption('resent', 'resent.raft'), {
      flows: resentFlows(incident, leader, late, t),
      gauge: 'messages',
    });
  if (late) add(caption('majority', 'majority', { name: late }), { flows, entries });
  const entrance = entranceTo(incident, atUs, late ?? leader);
  if (latency?.isNoticeable && entrance && (!late || entrance[1] === late)) {
    const slow = writeFlows(entrance, leader, t).map((flow): Flow => ({ ...flow, fate: 'late' }));
    const waits = { text: t('replay.fault.slowed'), tone: 'warning' } as const;
    add(
      caption('latency', late ? 'through' : 'slow-leader', {
        usual: latency.usual,
        now: latency.now,
        name: entrance[1],
      }),
      {
        flows: withResponse(incident, slow, t),
        gauge: 'latency',
        // Only this replica's clients wait for a slow follower.
        ...(late && { open: ['etcd', 'apiserver'], duties: new Map([[entrance[0], waits]]) }),
      },
    );
  }
  return shots.length > 0 ? shots : [commitShot(incident, atUs, t)];
}

/** The fault lies on members, or on a link between two. */
export function hitsRaft({ trace, fault, link, parts, endUs }: Incident): boolean {
  const isMember = (part: PartId) => roleOf(part) === 'etcd';
  const isHit = link ? isMember(link.a) && isMember(link.b) : parts.some(isMember);
  // If no kube-apiserver is left, nothing writes, and the quorum is beside the point.
  const hasApi = new Health(trace, endUs).outages([]).every(({ need }) => need !== 'api');
  const isServerClock = fault.kind === 'clock-skew' && parts.some((part) => roleOf(part) === 'apiserver');
  return isHit && hasApi && !isServerClock && partsWith(trace, 'etcd').length > 1;
}

export function etcdShots(incident: Incident, t: Translate): readonly Shot[] {
  const endpoint = endpointShots(incident, t);
  if (!hitsRaft(incident)) return endpoint;
  const { action, endUs, isRepair } = incident;
  const election = electionShots(incident, t);
  if (election.length === 0 && isHindrance(incident)) return [...hindranceShots(incident, t), ...endpoint];
  const soonUs = Math.min(endUs, (election.at(-1)?.atUs ?? action.atUs) + LOG_IN_US);
  const leader = leaderAt(incident, soonUs);
  // The only kube-apiserver may first have to find another member.
  const isOpen = leader === undefined || entranceTo(incident, soonUs, leader) !== undefined;
  const atUs = isOpen
    ? soonUs
    : Math.min(endUs, Math.max(soonUs, endpoint.at(-1)?.atUs ?? 0) + SECOND_IN_US / 10);
  const last = (isRepair ? catchUpShot(incident, atUs, t) : undefined) ?? commitShot(incident, atUs, t);
  // A handover and its election belong together.
  const handedUs = shotAbout(election, 'transfer') ? (election.at(-1)?.atUs ?? 0) : 0;
  return [...election, ...endpoint.map((shot) => ({ ...shot, atUs: Math.max(shot.atUs, handedUs) })), last];
}
