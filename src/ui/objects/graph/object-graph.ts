/** Chooses the objects and edges that are worth drawing. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { revisionOf } from '../../../kube/pods/rolling-update.ts';
import { isSystemObject, isWorkload } from '../../../kube/relations/app.ts';
import {
  type HelmRelease,
  helmReleasesOf,
  isReleaseSecret,
  releaseIdOf,
} from '../../../kube/relations/helm-releases.ts';
import type { ObjectIndex } from '../../../kube/relations/object-index.ts';
import type { BrokenReason, Relation } from '../../../kube/relations/relation.ts';

export interface GraphNode {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  /** Undefined for an object that is referred to but does not exist. */
  readonly object?: KubeObject;
  readonly missing?: Extract<BrokenReason, { reason: 'not-found' }>;
  readonly owner?: string;
  /** An empty ReplicaSet that its Deployment keeps only for rollbacks. */
  readonly isRetired?: boolean;
  readonly release?: HelmRelease;
}

export interface ObjectGraph {
  /** In the order of creation, so that a new object never moves ahead of an older one. */
  readonly nodes: ReadonlyMap<string, GraphNode>;
  readonly edges: readonly Relation[];
}

interface GraphOptions {
  readonly showSystem: boolean;
  /** Keys that are drawn even if they would be hidden. */
  readonly pinned: ReadonlySet<string>;
  /** The subjects of a lesson step. They are drawn whatever their kind, and so are the edges between them. */
  readonly subjects?: ReadonlySet<string>;
  readonly createdAtUs: (key: string) => number;
}

/** Bookkeeping that has no card: Services count their endpoints, and the Cluster view draws the nodes. */
const UNDRAWN_KINDS = new Set([
  'ControllerRevision',
  'CSINode',
  'Endpoints',
  'EndpointSlice',
  'Event',
  'IPAddress',
  'Lease',
  'Namespace',
  'Node',
]);
/** Every Ingress or Gateway names its class, which would add a card that explains nothing. */
const CLASS_KINDS = new Set(['IngressClass', 'GatewayClass']);
const CLAIM = 'PersistentVolumeClaim';

function ownersOf(index: ObjectIndex, relations: readonly Relation[]): ReadonlyMap<string, string> {
  const owners = new Map<string, string>();
  for (const { type, from, to } of relations)
    if (type === 'owns' && !owners.has(to) && !UNDRAWN_KINDS.has(index.get(from)?.kind ?? ''))
      owners.set(to, from);
  return owners;
}

function isScaledDown(object: KubeObject, owner: KubeObject | undefined): boolean {
  const { spec } = object as { spec?: { replicas?: number } };
  if (object.kind !== 'ReplicaSet' || owner === undefined || spec?.replicas !== 0) return false;
  return revisionOf(object) < revisionOf(owner);
}

/**
 * A Deployment, its ReplicaSets and its Pods all name the same ConfigMap: one edge from the topmost of them says
 * it. Claims are the other way round, because each Pod may have its own.
 */
function withoutRepeats(
  index: ObjectIndex,
  relations: readonly Relation[],
  owners: ReadonlyMap<string, string>,
  subjects: GraphOptions['subjects'],
): readonly Relation[] {
  const references = relations.filter(({ type }) => type === 'references');
  const made = new Set(references.map(({ from, to }) => `${from} ${to}`));
  const claimedByPods = new Set(references.flatMap(({ from, to }) => (from.startsWith('pods/') ? [to] : [])));
  const workloadOwnerOf = (key: string): string | undefined => {
    const owner = owners.get(key);
    const object = index.get(owner ?? '');
    return object !== undefined && isWorkload(object) ? owner : undefined;
  };
  const isRepeat = ({ from, to, field, broken }: Relation): boolean => {
    if (field === 'spec.serviceName') return broken === undefined;
    if (to.startsWith('persistentvolumeclaims/') && claimedByPods.has(to)) return !from.startsWith('pods/');
    // A bound claim reaches its class through its volume.
    const volume = (index.get(from) as { spec?: { volumeName?: string } } | undefined)?.spec?.volumeName;
    if (index.get(from)?.kind === CLAIM && made.has(`persistentvolumes/${volume} ${to}`)) return true;
    const owner = workloadOwnerOf(from);
    return owner !== undefined && [owner, workloadOwnerOf(owner)].some((one) => made.has(`${one} ${to}`));
  };
  const isKept = (edge: Relation): boolean =>
    edge.type !== 'references' || (subjects?.has(edge.from) && subjects.has(edge.to)) || !isRepeat(edge);
  return relations.filter((edge) => edge.from !== edge.to && isKept(edge));
}

