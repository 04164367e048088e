/** How etcd and its clients react to a fault: an election, another member, and the majority that still commits. */
import { countOf, fact, type Variables } from '../../../protocol/cited-text.ts';
import { type Evidence, observed, observedAll, stateOf } from '../../../protocol/evidence.ts';
import { ANYONE } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { memberAt, quorumSizeOf } from '../../forms/control-plane/raft/members.ts';
import type { Translate } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { entryIndexOf, type EtcdWrite, etcdWriteFlow, etcdWritesOf, raftHopOf } from './etcd-writes.ts';
import { Health } from '../parts/health.ts';
import type { Incident } from './incident.ts';
import { latencyOf, transitsOf } from './latency.ts';
import { hopFlows, hopsOf, inTurns, isUnanswered } from './observed.ts';
import { nameOf } from './opening.ts';
import {
  afterOf,
  isCut,
  isFaultyLink,
  isHindrance,
  isWithin,
  MESSAGES_SHOWN,
  resentShot,
  responseFlows,
  turnOf,
} from './plane-shots.ts';
import { CREATE_COMMANDS, predicted } from './predicted.ts';
import { machineOf, nodeOf, partsWith, roleOf } from '../parts/roles.ts';
import { caption } from './texts.ts';
import { citedTimingOf, type Flow, type Lane, type Shot, shotAbout, type View } from './view.ts';

/** Long enough for a few Lease renewals to reach etcd's log. */
const LOG_IN_US = 3 * SECOND_IN_US;
/** The followers' timers are shown this long before the first runs out. */
const TIMER_LEFT_IN_US = 300_000;
/** After a commit, a healthy follower has the entry on disk by then. */
const REPLICATED_IN_US = 50_000;

function leaderAt({ trace }: Incident, us: number): PartId | undefined {
  const health = new Health(trace, us);
  return health.quorum().find((member) => health.leads(member));
}

/** Whether some kube-apiserver's write gets to this member. */
function isReachable(incident: Incident, us: number, target: PartId): boolean {
  const health = new Health(incident.trace, us);
  return partsWith(incident.trace, 'apiserver').some((server) => {
    const member = health.memberOf(server);
    const isLinked = !isCut(incident, us, server, member) && !isCut(incident, us, member, target);
    return health.works(server) && health.works(member) && isLinked;
  });
}

/** A write that the user might send now. */
function trialFlow(incident: Incident, us: number, server: PartId, verb: string): Flow {
  const member = new Health(incident.trace, us).memberOf(server);
  const evidence = predicted(incident, us, CREATE_COMMANDS.ConfigMap, stateOf(server, us));
  return { stops: ['kubectl', server, member], verb, turn: 0, evidence };
}

function stuckFateOf(incident: Incident, us: number, server: PartId): 'late' | 'lost' {
  const health = new Health(incident.trace, us);
  const member = health.memberOf(server);
  return health.works(member) && !isCut(incident, us, server, member) ? 'late' : 'lost';
}

function stuckTrial(incident: Incident, us: number, server: PartId, t: Translate): Flow {
  const fate = stuckFateOf(incident, us, server);
  return {
    ...trialFlow(incident, us, server, t(`replay.fault.${fate === 'late' ? 'wait' : 'hang'}.would`)),
    fate,
  };
}

/** A real write through `server` that has no response yet, if there is one. */
function stuckFlow(incident: Incident, us: number, server: PartId, t: Translate): Flow {
  const write = etcdWritesOf(incident, us).findLast(
    ({ call }) => call.from === server && isUnanswered(incident.trace, call, us),
  );
  if (write === undefined) return stuckTrial(incident, us, server, t);
  const fate = stuckFateOf(incident, us, server);
  return etcdWriteFlow(write, {
    verb: t(`replay.fault.${fate === 'late' ? 'writeWaits' : 'noAnswer'}`),
    turn: 0,
    fate,
  });
}

function blockedFlows(incident: Incident, us: number, t: Translate): readonly Flow[] {
  const health = new Health(incident.trace, us);
  const servers = partsWith(incident.trace, 'apiserver').filter((one) => health.works(one));
  const server = servers.find((one) => health.works(health.memberOf(one))) ?? servers[0];
  return server === undefined ? [] : [stuckTrial(incident, us, server, t)];
}

function electionShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, action, link, isRepair } = incident;
  const roles = partsWith(trace, 'etcd')
    .flatMap((member) => trace.phasesOf(member))
    .filter((phase) => phase.chart === 'raft-role' && isWithin(incident, phase))
    .toSorted((a, b) => a.id - b.id);
  const won = roles.find(({ to }) => to === 'Leader');
  if (won === undefined) return [];
  const timeout = roles.find(({ id, to }) => id < won.id && to === 'PreCandidate');
  const [old, afterInUs] = [leaderAt(incident, action.atUs - 1), won.atUs - action.atUs];
  const params = { name: fact(won.part, observed(won)), ...citedTimingOf(action, won.atUs, observed(won)) };
  const lane: Lane = {
    name: t('replay.fault.store.lane'),
    before: old ? t('replay.fault.leads', { name: old }) : t('replay.fault.noQuorum'),
    wait: t('replay.fault.election.wait'),
    end: { afterInUs, text: t('replay.fault.leads', { name: won.part }), evidence: observed(won) },
  };
  const subjects = link ? [[link.a, link.b].toSorted().join('~')] : [];
  const handover = hopsOf(incident, won.atUs).find(({ verb }) => verb === 'MsgTimeoutNow');
  const elected: Shot = {
    ...caption('elected', handover && !timeout && !isRepair ? 'handover' : 'elected', params),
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
  if (handover === undefined) return [elected];
  const flows = hopFlows(handover, { verb: t('replay.fault.transfer.label'), turn: 0 });
  const picture = { open: ['etcd'], flows } as const;
  const said = caption('transfer', 'transfer', { name: fact(handover.to, observed(handover)) });
  return [{ ...said, atUs: action.atUs, chapter: 'takeover', picture }, elected];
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
  const isSilent = afterInUs > LOG_IN_US;
  const former = stateOf(server, action.atUs - 1);
  const current = stateOf(server, atUs);
  const params = { name: fact(nameOf(incident, server, t), former), old: fact(old, former) };
  const lanes = [
    {
      name: t('replay.fault.on', { name: 'kube-apiserver', machine: machineOf(trace, atUs, server) }),
      before: t('replay.fault.uses', { name: old }),
      wait: t(`replay.fault.${isHindrance(incident) ? 'late' : 'timeout'}.wait`),
      end: { afterInUs, text: t('replay.fault.uses', { name: member }), evidence: current },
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
  const first = hopsOf(incident, endUs).find(
    ({ from, to, role }) => from === server && to === member && role === 'request',
  );
  const flows = hopFlows(first, { verb: t('replay.fault.connect'), turn: 0 });
  return [
    ...(isSilent && !isHindrance(incident) ? [stuck] : []),
    {
      ...caption('endpoint', isSilent ? 'timed-out' : 'closed', {
        ...params,
        member: fact(member, current),
        ...citedTimingOf(action, atUs, current),
      }),
      atUs: Math.max(atUs, first?.atUs ?? 0),
      chapter: 'takeover',
      picture: { ...view, flows, former: [server, old] },
      lanes,
    },
  ];
}

const behindOf = ({ trace }: Incident, us: number, member: PartId): number =>
  Math.max(...partsWith(trace, 'etcd').map((one) => memberAt(trace, one, us).lastIndex)) -
  memberAt(trace, member, us).lastIndex;

/** The fault delays what the leader sends to this follower, or what that does with it. */
const isHindered = (incident: Incident, leader: PartId, member: PartId): boolean =>
  isHindrance(incident) &&
  member !== leader &&
  (isFaultyLink(incident, leader, member) || ('part' in incident.fault && incident.fault.part === member));

/** Which members have an entry on disk, and the messages that carry it to them. */
function replicationOf(incident: Incident, us: number, append: HopEvent, t: Translate) {
  const { trace } = incident;
  const health = new Health(trace, us);
  const members = partsWith(trace, 'etcd');
  const index = entryIndexOf(trace, append);
  const isReached = (one: PartId) => health.works(one) && !isCut(incident, us, append.from, one);
  const missingOf = (one: PartId) => index - memberAt(trace, one, us).onDiskIndex;
  const entryOf = (one: PartId): Note => {
    if (missingOf(one) <= 0) return { text: t('replay.fault.hasEntry'), tone: 'good' };
    return isReached(one)
      ? { text: t('replay.fault.entryLate'), tone: 'warning' }
      : { text: t('replay.fault.behind', { n: missingOf(one) }), tone: 'bad' };
  };
  const flows = trace
    .eventsBetween(append.atUs - 1, append.atUs)
    .filter((event) => event.kind === 'hop')
    .filter(({ verb, subject, to }) => verb === 'MsgApp' && subject === append.subject && isReached(to))
    .flatMap((hop) =>
      hopFlows(hop, { verb: t('replay.fault.replicate'), fate: missingOf(hop.to) > 0 ? 'late' : undefined }),
    );
  return { flows, entries: new Map(members.map((one) => [one, entryOf(one)])) };
}

/** From the client to the leader. A follower forwards a write. */
const writeFlows = (
  { trace }: Incident,
  write: EtcdWrite,
  leader: PartId,
  fate: Flow['fate'],
  t: Translate,
): readonly Flow[] => [
  etcdWriteFlow(write, { verb: t('replay.fault.write'), fate }),
  ...hopFlows(raftHopOf(trace, write, 'MsgProp', leader), { verb: t('replay.fault.forward'), fate }),
];

/** A candidate asks members that cannot answer. */
function voteFlows(incident: Incident, us: number, t: Translate): readonly Flow[] {
  const health = new Health(incident.trace, us);
  const members = partsWith(incident.trace, 'etcd');
  const candidate = members.find(
    (one) => health.works(one) && memberAt(incident.trace, one, us).role.endsWith('Candidate'),
  );
  const votes = hopsOf(incident, us).filter(
    ({ from, verb }) => from === candidate && (verb === 'MsgPreVote' || verb === 'MsgVote'),
  );
  return members
    .filter((one) => !health.works(one))
    .slice(0, 2)
    .flatMap((one) =>
      hopFlows(
        votes.findLast(({ to }) => to === one),
        { verb: t('replay.fault.vote'), fate: 'lost', isSecond: true },
      ),
    );
}

/** The next write that this leader commits. One of the control plane's own keeps the picture small. */
function committedWriteOf(incident: Incident, sinceUs: number, leader: PartId) {
  const { trace, endUs } = incident;
  const writes = etcdWritesOf(incident, endUs).filter(({ call }) => call.atUs >= sinceUs);
  const committed = writes.flatMap((write) => {
    const answer = trace.answerOf(write.call.id);
    const append = partsWith(trace, 'etcd')
      .map((member) => raftHopOf(trace, write, 'MsgApp', member))
      .find((hop) => hop?.from === leader);
    return answer?.verb === 'ok' && answer.atUs <= endUs && append ? { ...write, append, answer } : [];
  });
  return committed.slice(0, 4).find(({ request }) => nodeOf(request.from) === '') ?? committed[0];
}

/** The fault lies on a link between two followers. */
const bypassesLeader = ({ link }: Incident, leader: PartId): boolean =>
  link !== undefined && [link.a, link.b].every((end) => end !== leader && end !== ANYONE);

const statesOf = (members: readonly PartId[], us: number): readonly Evidence[] =>
  members.map((member) => stateOf(member, us));

/** How many members etcd has, and how many of them are a majority. */
function quorumOf(members: readonly PartId[], us: number): Variables {
  const states = statesOf(members, us);
  return { all: countOf(states), needed: fact(quorumSizeOf(members.length), { kind: 'all', of: states }) };
}

function commitShot(incident: Incident, sinceUs: number, t: Translate): Shot {
  const { trace, fault, endUs } = incident;
  const members = partsWith(trace, 'etcd');
  const leader = leaderAt(incident, sinceUs);
  const params = quorumOf(members, sinceUs);
  const shot = { atUs: sinceUs, chapter: 'impact' } as const;
  if (leader === undefined) {
    const name = new Health(trace, sinceUs).quorum().length > 0 ? 'leaderless' : 'no-quorum';
    const flows = [...blockedFlows(incident, sinceUs, t), ...voteFlows(incident, sinceUs, t)];
    return { ...shot, ...caption(name, name, params), picture: { open: ['etcd'], flows } };
  }
  const isIdle = !incident.isRepair && bypassesLeader(incident, leader);
  const why = fault.kind === 'clock-skew' ? 'raft-clock' : isIdle ? 'idle-link' : 'quorum';
  const view = { open: ['etcd'], gauge: why === 'raft-clock' ? 'clocks' : undefined } as const;
  const write = committedWriteOf(incident, sinceUs, leader);
  if (write === undefined) {
    const server = new Health(trace, sinceUs).serverFor('kubectl');
    const isOpen = isReachable(incident, sinceUs, leader);
    const flows = isOpen ? [trialFlow(incident, sinceUs, server, t('replay.fault.write.would'))] : [];
    return { ...shot, ...caption('has-quorum', why, params), picture: { ...view, flows } };
  }
  const atUs = Math.min(endUs, write.answer.atUs + REPLICATED_IN_US);
  const { flows, entries } = replicationOf(incident, atUs, write.append, t);
  const holders = members.filter((one) => entries.get(one)?.tone === 'good');
  return {
    ...caption('quorum', why, {
      ...params,
      count: countOf(statesOf(holders, atUs)),
      missing: holders.length < members.length,
    }),
    atUs,
    chapter: 'impact',
    picture: {
      ...view,
      flows: inTurns([...writeFlows(incident, write, leader, undefined, t), ...flows]),
      entries,
    },
  };
}

/** The messages in which the leader has sent a member its log up to `index`. */
const catchUpHopsOf = (incident: Incident, us: number, member: PartId, index: number): readonly HopEvent[] =>
  hopsOf(incident, us)
    .filter(({ to, verb }) => to === member && (verb === 'MsgApp' || verb === 'MsgSnap'))
    .filter(({ dueAtUs }) => {
      const before = memberAt(incident.trace, member, dueAtUs - 1).lastIndex;
      return before < index && memberAt(incident.trace, member, dueAtUs).lastIndex > before;
    });

function catchUpShot(incident: Incident, atUs: number, t: Translate): Shot | undefined {
  const { trace, action, parts } = incident;
  const [leader, members] = [leaderAt(incident, atUs), partsWith(trace, 'etcd')];
  const missedOf = (one: PartId) => behindOf(incident, action.atUs - 1, one);
  const back = members.filter((one) => parts.includes(one) && one !== leader && missedOf(one) > 2);
  const [name] = back;
  if (leader === undefined || name === undefined || behindOf(incident, atUs, name) > 2) return undefined;
  const logs = members.map((one) => memberAt(trace, one, action.atUs - 1));
  const index = Math.max(...logs.map(({ lastIndex }) => lastIndex));
  const compared = [logs.find(({ lastIndex }) => lastIndex === index), logs.find(({ id }) => id === name)];
  const n = fact(missedOf(name), { kind: 'all', of: compared.flatMap((log) => log?.evidence ?? []) });
  const flows = back.flatMap((one): readonly Flow[] => {
    const hops = catchUpHopsOf(incident, atUs, one, index).filter(({ from }) => from === leader);
    const evidence = observedAll(hops);
    const verb = t('replay.fault.entries', { n: missedOf(one) });
    return evidence ? [{ stops: [leader, one], verb, turn: 0, evidence }] : [];
  });
  const note = { text: t('replay.fault.upToDate'), tone: 'good' } as const;
  const entries = new Map(
    members.filter((one) => behindOf(incident, atUs, one) <= 2).map((one) => [one, note]),
  );
  return {
    ...caption('rejoined', 'rejoined', { name: fact(name, stateOf(name, atUs)), n }),
    atUs,
    chapter: 'recovery',
    picture: { open: ['etcd'], flows, entries },
  };
}

/** A message with one entry names the object that it writes. */
const isEntryFor = ({ verb, subject, to }: HopEvent, member: PartId): boolean =>
  verb === 'MsgApp' && subject !== '' && to === member;

/** An entry is lost on its way to a follower, and a later message brings it. */
function resentShots(incident: Incident, late: PartId, t: Translate): readonly Shot[] {
  const { trace, endUs } = incident;
  const transits = transitsOf(incident, endUs);
  const lost = transits
    .slice(MESSAGES_SHOWN - 1)
    .find(({ hop, fate }) => fate === 'lost' && isEntryFor(hop, late))?.hop;
  if (lost === undefined) return [];
  const again = catchUpHopsOf(incident, endUs, late, entryIndexOf(trace, lost)).at(-1);
  return again && again.id > lost.id ? [resentShot(lost, again, { open: ['etcd'] }, t)] : [];
}

/** The first entry that is committed before the slow follower has it. */
function majorityShots(incident: Incident, late: PartId, t: Translate): readonly Shot[] {
  const { trace, endUs } = incident;
  for (const append of hopsOf(incident, endUs).filter((hop) => isEntryFor(hop, late))) {
    const index = entryIndexOf(trace, append);
    const atUs = turnOf(
      { action: append, endUs },
      (us) => memberAt(trace, append.from, us).committed >= index,
    );
    if (atUs === undefined || memberAt(trace, late, atUs).onDiskIndex >= index) continue;
    const { flows, entries } = replicationOf(incident, atUs, append, t);
    const picture: View = { open: ['etcd'], flows: flows.map((flow) => ({ ...flow, turn: 0 })), entries };
    const said = caption('majority', 'majority', { name: fact(late, observed(append)) });
    return [{ ...said, atUs, chapter: 'impact', picture }];
  }
  return [];
}

/** One of the measured writes. Only the clients of its own kube-apiserver wait for a slow follower. */
function latencyShots(
  incident: Incident,
  leader: PartId,
  late: PartId | undefined,
  t: Translate,
): readonly Shot[] {
  const { trace, endUs } = incident;
  const latency = latencyOf(incident);
  const write = etcdWritesOf(incident, endUs).find(({ request }) => request === latency?.typical);
  if (!latency?.isNoticeable || !write || (late && write.call.to !== late)) return [];
  const { usual, now, atUs } = latency;
  const { call } = write;
  const flows = [
    ...writeFlows(incident, write, leader, 'late', t),
    ...responseFlows(incident, atUs, [raftHopOf(trace, write, 'MsgApp', call.to)], t),
  ];
  const waits = { text: t('replay.fault.slowed'), tone: 'warning' } as const;
  const picture: View = {
    open: late ? ['etcd', 'apiserver'] : ['etcd'],
    flows: inTurns(flows),
    gauge: 'latency',
    ...(late && { duties: new Map([[call.from, waits]]) }),
  };
  const said = caption('latency', late ? 'through' : 'slow-leader', {
    usual,
    now,
    name: fact(call.to, observed(call)),
  });
  return [{ ...said, atUs, chapter: 'impact', picture }];
}

/** A slow member, or a slow or lossy link between two. */
function hindranceShots(incident: Incident, t: Translate): readonly Shot[] {
  const { trace, fault } = incident;
  const atUs = afterOf(incident, SECOND_IN_US / 2);
  const leader = leaderAt(incident, atUs);
  if (leader === undefined || bypassesLeader(incident, leader)) return [commitShot(incident, atUs, t)];
  const late = partsWith(trace, 'etcd').find((one) => isHindered(incident, leader, one));
  const shots = [
    ...(late && fault.kind === 'loss' ? resentShots(incident, late, t) : []),
    ...(late ? majorityShots(incident, late, t) : []),
    ...latencyShots(incident, leader, late, t),
  ];
  return shots.length > 0 ? shots : [commitShot(incident, atUs, t)];
}

/** The fault lies on members, or on a link between a member and another or everyone. */
export function hitsRaft({ trace, fault, link, parts, endUs }: Incident): boolean {
  const isMember = (part: PartId) => roleOf(part) === 'etcd';
  const isHit = parts.some(isMember) && (!link || parts.every(isMember));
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
  const isOpen = leader === undefined || isReachable(incident, soonUs, leader);
  const atUs = isOpen
    ? soonUs
    : Math.min(endUs, Math.max(soonUs, endpoint.at(-1)?.atUs ?? 0) + SECOND_IN_US / 10);
  const last = (isRepair ? catchUpShot(incident, atUs, t) : undefined) ?? commitShot(incident, atUs, t);
  // A handover and its election belong together.
  const handedUs = shotAbout(election, 'transfer') ? (election.at(-1)?.atUs ?? 0) : 0;
  return [...election, ...endpoint.map((shot) => ({ ...shot, atUs: Math.max(shot.atUs, handedUs) })), last];
}
