import type { KubeObject } from '../kube/json/value.ts';
import type { KeyedObject } from '../kube/relations/object-index.ts';
import { controllerOf, titleOf } from './objects.ts';
import type { Snapshot } from './snapshot.ts';

/** The object that a user edits to change a Pod: the workload with its template, or a bare Pod itself. */
export interface PodSource extends KeyedObject {
  /** ``Deployment `shop` ``. */
  readonly title: string;
  /** The path of the Pod spec in it: `spec.template.spec`. */
  readonly specPath: string;
}

const SPEC_PATHS: Readonly<Record<string, string>> = {
  Deployment: 'spec.template.spec',
  ReplicaSet: 'spec.template.spec',
  ReplicationController: 'spec.template.spec',
  StatefulSet: 'spec.template.spec',
  DaemonSet: 'spec.template.spec',
  Job: 'spec.template.spec',
  CronJob: 'spec.jobTemplate.spec.template.spec',
};

/** Of a Pod, or of a workload that another one controls. */
export function podSourceOf({ key, object }: KeyedObject<KubeObject>, snapshot: Snapshot): PodSource {
  let source = { key, object };
  // CronJob, Job, Pod is the longest chain. The limit also ends a cycle of owner references.
  for (let depth = 0; depth < 2; depth += 1) {
    const owner = controllerOf(source.object, snapshot);
    if (owner !== undefined && owner.object.kind in SPEC_PATHS) source = owner;
  }
  return { ...source, title: titleOf(source.object), specPath: SPEC_PATHS[source.object.kind] ?? 'spec' };
}
