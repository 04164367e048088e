/** Who belongs to whom. Models graph_builder.go; that an owner exists is seen in its informer's store. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import { jsonEqual, type KubeObject, type OwnerReference } from '../../../../kube/json/value.ts';
import type { Observed } from '../../../client-go/controller.ts';
import type { Change, InformerSet } from '../../../client-go/informer.ts';
import { type CustomKinds, DEFINITIONS, hasDefinitions } from '../custom-kinds.ts';
import {
  type ObjectLocation,
  locationOfOwner,
  subjectIn,
  subjectOfLocation,
} from '../deletable-resources.ts';

export const FOREGROUND = 'foregroundDeletion';
export const ORPHAN = 'orphan';
/** Owners that are remembered as gone. Models the size of absentOwnerCache. */
const ABSENT_MAX = 500;

export interface Graph {
  /** Entries `OWNER-UID SUBJECT` for everything that has an owner. */
  readonly dependents: SortedMap<true>;
  /** UIDs of owners that are known to be gone: nobody has to ask for them again. */
  readonly absent: SortedMap<true>;
  /** Left out until the cluster has kinds that are not built in. */
  readonly custom?: CustomKinds;
}

/** Written out, since that is the fast way to copy. */
function graphOf(
  dependents: Graph['dependents'],
  absent: Graph['absent'],
  custom: CustomKinds | undefined,
): Graph {
  return custom === undefined ? { dependents, absent } : { dependents, absent, custom };
}

export function withCustom({ dependents, absent }: Graph, custom: CustomKinds): Graph {
  return graphOf(dependents, absent, custom);
}

/** The key under which it asks which kinds there are; all others have a slash. */
export const DISCOVERY = 'discovery';
/** How often it asks. */
export const DISCOVERY_IN_US = 30_000_000;

export const EMPTY_GRAPH: Graph = { dependents: SortedMap.empty(), absent: SortedMap.empty() };

const NO_OWNERS: readonly OwnerReference[] = [];

export function ownersOf(object: KubeObject): readonly OwnerReference[] {
  return object.metadata.ownerReferences ?? NO_OWNERS;
}

/** Subjects of what belongs to an owner. */
export function dependentsOf({ dependents }: Graph, uid: string): readonly string[] {
  const prefix = `${uid} `;
  return dependents.range(prefix, prefixEnd(prefix)).map(([entry]) => entry.slice(prefix.length));
}

export function withAbsent(graph: Graph, uids: readonly string[]): Graph {
  if (uids.every((uid) => graph.absent.has(uid))) return graph;
  // To forget one only costs a question.
  let absent = graph.absent.size < ABSENT_MAX ? graph.absent : SortedMap.empty<true>();
  for (const uid of uids) absent = absent.with(uid, true);
  return graphOf(graph.dependents, absent, graph.custom);
}

export function isDeletingWith({ metadata }: KubeObject, finalizer: string): boolean {
  return Boolean(metadata.deletionTimestamp) && metadata.finalizers?.includes(finalizer) === true;
}

export function cachedAt(caches: InformerSet, place: ObjectLocation): KubeObject | undefined {
  // A custom kind may be gone, and its informer with it.
  return caches.informers.get(place.informer)?.store.get(place.key);
}

/** The owner if its informer has shown it. */
export function cachedOwner(
  caches: InformerSet,
  owner: OwnerReference,
  namespace: string | undefined,
  { custom }: Graph,
): KubeObject | undefined {
  const place = locationOfOwner(owner, namespace, custom);
  const found = place && cachedAt(caches, place);
  return found?.metadata.uid === owner.uid ? found : undefined;
}

function linked(
  graph: Graph,
  subject: string,
  before: readonly OwnerReference[],
  after: readonly OwnerReference[],
): Graph {
  let { dependents } = graph;
  for (const { uid } of before)
    if (!after.some((o) => o.uid === uid)) dependents = dependents.without(`${uid} ${subject}`);
  for (const { uid } of after)
    if (!before.some((o) => o.uid === uid)) dependents = dependents.with(`${uid} ${subject}`, true);
  return graphOf(dependents, graph.absent, graph.custom);
}

