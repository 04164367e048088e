/** Root causes in a Pod's claims and volumes. */
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf, classNameOf, SELECTED_NODE } from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../kube/types/storage.ts';
import type { ObstacleOf } from '../../../scheduling/explanation.ts';
import { templateOf } from '../../../scheduling/owners.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { lastEvent, quote, secondsSince, SETTLE_IN_SECONDS, titleOf } from '../../objects.ts';
import { type PodCase, podRule, specField, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { termsText } from './node-selector.ts';

function explainClaimInUse(
  { object, source, snapshot }: PodCase,
  claim: KeyedObject<PersistentVolumeClaim>,
): Finding | undefined {
  const uses = (other: Pod) =>
    claimKeysOf(other).some((key) => claim.key === `persistentvolumeclaims/${key}`);
  const user = snapshot.objects
    .list<Pod>('pods', object.metadata.namespace)
    .find((other) => other.object.spec.nodeName && isPodActive(other.object) && uses(other.object));
  if (user === undefined) return undefined;
  const params = {
    object: titleOf(claim.object),
    field: 'spec.accessModes',
    value: 'ReadWriteOncePod',
    user: titleOf(user.object),
    workload: source.title,
  };
  return {
    links: [linkTo(claim, text('claim.in-use', params))],
    rootCause: causeAt(claim.key, text('cause.claim-in-use', params)),
  };
}

function explainPinned({ source, snapshot }: PodCase, claim: PersistentVolumeClaim): Finding | undefined {
  const key = `persistentvolumes/${claim.spec.volumeName}`;
  const object = snapshot.objects.get<PersistentVolume>(key);
  const nodeSelectorTerms = object?.spec.nodeAffinity?.required?.nodeSelectorTerms;
  if (object === undefined || nodeSelectorTerms === undefined) return undefined;
  const params = {
    object: titleOf(object),
    field: 'spec.nodeAffinity',
    value: termsText({ nodeSelectorTerms }),
    workload: source.title,
  };
  return {
    links: [linkTo({ key, object }, text('volume.pinned', params))],
    rootCause: causeAt(key, text('cause.volume-affinity', params)),
  };
}

/** The rules for claims and references explain these reasons. */
export const isAboutClaim = (reason: string): boolean =>
  /persistentvolumeclaim "|unbound immediate|persistent volumes to bind|non-existent pv|pod is not owner/.test(
    reason,
  );

export function explainVolume(pod: PodCase, { claim, plugin, reason }: ObstacleOf<'volume'>): Finding {
  const key = `persistentvolumeclaims/${pod.object.metadata.namespace}/${claim}`;
  const object = pod.snapshot.objects.get<PersistentVolumeClaim>(key);
  const finding =
    object &&
    ((plugin === 'VolumeRestrictions' && explainClaimInUse(pod, { key, object })) ||
      (plugin === 'VolumeBinding' && explainPinned(pod, object)));
  const params = { ...specField(pod.source, 'volumes', claim), reason };
  return finding || { links: [], rootCause: causeAt(pod.source.key, text('cause.volume-unusable', params)) };
}

/** Only the scheduler starts the binding of a WaitForFirstConsumer claim. */
export const bypassedClaim = podRule(
  ({ spec, status }) => Boolean(spec.nodeName) && status?.phase === 'Pending',
  (pod) => {
    const { object, source, snapshot } = pod;
    const isWaiting = (claim: PersistentVolumeClaim) =>
      !claim.spec.volumeName &&
      claim.metadata.annotations?.[SELECTED_NODE] === undefined &&
      snapshot.objects.get<StorageClass>(`storageclasses.storage.k8s.io/${classNameOf(claim)}`)
        ?.volumeBindingMode === 'WaitForFirstConsumer';
    const claim = claimKeysOf(object)
      .flatMap((key) => snapshot.objects.get<PersistentVolumeClaim>(`persistentvolumeclaims/${key}`) ?? [])
      .find(isWaiting);
    if (claim === undefined || secondsSince(object.metadata.creationTimestamp, snapshot) < SETTLE_IN_SECONDS)
      return undefined;
    const evidence = quote(lastEvent(claim, snapshot, 'WaitForFirstConsumer'));
    const params = { ...specField(source, 'nodeName', object.spec.nodeName ?? ''), claim: titleOf(claim) };
    // A Binding also sets `nodeName`.
    const isInTemplate = templateOf(source.object)?.spec.nodeName !== undefined;
    return {
      links: [linkTo(pod, text('pod.waits-for-volume', { object: pod.title }), evidence)],
      rootCause: causeAt(source.key, text('cause.claim-needs-scheduler', params)),
      ...(isInTemplate && templateFix(pod, text('fix.node-name'), { op: 'remove', path: '/nodeName' })),
    };
  },
);
