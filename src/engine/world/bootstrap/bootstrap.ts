import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { addressClaim } from '../../../kube/api/cluster-ip.ts';
import { CLUSTER_CA, ROOT_CA_ANNOTATIONS, ROOT_CA_CONFIG_MAP } from '../../../kube/api/cluster-ca.ts';
import { type InitialObject, initialObjects } from '../../../kube/kinds/first-objects.ts';
import { etcdKeyOf } from '../../../kube/kinds/kinds.ts';
import { nodeResources } from '../../../kube/pods/node-resources.ts';
import { isShapedByUid, prepareForCreate } from '../../../kube/schema/strategy/strategy.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { formatSeconds as rfc3339 } from '../../../kube/notation/time.ts';
import { kwokNodeConditions } from '../../node/kubelet/kwok.ts';
import { addOnsIn } from '../add-ons.ts';
import { kubeadmObjects } from './kubeadm-objects.ts';
import { localPathObjects } from './local-path.ts';
import { networkAgentObjects } from './network-agent-rbac.ts';
import { versionsOf } from '../machines/runtime-versions.ts';
import { amountsOf, type NodeSpec, type Topology } from '../topology.ts';

/** What etcd holds before anyone has done anything: key and object, as kubeadm and the components' own start leave them. */
export type BootstrapEntry = readonly [key: string, object: KubeObject];

const NAMESPACES = ['default', 'kube-node-lease', 'kube-public', 'kube-system'];

/** The cluster is an hour old when the session begins, so that ages read like those of a cluster and not of an experiment. */
const AGE_SECONDS = 3600;

/** What the kube-apiservers advertise, one a machine. */
const apiserverAddresses = ({ apiservers, network }: Topology): readonly string[] =>
  network === undefined
    ? Array.from({ length: apiservers }, (_, i) => `192.0.2.${i + 1}`)
    : [network.apiserverAddress];

/** The objects of a new cluster with its nodes, in the order of their keys. UIDs come from a stream of their own. */
export function bootstrapObjects(topology: Topology, seed: number): readonly BootstrapEntry[] {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(seed, 'bootstrap'));
  const random = new WordStream(words, 0);
  const hex = (digits: number) => {
    let text = '';
    for (let i = 0; i < digits; i += 1) text += '0123456789abcdef'[random.between(0, 15)];
    return text;
  };
  const uid = () =>
    [hex(8), hex(4), `4${hex(3)}`, random.pick(['8', '9', 'a', 'b']) + hex(3), hex(12)].join('-');
  const creationTimestamp = rfc3339(topology.epochSeconds - AGE_SECONDS);
  const meta = (name: string, more: object = {}) => ({ name, uid: uid(), creationTimestamp, ...more });
  const entries: BootstrapEntry[] = [];
  const add = (key: string, object: KubeObject) => entries.push([key, object]);
  for (const namespace of NAMESPACES) {
    const root = meta(ROOT_CA_CONFIG_MAP, { namespace, annotations: ROOT_CA_ANNOTATIONS });
    add(`/registry/configmaps/${namespace}/${ROOT_CA_CONFIG_MAP}`, {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: root,
      data: { 'ca.crt': CLUSTER_CA },
    });
    const labels = { 'kubernetes.io/metadata.name': namespace };
    add(`/registry/namespaces/${namespace}`, {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: meta(namespace, { labels }),
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
    add(`/registry/serviceaccounts/${namespace}/default`, {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: meta('default', { namespace }),
    });
  }
  add('/registry/services/specs/default/kubernetes', kubernetesService(meta));
  for (const node of topology.nodes)
    add(`/registry/minions/${node.name}`, nodeObject(node, topology, meta, creationTimestamp));
  for (const [name, value] of [
    ['system-cluster-critical', 2_000_000_000],
    ['system-node-critical', 2_000_001_000],
  ] as const) {
    add(`/registry/priorityclasses/${name}`, {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: meta(name, { generation: 1 }),
      value,
      preemptionPolicy: 'PreemptLowerPriority',
    });
  }
  for (const [key, object] of apiserverEndpoints(apiserverAddresses(topology), meta)) add(key, object);
  const there = new Set(entries.map(([key]) => key));
  for (const { resource, object } of initialObjects()) {
    const { name = '', namespace = '' } = object.metadata;
    const key = etcdKeyOf(resource, namespace, name);
    if (!there.has(key))
      add(key, since(creationTimestamp, { ...object, metadata: meta(name, object.metadata) }));
  }
  const install = ({ resource, object }: InitialObject) => {
    const { name = '', namespace = '' } = object.metadata;
    const created = { ...object, metadata: meta(name, object.metadata) };
    add(etcdKeyOf(resource, namespace, name), isShapedByUid(created) ? prepareForCreate(created) : created);
  };
  installedIn(topology).forEach(install);
  for (const [key, claim] of missingClaims(entries))
    add(key, { ...claim, metadata: meta(claim.metadata.name ?? '', claim.metadata) });
  if (topology.isKubeadm) kubeadmObjects(topology).forEach(install);
  return entries.sort((a, b) => (a[0] < b[0] ? -1 : 1));
}

/** The objects that are installed in the cluster from the start. */
function installedIn(topology: Topology) {
  const { backing, members } = topology;
  // A federation's control plane runs no Pods, so it needs neither storage nor a network agent.
  const runsPods = backing === 'whole' && members === undefined;
  return [
    ...(runsPods ? [...localPathObjects(), ...networkAgentObjects()] : []),
    ...withUniqueClusterIps(
      addOnsIn(topology).flatMap(({ manifests }) => manifests([...(members?.keys() ?? [])])),
    ),
  ];
}

/**
 * Add-ons choose their ClusterIPs independently, and saved runs depend on them. Where two collide, the later
 * Service gets the next free address.
 */
function withUniqueClusterIps(objects: readonly InitialObject[]): readonly InitialObject[] {
  const ipOf = ({ object }: InitialObject) =>
    object.kind === 'Service' ? (object as Service).spec.clusterIP : undefined;
  const ips = objects.map(ipOf);
  return objects.map((entry, index) => {
    let ip = ips[index];
    if (ip === undefined || ip === 'None' || ips.indexOf(ip) === index) return entry;
    while (ips.includes(ip)) ip = ip.replace(/\d+$/, (last) => String(Number(last) + 1));
    ips[index] = ip;
    const spec = { ...(entry.object as Service).spec, clusterIP: ip, clusterIPs: [ip] };
    return { ...entry, object: { ...entry.object, spec } };
  });
}

/** Who has which address of the cluster is written down for every Service. */
function missingClaims(entries: readonly BootstrapEntry[]): readonly BootstrapEntry[] {
  const known = new Set(entries.map(([key]) => key));
  return entries.flatMap(([, object]): readonly BootstrapEntry[] => {
    if (object.kind !== 'Service') return [];
    const { name = '', namespace = '' } = object.metadata;
    return ((object as Service).spec.clusterIPs ?? []).flatMap((ip): readonly BootstrapEntry[] => {
      const key = `/registry/ipaddresses/${ip}`;
      return ip === 'None' || known.has(key) ? [] : [[key, addressClaim(ip, { name, namespace })]];
    });
  });
}

/** The object with its conditions true since then. */
function since(timestamp: string, object: KubeObject): KubeObject {
  const status = object['status'] as { readonly conditions?: readonly object[] } | undefined;
  const conditions = status?.conditions?.map((one) => ({ ...one, lastTransitionTime: timestamp }));
  return conditions === undefined ? object : { ...object, status: { ...status, conditions } };
}

/** Where the kube-apiservers say they can be reached, in the old form and the new. Models pkg/controlplane/reconcilers. */
function apiserverEndpoints(addresses: readonly string[], meta: Meta): readonly BootstrapEntry[] {
  const port = { name: 'https', port: 6443, protocol: 'TCP' };
  const namespace = 'default';
  return [
    [
      '/registry/services/endpoints/default/kubernetes',
      {
        apiVersion: 'v1',
        kind: 'Endpoints',
        metadata: meta('kubernetes', {
          namespace,
          labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
        }),
        subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports: [port] }],
      },
    ],
    [
      '/registry/endpointslices/default/kubernetes',
      {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: meta('kubernetes', {
          namespace,
          generation: 1,
          labels: { 'kubernetes.io/service-name': 'kubernetes' },
        }),
        addressType: 'IPv4',
        endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
        ports: [port],
      },
    ],
  ];
}

