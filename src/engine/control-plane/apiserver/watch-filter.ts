import { type FieldSelector, fieldValueOf } from '../../../kube/notation/field-selector.ts';
import { matchesLabels } from '../../../kube/notation/labels.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Cache, CacheEvent, Watcher } from './types.ts';

/** What an event must have to concern a watch: nothing, an object's key, or of a Pod its node's name, which unlike its key has no slash. Models the indexers of cacher.go (spec.nodeName, metadata.name). */
export function triggerOf(resource: Resource, namespace: string, fields: FieldSelector): string {
  const node = resource.plural === 'pods' ? exactly(fields, 'spec.nodeName') : undefined;
  return onlyKeyOf(resource, namespace, fields) ?? node ?? '';
}

const exactly = (fields: FieldSelector, name: string): string | undefined =>
  fields.find(({ field, operator }) => field === name && operator === '=')?.value;

/** The key of the one object that such selectors can mean, if they name one. */
export function onlyKeyOf(resource: Resource, namespace: string, fields: FieldSelector): string | undefined {
  const name = exactly(fields, 'metadata.name');
  if (name === undefined || !resource.namespaced) return name;
  return namespace === '' ? undefined : `${namespace}/${name}`;
}

function nodeOf(object: KubeObject | undefined): string {
  return (object as Pod | undefined)?.spec?.nodeName ?? '';
}

/** Keys of the watches an event may concern; never all of a resource's when they are indexed. */
export function candidates(cache: Cache, event: CacheEvent): readonly string[] {
  const { triggers } = cache;
  const all = triggers.get('') ?? [];
  const byKey = triggers.get(event.key);
  if (cache.prefix !== 'pods') return byKey === undefined ? all : [...all, ...byKey];
  const after = nodeOf(event.object);
  const before = nodeOf(event.previous);
  const byNode = after === '' ? undefined : triggers.get(after);
  const byOldNode = before === '' || before === after ? undefined : triggers.get(before);
  if (byKey === undefined && byNode === undefined && byOldNode === undefined) return all;
  return [...all, ...(byKey ?? []), ...(byNode ?? []), ...(byOldNode ?? [])];
}

/** The fields that nearly all selectors name are read directly. */
function valueOf(object: KubeObject, field: string): string {
  if (field === 'spec.nodeName') return nodeOf(object);
  return field === 'metadata.name' ? (object.metadata.name ?? '') : fieldValueOf(object, field);
}

/** Whether a watch or list with such selectors sees the object. */
export function selects(
  of: Pick<Watcher, 'namespace' | 'labels' | 'fields' | 'resource'>,
  object: KubeObject,
): boolean {
  if (of.namespace !== '' && of.resource.namespaced && object.metadata.namespace !== of.namespace)
    return false;
  if (!matchesLabels(of.labels, object.metadata.labels)) return false;
  for (const { field, operator, value } of of.fields) {
    if ((valueOf(object, field) === value) !== (operator === '=')) return false;
  }
  return true;
}

/** What a change is to a watch: an object may come into its selection or leave it without being created or deleted. */
export function eventTypeFor(
  watcher: Watcher,
  event: CacheEvent,
): 'ADDED' | 'MODIFIED' | 'DELETED' | undefined {
  const before = event.previous !== undefined && selects(watcher, event.previous);
  if (event.deleted) return before ? 'DELETED' : undefined;
  const after = selects(watcher, event.object);
  if (after) return before ? 'MODIFIED' : 'ADDED';
  return before ? 'DELETED' : undefined;
}
