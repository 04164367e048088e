import { memoizeByIdentity } from '../../base/collections/memo.ts';
import { EVICTION_MEMORY_IN_BYTES, type NodeAmounts } from '../../kube/pods/node-resources.ts';
import type { AddOnName } from '../../protocol/presets.ts';
import type { Taint } from '../../kube/types/node.ts';
import { nameIn } from '../../protocol/cluster-id.ts';
import { EPOCH_SECONDS } from '../../protocol/epoch.ts';
import type { PartId } from '../../protocol/ids.ts';

/** Which machines a world has and what runs on them. */
export interface NodeSpec {
  readonly name: string;
  readonly milliCpu: number;
  readonly memoryInBytes: number;
  readonly pods: number;
  /** What its Pods' addresses are drawn from. */
  readonly podCidr: string;
  readonly address: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  /** How its kubelet comes to containers; left out: by containerd, in which all else is. */
  readonly road?: RuntimeChain;
}

/** Ways from a kubelet to a container whose stations are parts of the world (runtime-chains.ts). */
export type RuntimeChain = 'dockershim' | 'cri-dockerd' | 'containerd' | 'cri-o';

/**
 * What stands behind the nodes. `kwok`: every image is there at once, programs run on whatever they are, and no volume manager has left its mark on the node, as where kwok plays the kubelets.
 * `offline`: no registry has anything, and only `local/busybox:1` is on the nodes.
 */
export type NodeBackend = 'whole' | 'kwok' | 'offline';

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables';

export interface Topology {
  readonly backing: NodeBackend;
  readonly controlPlanes: readonly string[];
  /** How many of the control-plane machines run a kube-apiserver. */
  readonly apiservers: number;
  readonly nodes: readonly NodeSpec[];
  /** Wall-clock second at virtual time 0; objects carry timestamps counted from it. */
  readonly epochSeconds: number;
  /** Control-plane machines are nodes, too, and what runs on them are static Pods, as kubeadm sets a cluster up. */
  readonly isKubeadm?: true;
  /** A cluster without the later corrections, so that old lab attempts keep their grade. */
  readonly isLegacy?: true;
  /** The names after the preset's base: add-ons (add-ons.ts) and settings (preset-settings.ts). */
  readonly addOns: readonly AddOnName[];
  /** Addresses that load balancers get, where the cluster runs in a cloud. */
  readonly loadBalancerCidr?: string;
  /** How kube-proxy writes its rules; iptables when it is left out. */
  readonly proxyMode?: ProxyMode;
  /** The addresses of a cluster among others; left out where there is only one. */
  readonly network?: ClusterNetwork;
  /** Of a control plane above other clusters: by the name of each its kube-apiserver. It makes no Pods: it has no nodes, no scheduler, and of the controllers few. */
  readonly members?: ReadonlyMap<string, PartId>;
  /** The clusters of a world that has several (federation.ts), which has nothing else then. */
  readonly clusters?: readonly Cluster[];
  /** etcd's --snapshot-count and --snapshot-catchup-entries, where they are not the usual ones. */
  readonly etcdLog?: { readonly snapshotEvery: number; readonly keepBehind: number };
  /** Scheduler and controllers run on every machine of the control plane, and a Lease says which of them work; left out: on the first only. */
  readonly hasStandbys?: boolean;
  /** Roads of the nodes, in turn; left out: none is shown. */
  readonly roads?: readonly RuntimeChain[];
  /** Docker's containers outlive dockerd. */
  readonly liveRestore?: boolean;
}

export interface ClusterNetwork {
  /** Where the addresses of all its Pods lie. */
  readonly podRange: string;
  /** Of its first control-plane machine. */
  readonly apiserverAddress: string;
}

/** A whole cluster in a world of several. */
export interface Cluster {
  readonly name: string;
  readonly topology: Topology;
}

/** What a node has for Pods, and the memory that its kubelet keeps back for evictions; where kwok plays it there is none. */
export function amountsOf(
  { milliCpu, memoryInBytes, pods }: NodeSpec,
  { backing }: Topology,
): { readonly allocatable: NodeAmounts; readonly keptBackInBytes: number } {
  const keptBackInBytes = backing === 'kwok' ? 0 : Math.min(EVICTION_MEMORY_IN_BYTES, memoryInBytes);
  return {
    allocatable: { milliCpu, memoryInBytes: memoryInBytes - keptBackInBytes, pods },
    keptBackInBytes,
  };
}

const GIB = 1024 ** 3;

const FIRST_POD_NETWORK = 244;

/** The ranges of 256 Pod addresses, one after the other from 10.244.0.0 on, and behind 10.255 from 10.0 on. */
const rangeOf = (i: number) => `10.${(FIRST_POD_NETWORK + (i >> 8)) % 256}.${i & 255}.0/24`;

/** The documentation's addresses as long as they last, then those for tests of networks (RFC 5737, 2544). */
const addressOf = (i: number) => (i < 244 ? `192.0.2.${i + 10}` : `198.18.${i >> 8}.${i & 255}`);