type Meta = (name: string, more?: object) => { readonly name: string; readonly uid: string };

function kubernetesService(meta: Meta): KubeObject {
  const labels = { component: 'apiserver', provider: 'kubernetes' };
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: meta('kubernetes', { namespace: 'default', labels }),
    spec: {
      ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: 6443 }],
      clusterIP: '10.96.0.1',
      clusterIPs: ['10.96.0.1'],
      type: 'ClusterIP',
      sessionAffinity: 'None',
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      internalTrafficPolicy: 'Cluster',
    },
    status: { loadBalancer: {} },
  };
}

function nodeObject(node: NodeSpec, topology: Topology, meta: Meta, sinceTimestamp: string): KubeObject {
  const amounts = amountsOf(node, topology);
  const { capacity, allocatable } = nodeResources(amounts.allocatable, amounts.keptBackInBytes);
  const healthy = (type: string, reason: string, message: string, status = 'False') => ({
    type,
    status,
    lastHeartbeatTime: sinceTimestamp,
    lastTransitionTime: sinceTimestamp,
    reason,
    message,
  });
  const conditions = [
    healthy('MemoryPressure', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'),
    healthy('DiskPressure', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    healthy('PIDPressure', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    healthy('Ready', 'KubeletReady', 'kubelet is posting ready status', 'True'),
  ];
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: meta(node.name, {
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': node.name,
        'kubernetes.io/os': 'linux',
        ...node.labels,
      },
      annotations: {
        'node.alpha.kubernetes.io/ttl': '0',
        ...(topology.backing === 'kwok'
          ? {}
          : { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' }),
      },
    }),
    spec: {
      podCIDR: node.podCidr,
      podCIDRs: [node.podCidr],
      ...(node.taints?.length ? { taints: node.taints } : {}),
    },
    status: {
      capacity,
      allocatable,
      conditions: topology.backing === 'kwok' ? kwokNodeConditions(conditions) : conditions,
      addresses: [
        { type: 'InternalIP', address: node.address },
        { type: 'Hostname', address: node.name },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
      nodeInfo: {
        machineID: meta('machine').uid.replaceAll('-', ''),
        systemUUID: meta('system').uid,
        bootID: meta('boot').uid,
        kernelVersion: '6.1.0-40-amd64',
        osImage: 'Debian GNU/Linux 12 (bookworm)',
        containerRuntimeVersion: versionsOf(node).runtime,
        kubeletVersion: versionsOf(node).kubelet,
        kubeProxyVersion: '',
        operatingSystem: 'linux',
        architecture: 'amd64',
        swap: { capacity: 0 },
      },
    },
  };
}
