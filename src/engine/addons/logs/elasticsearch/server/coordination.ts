/** How members find each other and agree on a master. Models discovery/PeerFinder, cluster/coordination/ElectionSchedulerFactory. */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { ClusterState } from '../cluster/types.ts';
import { logLine } from './log.ts';
import { becomeMaster, majorityOf } from './master.ts';
import { becomeCandidate, FIND_TIMER, continuePeerFinding, memberOf, SILENCE_TIMER } from './member.ts';
import type { TransportResponse, TransportResponses, TransportRequest } from './messages.ts';
import { lookUp } from './seed-hosts.ts';
import { problemOf } from './problem.ts';
import { addressOfMember, sendTransportRequest, reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { ReplyTo, Continuation } from './types.ts';

export const ELECT_TIMER = 'elect';
const FIND_LIMIT_IN_US = 3_000_000;
const JOIN_LIMIT_IN_US = 60_000_000;
/** `cluster.election.initial_timeout`, `.back_off_time` and `.max_timeout` */
const ELECT_FIRST_IN_US = 100_000;
const ELECT_MORE_IN_US = 100_000;
const ELECT_MAX_IN_US = 10_000_000;
/** Three checks of the master that do not come, each given ten seconds. */
const MASTER_SILENT_IN_US = 33_000_000;

const votersOf = ({ state, options }: Dispatch): readonly string[] =>
  state.accepted?.voters ?? options.settings.initialMasters;

function meet(turn: Dispatch, address: string): void {
  const { name, options } = turn;
  if (address === options.place.address) return;
  sendTransportRequest(
    turn,
    address,
    { do: 'find-peers', name, address: options.place.address },
    { for: 'peers', address },
    FIND_LIMIT_IN_US,
  );
}

export function contactPeers(turn: Dispatch, addresses: readonly string[]): void {
  for (const address of addresses) meet(turn, address);
}

/** One look for others; there will be another as long as there is no master. */
export function findPeers(turn: Dispatch): void {
  const { state, options } = turn;
  if (state.mode !== 'candidate') return;
  continuePeerFinding(turn);
  const known = [...state.peers.keys(), ...(state.accepted?.members ?? []).map(({ address }) => address)];
  const named = options.settings.seedHosts.flatMap((host) => lookUp(turn, host));
  contactPeers(turn, [...new Set([...known, ...named])]);
  considerElection(turn);
}

/** Known voters with their addresses, this one included. */
function votersHere(turn: Dispatch): readonly string[] {
  const voters = votersOf(turn);
  const there = [...turn.state.peers].flatMap(([address, { name }]) =>
    voters.includes(name) ? [address] : [],
  );
  return voters.includes(turn.name) ? [turn.options.place.address, ...there] : there;
}

function considerElection(turn: Dispatch): void {
  const { mode, electsAtUs, attempts, isJoining } = turn.state;
  const voters = votersOf(turn);
  if (mode !== 'candidate' || electsAtUs > 0 || isJoining || voters.length === 0) return;
  if (!voters.includes(turn.name) || votersHere(turn).length < majorityOf(voters)) return;
  const spread = Math.min(ELECT_MAX_IN_US, ELECT_FIRST_IN_US + attempts * ELECT_MORE_IN_US);
  const afterInUs = 1 + Math.floor(turn.context.random.next() * spread);
  turn.context.timer({ name: ELECT_TIMER, afterInUs });
  turn.set({ electsAtUs: turn.context.nowUs + afterInUs });
}

export function onPeers(
  turn: Dispatch,
  { address }: Extract<Continuation, { for: 'peers' }>,
  answer: TransportResponse,
): void {
  if ('problem' in answer) {
    const peer = turn.state.peers.get(address);
    if (peer !== undefined) turn.set({ peers: turn.state.peers.with(address, { ...peer, name: '' }) });
    return;
  }
  const { name, leader, addresses } = answer.body as TransportResponses['find-peers'];
  const peer = turn.state.peers.get(address);
  if (peer !== undefined) turn.set({ peers: turn.state.peers.with(address, { ...peer, name }) });
  if (turn.state.mode !== 'candidate') return;
  contactPeers(
    turn,
    addresses.filter((each) => !turn.state.peers.has(each)),
  );
  if (leader === '' || turn.state.isJoining) return considerElection(turn);
  turn.set({ isJoining: true, electsAtUs: 0 });
  turn.context.cancel(ELECT_TIMER);
  sendTransportRequest(
    turn,
    leader,
    { do: 'task', task: { do: 'join', member: memberOf(turn) } },
    { for: 'join' },
    JOIN_LIMIT_IN_US,
  );
}

export function onJoined(turn: Dispatch, answer: TransportResponse): void {
  if ('problem' in answer) turn.set({ isJoining: false });
}

/** Asks for votes. */
export function elect(turn: Dispatch): void {
  const { mode, term, attempts, accepted, isJoining } = turn.state;
  turn.set({ electsAtUs: 0 });
  if (mode !== 'candidate' || isJoining) return;
  const next = term + 1;
  turn.set({ term: next, attempts: attempts + 1, votes: [] });
  const body: TransportRequest = {
    do: 'vote',
    term: next,
    name: turn.name,
    acceptedTerm: accepted?.term ?? 0,
    acceptedVersion: accepted?.version ?? 0,
  };
  for (const address of votersHere(turn))
    sendTransportRequest(turn, address, body, { for: 'vote', term: next }, FIND_LIMIT_IN_US);
}

function onVoteAsked(
  turn: Dispatch,
  { term, name, acceptedTerm, acceptedVersion }: Extract<TransportRequest, { do: 'vote' }>,
): TransportResponses['vote'] {
  const { state } = turn;
  const own = state.accepted;
  const isBehind =
    own !== null && (acceptedTerm < own.term || (acceptedTerm === own.term && acceptedVersion < own.version));
  const isOwn = name === turn.name;
  // Who has a master does not help to make another one.
  const isGiven = state.mode === 'candidate' && !state.isJoining && !isBehind && (isOwn || term > state.term);
  if (isGiven && !isOwn) {
    turn.set({ term, votes: [], electsAtUs: 0 });
    turn.context.cancel(ELECT_TIMER);
  }
  return { isGiven, term: turn.state.term, member: memberOf(turn) };
}

const newCluster = (turn: Dispatch): ClusterState => ({
  uuid: turn.newId(),
  name: turn.options.settings.clusterName,
  term: 0,
  version: 0,
  master: '',
  voters: votersOf(turn),
  members: [],
  indices: SortedMap.empty(),
  templates: SortedMap.empty(),
  settings: {},
});

export function onVote(
  turn: Dispatch,
  { term }: Extract<Continuation, { for: 'vote' }>,
  answer: TransportResponse,
): void {
  const { state } = turn;
  if ('problem' in answer || state.mode !== 'candidate' || state.term !== term) return;
  const vote = answer.body as TransportResponses['vote'];
  if (!vote.isGiven) {
    turn.set({ term: Math.max(state.term, vote.term) });
    return;
  }
  const votes = [...state.votes, vote.member];
  turn.set({ votes });
  if (votes.length >= majorityOf(votersOf(turn)))
    becomeMaster(turn, state.accepted ?? newCluster(turn), votes);
}

/** The master's newest state comes; it counts when a majority has it. */
function onPublish(turn: Dispatch, state: ClusterState, replyTo: ReplyTo): void {
  const own = turn.state;
  if (state.term < own.term) {
    const reason = `incoming term ${state.term} does not match current term ${own.term}`;
    reply(turn, replyTo, { problem: problemOf(503, 'coordination_state_rejected_exception', reason) });
    return;
  }
  if (own.mode === 'leader' && state.master !== turn.name)
    becomeCandidate(turn, `${state.master} leads term ${state.term}`);
  if (own.leader !== state.master)
    logLine(
      turn,
      'INFO',
      'cluster.service.ClusterApplierService',
      `master node changed {previous [], current [{${state.master}}]}, term: ${state.term}, version: ${state.version}`,
    );
  turn.set({
    mode: 'follower',
    leader: state.master,
    leaderSocket: 'socket' in replyTo ? replyTo.socket : '',
    term: state.term,
    accepted: state,
    attempts: 0,
    electsAtUs: 0,
    isJoining: false,
  });
  turn.context.cancel(ELECT_TIMER);
  turn.context.cancel(FIND_TIMER);
  hearMaster(turn);
  reply(turn, replyTo, { body: null });
}

function hearMaster({ context }: Dispatch): void {
  context.timer({ name: SILENCE_TIMER, afterInUs: MASTER_SILENT_IN_US, background: true });
}

type Asked = Extract<TransportRequest, { do: 'find-peers' | 'vote' | 'publish' | 'commit' | 'check' }>;

/** Answers what members ask to find each other and to agree. */
export function onCoordination(turn: Dispatch, asked: Asked, replyTo: ReplyTo): void {
  const { state, name, options } = turn;
  switch (asked.do) {
    case 'find-peers': {
      const leader =
        state.leader === name ? options.place.address : (addressOfMember(turn, state.leader) ?? '');
      reply(turn, replyTo, { body: { name, leader, addresses: [...state.peers.keys()] } });
      return;
    }
    case 'vote':
      reply(turn, replyTo, { body: onVoteAsked(turn, asked) });
      return;
    case 'publish':
      onPublish(turn, asked.state, replyTo);
      return;
    case 'commit':
      if (state.accepted?.term === asked.term && state.accepted.version === asked.version)
        turn.set({ applied: state.accepted });
      reply(turn, replyTo, { body: null });
      return;
    case 'check': {
      const isMine = state.leader === asked.name && state.term === asked.term;
      if (isMine) hearMaster(turn);
      const reason = `[${name}] does not follow [${asked.name}] in term ${asked.term}`;
      reply(
        turn,
        replyTo,
        isMine
          ? { body: null }
          : { problem: problemOf(503, 'coordination_state_rejected_exception', reason) },
      );
    }
  }
}
