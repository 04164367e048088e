/** What the picture shows of a cluster: its components, nodes and Pods. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { type PodView, podView } from '../../scene/cluster/model/pod-view.ts';
import { type ComponentKind, PRODUCT_NAMES, podKindOf } from './components.ts';

export interface Component {
  /** A part ID, an object key, or a name of the view's own such as `kibana`. */
  readonly id: string;
  readonly kind: ComponentKind;
  /** Empty if the name is a translation. */
  readonly name: string;
  /** Other IDs that this card stands for, such as standbys or folded Pods. */
  readonly aliases: readonly string[];
  /** The Pods that it stands for. */
  readonly pods?: readonly PodView[];
  /** Not part of this world; drawn as an outline. */
  readonly isAbsent?: boolean;
}

export interface NodeInventory {
  readonly node: Component;
  /** The kubelet, the runtime, kube-proxy and the kernel, as far as they exist. */
  readonly agents: readonly Component[];
  readonly pods: readonly Component[];
}

export interface Inventory {
  readonly kubectl: Component;
  readonly loadBalancer: Component | undefined;
  readonly apiservers: readonly Component[];
  readonly etcd: readonly Component[];
  readonly managers: readonly Component[];
  readonly nodes: readonly NodeInventory[];
  /** The cards outside the nodes that only some worlds have. */
  readonly outside: readonly Component[];
  readonly karmada: Component;
  readonly members: readonly Component[];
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

function component(kind: ComponentKind, id: string, more: Partial<Component> = {}): Component {
  return { id, kind, name: PRODUCT_NAMES[kind] ?? '', aliases: [], ...more };
}

function podComponent(key: string, pod: Pod): Component {
  const view = podView(key, pod, undefined, true);
  const kind = podKindOf(pod.spec.containers[0]?.image ?? '');
  return component(kind, key, { pods: [view], ...(kind === 'app' ? { name: view.name } : {}) });
}

function agentsOf(parts: readonly RosterEntry[]): readonly Component[] {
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

function managersOf({ roster, leaders }: InventoryInput): readonly Component[] {
  return (['scheduler', 'controller-manager'] as const).flatMap((kind) => {
    const ids = roster.filter((part) => part.kind === `kube-${kind}`).map(({ id }) => id);
    const id = ids.find((one) => leaders.includes(one)) ?? ids[0];
    return id === undefined ? [] : [component(kind, id, { aliases: ids.filter((other) => other !== id) })];
  });
}

export function inventoryOf(input: InventoryInput): Inventory {
  const { roster, otherClusters } = input;
  const parts = (kind: string) => roster.filter((part) => part.kind === kind);
  const pods = shownPods(input);
  const machines = parts('kubelet').map(({ machine }) => machine);
  const chosen = chooseNodes(input, machines);
  const nodes = chosen.map((name): NodeInventory => {
    const key = `nodes/${name}`;
    return {
      node: component('node', key, { name }),
      agents: agentsOf(roster.filter(({ machine }) => machine === name)),
      pods: pods.filter(({ pod }) => pod.spec.nodeName === name).map((one) => podComponent(one.key, one.pod)),
    };
  });
  const group = (kind: ComponentKind, aliases: readonly string[]) =>
    aliases.length === 0 ? [] : [component(kind, kind, { aliases })];
  const hasElasticsearch = nodes.some((node) => node.pods.some(({ kind }) => kind === 'elasticsearch'));
  return {
    kubectl: component('kubectl', 'kubectl'),
    loadBalancer: parts('load-balancer').map(({ id }) => component('load-balancer', id))[0],
    apiservers: parts('kube-apiserver').map(({ id, kind, machine }, _, all) =>
      component('apiserver', id, { name: all.length > 1 ? machine : kind }),
    ),
    etcd: parts('etcd').map(({ id }) => component('etcd', id, { name: id })),
    managers: managersOf(input),
    nodes,
    outside: [
      ...(input.hasCloudBalancer ? [component('cloud-load-balancer', 'cloud-load-balancer')] : []),
      component('users', 'clients'),
      ...group(
        'unscheduled',
        pods.filter(({ pod }) => !pod.spec.nodeName).map(({ key }) => key),
      ),
      ...group(
        'more-nodes',
        machines.filter((name) => !chosen.includes(name)).map((name) => `nodes/${name}`),
      ),
      ...(hasElasticsearch ? [component('kibana', 'kibana')] : []),
      ...parts('browser').map(({ id }) => component('browser', id)),
    ],
    karmada: component('karmada', 'karmada', { isAbsent: otherClusters === null }),
    members: (otherClusters ?? ['north', 'west']).map((name) =>
      component('member', `cluster/${name}`, { name, isAbsent: otherClusters === null }),
    ),
  };
}
