/**
 * The provisioner behind the default StorageClass: a directory on the node that the scheduler chose. Models github.com/rancher/local-path-provisioner
 * provisioner.go on sigs.k8s.io/sig-storage-lib-external-provisioner.
 */
import { LOCAL_PATH } from '../../../../kube/api/storage-class.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import { classNameOf, PROVISIONED_BY, SELECTED_NODE } from '../../../../kube/pods/volumes.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { reclaimReason, storageReason } from '../volume-reasons.ts';

const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const ROOT = '/opt/local-path-provisioner';
const ONE_NODE: ReadonlySet<string> = new Set(['ReadWriteOnce', 'ReadWriteOncePod']);

/** Claims have a slash in their key, volumes none. */
const isVolume = (key: string): boolean => !key.includes('/');

const isWanted = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  metadata.annotations?.[PROVISIONER] === LOCAL_PATH && !spec.volumeName && !metadata.deletionTimestamp;

const isOver = ({ metadata, spec, status }: PersistentVolume): boolean =>
  metadata.annotations?.[PROVISIONED_BY] === LOCAL_PATH &&
  spec.persistentVolumeReclaimPolicy === 'Delete' &&
  status?.phase === 'Released' &&
  !metadata.deletionTimestamp;

function observe(memory: null, change: Change): Observed<null> {
  if (change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
  const isMine =
    (change.informer === 'persistentvolumeclaims' && isWanted(change.object as PersistentVolumeClaim)) ||
    (change.informer === 'persistentvolumes' && isOver(change.object as PersistentVolume));
  return { memory, keys: isMine ? [change.key] : [] };
}

/** Why it can make no volume for a claim, or null. */
function refusal({ metadata, spec }: PersistentVolumeClaim): string | null {
  if (spec.selector) return 'claim.Spec.Selector is not supported';
  if (spec.accessModes?.some((mode) => !ONE_NODE.has(mode)))
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes';
  return metadata.annotations?.[SELECTED_NODE] ? null : 'configuration error, no node was specified';
}

function volumeFor(claim: PersistentVolumeClaim, found: StorageClass): PersistentVolume {
  const { uid = '', namespace = '', annotations } = claim.metadata;
  const name = `pvc-${uid}`;
  const node = annotations?.[SELECTED_NODE] ?? '';
  const path = `${ROOT}/${name}_${namespace}_${claim.metadata.name ?? ''}`;
  const here = { key: 'kubernetes.io/hostname', operator: 'In', values: [node] };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name,
      annotations: { 'local.path.provisioner/selected-node': node, [PROVISIONED_BY]: LOCAL_PATH },
    },
    spec: {
      accessModes: claim.spec.accessModes ?? [],
      capacity: { storage: claim.spec.resources?.requests?.['storage'] ?? '0' },
      claimRef: referenceTo(claim),
      hostPath: { path, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [here] }] } },
      persistentVolumeReclaimPolicy: found.reclaimPolicy ?? 'Delete',
      storageClassName: classNameOf(claim),
      volumeMode: claim.spec.volumeMode ?? 'Filesystem',
    },
  };
}

function provision(key: string, claim: PersistentVolumeClaim, view: View<null>): Plan {
  const found = cacheOf<StorageClass>(view, 'storageclasses').get(classNameOf(claim));
  const name = `pvc-${claim.metadata.uid ?? ''}`;
  if (found === undefined || cacheOf(view, 'persistentvolumes').has(name)) return NOTHING_TO_DO;
  const event = (type: EventSpec['type'], reason: string, message: string): EventSpec => ({
    object: referenceTo(claim),
    type,
    reason,
    message,
  });
  const begins = event(
    'Normal',
    'Provisioning',
    `External provisioner is provisioning volume for claim "${key}"`,
  );
  const failed = `failed to provision volume with StorageClass "${found.metadata.name ?? ''}": `;
  const why = refusal(claim);
  if (why !== null)
    return {
      batches: [],
      events: [begins, event('Warning', 'ProvisioningFailed', failed + why)],
      failure: why,
      saw: [],
    };
  return {
    batches: [
      {
        actions: [
          {
            method: 'POST',
            path: '/api/v1/persistentvolumes',
            body: volumeFor(claim, found),
            subject: `persistentvolumes/${name}`,
            ignore: ['AlreadyExists'],
            onSuccess: event('Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`),
            onFailure: event('Warning', 'ProvisioningFailed', `${failed}{error}`),
          },
        ],
      },
    ],
    events: [begins],
    saw: [`${claim.metadata.annotations?.[SELECTED_NODE] ?? ''} was chosen`],
    reason: storageReason('provision', claim),
  };
}

function reconcile(key: string, view: View<null>): Plan {
  if (!isVolume(key)) {
    const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(key);
    return claim !== undefined && isWanted(claim) ? provision(key, claim, view) : NOTHING_TO_DO;
  }
  const volume = cacheOf<PersistentVolume>(view, 'persistentvolumes').get(key);
  if (volume === undefined || !isOver(volume)) return NOTHING_TO_DO;
  const path = `/api/v1/persistentvolumes/${key}`;
  return {
    batches: [
      { actions: [{ method: 'DELETE', path, subject: `persistentvolumes/${key}`, ignore: ['NotFound'] }] },
    ],
    saw: ['nobody needs it any more'],
    reason: reclaimReason(volume),
  };
}

export const localPathProvisioner: Controller<null> = {
  name: 'local-path-provisioner',
  workers: 4,
  informers: ['persistentvolumes', 'persistentvolumeclaims'],
  backoff: { baseInUs: 15_000_000, maxInUs: 1_000_000_000 },
  initial: null,
  observe,
  reconcile,
};
