/** Helpers for rules: names, commands, Events and owners of API objects. */
import { lookupTable } from '../base/lookup.ts';
import type { Condition, KubeObject } from '../kube/json/value.ts';
import { kindOf, qualifiedResource } from '../kube/kinds/kinds.ts';
import { parseTimeUs } from '../kube/notation/time.ts';
import type { KeyedObject } from '../kube/relations/object-index.ts';
import type { Event } from '../kube/types/event.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { Action } from '../protocol/action.ts';
import type { CallScope } from '../protocol/program-call.ts';
import type { Evidence } from './chain.ts';
import { perSnapshot, type Snapshot, type TerminalCommand } from './snapshot.ts';

/** Enough to name an object, which need not exist. */
export interface Named {
  readonly kind: string;
  readonly metadata: { readonly name?: string | undefined; readonly namespace?: string | undefined };
}

export const nameOf = ({ object }: KeyedObject<Named>): string => object.metadata.name ?? '';
export const namespaceOf = ({ object }: KeyedObject<Named>): string => object.metadata.namespace ?? 'default';

/** ``Deployment `shop` ``, or ``Deployment `dev/shop` `` outside the default namespace. */
export function titleOf({ kind, metadata: { name, namespace = 'default' } }: Named): string {
  return `${kind} \`${namespace === 'default' ? '' : `${namespace}/`}${name}\``;
}

/** `` `a`, `b`, `c` ``, cut off after a few. */
export function codeList(values: readonly string[], max = 5): string {
  const shown = values.slice(0, max).map((value) => `\`${value}\``);
  return [...shown, ...(values.length > max ? ['…'] : [])].join(', ');
}

/** ` -n dev`; empty for the default namespace and for cluster-scoped objects. */
export function namespaceFlag(namespace: string | undefined): string {
  return namespace === undefined || namespace === 'default' ? '' : ` -n ${namespace}`;
}

type Typed = Pick<TerminalCommand, 'calls'>;

/** Where the line's client worked. Of several, the last that failed counts. */
function scopeOf(calls: Typed['calls']): CallScope | undefined {
  const clients = calls.filter(({ scope }) => scope !== undefined);
  return (clients.findLast(({ exitCode }) => exitCode !== 0) ?? clients.at(-1))?.scope;
}

const podScopeOf = ({ calls }: Typed): CallScope | undefined =>
  scopeOf(calls.filter(({ scope }) => scope?.name !== undefined));

/** The namespace in which a typed command worked. */
export const namespaceOfCommand = ({ calls }: Typed): string => scopeOf(calls)?.namespace ?? 'default';

/** An ordinal, or generated characters, which have no vowels. */
const REPLICA_SUFFIX = /(?:-[^\Waeiou]{6,10})?-[^\Waeiou]{5}$|-\d+$/;

/** The Pod that a `kubectl exec` names. `deploy/shop` names `shop-…`. */
export function podNamedIn(command: Typed, snapshot: Snapshot): KeyedObject<Pod> | undefined {
  const scope = podScopeOf(command);
  if (scope === undefined) return undefined;
  const pods = snapshot.objects.list<Pod>('pods', scope.namespace);
  return (
    pods.find((one) => nameOf(one) === scope.name) ??
    pods.find(
      (one) =>
        !one.object.metadata.deletionTimestamp && nameOf(one).replace(REPLICA_SUFFIX, '') === scope.name,
    )
  );
}

/** The container that a `kubectl exec` runs in. */
export const containerNamedIn = (command: Typed, { metadata, spec }: Pod): string | undefined =>
  podScopeOf(command)?.container ??
  metadata.annotations?.['kubectl.kubernetes.io/default-container'] ??
  spec.containers[0]?.name;

const SHORT_NAMES: Readonly<Record<string, string>> = lookupTable({
  PersistentVolumeClaim: 'pvc',
  PersistentVolume: 'pv',
  HorizontalPodAutoscaler: 'hpa',
  PodDisruptionBudget: 'pdb',
});

export const resourceNameOf = (kind: string): string => SHORT_NAMES[kind] ?? kind.toLowerCase();

