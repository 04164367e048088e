/**
 * A member of the etcd cluster as a part: gRPC from kube-apiserver on wire `etcd`, Raft between members on wire `raft`. Models etcd
 * server/etcdserver (server.go, raft.go, v3_server.go).
 */
import type { Context, Delivery, Part } from '../../sim/part.ts';
import type { ComponentLaunch } from '../../wires/machine.ts';
import { catchUp, handleElectionTimer, handleHeartbeatTimer, LEASE_CHECK_IN_US } from './clock.ts';
import { requestBehind } from './causes.ts';
import { noteContact } from './contact.ts';
import { roleChart } from './etcd.chart.ts';
import { etcdViewState, failedViewState } from './view-state.ts';
import { acceptMessage, exitIfRemoved, REMOVED_TIMER } from './peers.ts';
import { stepOn } from './raft/raft.ts';
import { type Message, messageOf, NO_MEMBER } from './raft/types.ts';
import { finishWrite, headOf, processReady } from './ready-loop.ts';
import { diskOf, noteCaughtUp, noteLeaderSent } from './recovery.ts';
import { endOverdue, forgetClient, handleRequest, proposeOwn, retryReads, startServing } from './requests.ts';
import { panic } from './server-log.ts';
import { type FailedStart, publish, start } from './startup.ts';
import { type Disk, type Draft, draftOf, type EtcdConfig, type EtcdState } from './types.ts';

const hasFailed = (state: EtcdState | FailedStart): state is FailedStart => 'unchanged' in state;

export function createEtcd(config: EtcdConfig): Part<EtcdState | FailedStart> {
  return {
    id: config.id,
    kind: 'etcd',
    title: config.id,
    machine: config.machine,
    start: (disk, context, launch) =>
      start(config, disk as Disk | undefined, launch as ComponentLaunch | undefined, context),
    handle: (state, delivery, context) =>
      hasFailed(state) ? state : handleOrPanic(state, delivery, config, context),
    retire: (state, context) => (hasFailed(state) ? state : retire(state, config, context)),
    hasRetired: (state) =>
      hasFailed(state) || state.raft.role !== 'Leader' || state.raft.leadTransferee === NO_MEMBER,
    survive: (state) => (hasFailed(state) ? state.unchanged : diskOf(state)),
    viewState: (state, nowUs) =>
      hasFailed(state) ? failedViewState(config) : etcdViewState(config, state, nowUs),
    charts: [roleChart.picture],
  };
}

/**
 * Raft assumes that members with the same cluster ID share their history. Swapping data directories can break
 * that, and the real process then panics. Anywhere else a failed assertion is a bug in the model.
 */
function handleOrPanic(
  state: EtcdState,
  delivery: Delivery,
  config: EtcdConfig,
  context: Context,
): EtcdState {
  try {
    return handle(state, delivery, config, context);
  } catch (error) {
    const isAssertion = error instanceof Error && error.message.startsWith('assertion failed');
    if (!isAssertion || !hasReplacedData(state, context)) throw error;
    panic(state.process, error.message, context);
    return state;
  }
}

const hasReplacedData = ({ cluster, process }: EtcdState, context: Context): boolean =>
  process.identity.origin !== undefined ||
  cluster.members.some(
    ({ part }) => part !== '' && (context.diskOf(part) as Disk | undefined)?.data.identity.origin,
  );

function handle(state: EtcdState, delivery: Delivery, config: EtcdConfig, context: Context): EtcdState {
  const draft = draftOf(state);
  draft.tracedRequest = requestBehind(delivery);
  if (delivery.kind === 'timer') handleTimer(draft, delivery, config, context);
  else if (delivery.kind === 'message') handleMessage(draft, delivery, config, context);
  else if (delivery.kind !== 'reset') return state;
  else if (delivery.wire === 'raft') noteUnreachable(draft, delivery.peer, config, context);
  else forgetClient(draft, delivery.peer);
  if (draft.early !== null && draft.raft.lead !== NO_MEMBER) {
    const before = headOf(draft.raft);
    startServing(draft, context);
    processReady(before, draft, config, context);
  }
  noteCaughtUp(draft, context.nowUs);
  return draft;
}

