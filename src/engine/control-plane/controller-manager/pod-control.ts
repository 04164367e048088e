/** The requests that controllers make for their Pods, with the Events that follow. Models controller_utils.go RealPodControl and controller_ref_manager.go. */
import { prefixEnd } from '../../../base/collections/sorted-map.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { controllerReference } from '../../../kube/api/owner-references.ts';
import type { Pod, PodTemplateSpec } from '../../../kube/types/pod.ts';
import { type KubeObject, keyOf, type LabelSelector } from '../../../kube/json/value.ts';
import type { Action, Batch } from '../../client-go/controller.ts';
import { referenceTo } from '../../client-go/event-recorder.ts';
import { CREATE, deleteMark } from './expectation-marks.ts';
import { claimReason } from './claim-reason.ts';
import type { OwnedPods, OwnerMemory } from './owned-pods.ts';

const SLOW_START_INITIAL_BATCH = 1;
export const STRATEGIC_MERGE = 'application/strategic-merge-patch+json';

export function podPath({ metadata }: KubeObject, name = ''): string {
  return `/api/v1/namespaces/${metadata.namespace}/pods${name === '' ? '' : `/${name}`}`;
}

/** The Pod that an owner makes of its template. Models GetPodFromTemplate. */
export function podFromTemplate(
  owner: KubeObject,
  template: PodTemplateSpec | undefined,
  generateName = `${owner.metadata.name}-`,
): Pod {
  const { labels, annotations, finalizers } = template?.metadata ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName,
      namespace: owner.metadata.namespace,
      ...(labels ? { labels } : {}),
      ...(annotations ? { annotations } : {}),
      ...(finalizers ? { finalizers } : {}),
      ownerReferences: [controllerReference(owner)],
    },
    spec: template?.spec ?? { containers: [] },
  };
}

export function createPod(owner: KubeObject, pod: Pod): Action {
  const object = referenceTo(owner);
  return {
    method: 'POST',
    path: podPath(owner),
    body: pod,
    subject: `pods/${owner.metadata.namespace}`,
    onSuccess: { object, type: 'Normal', reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
    onFailure: { object, type: 'Warning', reason: 'FailedCreate', message: 'Error creating: {error}' },
    mark: CREATE,
  };
}

export function deletePod(owner: KubeObject, pod: Pod): Action {
  const object = referenceTo(owner);
  const name = pod.metadata.name ?? '';
  return {
    method: 'DELETE',
    path: podPath(owner, name),
    subject: `pods/${keyOf(pod)}`,
    onSuccess: { object, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted pod: ${name}` },
    onFailure: { object, type: 'Warning', reason: 'FailedDelete', message: 'Error deleting: {error}' },
    ignore: ['NotFound'],
    mark: deleteMark(keyOf(pod)),
  };
}

/** 1, 2, 4 … at a time, so that a cause that fails them all is met once and not 500 times. Models slowStartBatch. */
export function slowStart(actions: readonly Action[]): readonly Batch[] {
  const batches: Batch[] = [];
  for (let at = 0, size = SLOW_START_INITIAL_BATCH; at < actions.length; size *= 2) {
    batches.push({ actions: actions.slice(at, at + size) });
    at += size;
  }
  return batches;
}

/** Adopts the matching orphans that pass `canAdopt`, and releases Pods that no longer match. Models PodControllerRefManager.ClaimPods. */
export function claimActions(
  owner: KubeObject,
  selector: LabelSelector | undefined,
  owned: OwnedPods,
  orphans: OwnerMemory['orphans'],
  {
    finalizers = [],
    canAdopt,
  }: { readonly finalizers?: readonly string[]; readonly canAdopt?: (pod: Pod) => boolean } = {},
): readonly Action[] {
  const actions: Action[] = [];
  const prefix = `${owner.metadata.namespace}/`;
  if (orphans.size > 0) {
    for (const [, pod] of orphans.range(prefix, prefixEnd(prefix))) {
      if (pod.metadata.deletionTimestamp || canAdopt?.(pod) === false) continue;
      if (matchesLabelSelector(selector, pod.metadata.labels))
        actions.push({
          ...patchOwners(owner, pod, { ...controllerReference(owner) }, finalizers),
          reason: claimReason('adopt', owner, selector, pod),
        });
    }
  }
  for (const key of owned.strays.keys()) {
    const pod = owned.pods.get(key);
    if (pod !== undefined)
      actions.push({
        ...patchOwners(owner, pod, { $patch: 'delete', uid: owner.metadata.uid }, []),
        reason: claimReason('release', owner, selector, pod),
      });
  }
  return actions;
}

function patchOwners(owner: KubeObject, pod: Pod, reference: unknown, finalizers: readonly string[]): Action {
  const held = finalizers.length > 0 ? { finalizers } : {};
  return {
    method: 'PATCH',
    path: podPath(owner, pod.metadata.name),
    contentType: STRATEGIC_MERGE,
    body: { metadata: { ownerReferences: [reference], uid: pod.metadata.uid, ...held } },
    subject: `pods/${keyOf(pod)}`,
    ignore: ['NotFound'],
  };
}