type ObjectChange = Extract<Change, { object: unknown }>;

/** Owners that this object no longer holds back. Models addUnblockedOwnersToDeleteQueue. */
function unblocked(
  { custom }: Graph,
  object: KubeObject,
  before: readonly OwnerReference[],
  after: readonly OwnerReference[],
): readonly string[] {
  return before
    .filter(
      (old) => old.blockOwnerDeletion && !after.some((now) => now.uid === old.uid && now.blockOwnerDeletion),
    )
    .flatMap((owner) => locationOfOwner(owner, object.metadata.namespace, custom) ?? [])
    .map(subjectOfLocation);
}

function observeGone(graph: Graph, change: ObjectChange, subject: string): Observed<Graph> {
  const { object } = change;
  const { uid = '' } = object.metadata;
  const owners = ownersOf(object);
  const dependents = dependentsOf(graph, uid);
  const left = owners.length > 0 ? linked(graph, subject, owners, NO_OWNERS) : graph;
  const memory = dependents.length > 0 ? withAbsent(left, [uid]) : left;
  return { memory, keys: [...dependents, ...unblocked(graph, object, owners, NO_OWNERS)] };
}

/** One change of any object: the graph after it, and whom to look at. Models processGraphChanges. */
export function observe(graph: Graph, change: Change, caches: InformerSet): Observed<Graph> {
  const seen = observeObject(graph, change, caches);
  return change.informer === DEFINITIONS ? { ...seen, ...discovering(seen.keys, change, caches) } : seen;
}

/** Kinds that were there before this process are asked for at once, others in the next round. */
function discovering(
  keys: readonly string[],
  { type }: Change,
  caches: InformerSet,
): Pick<Observed<Graph>, 'keys' | 'later'> {
  if (type === 'add') return { keys, later: [{ key: DISCOVERY, afterInUs: DISCOVERY_IN_US }] };
  return { keys: type === 'synced' && hasDefinitions(caches) ? [...keys, DISCOVERY] : keys };
}

function observeObject(graph: Graph, change: Change, caches: InformerSet): Observed<Graph> {
  if (change.type === 'synced') return { memory: graph, keys: [] };
  const subject = subjectIn(change.informer, change.key);
  if (subject === undefined) return { memory: graph, keys: [] };
  if (change.type === 'delete') return observeGone(graph, change, subject);
  const { object } = change;
  const old = change.type === 'update' ? change.old : undefined;
  if (old !== undefined && old.metadata.uid !== object.metadata.uid) {
    const gone = observeGone(graph, { ...change, type: 'delete', object: old }, subject);
    const anew = observeObject(gone.memory, { ...change, type: 'add' }, caches);
    return { memory: anew.memory, keys: [...gone.keys, ...anew.keys] };
  }
  const keys: string[] = [];
  const before = old === undefined ? NO_OWNERS : ownersOf(old);
  const after = ownersOf(object);
  let memory = graph;
  if (before !== after && !jsonEqual(before, after)) {
    memory = linked(graph, subject, before, after);
    keys.push(...unblocked(graph, object, before, after));
    if (after.some((owner) => cachedOwner(caches, owner, object.metadata.namespace, graph) === undefined))
      keys.push(subject);
  }
  if (object.metadata.deletionTimestamp) keys.push(...beginsToWait(memory, object, old, subject));
  return { memory, keys };
}

/** Models processTransitions. */
function beginsToWait(
  graph: Graph,
  object: KubeObject,
  old: KubeObject | undefined,
  subject: string,
): readonly string[] {
  const begins = (finalizer: string) =>
    isDeletingWith(object, finalizer) && !(old !== undefined && isDeletingWith(old, finalizer));
  if (begins(ORPHAN)) return [subject];
  return begins(FOREGROUND) ? [...dependentsOf(graph, object.metadata.uid ?? ''), subject] : [];
}
