/** What the map of all clusters says of one of them. Pure: the trace of the whole world in, plain data out. */
import { type HasConditions, isReady } from '../../../kube/api/ready-condition.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Cited, stored } from '../../../protocol/evidence.ts';
import type { Status } from '../../../protocol/view-state.ts';
import { ANYONE, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import { clusterOf, localName, nameIn } from '../../../protocol/cluster-id.ts';
import type { PartId, PartKind } from '../../../protocol/ids.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { nodeOf, podView } from '../../cluster-model/pods/pod-view.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';

export interface WorldParts {
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
}

/** What is wrong with a whole cluster: nothing gets in or out, or its machines have no power. */
export type Outage = 'cut' | 'off';

export interface PartOfCluster {
  readonly kind: PartKind;
  /** Its replicas. */
  readonly ids: readonly PartId[];
  readonly isDown: boolean;
}

export interface PodOfCluster extends Cited {
  readonly key: string;
  readonly name: string;
  readonly status: Status;
  readonly word: string;
  readonly app: string;
  readonly colour: string;
}

export interface NodeOfCluster {
  readonly name: string;
  /** Its Node is Ready, as its own cluster knows it. */
  readonly isReady: boolean;
  readonly pods: readonly PodOfCluster[];
}

export interface ClusterView {
  readonly name: string;
  readonly outage: Outage | null;
  /** Since when; 0 without an outage. */
  readonly sinceUs: number;
  /** Its kube-apiserver and etcd run. */
  readonly isUp: boolean;
  readonly parts: readonly PartOfCluster[];
  readonly nodes: readonly NodeOfCluster[];
  /** Pods without a node. */
  readonly waiting: readonly PodOfCluster[];
}

const CONTROL_PLANE: readonly PartKind[] = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'karmada-scheduler',
  'karmada-controller-manager',
];

/** Where messages come into a cluster or leave it. */
const crossing = ({ links }: WorldParts, cluster: string): readonly LinkEntry[] =>
  links.filter(({ a, b }) => (clusterOf(a) === cluster) !== (clusterOf(b) === cluster));

/** The kernels of a cluster's nodes: people outside send to them. */
const kernelsOf = ({ roster }: WorldParts, cluster: string): readonly PartId[] =>
  roster.flatMap(({ id, kind }) => (kind === 'node-kernel' && clusterOf(id) === cluster ? [id] : []));

/** What makes an outage of a cluster, as one act. */
export function outageFaultsFor(outage: Outage, world: WorldParts, cluster: string): readonly Fault[] {
  if (outage === 'off') {
    const own = world.roster.filter(({ id }) => clusterOf(id) === cluster);
    return [...new Set(own.map(({ machine }) => machine))].map((machine) => ({ kind: 'power-off', machine }));
  }
  return [
    ...crossing(world, cluster).map(({ a, b }): Fault => ({ kind: 'cut', a, b })),
    ...kernelsOf(world, cluster).map((kernel): Fault => ({ kind: 'cut', a: kernel, b: ANYONE })),
  ];
}

/** Numbers of the faults that lie on a cluster as a whole; healing them ends its outage. */
export function clusterFaultIds(
  trace: TraceWindow,
  us: number,
  world: WorldParts,
  cluster: string,
): readonly number[] {
  const meant = new Set(
    (['cut', 'off'] as const).flatMap((outage) => outageFaultsFor(outage, world, cluster).map(keyOf)),
  );
  return trace.faultsAt(us).flatMap(({ id, fault }) => (meant.has(keyOf(fault)) ? [id] : []));
}

function keyOf(fault: Fault): string {
  if (fault.kind === 'power-off') return `off ${fault.machine}`;
  const ends = fault.kind === 'cut' ? endsOfFault(fault) : null;
  return ends === null ? '' : `cut ${[ends.a, ends.b].sort().join(' ')}`;
}

/** An outage needs all of its faults: with one way left, the cluster is reached. */
export function outageOf(
  trace: TraceWindow,
  us: number,
  world: WorldParts,
  cluster: string,
): Pick<ClusterView, 'outage' | 'sinceUs'> {
  const active = new Map(trace.faultsAt(us).map(({ fault, sinceUs }) => [keyOf(fault), sinceUs] as const));
  if (active.size === 0) return { outage: null, sinceUs: 0 };
  for (const outage of ['off', 'cut'] as const) {
    const since = outageFaultsFor(outage, world, cluster)
      .filter((fault) => !('b' in fault && fault.b === ANYONE))
      .map((fault) => active.get(keyOf(fault)));
    if (since.length > 0 && since.every((atUs) => atUs !== undefined))
      return { outage, sinceUs: Math.max(...(since as readonly number[])) };
  }
  return { outage: null, sinceUs: 0 };
}

function controlPlaneOf(
  trace: TraceWindow,
  us: number,
  world: WorldParts,
  cluster: string,
): readonly PartOfCluster[] {
  const own = world.roster.filter(({ id }) => clusterOf(id) === cluster);
  const isDown = (id: PartId) => trace.viewStateAt(id, us)?.status === 'stopped';
  return CONTROL_PLANE.flatMap((kind) => {
    const ids = own.filter((entry) => entry.kind === kind).map(({ id }) => id);
    return ids.length === 0 ? [] : [{ kind, ids, isDown: ids.every(isDown) }];
  });
}

export function clusterView(trace: TraceWindow, us: number, world: WorldParts, cluster: string): ClusterView {
  const outage = outageOf(trace, us, world, cluster);
  const parts = controlPlaneOf(trace, us, world, cluster);
  const byNode = new Map<string, PodOfCluster[]>();
  for (const { key, object } of trace.objectsAt(us, nameIn(cluster, 'pods/'))) {
    const { name, status, word, app } = podView(localName(key), object, undefined, outage.outage === null);
    const node = nodeOf(object);
    const there = byNode.get(node);
    // What runs for the cluster itself is not what people want to see from afar.
    if (localName(key).startsWith('pods/kube-system/')) continue;
    const evidence = stored(key, object as KubeObject);
    const pod = { key, evidence, name, status, word, app: app.name, colour: appColoursOf(trace)(app) };
    if (there === undefined) byNode.set(node, [pod]);
    else there.push(pod);
  }
  return {
    name: cluster,
    ...outage,
    isUp: parts.every((part) => !part.isDown || (part.kind !== 'kube-apiserver' && part.kind !== 'etcd')),
    parts,
    nodes: trace.objectsAt(us, nameIn(cluster, 'nodes/')).map(({ key, object }) => {
      const name = localName(key).slice('nodes/'.length);
      return { name, isReady: isReady(object as HasConditions), pods: byNode.get(name) ?? [] };
    }),
    waiting: byNode.get('') ?? [],
  };
}
