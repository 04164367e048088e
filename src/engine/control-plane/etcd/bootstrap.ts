/**
 * The data that a member starts with when its directory has no log of its own yet: a new cluster, an existing
 * one to join, or a restored snapshot. Also --force-new-cluster. Models server/etcdserver/bootstrap.go.
 */
import { AppendList } from '../../../base/collections/append-list.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EtcdDataSource } from '../../../protocol/view-state.ts';
import { type BootstrapFlags, bootstrapErrorOf, peersOf } from '../../os/etcd/membership.ts';
import type { Context } from '../../sim/part.ts';
import type { EtcdCluster, EtcdSnapshot } from '../../wires/etcd.ts';
import { dataOf, newCluster, partAt } from './cluster.ts';
import { entryOf } from './command.ts';
import type { EtcdFlags } from './flags.ts';
import { createStore, type Store } from './mvcc/store.ts';
import { lookAtPeer } from './peers.ts';
import { appendEntries, withHardState } from './raft/storage.ts';
import { NO_MEMBER } from './raft/types.ts';
import type { EtcdConfig, MemberData } from './types.ts';

function foundCluster(flags: BootstrapFlags, store: Store, source: EtcdDataSource, config: EtcdConfig) {
  const cluster = newCluster(peersOf(flags.initialCluster), flags.token, config);
  const { raftId = NO_MEMBER, id = '' } = cluster.members.find(({ name }) => name === flags.name) ?? {};
  // The real log starts with one entry per member.
  return dataOf({ raftId, memberId: id, source }, { store, cluster }, cluster.members.length, 1);
}

/** The snapshot has no history, so the store counts as compacted. Leases start with their full TTL. */
export function restoredData(
  { revision, kvs, leases }: EtcdSnapshot,
  flags: BootstrapFlags,
  config: EtcdConfig,
  nowUs: number,
): MemberData {
  const store: Store = {
    revision,
    compacted: revision,
    keys: SortedMap.from(kvs.map((kv) => [kv.key, kv] as const)),
    events: AppendList.empty(),
    leases: new Map(leases.map(([lease, ttlInSeconds]) => [lease, { ttlInSeconds, renewedAtUs: nowUs }])),
  };
  return foundCluster(flags, store, 'restored', config);
}

/** GET /members from the first other peer in --initial-cluster that answers. */
function remoteCluster(flags: EtcdFlags, config: EtcdConfig, context: Context): EtcdCluster | undefined {
  for (const { name, peerUrl } of peersOf(flags.initialCluster)) {
    const part = partAt(peerUrl, config);
    const peer = name === flags.name || part === config.id ? undefined : lookAtPeer(part, context);
    if (peer !== undefined) return peer.data.cluster;
  }
  return undefined;
}

function joinCluster(flags: EtcdFlags, cluster: EtcdCluster | undefined): MemberData | string {
  if (cluster === undefined)
    return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  const peers = peersOf(flags.initialCluster);
  const listed = cluster.members.map(
    ({ id, peerUrl, name }) => `&{ID:${id} RaftAttributes:{PeerURLs:[${peerUrl}]} Attributes:{Name:${name}}}`,
  );
  const invalid = `error validating peerURLs {ClusterID:${cluster.id} Members:[${listed.join(' ')}]}`;
  if (peers.length !== cluster.members.length) return `${invalid}: member count is unequal`;
  const missing = cluster.members.find(({ peerUrl }) => !peers.some((peer) => peer.peerUrl === peerUrl));
  if (missing !== undefined)
    return `${invalid}: PeerURLs: no match found for existing member (${missing.id}, [${missing.peerUrl}])`;
  const ownUrl = peers.find(({ name }) => name === flags.name)?.peerUrl;
  const { raftId = NO_MEMBER, id = '' } = cluster.members.find(({ peerUrl }) => peerUrl === ownUrl) ?? {};
  return dataOf({ raftId, memberId: id, source: 'joined' }, { store: createStore([]), cluster }, 0, 0);
}

/** The data for an empty directory, or the reason why etcd does not start. */
export function bootstrapData(flags: EtcdFlags, config: EtcdConfig, context: Context): MemberData | string {
  const error = bootstrapErrorOf(flags, flags.isJoining);
  if (error !== undefined) return error;
  const remote = remoteCluster(flags, config, context);
  if (flags.isJoining) return joinCluster(flags, remote);
  const data = foundCluster(flags, createStore([]), 'empty', config);
  const { memberId } = data.identity;
  const isKnown = remote?.members.some(({ id, clientUrl }) => id === memberId && clientUrl !== '');
  return isKnown ? `member ${memberId} has already been bootstrapped` : data;
}

/** Replaces the uncommitted entries by the removal of every other member, and calls those committed. */
export function withOnlyItself(data: MemberData, nowUs: number): MemberData {
  const { storage, cluster, identity } = data;
  const { term, vote, commit } = storage.hardState;
  const entries = cluster.members
    .filter(({ id }) => id !== identity.memberId)
    .map(({ id }, i) => {
      const request = { kind: 'member', id: 0, change: { op: 'remove', member: id } } as const;
      const command = { member: NO_MEMBER, seq: 0, request, atUs: nowUs, background: false, subject: '' };
      return { ...entryOf(command), term, index: commit + 1 + i };
    });
  const hardState = { term, vote, commit: commit + entries.length };
  return { ...data, storage: withHardState(appendEntries(storage, entries), hardState) };
}
