/** The elected master: it carries out tasks one batch after the other, and a change counts when a majority has it. Models cluster/coordination/FollowersChecker. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { reroute } from '../cluster/allocation.ts';
import { applyClusterTask } from '../cluster/change.ts';
import { healthOf } from '../cluster/health.ts';
import type { Task } from '../cluster/task.ts';
import type { ClusterState, Member } from '../cluster/types.ts';
import { MappingProblem } from '../documents/mapping.ts';
import { logLine } from './log.ts';
import { becomeCandidate } from './member.ts';
import type { TransportResponse, Problem } from './messages.ts';
import { problemOf } from './problem.ts';
import { sendTransportRequest, GONE, reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { ReplyTo, Continuation } from './types.ts';

export const CHECK_TIMER = 'check/';
export const REROUTE_TIMER = 'reroute';
/** `cluster.publish.timeout` */
const PUBLISH_IN_US = 30_000_000;
/** `cluster.fault_detection.follower_check.interval`, `.timeout` and `.retry_count` */
const CHECK_IN_US = 1_000_000;
const CHECK_LIMIT_IN_US = 10_000_000;
const SILENCES_MAX = 3;

const STATUS: Readonly<Record<string, number>> = lookupTable({
  index_not_found_exception: 404,
  resource_not_found_exception: 404,
});

export const majorityOf = (voters: readonly string[]): number => Math.floor(voters.length / 2) + 1;

export function submit(turn: Dispatch, task: Task, replyTo: ReplyTo): void {
  const { mode, tasks } = turn.state;
  if (mode !== 'leader') {
    reply(turn, replyTo, {
      problem: problemOf(503, 'not_master_exception', `[${turn.name}] is not the master`),
    });
    return;
  }
  turn.set({ tasks: [...tasks, { task, replyTo }] });
  publishNext(turn);
}

const NOBODY: ReplyTo = { then: { for: 'nothing' } };

function sayHealth(turn: Dispatch, before: ClusterState | null, after: ClusterState): void {
  const from = before === null ? 'red' : healthOf(before, turn.nowMs).status;
  const to = healthOf(after, turn.nowMs).status;
  if (from === to) return;
  const text = `Cluster health status changed from [${from.toUpperCase()}] to [${to.toUpperCase()}]`;
  logLine(turn, 'INFO', 'cluster.routing.allocation.AllocationService', text);
  turn.context.comeForward();
  turn.context.note(`elasticsearch.${to}`, { cluster: after.name });
}

function carryOut(
  turn: Dispatch,
  state: ClusterState,
  task: Task,
): { readonly state: ClusterState; readonly answer: TransportResponse } {
  const now = { nowMs: turn.nowMs, newId: () => turn.newId() };
  try {
    return { state: applyClusterTask(state, task, now), answer: { body: null } };
  } catch (error) {
    if (!(error instanceof MappingProblem)) throw error;
    const { type, message } = error;
    const index = 'index' in task ? task.index : undefined;
    return { state, answer: { problem: problemOf(STATUS[type] ?? 400, type, message, index) } };
  }
}

/** Takes all tasks that wait, and sends what comes of them to everybody. */
function publishNext(turn: Dispatch): void {
  const { mode, accepted, publication, tasks, term } = turn.state;
  if (mode !== 'leader' || publication !== null || tasks.length === 0 || accepted === null) return;
  let state = accepted;
  const replies: [ReplyTo, TransportResponse][] = [];
  for (const { task, replyTo } of tasks) {
    const done = carryOut(turn, state, task);
    state = done.state;
    replies.push([replyTo, done.answer]);
  }
  const routed = reroute(state, turn.nowMs, () => turn.newId());
  const { nextMs } = routed;
  if (Number.isFinite(nextMs))
    turn.context.timer({ name: REROUTE_TIMER, afterInUs: (nextMs - turn.nowMs) * 1000 });
  if (routed.state === accepted && accepted.term === term) {
    turn.set({ tasks: [] });
    for (const [replyTo, answer] of replies) reply(turn, replyTo, answer);
    return;
  }
  const next = { ...routed.state, term, version: accepted.version + 1, master: turn.name };
  turn.set({
    tasks: [],
    accepted: next,
    publication: { state: next, acknowledged: [turn.name], failed: [], replies },
  });
  for (const { name: member, address } of next.members)
    if (member !== turn.name)
      sendTransportRequest(
        turn,
        address,
        { do: 'publish', state: next },
        { for: 'publish', member, address, version: next.version },
        PUBLISH_IN_US,
      );
  settle(turn);
}

