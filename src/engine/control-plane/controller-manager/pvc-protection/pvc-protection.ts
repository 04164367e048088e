/** pvc-protection-controller: a claim that a Pod uses does not go. Models pkg/controller/volume/pvcprotection. */
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import { type KubeList, splitKey } from '../../../../kube/json/value.ts';
import { claimKeysOf } from '../../../../kube/pods/volumes.ts';
import {
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';
import { listReason, objectEntry } from '../../../client-go/reasons.ts';
import { isDeletionCandidate, needsFinalizer, withFinalizer } from '../protection.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';

function claimLocationOf(key: string) {
  const { namespace, name } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`;
  return { path, subject: `persistentvolumeclaims/${key}` };
}

/** Claims that a Pod may have let go of: it is gone, or has just ended. */
function letGo(change: Change): readonly string[] {
  if (change.type !== 'delete' && change.type !== 'update') return [];
  const pod = change.object as unknown as Pod;
  const isOver =
    change.type === 'delete' || (isPodTerminal(pod) && !isPodTerminal(change.old as unknown as Pod));
  return isOver ? claimKeysOf(pod) : [];
}

function observe(memory: null, change: Change) {
  if (change.informer === 'pods') return { memory, keys: letGo(change) };
  const isClaim = change.informer === 'persistentvolumeclaims' && change.type !== 'synced';
  return { memory, keys: isClaim && change.type !== 'delete' ? [change.key] : [] };
}

function reconcile(key: string, view: View<null>): Plan {
  const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(key);
  if (claim === undefined) return NOTHING_TO_DO;
  if (needsFinalizer(claim, FINALIZER)) return withFinalizer(claim, FINALIZER, true, claimLocationOf(key));
  if (!isDeletionCandidate(claim, FINALIZER)) return NOTHING_TO_DO;
  const { namespace } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/pods`;
  return {
    batches: [{ actions: [{ method: 'GET', path, subject: `pods/${namespace}` }] }],
    saw: ['wants to go'],
    then: 'pods',
  };
}

/** The caches may be behind: only Pods that the server knows now count. Those without a node will not start any more. */
function proceed(key: string, view: View<null>, _then: unknown, [answer]: readonly Answer[]): Plan {
  const claim = cacheOf<PersistentVolumeClaim>(view, 'persistentvolumeclaims').get(key);
  if (claim === undefined) return NOTHING_TO_DO;
  const { items = [] } = (answer?.body ?? {}) as Partial<KubeList<Pod>>;
  const user = items.find((pod) => pod.spec.nodeName && claimKeysOf(pod).includes(key));
  return user === undefined
    ? withFinalizer(claim, FINALIZER, false, claimLocationOf(key))
    : {
        ...NOTHING_TO_DO,
        saw: [`${user.metadata.name ?? ''} uses it`],
        wait: listReason('used', claim, [], [{ ...objectEntry(user, 'miss'), value: 'Pod' }]),
      };
}

export const pvcProtectionController: Controller<null> = {
  name: 'pvc-protection',
  workers: 1,
  informers: ['persistentvolumeclaims', 'pods'],
  initial: null,
  observe,
  reconcile,
  proceed,
};
