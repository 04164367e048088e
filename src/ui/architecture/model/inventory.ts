/** What the picture shows of a cluster: its components, nodes and Pods. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { type PodView, podView } from '../../cluster-model/pods/pod-view.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { type ComponentKind, PRODUCT_NAMES, podKindOf } from './components.ts';

export interface Card {
  /** A part ID, an object key, or a name of the view's own such as `kibana`. */
  readonly id: string;
  readonly kind: ComponentKind;
  /** Empty if the name is a translation. */
  readonly name: string;
  /** Other IDs that this card stands for, such as standbys. */
  readonly aliases: readonly string[];
  /** The ID of its node's card, or empty outside the nodes. */
  readonly node: string;
  readonly pod?: PodView;
  /** Not part of this world; drawn as an outline. */
  readonly isAbsent?: boolean;
  /** One of several kube-apiservers. Its messages begin and end at their shared card. */
  readonly isReplica?: boolean;
}

export interface InventoryInput {
  readonly roster: readonly RosterEntry[];
  readonly pods: readonly { readonly key: string; readonly object: unknown }[];
  /** The parts that hold their leader election Lease. */
  readonly leaders: readonly string[];
  /** The other member clusters; null outside a federation. */
  readonly otherClusters: readonly string[] | null;
  /** Users reach the nodes through a cloud load balancer. */
  readonly hasCloudBalancer?: boolean;
  /** IDs that must not be folded away, most important first. */
  readonly pinned: readonly string[];
}

const NODES_MAX = 3;
const RUNTIME_CHAIN: ReadonlySet<string> = new Set(['dockershim', 'cri-dockerd', 'containerd']);

function component(kind: ComponentKind, id: string, more: Partial<Card> = {}): Card {
  return { id, kind, name: PRODUCT_NAMES[kind] ?? '', aliases: [], node: '', ...more };
}

function podComponent(key: string, pod: Pod): Card {
  const view = podView(key, pod, undefined, true);
  const kind = podKindOf(pod.spec.containers[0]?.image ?? '');
  return component(kind, key, { pod: view, ...(kind === 'app' ? { name: view.name } : {}) });
}

function agentsOf(parts: readonly RosterEntry[]): readonly Card[] {
  const chain = parts.filter(({ kind }) => RUNTIME_CHAIN.has(kind)).map(({ id }) => id);
  const agent = (partKind: string, kind: ComponentKind) =>
    parts
      .filter((part) => part.kind === partKind)
      .slice(0, 1)
      .map(({ id, title }) => component(kind, id, kind === 'runtime' ? { name: title, aliases: chain } : {}));
  return [
    ...agent('kubelet', 'kubelet'),
    ...agent('runtime', 'runtime'),
    ...agent('kube-proxy', 'kube-proxy'),
    ...agent('node-kernel', 'kernel'),
  ];
}

/** Oldest first, so that a new Pod does not move the others. Finished Pods of add-ons are left out. */
function shownPods({ pods, pinned }: InventoryInput): readonly { key: string; pod: Pod }[] {
  const createdAt = ({ pod }: { pod: Pod }) => Date.parse(pod.metadata.creationTimestamp ?? '') || 0;
  return pods
    .map(({ key, object }) => ({ key, pod: object as Pod }))
    .filter(({ key, pod }) => !isPodTerminal(pod) || key.startsWith('pods/default/') || pinned.includes(key))
    .toSorted((a, b) => createdAt(a) - createdAt(b));
}

/** Nodes with something pinned come first, then workers. They are drawn in the roster's order. */
function chooseNodes(input: InventoryInput, machines: readonly string[]): readonly string[] {
  const machineOf = (id: string): string => {
    const pod = input.pods.find(({ key }) => key === id)?.object as Pod | undefined;
    return pod === undefined ? (id.split('/').at(-1) ?? '') : (pod.spec.nodeName ?? '');
  };
  const wanted = input.pinned.filter((id) => !/^kube-(?:api|sched|contr)/.test(id)).map(machineOf);
  const workers = machines.filter((name) => !name.startsWith('cp-'));
  const ranked = new Set([...wanted.filter((name) => machines.includes(name)), ...workers]);
  const chosen = [...ranked].slice(0, NODES_MAX);
  return machines.filter((name) => chosen.includes(name));
}