/** Three control-plane machines, `count` nodes of 4 cores and 8 GiB. */
export function topologyOf(count: number, apiservers = 1): Topology {
  return {
    backing: 'whole',
    controlPlanes: ['cp-1', 'cp-2', 'cp-3'],
    apiservers,
    nodes: Array.from({ length: count }, (_, i) => ({
      name: `node-${i + 1}`,
      milliCpu: 4000,
      memoryInBytes: 8 * GIB,
      pods: 110,
      podCidr: rangeOf(i + 1),
      address: addressOf(i),
    })),
    epochSeconds: EPOCH_SECONDS,
    addOns: [],
  };
}

/** Regions that Karmada sends work to, in the order in which they are drawn. */
const MEMBERS = ['east', 'north', 'west'];
export const KARMADA = 'karmada';

/** One control-plane machine and `count` nodes. No two clusters share an address; those of Services are the same everywhere, as they mean nothing outside a cluster. */
function clusterTopology(place: number, count: number): Topology {
  const { nodes, ...rest } = topologyOf(count);
  return {
    ...rest,
    controlPlanes: ['cp-1'],
    nodes: nodes.map((node, i) => ({
      ...node,
      podCidr: `10.${FIRST_POD_NETWORK + place}.${i + 1}.0/24`,
      address: `198.18.${place}.${i + 10}`,
    })),
    network: {
      podRange: `10.${FIRST_POD_NETWORK + place}.0.0/16`,
      apiserverAddress: `198.18.${place}.1`,
    },
  };
}

/** Member clusters with `count` nodes each, and Karmada's control plane above them. */
export function federationTopology(count: number, settings: Partial<Topology>): Topology {
  const members = MEMBERS.map((name, place) => {
    const topology = { ...clusterTopology(place + 1, count), ...settings };
    // Each cluster has load balancers of its own.
    const cloud =
      topology.loadBalancerCidr === undefined ? {} : { loadBalancerCidr: `198.18.${place + 1}.128/26` };
    return { name, topology: { ...topology, ...cloud } };
  });
  const karmada: Topology = {
    ...clusterTopology(0, 0),
    members: new Map(members.map(({ name }) => [name, nameIn(name, 'kube-apiserver/cp-1')])),
  };
  return {
    ...topologyOf(0),
    ...settings,
    controlPlanes: [],
    clusters: [{ name: KARMADA, topology: karmada }, ...members],
  };
}

/** So many machines can be added to a world while it runs: their addresses are planned. */
const SPARES_MAX = 100;

/** Machines that a world of one cluster does not have yet, by the names that follow those it has. */
export const spareNodesOf = memoizeByIdentity(
  ({ nodes, network, isKubeadm }: Topology): readonly NodeSpec[] => {
    if (network !== undefined) return [];
    const own = isKubeadm ? nodes.filter(({ taints = [] }) => taints.length > 0).length : 0;
    const count = nodes.length - own;
    const names = new Set(nodes.map(({ name }) => name));
    return topologyOf(count + SPARES_MAX)
      .nodes.slice(count)
      .map((node, i) => ({ ...node, podCidr: rangeOf(nodes.length + i + (isKubeadm ? 0 : 1)) }))
      .filter(({ name }) => !names.has(name));
  },
);

/** Whether kube-proxy is a DaemonSet and not a systemd unit. */
export const hasKubeProxyPods = ({ isKubeadm, isLegacy, backing }: Topology): boolean =>
  isKubeadm === true && isLegacy !== true && backing === 'whole';

/** Whether several nodes each run a whole control plane: kubeadm's stacked etcd topology. */
export const isStacked = ({ isKubeadm, apiservers }: Topology): boolean =>
  isKubeadm === true && apiservers > 1;

export const BALANCER_ADDRESS = '192.0.2.9';

/** The address in kubeadm's `controlPlaneEndpoint`. */
export const endpointAddressOf = (topology: Topology): string =>
  isStacked(topology) ? BALANCER_ADDRESS : '192.0.2.1';

/** The addresses at which the API is served. */
export const apiAddressesOf = (topology: Topology): readonly string[] => [
  ...Array.from({ length: topology.apiservers }, (_, i) => `192.0.2.${i + 1}`),
  ...(isStacked(topology) ? [BALANCER_ADDRESS] : []),
];

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
/** Load balancers of a cloud lead past nodes with this label. */
const WITHOUT_BALANCERS = 'node.kubernetes.io/exclude-from-external-load-balancers';

export const isBehindBalancers = ({ labels = {} }: NodeSpec): boolean => !(WITHOUT_BALANCERS in labels);

/** The standard world as kubeadm sets it up. Models kubeadm phases/markcontrolplane. */
export function kubeadmTopology(count: number, settings: Partial<Topology> = {}): Topology {
  const world = { ...topologyOf(count), ...settings };
  const own = topologyOf(world.controlPlanes.length).nodes.map((node, i) => ({
    ...node,
    name: world.controlPlanes[i] as string,
    address: `192.0.2.${i + 1}`,
    labels: { [CONTROL_PLANE]: '', [WITHOUT_BALANCERS]: '' },
    taints: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
  }));
  const nodes = [...own, ...world.nodes].map((node, i) => ({ ...node, podCidr: rangeOf(i) }));
  if (world.isLegacy) return { ...world, nodes, isKubeadm: true };
  return {
    ...world,
    nodes,
    isKubeadm: true,
    apiservers: world.controlPlanes.length,
    hasStandbys: true,
    addOns: [...new Set(['dns' as const, ...world.addOns])],
  };
}