/** Commits when a majority has the new state; gives up when none can have it any more. */
function settle(turn: Dispatch): void {
  const { publication, applied } = turn.state;
  if (publication === null) return;
  const { state, acknowledged, failed, replies } = publication;
  const needed = majorityOf(state.voters);
  const among = (names: readonly string[]) => state.voters.filter((name) => names.includes(name)).length;
  if (among(acknowledged) < needed) {
    const possible = state.members.map(({ name }) => name).filter((name) => !failed.includes(name));
    if (among(possible) < needed) becomeCandidate(turn, 'failed to publish cluster state: no majority');
    return;
  }
  turn.set({ applied: state, publication: null });
  sayHealth(turn, applied, state);
  for (const { name, address } of state.members)
    if (acknowledged.includes(name)) commit(turn, address, state);
  for (const [replyTo, answer] of replies) reply(turn, replyTo, answer);
  for (const member of state.members)
    if (!applied?.members.some(({ run }) => run === member.run)) watch(turn, member.name);
  publishNext(turn);
}

function commit(turn: Dispatch, address: string, { term, version }: ClusterState): void {
  if (address !== turn.options.place.address)
    sendTransportRequest(turn, address, { do: 'commit', term, version }, { for: 'nothing' }, PUBLISH_IN_US);
}

/** A member has taken the new state, or has not. */
export function onPublished(
  turn: Dispatch,
  then: Extract<Continuation, { for: 'publish' }>,
  answer: TransportResponse,
): void {
  const { publication, applied, mode } = turn.state;
  if (mode !== 'leader') return;
  const { member, address, version } = then;
  const isFailed = 'problem' in answer;
  if (publication?.state.version === version) {
    const list = isFailed ? 'failed' : 'acknowledged';
    turn.set({ publication: { ...publication, [list]: [...publication[list], member] } });
    settle(turn);
  } else if (!isFailed && applied?.version === version) commit(turn, address, applied);
  if (isFailed) onSilence(turn, member, answer.problem);
}

function watch({ name, context }: Dispatch, member: string): void {
  if (member !== name)
    context.timer({ name: CHECK_TIMER + member, afterInUs: CHECK_IN_US, periodic: true, background: true });
}

const runOf = ({ applied }: Dispatch['state'], member: string): Member | undefined =>
  applied?.members.find(({ name }) => name === member);

/** Asks a member whether it is there. */
export function checkFollower(turn: Dispatch, member: string): void {
  const { mode, term } = turn.state;
  const known = runOf(turn.state, member);
  if (mode !== 'leader' || known === undefined) return;
  const { address, run } = known;
  // Since the last look a connection would have come about.
  if (turn.state.peers.get(address)?.isOpen === false) {
    onSilence(turn, member, GONE);
    return;
  }
  sendTransportRequest(
    turn,
    address,
    { do: 'check', term, name: turn.name },
    { for: 'check', member, run },
    CHECK_LIMIT_IN_US,
  );
}

export function onFollowerChecked(
  turn: Dispatch,
  { member, run }: Extract<Continuation, { for: 'check' }>,
  answer: TransportResponse,
): void {
  if (turn.state.mode !== 'leader' || runOf(turn.state, member)?.run !== run) return;
  if ('problem' in answer) {
    onSilence(turn, member, answer.problem);
    return;
  }
  turn.set({ silent: turn.state.silent.without(member) });
  watch(turn, member);
}

/** A broken connection is certain, silence may pass. */
function onSilence(turn: Dispatch, member: string, problem: Problem): void {
  const known = runOf(turn.state, member);
  if (turn.state.mode !== 'leader' || known === undefined) return;
  const count = (turn.state.silent.get(member) ?? 0) + 1;
  if (problem !== GONE && count < SILENCES_MAX) {
    turn.set({ silent: turn.state.silent.with(member, count) });
    watch(turn, member);
    return;
  }
  turn.set({ silent: turn.state.silent.without(member) });
  const why = problem === GONE ? 'disconnected' : `followers check retry count exceeded`;
  logLine(turn, 'INFO', 'cluster.service.MasterService', `node-left[{${member}} reason: ${why}]`);
  turn.context.comeForward();
  submit(turn, { do: 'left', name: member, run: known.run, why }, NOBODY);
}

/** The connection to a member broke: its process has ended, or its machine closed it. */
export function onDisconnected(turn: Dispatch, address: string): void {
  const member = turn.state.applied?.members.find((one) => one.address === address);
  if (member !== undefined) onSilence(turn, member.name, GONE);
}

/** Takes over with the votes of a majority. */
export function becomeMaster(turn: Dispatch, base: ClusterState, members: readonly Member[]): void {
  const { term } = turn.state;
  turn.set({
    mode: 'leader',
    leader: turn.name,
    leaderSocket: '',
    accepted: base,
    publication: null,
    attempts: 0,
    electsAtUs: 0,
  });
  logLine(
    turn,
    'INFO',
    'cluster.service.MasterService',
    `elected-as-master ([${members.length}] nodes joined in term ${term}), term: ${term}, version: ${base.version + 1}`,
  );
  turn.set({ tasks: [{ task: { do: 'elected', members }, replyTo: NOBODY }] });
  for (const { name } of base.members) watch(turn, name);
  publishNext(turn);
}

export const rerouteNow = (turn: Dispatch): void => submit(turn, { do: 'reroute' }, NOBODY);