function managersOf({ roster, leaders }: InventoryInput): readonly Card[] {
  return (['scheduler', 'controller-manager'] as const).flatMap((kind) => {
    const ids = roster.filter((part) => part.kind === `kube-${kind}`).map(({ id }) => id);
    const id = ids.find((one) => leaders.includes(one)) ?? ids[0];
    return id === undefined ? [] : [component(kind, id, { aliases: ids.filter((other) => other !== id) })];
  });
}

function apiserversOf({ roster }: InventoryInput): readonly Card[] {
  const all = roster.filter(({ kind }) => kind === APISERVER);
  const ids = all.map(({ id }) => id);
  const replicas = all.length > 1 ? all : [];
  return [
    component('apiserver', replicas.length > 0 ? APISERVER : (ids[0] ?? ''), {
      name: APISERVER,
      aliases: [APISERVER, ...ids],
    }),
    ...replicas.map(({ id, machine }) => component('apiserver', id, { name: machine, isReplica: true })),
  ];
}

export function inventoryOf(input: InventoryInput): readonly Card[] {
  const { roster, otherClusters } = input;
  const parts = (kind: string) => roster.filter((part) => part.kind === kind);
  const pods = shownPods(input);
  const machines = parts('kubelet').map(({ machine }) => machine);
  const chosen = chooseNodes(input, machines);
  const onNodes = chosen.flatMap((name) =>
    [
      component('node', `nodes/${name}`, { name }),
      ...agentsOf(roster.filter(({ machine }) => machine === name)),
      ...pods.filter(({ pod }) => pod.spec.nodeName === name).map((one) => podComponent(one.key, one.pod)),
    ].map((card) => ({ ...card, node: `nodes/${name}` })),
  );
  const group = (kind: ComponentKind, aliases: readonly string[]) =>
    aliases.length === 0 ? [] : [component(kind, kind, { aliases })];
  const isAbsent = otherClusters === null;
  return [
    component('karmada', 'karmada', { isAbsent }),
    ...(otherClusters ?? ['north', 'west']).map((name) =>
      component('member', `cluster/${name}`, { name, isAbsent }),
    ),
    component('kubectl', 'kubectl'),
    ...parts('load-balancer').map(({ id }) => component('load-balancer', id)),
    ...apiserversOf(input),
    ...parts('etcd').map(({ id }) => component('etcd', id, { name: id })),
    ...managersOf(input),
    ...group(
      'unscheduled',
      pods.filter(({ pod }) => !pod.spec.nodeName).map(({ key }) => key),
    ),
    ...onNodes,
    ...parts('browser').map(({ id }) => component('browser', id)),
    component('users', 'clients'),
    ...(input.hasCloudBalancer ? [component('cloud-load-balancer', 'cloud-load-balancer')] : []),
    ...(onNodes.some(({ kind }) => kind === 'elasticsearch') ? [component('kibana', 'kibana')] : []),
    ...group(
      'more-nodes',
      machines.filter((name) => !chosen.includes(name)).map((name) => `nodes/${name}`),
    ),
  ];
}

/** By its ID, or else by an alias. */
export const findCard = <T extends Card>(cards: readonly T[], id: string): T | undefined =>
  cards.find((card) => card.id === id) ?? cards.find(({ aliases }) => aliases.includes(id));

/** The load balancer that each client goes through, if the picture has it. */
const BALANCERS: Readonly<Record<string, string>> = {
  kubectl: 'load-balancer',
  clients: 'cloud-load-balancer',
};

/** The cards that a message passes, as far as they are drawn. */
export function cardsAlong(cards: readonly Card[], stops: readonly string[]): readonly Card[] {
  const [first = '', second = ''] = stops;
  const isBalanced = /^(?:kube-apiserver|kernel\/)/.test(second);
  return [first, ...(isBalanced ? [BALANCERS[first] ?? ''] : []), ...stops.slice(1)]
    .flatMap((id) => findCard(cards, id) ?? [])
    .flatMap((card) => (card.isReplica ? (findCard(cards, APISERVER) ?? []) : card))
    .filter((card, i, all) => card !== all[i - 1]);
}
