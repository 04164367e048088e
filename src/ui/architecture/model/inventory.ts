/** What the map can show of a cluster: its components, nodes and Pods. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { type PodView, podView } from '../../cluster-model/pods/pod-view.ts';
import { balancerAddressAt } from '../../cluster-model/traffic/cloud-balancer.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type ComponentKind, isPodKind, type PodKind, PRODUCT_NAMES, podKindOf } from './components.ts';

export interface World {
  readonly trace: TraceWindow;
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
  /** A federation's clusters with Karmada first, and the one that is drawn. */
  readonly clusters: readonly string[];
  readonly cluster: string;
}

export interface Card {
  /** A part ID, an object key, or a name of the map's own such as `kibana`. */
  readonly id: string;
  readonly kind: ComponentKind;
  /** Empty if the name is a translation. */
  readonly name: string;
  /** Other IDs that this card stands for, such as standbys. */
  readonly aliases: readonly string[];
  /** The name of its node, or empty outside the nodes. */
  readonly node: string;
  readonly pod?: PodView;
  /** One of several kube-apiservers, or an etcd member. They share a card that stands for all. */
  readonly isReplica?: boolean;
}

export interface Inventory {
  readonly cards: readonly Card[];
  /** The names of the nodes that have cards. The first one is open. */
  readonly shownNodes: readonly string[];
  /** The names of all nodes, starting with those. */
  readonly allNodes: readonly string[];
}

interface StoredPod {
  readonly key: string;
  readonly pod: Pod;
}

/** The most that any plan of the map has room for. */
const NODES_MAX = 5;
const RUNTIME_CHAIN: ReadonlySet<string> = new Set(['dockershim', 'cri-dockerd', 'containerd']);
const AGENTS = [
  ['kubelet', 'kubelet'],
  ['runtime', 'runtime'],
  ['kube-proxy', 'kube-proxy'],
  ['node-kernel', 'kernel'],
] as const;

function component(kind: ComponentKind, id: string, more: Partial<Card> = {}): Card {
  return { id, kind, name: PRODUCT_NAMES[kind] ?? '', aliases: [], node: '', ...more };
}

function kindAt({ dynamicComponents }: TraceWindow, { key, pod }: StoredPod, us: number): PodKind {
  return podKindOf(pod, dynamicComponents.kindAt(dynamicComponents.addonInPod(key, us) ?? '', us));
}

function podCard({ key, pod }: StoredPod, kind: PodKind): Card {
  const view = podView(key, pod, undefined, true);
  const own = { pod: view, node: pod.spec.nodeName ?? '' };
  if (kind === 'dashboard') return component(kind, key, { ...own, aliases: ['browser'] });
  return component(kind, key, kind === 'app' ? { ...own, name: view.name } : own);
}

function agentsOf(parts: readonly RosterEntry[], node: string): readonly Card[] {
  const chain = parts.filter(({ kind }) => RUNTIME_CHAIN.has(kind)).map(({ id }) => id);
  return AGENTS.flatMap(([partKind, kind]) => {
    const part = parts.find((one) => one.kind === partKind);
    return part
      ? component(kind, part.id, { node, ...(kind === 'runtime' && { name: part.title, aliases: chain }) })
      : [];
  });
}

/** Nodes with something pinned come first, then the worker with the most apps, then the others in their order. */
function chooseNodes(
  machines: readonly string[],
  controlPlane: ReadonlySet<string>,
  pods: readonly StoredPod[],
  pinned: readonly string[],
): readonly string[] {
  const machineOf = (id: string): string =>
    pods.find(({ key }) => key === id)?.pod.spec.nodeName ?? id.split('/').at(-1) ?? '';
  // A Job's Pods come and go, and would open another node each time.
  const steady = pods.filter(
    ({ key, pod }) => key.startsWith('pods/default/') && pod.metadata.ownerReferences?.[0]?.kind !== 'Job',
  );
  const used = new Set(steady.map(({ pod }) => pod.spec.nodeName));
  const all = machines.filter((name) => !controlPlane.has(name));
  // In a large cluster, the first nodes may have no app at all.
  const workers =
    all.length > NODES_MAX ? [...new Set([...all.filter((name) => used.has(name)), ...all])] : all;
  const appsOn = (name: string) =>
    new Set(
      steady.flatMap(({ key, pod }) =>
        pod.spec.nodeName === name ? podView(key, pod, undefined, true).app.id : [],
      ),
    );
  const fullest = [2, 1].flatMap(
    (least) => workers.slice(0, NODES_MAX).find((name) => appsOn(name).size >= least) ?? [],
  );
  const ranked = [...pinned.map(machineOf), ...fullest.slice(0, 1), ...workers, ...machines];
  return [...new Set(ranked.filter((name) => machines.includes(name)))].slice(0, NODES_MAX);
}

export function isLeader(trace: TraceWindow, us: number, id: string): boolean {
  const state = trace.viewStateAt(id, us);
  if (state === undefined || state.status === 'stopped') return false;
  const { detail } = state;
  return detail.kind === 'etcd' ? detail.role === 'Leader' : 'leader' in detail && detail.leader === true;
}