/** `kubectl describe pod web -n dev`, or `kubectl logs web`. */
export function kubectl(verb: string, { kind, metadata }: Named, flags = ''): string {
  const separator = verb === 'logs' || verb === 'exec' ? '/' : ' ';
  const target = `${resourceNameOf(kind)}${separator}${metadata.name}`.replace(/^pod\//, '');
  return `kubectl ${verb} ${target}${namespaceFlag(metadata.namespace)}${flags && ` ${flags}`}`;
}

/** The action that runs a command of a fix in the first terminal. */
export function run(line: string, files?: Readonly<Record<string, string>>): Action {
  return { kind: 'kubectl', session: 't1', line, ...(files && { files }) };
}

export type PatchOperation =
  | { readonly op: 'add' | 'replace'; readonly path: string; readonly value: unknown }
  | { readonly op: 'remove'; readonly path: string };

/** `containers[0].image` → `/containers/0/image`. */
export const pointerOf = (field: string): string =>
  `/${field.replace(/\[(\d+)\]/g, '.$1').replaceAll('.', '/')}`;

/** `kubectl patch` with a JSON patch. */
export function jsonPatch(object: Named, operations: readonly PatchOperation[]): Action {
  const patch = JSON.stringify(operations).replaceAll("'", "'\\''");
  return run(kubectl('patch', object, `--type=json -p '${patch}'`));
}

/** Objects that are applied together reach the API server one at a time. */
export const SETTLE_IN_SECONDS = 2;

/** Seconds since a timestamp of an object; 0 if it has none. */
export function secondsSince(time: string | null | undefined, { unixUs }: Snapshot): number {
  return (unixUs - ((time ? parseTimeUs(time) : undefined) ?? unixUs)) / 1_000_000;
}

export const lastSeenOf = (event: Event): string | null | undefined =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime;

const eventsByUid = perSnapshot(({ objects }) => {
  const byUid = new Map<string | undefined, Event[]>();
  for (const { object: event } of objects.list<Event>('events')) {
    // The API accepts an Event that names no object.
    const uid = (event as Partial<Event>).involvedObject?.uid;
    if (uid === undefined) continue;
    if (!byUid.has(uid)) byUid.set(uid, []);
    byUid.get(uid)?.push(event);
  }
  return byUid;
});

/** The Events of an object, oldest first. */
export function eventsOf({ metadata }: KubeObject, snapshot: Snapshot): readonly Event[] {
  // The kubelet records the Events of a static Pod under its own UID, not that of the mirror Pod.
  const uid = metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid;
  const events = eventsByUid(snapshot).get(uid) ?? [];
  return events.sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion));
}

/** The newest Event of an object with one of these reasons. */
export function lastEvent(object: KubeObject, snapshot: Snapshot, ...reasons: string[]): Event | undefined {
  return eventsOf(object, snapshot).findLast(({ reason = '' }) => reasons.includes(reason));
}

/** An Event, condition or container state as evidence; nothing if it has no message. */
export function quote(source: Pick<Condition, 'reason' | 'message'> | undefined): readonly Evidence[] {
  return source?.message ? [{ label: source.reason ?? 'Message', quote: source.message }] : [];
}

/** Most objects are Events, which own nothing and have no owner. */
const exceptEvents = perSnapshot(({ objects }) =>
  objects.all.filter(({ key }) => !key.startsWith('events/')),
);

const objectsByUid = perSnapshot(
  (snapshot) => new Map(exceptEvents(snapshot).map((entry) => [entry.object.metadata.uid, entry])),
);

const controllerUidOf = ({ metadata }: KubeObject) =>
  metadata.ownerReferences?.find(({ controller }) => controller)?.uid;

export function controllerOf(object: KubeObject, snapshot: Snapshot): KeyedObject | undefined {
  const uid = controllerUidOf(object);
  return uid === undefined ? undefined : objectsByUid(snapshot).get(uid);
}

const objectsByController = perSnapshot((snapshot) => {
  const children = new Map<string | undefined, KeyedObject[]>();
  for (const entry of exceptEvents(snapshot)) {
    const uid = controllerUidOf(entry.object);
    if (uid === undefined) continue;
    if (!children.has(uid)) children.set(uid, []);
    children.get(uid)?.push(entry);
  }
  return children;
});

/** The objects of one kind that an object controls. */
export function controlledBy<T>(
  owner: KubeObject,
  kind: string,
  snapshot: Snapshot,
): readonly KeyedObject<T>[] {
  const children = objectsByController(snapshot).get(owner.metadata.uid) ?? [];
  return children.filter(
    ({ object }) => object.kind === kind,
  ) as readonly KeyedObject<unknown>[] as KeyedObject<T>[];
}

/** The key that an object of a built-in kind has, or would have. */
export function keyFor(apiVersion: string, { kind, metadata: { name, namespace } }: Named): string {
  const resource = kindOf(apiVersion, kind);
  const scope = resource?.namespaced === false || namespace === undefined ? '' : `${namespace}/`;
  return `${resource ? qualifiedResource(resource) : kind.toLowerCase()}/${scope}${name}`;
}
