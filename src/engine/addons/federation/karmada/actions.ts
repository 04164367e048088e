/** Requests about objects, as controllers plan them. */
import { apiPathOf, qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { keyOf, type KubeObject, type ObjectMeta } from '../../../../kube/json/value.ts';
import type { Action } from '../../../client-go/controller.ts';
import type { ResourceRef } from './resources.ts';

/** As JSON would carry it: without fields that are undefined. The same value when there are none. */
function sent<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map(sent);
    return items.every((item, i) => item === value[i]) ? value : (items as T);
  }
  const entries = Object.entries(value);
  const kept = entries
    .filter(([, inner]) => inner !== undefined)
    .map(([field, inner]) => [field, sent(inner)] as const);
  const isSame = kept.length === entries.length && kept.every(([, inner], i) => inner === entries[i]?.[1]);
  return isSame ? value : (Object.fromEntries(kept) as T);
}

const subjectOf = (place: ResourceRef, metadata: ObjectMeta): string =>
  `${qualifiedResource(place)}/${keyOf({ metadata })}`;

const pathOf = (place: ResourceRef, { namespace, name }: ObjectMeta, subresource?: string): string =>
  apiPathOf(place, namespace, name, subresource);

export const create = (place: ResourceRef, object: KubeObject): Action => ({
  method: 'POST',
  path: apiPathOf(place, object.metadata.namespace),
  body: sent(object),
  subject: subjectOf(place, object.metadata),
});

export const read = (place: ResourceRef, metadata: ObjectMeta): Action => ({
  method: 'GET',
  path: pathOf(place, metadata),
  subject: subjectOf(place, metadata),
});

/** Refused when the object has changed since it was read. */
export const update = (place: ResourceRef, object: KubeObject, subresource?: 'status'): Action => ({
  method: 'PUT',
  path: pathOf(place, object.metadata, subresource),
  body: sent(object),
  subject: subjectOf(place, object.metadata),
});

/** Changes only what it names, whatever the version. */
export const mergeInto = (
  place: ResourceRef,
  metadata: ObjectMeta,
  patch: object,
  subresource?: 'status',
): Action => ({
  method: 'PATCH',
  path: pathOf(place, metadata, subresource),
  contentType: 'application/merge-patch+json',
  body: sent(patch),
  subject: subjectOf(place, metadata),
});

export const remove = (place: ResourceRef, metadata: ObjectMeta, body?: object): Action => ({
  method: 'DELETE',
  path: pathOf(place, metadata),
  ...(body === undefined ? {} : { body }),
  subject: subjectOf(place, metadata),
  ignore: ['NotFound'],
});
