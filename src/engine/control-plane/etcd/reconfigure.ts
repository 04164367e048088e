/**
 * Adding, removing, promoting and updating members. A change is checked by the member that is asked, and takes
 * effect on each member when its log entry is applied. Models server/etcdserver/server.go and api/membership.
 */
import { memberIdOf } from '../../os/etcd/membership.ts';
import type { Context } from '../../sim/part.ts';
import type { EtcdCluster, EtcdMember, EtcdMemberChange, EtcdResponse } from '../../wires/etcd.ts';
import { partAt } from './cluster.ts';
import { lookAtPeer, REMOVED_TIMER } from './peers.ts';
import { applyConfChange } from './raft/conf-change.ts';
import { lastIndex } from './raft/log.ts';
import { switchTo } from './raft/replicate.ts';
import { lastStored } from './raft/storage.ts';
import type { ConfChange } from './raft/types.ts';
import type { Command, Disk, Draft, EtcdConfig, EtcdState } from './types.ts';

const NOT_FOUND = 'etcdserver: member not found';
const NOT_A_LEARNER = 'etcdserver: can only promote a learner member';
const NOT_ENOUGH_STARTED = 'etcdserver: re-configuration failed due to not enough started members';
const UNHEALTHY = 'etcdserver: unhealthy cluster';

/** A peer counts as healthy once it has been connected for this long. */
const HEALTH_INTERVAL_IN_US = 5_000_000;
/** A learner can be promoted once it has this share of the log. */
const READY_SHARE = 0.9;
/** A member that has applied its own removal still answers its client. */
const STOP_DELAY_IN_US = 1_000_000;

const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;
const votersOf = ({ members }: EtcdCluster) => members.filter(({ isLearner }) => !isLearner);
const startedIn = (members: readonly EtcdMember[]) => members.filter(({ name }) => name !== '').length;

function connectionTo(member: EtcdMember, { cluster }: EtcdState, context: Context): Disk | undefined {
  const peer = member.part === context.self ? undefined : lookAtPeer(member.part, context);
  return peer?.data.cluster.id === cluster.id && peer.data.identity.memberId === member.id ? peer : undefined;
}

function countHealthy(state: EtcdState, context: Context): number {
  const { identity, startedAtUs } = state.process;
  return votersOf(state.cluster).filter((member) => {
    if (member.id === identity.memberId) return true;
    const sinceUs = connectionTo(member, state, context)?.startedAtUs ?? context.nowUs;
    return context.nowUs - Math.max(sinceUs, startedAtUs) > HEALTH_INTERVAL_IN_US;
  }).length;
}

function addErrorOf(state: EtcdState, isLearner: boolean, context: Context): string | undefined {
  const voters = votersOf(state.cluster);
  // A single member must be able to get a second one, although that suspends its quorum.
  if (voters.length === 1) return undefined;
  const needed = quorumOf(voters.length + 1);
  if (!isLearner && startedIn(voters) < needed) return NOT_ENOUGH_STARTED;
  return countHealthy(state, context) < needed ? UNHEALTHY : undefined;
}

function removeErrorOf(state: EtcdState, member: EtcdMember, context: Context): string | undefined {
  if (member.isLearner) return undefined;
  const others = votersOf(state.cluster).filter((voter) => voter !== member);
  if (startedIn(others) < quorumOf(others.length)) return NOT_ENOUGH_STARTED;
  const isUp = member.id === state.process.identity.memberId || connectionTo(member, state, context);
  return isUp && countHealthy(state, context) - 1 < quorumOf(others.length) ? UNHEALTHY : undefined;
}

function promoteErrorOf(state: EtcdState, member: EtcdMember, context: Context): string | undefined {
  if (!member.isLearner) return NOT_A_LEARNER;
  const learner = connectionTo(member, state, context);
  if (learner === undefined || lastStored(learner.data.storage) < READY_SHARE * state.raft.log.committed)
    return `${NOT_A_LEARNER} which is in sync with leader`;
  const voters = votersOf(state.cluster);
  return startedIn(voters) + 1 < quorumOf(voters.length + 1) ? NOT_ENOUGH_STARTED : undefined;
}

