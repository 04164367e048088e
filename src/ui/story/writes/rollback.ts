/** A rollback is any change of a Deployment's template back to that of an earlier ReplicaSet. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { revisionOf } from '../../../kube/pods/rolling-update.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import { fact, type Variables } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { templateOf } from './template.ts';

/** The ReplicaSet that a write rolls back to, as it was before that write. */
export function reusedSetOf({ before, after, request }: Write, cluster: Snapshot): KeyedObject | undefined {
  if (!before || after?.kind !== 'Deployment' || (after as Deployment).spec.paused) return undefined;
  if (templateOf(before) === templateOf(after)) return undefined;
  // The highest revision is the current one.
  const [, ...earlier] = cluster
    .dependentsOf(after)
    .flatMap(({ key }) => {
      const object = cluster.trace.objectAt(key, request.atUs)?.object as KubeObject | undefined;
      return object ? { key, object } : [];
    })
    .toSorted((a, b) => revisionOf(b.object) - revisionOf(a.object));
  return earlier.find(({ object }) => templateOf(object) === templateOf(after));
}

/** The revision that a reused ReplicaSet had, and the one that it has now. */
export const revisionsOf = ({ key, object }: KeyedObject, cluster: Snapshot): Variables => ({
  revision: fact(String(revisionOf(object)), stored(key, object)),
  renumbered: fact(String(revisionOf(cluster.get(key) ?? object)), cluster.evidenceOf(key)),
});

/** Until then, the controller has not acted on the rollback. */
export const isRenumbered = ({ key, object }: KeyedObject, cluster: Snapshot): boolean =>
  revisionOf(cluster.get(key) ?? object) > revisionOf(object);
