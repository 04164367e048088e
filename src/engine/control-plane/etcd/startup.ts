/** Starts a member's process. Models server/etcdserver/bootstrap.go and the publish step of server.go. */
import type { Context } from '../../sim/part.ts';
import type { ComponentLaunch } from '../../wires/machine.ts';
import { ELECTION_TICKS, TICK_IN_US } from './clock.ts';
import { firstCluster, firstData } from './cluster.ts';
import { roleChart } from './etcd.chart.ts';
import { newRaft, passTicksOn } from './raft/raft.ts';
import { NO_MEMBER, type RaftConfig } from './raft/types.ts';
import { exitOnDiskFull, headOf, processReady } from './ready-loop.ts';
import { recoveryFrom, savedOf } from './recovery.ts';
import { proposeOwn } from './requests.ts';
import { openDataDirectory, type Startup } from './static-pod.ts';
import type { Disk, Draft, EtcdConfig, EtcdState, MemberData, Process, StateMachine } from './types.ts';

/** etcd's settings of Raft (server/etcdserver/bootstrap.go raftConfig); pre-vote and check-quorum are on by default. */
const raftConfigOf = (id: number): RaftConfig => ({
  id,
  electionTick: ELECTION_TICKS,
  heartbeatTick: 1,
  preVote: true,
  checkQuorum: true,
  asyncStorageWrites: false,
  maxSizePerMessageInBytes: 1024 * 1024,
  maxInflightMessages: 512,
  maxCommittedSizePerReadyInBytes: 1024 * 1024,
  leaseBasedReads: false,
  disableConfChangeValidation: false,
  stepDownOnRemoval: false,
});

/** Ticks that a starting member skips once its peers are connected, so that the first election need not be awaited (server.go). */
const FIRST_TICKS = ELECTION_TICKS - 2;

const PUBLISH_RETRY_IN_US = 300_000;

/** A process that could not start. It exits at once, and leaves the disk as it found it. */
export interface FailedStart {
  readonly unchanged: Disk | undefined;
}

/** Outside a static Pod, a member has no flags and only one data directory. */
function startupAsService(before: Disk | undefined, config: EtcdConfig, startedAtUs: number): Startup {
  const data = before?.data ?? firstData(config);
  const { name = '', clientUrl = '' } = data.cluster.members.find(({ part }) => part === config.id) ?? {};
  return { name, clientUrl, disk: { data, run: '', startedAtUs, earlier: new Map() } };
}

export function start(
  config: EtcdConfig,
  before: Disk | undefined,
  launch: ComponentLaunch | undefined,
  context: Context,
): EtcdState | FailedStart {
  const startup =
    launch === undefined
      ? startupAsService(before, config, context.nowUs)
      : openDataDirectory(launch, before, config, context);
  if (startup === undefined) return { unchanged: before };
  const { name, clientUrl, disk } = startup;
  const { data, ...rest } = disk;
  const log = launch === undefined ? null : { runtime: launch.runtime, container: launch.container };
  const process = {
    ...rest,
    identity: data.identity,
    name,
    clientUrl,
    firstClusterId: firstCluster(config).id,
    log,
  };
  const draft = recover(process, data, before === undefined, config, context);
  if (!isPublished(draft)) context.timer({ name: 'publish', afterInUs: PUBLISH_RETRY_IN_US });
  return draft;
}

/** Loads the newest snapshot, then applies what the log is known to have committed. */
function recover(
  process: Process,
  data: MemberData,
  isFirst: boolean,
  config: EtcdConfig,
  context: Context,
): Draft {
  const { storage, wal, savedAtUs, savedFrom } = data;
  const { snapshot } = storage;
  const { store, cluster } = snapshot.data as StateMachine;
  const raft = newRaft(raftConfigOf(process.identity.raftId), storage, snapshot.index, context.random);
  passTicksOn(raft, FIRST_TICKS);
  const draft: Draft = {
    process,
    cluster,
    remotes: new Map(),
    foreignPeers: [],
    raft,
    role: roleChart.step(roleChart.initial.to, 'start').to as EtcdState['role'],
    store,
    storedIndex: snapshot.index,
    wal,
    saved: savedOf(snapshot, savedAtUs, savedFrom),
    recovery: isFirst ? null : recoveryFrom(data, context.nowUs),
    writing: null,
    held: null,
    tracedRequest: 0,
    waiting: [],
    early: config.isLegacy ? null : [],
    watches: new Map(),
    reads: { gathered: [], round: null, confirmed: [] },
    nextSeq: context.nowUs + 1,
    // Members' clocks do not tick in step.
    tickedAtUs: context.nowUs - context.random.between(0, TICK_IN_US - 1),
    electionTimerAtUs: 0,
    timeoutArmed: false,
    leasesArmed: null,
    contact: { heardUs: context.nowUs, leader: NO_MEMBER, leaderHeardUs: 0, connectedUs: 0 },
  };
  context.phase({
    chart: roleChart.id,
    subject: '',
    from: roleChart.initial.to,
    to: draft.role,
    data: { term: raft.term, event: 'start' },
  });
  // It tries its data directory before anything else.
  if (context.isDiskFull) exitOnDiskFull(context);
  else processReady(headOf(draft.raft), draft, config, context);
  return draft;
}

function isPublished({ cluster, process: { identity, name, clientUrl } }: EtcdState): boolean {
  const own = cluster.members.find(({ id }) => id === identity.memberId);
  return own === undefined || (own.name === name && own.clientUrl === clientUrl);
}

/** Tells the cluster this member's name and client URL, until the member list shows them. */
export function publish(draft: Draft, context: Context): void {
  if (isPublished(draft)) return;
  context.timer({ name: 'publish', afterInUs: PUBLISH_RETRY_IN_US, periodic: true, background: true });
  const { identity, name, clientUrl } = draft.process;
  const change = { op: 'publish', member: identity.memberId, name, clientUrl } as const;
  proposeOwn(draft, { kind: 'member', id: 0, change }, context);
}
