/** A cluster's members, and the data that a member of a new cluster starts with. */
import type { PartId } from '../../../protocol/ids.ts';
import { clusterIdOf, DEFAULT_TOKEN, hostOf, memberIdOf, type Peer } from '../../os/etcd/membership.ts';
import type { EtcdCluster, EtcdEndpoint, EtcdMember } from '../../wires/etcd.ts';
import { createStore, type Store } from './mvcc/store.ts';
import { applySnapshot, EMPTY_STORAGE, withHardState } from './raft/storage.ts';
import { NO_CONF, NO_MEMBER } from './raft/types.ts';
import type { EtcdConfig, EtcdState, Identity, MemberData, StateMachine } from './types.ts';

export function endpointsOf({ endpoints, members }: EtcdConfig): readonly EtcdEndpoint[] {
  return (
    endpoints ??
    members.map((part, i) => {
      const address = `192.0.2.${i + 1}`;
      const [peerUrl, clientUrl] = [`https://${address}:2380`, `https://${address}:2379`];
      return { part, machine: `cp-${i + 1}`, address, peerUrl, clientUrl };
    })
  );
}

/** The part that listens at a peer URL. Empty if the host, the port or the scheme is wrong. */
export function partAt(peerUrl: string, config: EtcdConfig): PartId {
  const host = hostOf(peerUrl);
  const found = endpointsOf(config).find(({ machine, address }) => host === machine || host === address);
  return found?.peerUrl.replace(hostOf(found.peerUrl), host) === peerUrl ? found.part : '';
}

export function newCluster(peers: readonly Peer[], token: string, config: EtcdConfig): EtcdCluster {
  const members = peers.map(
    ({ name, peerUrl }, i): EtcdMember => ({
      raftId: i + 1,
      id: memberIdOf(peerUrl, token),
      name,
      peerUrl,
      clientUrl: '',
      isLearner: false,
      part: partAt(peerUrl, config),
    }),
  );
  return { id: clusterIdOf(members.map(({ id }) => id)), members, removed: [] };
}

/** The cluster at time 0. */
export function firstCluster(config: EtcdConfig): EtcdCluster {
  const endpoints = endpointsOf(config).filter(({ part }) => config.members.includes(part));
  const peers = endpoints.map(({ machine, peerUrl }) => ({ name: machine, peerUrl }));
  const { id, members } = newCluster(peers, DEFAULT_TOKEN, config);
  return {
    id: config.isKubeadm ? clusterIdOf(members.slice(0, 1).map((member) => member.id)) : id,
    members: members.map((member, i) => ({ ...member, clientUrl: endpoints[i]?.clientUrl ?? '' })),
    removed: [],
  };
}

/** A data directory whose log starts after `index`. With index 0 it waits for the leader's snapshot. */
export function dataOf(identity: Identity, data: StateMachine, index: number, term: number): MemberData {
  const { cluster } = data;
  const conf = { ...NO_CONF, voters: index === 0 ? [] : cluster.members.map(({ raftId }) => raftId) };
  const storage = applySnapshot(EMPTY_STORAGE, { index, term, conf, data });
  return {
    identity,
    cluster,
    storage: withHardState(storage, { term, vote: NO_MEMBER, commit: index }),
    wal: { segment: 0, usedInBytes: 0 },
    savedAtUs: 0,
    savedFrom: 'self',
  };
}

/** The log and the term that the members' common past left. */
const PAST = { term: 2, entriesBesideObjects: 6 } as const;

const initialStores = new WeakMap<EtcdConfig['initial'], Store>();

/** A member's data at time 0. All members share one store. */
export function firstData(config: EtcdConfig): MemberData {
  const { initial } = config;
  const store = initialStores.get(initial) ?? createStore(initial);
  initialStores.set(initial, store);
  const cluster = firstCluster(config);
  const raftId = config.members.indexOf(config.id) + 1;
  const identity: Identity = { raftId, memberId: cluster.members[raftId - 1]?.id ?? '', source: 'original' };
  return dataOf(identity, { store, cluster }, initial.length + PAST.entriesBesideObjects, PAST.term);
}

/** Where to send messages for a member. Empty if it cannot be reached. */
export function partOf({ cluster, remotes }: Pick<EtcdState, 'cluster' | 'remotes'>, raftId: number): PartId {
  for (const member of cluster.members) if (member.raftId === raftId) return member.part;
  return remotes.get(raftId) ?? '';
}