function handleMessage(
  draft: Draft,
  delivery: Extract<Delivery, { kind: 'message' }>,
  config: EtcdConfig,
  context: Context,
): void {
  const isRaft = delivery.wire === 'raft';
  if (isRaft && !acceptMessage(draft, delivery.from, delivery.body as Message, context)) return;
  catchUp(draft, context.nowUs);
  const before = headOf(draft.raft);
  if (isRaft) {
    stepOn(draft.raft, delivery.body as Message, context.random);
    noteContact(draft, (delivery.body as Message).from, context.nowUs);
    noteLeaderSent(draft, delivery.body as Message);
  } else handleRequest(draft, delivery, context);
  processReady(before, draft, config, context);
  armLeaseCheck(draft, context);
}

function handleTimer(
  draft: Draft,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  config: EtcdConfig,
  context: Context,
): void {
  if (name === REMOVED_TIMER) return exitIfRemoved(draft, data, context);
  if (name === 'fsync') {
    catchUp(draft, context.nowUs);
    return finishWrite(draft, config, context);
  }
  const before = headOf(draft.raft);
  if (name === 'heartbeat') handleHeartbeatTimer(draft, context);
  else if (name === 'election') handleElectionTimer(draft, context);
  else if (name === 'request timeout') endOverdue(draft, context);
  else if (name === 'read retry') retryReads(draft, context);
  else if (name === 'leases') checkLeases(draft, context);
  else if (name === 'publish') publish(draft, context);
  else if (name.startsWith('snapshot '))
    reportSnapshot(draft, Number(name.slice('snapshot '.length)), context);
  processReady(before, draft, config, context);
}

/** A leader transfers leadership to an active voter before it stops (server.go TryTransferLeadershipOnShutdown). */
function retire(state: EtcdState, config: EtcdConfig, context: Context): EtcdState {
  if (state.raft.role !== 'Leader') return state;
  const draft = draftOf(state);
  draft.tracedRequest = 0;
  catchUp(draft, context.nowUs);
  const { raft } = draft;
  const before = headOf(raft);
  const heir = raft.progress.find(
    ({ id, recentActive, learner }) => id !== raft.config.id && recentActive && !learner,
  );
  if (heir === undefined) return state;
  stepOn(raft, messageOf('MsgTransferLeader', NO_MEMBER, { from: heir.id }), context.random);
  processReady(before, draft, config, context);
  return draft;
}

/** The stream to a member broke: the leader goes back to probing it (raft.go ReportUnreachable). */
function noteUnreachable(draft: Draft, peer: string, config: EtcdConfig, context: Context): void {
  const from = draft.cluster.members.find(({ part }) => part === peer)?.raftId;
  const before = headOf(draft.raft);
  if (from === undefined || draft.raft.role !== 'Leader') return;
  stepOn(draft.raft, messageOf('MsgUnreachable', NO_MEMBER, { from }), context.random);
  processReady(before, draft, config, context);
}

/** A member that has not answered to its snapshot by now did not get it (raft.go ReportSnapshot). */
function reportSnapshot(draft: Draft, from: number, context: Context): void {
  if (draft.raft.role !== 'Leader') return;
  stepOn(draft.raft, messageOf('MsgSnapStatus', NO_MEMBER, { from, reject: true }), context.random);
}

/** Leases are looked at every so often; rounds in which none could be over are left out. */
function armLeaseCheck(draft: Draft, context: Context): void {
  const { leases } = draft.store;
  if (leases === draft.leasesArmed) return;
  draft.leasesArmed = leases;
  if (leases.size === 0) return context.cancel('leases');
  let endsAtUs = Number.POSITIVE_INFINITY;
  for (const { renewedAtUs, ttlInSeconds } of leases.values())
    endsAtUs = Math.min(endsAtUs, renewedAtUs + ttlInSeconds * 1_000_000);
  const rounds = Math.max(1, Math.ceil((endsAtUs - context.nowUs) / LEASE_CHECK_IN_US));
  context.timer({
    name: 'leases',
    afterInUs: rounds * LEASE_CHECK_IN_US,
    periodic: true,
    background: true,
  });
}

/** The leader alone decides that a lease is over, and says so through the log (server.go revokeExpiredLeases). */
function checkLeases(draft: Draft, context: Context): void {
  draft.leasesArmed = null;
  armLeaseCheck(draft, context);
  if (draft.raft.role !== 'Leader') return;
  for (const [lease, { renewedAtUs, ttlInSeconds }] of draft.store.leases) {
    if (context.nowUs < renewedAtUs + ttlInSeconds * 1_000_000) continue;
    proposeOwn(draft, { kind: 'lease-revoke', id: 0, lease }, context);
  }
}