function missingNode(key: string, missing: NonNullable<GraphNode['missing']>): GraphNode {
  const parts = key.split('/');
  return {
    key,
    kind: missing.kind,
    name: missing.name,
    namespace: parts.length > 2 ? (parts[1] ?? '') : '',
    missing,
  };
}

/** A release's frame stands for its Secrets. If it has no other object, the latest Secret is drawn in it. */
function lonelySecretsOf(
  index: ObjectIndex,
  shown: ReadonlySet<string>,
  releases: ReadonlyMap<string, HelmRelease>,
): readonly string[] {
  if (releases.size === 0) return [];
  const framed = new Set([...shown].map((key) => releaseIdOf(index.get(key) as KubeObject)));
  return [...releases.values()].flatMap(({ id, latest }) => (latest && !framed.has(id) ? [latest.key] : []));
}

/** The user's objects, and the system objects that they need. */
function shownKeys(
  index: ObjectIndex,
  edges: readonly Relation[],
  owners: ReadonlyMap<string, string>,
  { showSystem, pinned, subjects }: GraphOptions,
): ReadonlySet<string> {
  const shown = new Set<string>();
  for (const { key, object } of index.all)
    if (
      subjects?.has(key) ||
      (!UNDRAWN_KINDS.has(object.kind) &&
        (showSystem || pinned.has(key) || !(isSystemObject(object) || isReleaseSecret(object))))
    )
      shown.add(key);
  const isNeeded = ({ type, to }: Relation): boolean => {
    const kind = type === 'references' ? index.get(to)?.kind : undefined;
    return kind !== undefined && !CLASS_KINDS.has(kind) && !UNDRAWN_KINDS.has(kind);
  };
  const needs = groupBy(edges.filter(isNeeded), ({ from }) => from);
  // The loop also visits what it adds, so a claim brings its volume and the volume its class.
  for (const key of shown) {
    shown.add(owners.get(key) ?? key);
    for (const { to } of needs.get(key) ?? []) shown.add(to);
  }
  return shown;
}

export function objectGraphOf(
  index: ObjectIndex,
  relations: readonly Relation[],
  options: GraphOptions,
): ObjectGraph {
  const owners = ownersOf(index, relations);
  const hasDependents = new Set(owners.values());
  const edges = withoutRepeats(index, relations, owners, options.subjects);
  const releases = helmReleasesOf(index);
  const wanted = shownKeys(index, edges, owners, options);
  const shown = new Set([...wanted, ...lonelySecretsOf(index, wanted, releases)]);
  const nodes = new Map<string, GraphNode>();
  const byAge = [...shown].map((key) => ({ key, atUs: options.createdAtUs(key) }));
  for (const { key } of byAge.sort((a, b) => a.atUs - b.atUs || (a.key < b.key ? -1 : 1))) {
    const [object, owner] = [index.get(key) as KubeObject, owners.get(key)];
    const { name = '', namespace = '' } = object.metadata;
    const isRetired = !hasDependents.has(key) && isScaledDown(object, index.get(owner ?? ''));
    const release = releases.get(releaseIdOf(object) ?? '');
    nodes.set(key, { key, kind: object.kind, name, namespace, object, owner, isRetired, release });
  }
  const drawn = edges.filter(({ from }) => shown.has(from));
  for (const { to, broken } of drawn)
    if (broken?.reason === 'not-found' && !nodes.has(to)) nodes.set(to, missingNode(to, broken));
  return { nodes, edges: drawn.filter(({ to }) => to === '' || nodes.has(to)) };
}
