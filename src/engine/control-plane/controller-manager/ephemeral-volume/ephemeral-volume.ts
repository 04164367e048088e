/** Creates a claim, owned by the Pod, for each generic ephemeral volume. Models pkg/controller/volume/ephemeral. */
import { controllerOf, controllerReference } from '../../../../kube/api/owner-references.ts';
import { type ObjectMeta, objectKey } from '../../../../kube/json/value.ts';
import { claimKeysOf } from '../../../../kube/pods/volumes.ts';
import type { Pod, Volume } from '../../../../kube/types/pod.ts';
import type { PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { missingReason } from '../../../client-go/reasons.ts';

interface Source {
  readonly volumeClaimTemplate: {
    readonly metadata?: ObjectMeta;
    readonly spec: PersistentVolumeClaim['spec'];
  };
}

const isEphemeral = (volume: Volume) => volume['ephemeral'] !== undefined;

const needsClaims = ({ metadata, spec }: Pod) =>
  !metadata.deletionTimestamp && spec.volumes?.some(isEphemeral);

function observe(memory: null, change: Change, caches: InformerSet): Observed<null> {
  if (change.informer === 'pods')
    return { memory, keys: change.type === 'add' && needsClaims(change.object as Pod) ? [change.key] : [] };
  if (change.type !== 'delete') return { memory, keys: [] };
  const users = [...storeOf<Pod>(caches, 'pods')].filter(
    ([, pod]) => needsClaims(pod) && claimKeysOf(pod).includes(change.key),
  );
  return { memory, keys: users.map(([key]) => key) };
}

const failedBinding = (pod: Pod, volume: Volume, why: string): EventSpec => ({
  object: referenceTo(pod),
  type: 'Warning',
  reason: 'FailedBinding',
  message: `ephemeral volume ${volume.name}: ${why}`,
});

function createClaim(pod: Pod, volume: Volume, name: string): Action {
  const { metadata: { labels, annotations } = {}, spec } = (volume['ephemeral'] as Source)
    .volumeClaimTemplate;
  const { namespace } = pod.metadata;
  const metadata = {
    name,
    ...(labels ? { labels } : {}),
    ...(annotations ? { annotations } : {}),
    ownerReferences: [controllerReference({ ...pod, apiVersion: 'v1', kind: 'Pod' })],
  };
  return {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/persistentvolumeclaims`,
    body: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec },
    subject: `persistentvolumeclaims/${namespace}/${name}`,
    reason: missingReason(pod, name, 'PersistentVolumeClaim'),
    onFailure: failedBinding(pod, volume, `create PVC ${name}: {error}`),
  };
}

function reconcile(key: string, view: View<null>): Plan {
  const pod = cacheOf<Pod>(view, 'pods').get(key);
  if (pod === undefined || !needsClaims(pod)) return NOTHING_TO_DO;
  const batches = [];
  for (const volume of pod.spec.volumes?.filter(isEphemeral) ?? []) {
    const name = `${pod.metadata.name}-${volume.name}`;
    const claimKey = objectKey(pod.metadata.namespace, name);
    const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(claimKey);
    if (claim === undefined) batches.push({ actions: [createClaim(pod, volume, name)] });
    else if (controllerOf(claim)?.uid !== pod.metadata.uid) {
      const failure = `PVC ${claimKey} was not created for pod ${key} (pod is not owner)`;
      return { batches, events: [failedBinding(pod, volume, failure)], failure, saw: [] };
    }
  }
  return { batches, saw: [] };
}

export const ephemeralVolumeController: Controller<null> = {
  name: 'ephemeral-volume',
  workers: 5,
  informers: ['pods', 'persistentvolumeclaims'],
  initial: null,
  observe,
  reconcile,
};