/** --strict-reconfig-check: refuses a change after which the cluster would have no quorum. */
export function unsafeChangeErrorOf(
  state: EtcdState,
  change: EtcdMemberChange,
  context: Context,
): string | undefined {
  if (change.op === 'add') return addErrorOf(state, change.isLearner, context);
  const member = state.cluster.members.find(({ id }) => id === change.member);
  if (member === undefined) return undefined;
  if (change.op === 'remove') return removeErrorOf(state, member, context);
  return change.op === 'promote' ? promoteErrorOf(state, member, context) : undefined;
}

const URL_EXISTS = 'etcdserver: Peer URLs already exists';

interface Changed {
  readonly cluster: EtcdCluster;
  readonly raftChange?: ConfChange['changes'][number];
}

function withNewMember(
  cluster: EtcdCluster,
  { peerUrl, isLearner }: Extract<EtcdMemberChange, { op: 'add' }>,
  atUs: number,
  config: EtcdConfig,
): Changed | string {
  const { members, removed } = cluster;
  if (members.some((other) => other.peerUrl === peerUrl)) return URL_EXISTS;
  if (isLearner && members.some((other) => other.isLearner))
    return 'etcdserver: too many learner members in cluster';
  const raftId = members.length + removed.length + 1;
  const id = memberIdOf(peerUrl, String(atUs));
  const added = { raftId, id, name: '', peerUrl, clientUrl: '', isLearner, part: partAt(peerUrl, config) };
  return {
    cluster: { ...cluster, members: [...members, added] },
    raftChange: { op: isLearner ? 'learner' : 'voter', node: raftId },
  };
}

function withChange(
  cluster: EtcdCluster,
  change: EtcdMemberChange,
  atUs: number,
  config: EtcdConfig,
): Changed | string {
  if (change.op === 'add') return withNewMember(cluster, change, atUs, config);
  const member = cluster.members.find(({ id }) => id === change.member);
  if (member === undefined) return NOT_FOUND;
  const others = cluster.members.filter((other) => other !== member);
  const edited = (fields: Partial<EtcdMember>): EtcdCluster => ({
    ...cluster,
    members: cluster.members.map((one) => (one === member ? { ...member, ...fields } : one)),
  });
  switch (change.op) {
    case 'publish':
      return { cluster: edited({ name: change.name, clientUrl: change.clientUrl }) };
    case 'update': {
      const { peerUrl } = change;
      if (others.some((other) => other.peerUrl === peerUrl)) return URL_EXISTS;
      return { cluster: edited({ peerUrl, part: partAt(peerUrl, config) }) };
    }
    case 'promote':
      if (!member.isLearner) return NOT_A_LEARNER;
      return { cluster: edited({ isLearner: false }), raftChange: { op: 'voter', node: member.raftId } };
    case 'remove':
      if (others.every(({ isLearner }) => isLearner)) return NOT_ENOUGH_STARTED;
      return {
        cluster: { ...cluster, members: others, removed: [...cluster.removed, member] },
        raftChange: { op: 'remove', node: member.raftId },
      };
  }
}

/** Applies a committed change to the member list and to Raft. */
export function applyMemberChange(
  draft: Draft,
  { request, atUs }: Command,
  change: EtcdMemberChange,
  config: EtcdConfig,
  context: Context,
): EtcdResponse {
  const { raft, process } = draft;
  const changed = withChange(draft.cluster, change, atUs, config);
  if (typeof changed === 'string') return { kind: 'error', id: request.id, message: changed };
  const { cluster, raftChange } = changed;
  draft.cluster = cluster;
  if (raftChange !== undefined) {
    const next = applyConfChange(raft, { transition: 'auto', changes: [raftChange] }, lastIndex(raft.log));
    switchTo(raft, next, context.random);
  }
  if (change.op === 'remove' && change.member === process.identity.memberId)
    context.timer({ name: REMOVED_TIMER, afterInUs: STOP_DELAY_IN_US, data: change.member });
  const { revision } = draft.store;
  return { kind: 'maintenance', id: request.id, revision, facts: { about: 'members', cluster } };
}
