/** Who plays which recorded cases. A room or part that answers cases registers here, one line each. */
import { limitrange } from '../../src/engine/control-plane/apiserver/testing/limit-range.ts';
import { deployment } from '../../src/engine/control-plane/controller-manager/deployment/testing/adapter.ts';
import { endpointslice } from '../../src/engine/control-plane/controller-manager/endpointslice/testing/adapter.ts';
import { pdb } from '../../src/engine/control-plane/controller-manager/disruption/testing/adapter.ts';
import { playCoredns } from '../../src/engine/addons/dns/coredns/testing/player.ts';
import {
  playConfChange,
  playGroup,
  playQuorum,
} from '../../src/engine/control-plane/etcd/raft/testing/transcripts.ts';
import { playNftables } from '../../src/engine/network/kube-proxy/nftables/testing/player.ts';
import { playIptables } from '../../src/engine/network/kube-proxy/testing/recordings.ts';
import { kubeProxyIptables } from '../../src/engine/network/kube-proxy/testing/vector-adapter.ts';
import { schedulerAdapters } from '../../src/engine/control-plane/scheduler/testing/adapters.ts';
import { kubeAdapters } from '../../src/kube/testing/adapters.ts';
import type { Adapter, Score } from '../../src/kube/testing/vectors.ts';
import { playEtcdctl } from './etcdctl-player.ts';
import { prometheusAdapters } from './prometheus-adapters.ts';
import { hpa } from './autoscaler-cases.ts';
import { taints } from './taint-cases.ts';

/** By the name of a `.jsonl` file: each line of it is a case. */
export const ADAPTERS: Readonly<Record<string, Adapter>> = {
  ...kubeAdapters,
  ...schedulerAdapters,
  ...prometheusAdapters,
  deployment,
  endpointslice,
  'kube-proxy-iptables': kubeProxyIptables,
  hpa,
  limitrange,
  pdb,
  taints,
};

/** By the folder a file lies in: the player gets its whole text. */
export const PLAYERS: Readonly<Record<string, (text: string) => Score>> = {
  'kube-proxy/iptables': playIptables,
  'kube-proxy/nftables': playNftables,
  raft: playGroup,
  'raft/quorum': playQuorum,
  'raft/confchange': playConfChange,
  coredns: playCoredns,
  etcdctl: playEtcdctl,
};