function controlPlaneOf({ trace, roster }: World, us: number): readonly Card[] {
  const idsOf = (kind: string) => roster.filter((part) => part.kind === kind).map(({ id }) => id);
  const [apiservers, members] = [idsOf(APISERVER), idsOf('etcd')];
  const replicas = (kind: ComponentKind, ids: readonly string[]) =>
    ids.map((id) => component(kind, id, { name: id, isReplica: true }));
  const managers = (['scheduler', 'controller-manager'] as const).flatMap((kind) => {
    const ids = idsOf(`kube-${kind}`);
    const id = ids.find((one) => isLeader(trace, us, one)) ?? ids[0];
    return id === undefined ? [] : component(kind, id, { aliases: ids.filter((other) => other !== id) });
  });
  const shared = apiservers.length > 1 ? APISERVER : (apiservers[0] ?? APISERVER);
  return [
    ...idsOf('load-balancer').map((id) => component('load-balancer', id)),
    component('apiserver', shared, { name: APISERVER, aliases: [APISERVER, ...apiservers] }),
    ...replicas('apiserver', apiservers.length > 1 ? apiservers : []),
    component('etcd', 'etcd', { name: 'etcd', aliases: members }),
    ...replicas('etcd', members),
    ...managers,
  ];
}

/** `pinned` IDs get a card even if their node would be left out, the most important first. */
export function inventoryAt(world: World, us: number, pinned: readonly string[] = []): Inventory {
  const { trace, roster, clusters } = world;
  const createdAt = ({ pod }: StoredPod) => pod.metadata.creationTimestamp ?? '';
  // Oldest first, so that a new Pod does not move the others.
  const pods = trace
    .objectsAt(us, 'pods/')
    .map(({ key, object }) => ({ key, pod: object as Pod }))
    .filter(({ key, pod }) => pod.spec.nodeName && (!isPodTerminal(pod) || pinned.includes(key)))
    .toSorted((a, b) => createdAt(a).localeCompare(createdAt(b)));
  const machines = roster.filter(({ kind }) => kind === 'kubelet').map(({ machine }) => machine);
  const onNodes = pinned.filter((id) => !/^kube-(?:api|sched|contr)/.test(id));
  const controlPlane = new Set(
    roster.filter(({ kind }) => kind === 'etcd' || kind === APISERVER).map(({ machine }) => machine),
  );
  const shownNodes = chooseNodes(machines, controlPlane, pods, onNodes);
  const podCards = pods
    .filter((one) => shownNodes.includes(one.pod.spec.nodeName ?? '') || kindAt(trace, one, us) !== 'app')
    .map((one) => podCard(one, kindAt(trace, one, us)));
  const cards = [
    component('karmada', 'karmada', { aliases: clusters.map((name) => `cluster/${name}`) }),
    component('kubectl', 'kubectl'),
    ...controlPlaneOf(world, us),
    ...shownNodes.flatMap((name) => [
      component('node', `nodes/${name}`, { name, node: name }),
      ...agentsOf(
        roster.filter(({ machine }) => machine === name),
        name,
      ),
    ]),
    ...podCards,
    component('users', 'clients'),
    ...(balancerAddressAt(trace, us) === '' ? [] : [component('cloud-load-balancer', 'cloud-load-balancer')]),
    ...(podCards.some(({ kind }) => kind === 'elasticsearch') ? [component('kibana', 'kibana')] : []),
    component('more-nodes', 'more-nodes'),
  ];
  return { cards, shownNodes, allNodes: [...new Set([...shownNodes, ...machines])] };
}

/** By its ID, or else by an alias. */
export const findCard = (cards: readonly Card[], id: string): Card | undefined =>
  cards.find((card) => card.id === id) ?? cards.find(({ aliases }) => aliases.includes(id));

export function selectionOf({ id, kind }: Card): {
  readonly kind: 'pod' | 'object' | 'part';
  readonly id: string;
} {
  return { kind: isPodKind(kind) ? 'pod' : kind === 'node' ? 'object' : 'part', id };
}

const ETCD_LAYERS = ['server', 'raft', 'wal', 'store'] as const;

/** What a lesson can call a card: its IDs and its kind, so that `coredns` names all of its Pods. */
export function subjectsOfCard({ id, aliases, kind, name, isReplica }: Card): readonly string[] {
  if (kind === 'etcd' && isReplica) return [id, ...ETCD_LAYERS.map((layer) => `${id}/${layer}`)];
  if (isReplica) return [id];
  if (kind === 'apiserver') return [...new Set([id, APISERVER]), 'request-pipeline', 'control-plane'];
  if (kind === 'etcd') return [id, ...ETCD_LAYERS.map((layer) => `etcd-${layer}`), 'control-plane'];
  const isManager = kind === 'scheduler' || kind === 'controller-manager';
  return [id, ...aliases, kind, ...(kind === 'node' ? [name] : []), ...(isManager ? ['control-plane'] : [])];
}
