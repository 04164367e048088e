import { lookupTable } from '../base/lookup.ts';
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

const SPEC_PATHS: Readonly<Record<string, string>> = lookupTable({
  Deployment: 'spec.template.spec',
  ReplicaSet: 'spec.template.spec',
  ReplicationController: 'spec.template.spec',
  StatefulSet: 'spec.template.spec',
  DaemonSet: 'spec.template.spec',
  Job: 'spec.template.spec',
  CronJob: 'spec.jobTemplate.spec.template.spec',
});

/** The API object of a static Pod, which the kubelet runs from a file. Editing the object changes nothing. */
export const isMirrorPod = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

/** kubeadm names the manifest of a control plane Pod after its component. */
function manifestFileOf(object: KubeObject): string | undefined {
  const { tier, component } = object.metadata.labels ?? {};
  return tier === 'control-plane' && component && isMirrorPod(object)
    ? `/etc/kubernetes/manifests/${component}.yaml`
    : undefined;
}

/** Of a Pod, or of a workload that another one controls. */
export function podSourceOf({ key, object }: KeyedObject<KubeObject>, snapshot: Snapshot): PodSource {
  let source = { key, object };
  // CronJob, Job, Pod is the longest chain. The limit also ends a cycle of owner references.
  for (let depth = 0; depth < 2; depth += 1) {
    const owner = controllerOf(source.object, snapshot);
    if (owner !== undefined && owner.object.kind in SPEC_PATHS) source = owner;
  }
  const file = manifestFileOf(source.object);
  const title = `${titleOf(source.object)}${file === undefined ? '' : ` (\`${file}\`)`}`;
  return { ...source, title, specPath: SPEC_PATHS[source.object.kind] ?? 'spec' };
}
