/** The machines of a world as somebody finds them who logs in: who runs there, under which names, and what lies on the disk. Nothing is looked up before that. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { lookupTable } from '../../../base/lookup.ts';
import type { PartId, PartKind } from '../../../protocol/ids.ts';
import type { ClusterAddresses } from '../../os/kubeconfig-file.ts';
import type { Part } from '../../sim/part.ts';
import type { Machine } from '../../cli/machine-shell/program.ts';
import { filesOfMachine, runtimeSocketOf } from './machine-files.ts';
import { unitFiles } from './unit-files.ts';
import { apiAddressesOf, isStacked, spareNodesOf, type Topology } from '../topology.ts';

/** Names of processes, and of the systemd units that begin them, by the kind of their part. */
const PROCESSES: Readonly<Partial<Record<PartKind, string>>> = {
  kubelet: 'kubelet',
  runtime: 'containerd',
  containerd: 'containerd',
  'cri-dockerd': 'cri-docker',
  'kube-proxy': 'kube-proxy',
  etcd: 'etcd',
  'kube-apiserver': 'kube-apiserver',
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'kube-scheduler',
};

/** The same of container runtimes, by their names. */
const RUNTIMES: Readonly<Record<string, string>> = lookupTable({ dockerd: 'docker', 'cri-o': 'crio' });

/** Names and addresses of all machines. Those of the control plane have the first addresses, whether or not they are nodes. */
const addressesOf = memoizeByIdentity((topology: Topology): ReadonlyMap<string, string> => {
  const { controlPlanes, nodes } = topology;
  return new Map<string, string>([
    ...controlPlanes.map((name, i) => [name, `192.0.2.${i + 1}`] as const),
    ...[...nodes, ...spareNodesOf(topology)].map(({ name, address }) => [name, address] as const),
  ]);
});

export function clusterAddressesOf(topology: Topology): ClusterAddresses {
  return { machines: addressesOf(topology), apiservers: apiAddressesOf(topology) };
}

/** The machine that a name or an address means. */
export function machineAt(host: string, topology: Topology): string | undefined {
  const addresses = addressesOf(topology);
  return addresses.has(host) ? host : [...addresses].find(([, address]) => address === host)?.[0];
}

export function machineOf(name: string, topology: Topology, parts: readonly Part[]): Machine {
  const own = parts.filter(({ machine }) => machine === name);
  const idOf = (wanted: PartKind): PartId | undefined => own.find(({ kind }) => kind === wanted)?.id;
  const kernel = idOf('node-kernel');
  const docker = own.find(({ title }) => title === 'dockerd')?.id;
  // Who speaks CRI: for Docker somebody else does.
  const runtime = docker === undefined ? idOf('runtime') : (idOf('cri-dockerd') ?? idOf('dockershim'));
  const containerd = own.find(({ title }) => title === 'containerd')?.id;
  const addresses = addressesOf(topology);
  const processes = own.flatMap(({ id, kind, keeper, title }) => {
    const command = (kind === 'runtime' ? RUNTIMES[title] : undefined) ?? PROCESSES[kind];
    return command === undefined ? [] : [{ part: id, command, isUnit: keeper === undefined }];
  });
  // What runs in a Pod is not a unit.
  const services = Object.fromEntries(
    processes.flatMap(({ part, command, isUnit }) => (isUnit ? [[command, part] as const] : [])),
  );
  const { memoryInBytes } =
    [...topology.nodes, ...spareNodesOf(topology)].find((node) => node.name === name) ?? {};
  return {
    name,
    address: addresses.get(name) ?? '',
    ...(runtime === undefined ? {} : { runtime }),
    volumeHolder: idOf('runtime'),
    runtimeSocket: runtimeSocketOf(name, topology),
    ...(containerd === undefined ? {} : { containerd }),
    ...(docker === undefined ? {} : { docker }),
    ...(kernel === undefined ? {} : { kernel }),
    ...(memoryInBytes === undefined ? {} : { memoryInBytes }),
    podRoutes: () => topology.nodes.map(({ podCidr, address }) => [podCidr, address]),
    services,
    etcd: topology.controlPlanes.map((machine, i) => ({
      part: `etcd-${i + 1}`,
      machine,
      address: addresses.get(machine) ?? '',
      peerUrl: `https://${addresses.get(machine)}:2380`,
      clientUrl: `https://${addresses.get(machine)}:2379`,
      isTls: topology.isKubeadm === true,
    })),
    ...(topology.isKubeadm && {
      cluster: {
        apiserver: isStacked(topology) ? 'load-balancer' : `kube-apiserver/${topology.controlPlanes[0]}`,
        addresses: clusterAddressesOf(topology),
      },
    }),
    isLegacy: topology.isLegacy,
    processes,
    files: () => ({
      ...unitFiles(Object.keys(services)),
      ...filesOfMachine(name, addresses, topology, parts),
    }),
  };
}
