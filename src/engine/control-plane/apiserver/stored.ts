import { copyOf, withFields } from '../../../base/collections/copy.ts';
import type { KubeObject, ObjectMeta } from '../../../kube/json/value.ts';
import type { EtcdKv } from '../../wires/etcd.ts';

/** The object with the revision of its last write: it is not stored, but known from the key. */
export function withRevision(object: KubeObject, revision: number): KubeObject {
  const copy = copyOf(object);
  const resourceVersion = String(revision);
  const { metadata } = object;
  copy.metadata =
    'resourceVersion' in metadata
      ? withFields(metadata, { resourceVersion })
      : { resourceVersion, ...metadata };
  return copy;
}

/** What is put into etcd: the object without its revision. */
export function forStore(object: KubeObject): KubeObject {
  if (object.metadata.resourceVersion === undefined) return object;
  const { resourceVersion: _, ...metadata } = object.metadata;
  const copy = copyOf(object);
  copy.metadata = metadata as ObjectMeta;
  return copy;
}

/** The last writes by their revision: each is decoded for its answer, for the watch cache and for the reads that follow, and one object serves them all. */
const recent: (
  | { readonly value: unknown; readonly revision: number; readonly object: KubeObject }
  | undefined
)[] = Array.from({ length: 512 });

/** The object of what etcd holds since a revision. A pure function with a memory. */
export function decodeValue(value: unknown, revision: number): KubeObject {
  const place = revision % recent.length;
  const known = recent[place];
  if (known !== undefined && known.value === value && known.revision === revision) return known.object;
  const object = withRevision(value as KubeObject, revision);
  recent[place] = { value, revision, object };
  return object;
}

export function decodeKv(kv: EtcdKv): KubeObject {
  return decodeValue(kv.value, kv.modRevision);
}
