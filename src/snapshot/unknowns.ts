/** What a snapshot does not say, and what our scheduler does not model. */
import { codeList } from '../diagnosis/objects.ts';
import { controllerOf } from '../kube/api/owner-references.ts';
import { conditionOf, isPodTerminal } from '../kube/pods/pod-status.ts';
import { claimNamesOf, classNameOf } from '../kube/pods/volumes.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Node } from '../kube/types/node.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { PersistentVolumeClaim, StorageClass } from '../kube/types/storage.ts';
import { DEFAULT_SCHEDULER } from '../protocol/scheduler-names.ts';
import type { Text } from '../protocol/text.ts';
import { workloadOf } from '../scheduling/owners.ts';
import { text } from './texts.ts';

const [CLAIMS, VOLUMES, CLASSES] = [
  'persistentvolumeclaims',
  'persistentvolumes',
  'storageclasses.storage.k8s.io',
];
const MODELLED_MINOR = 36;
/** `kubectl get` without `-A` lists one namespace, and `cluster-info dump` two. */
const FEW_NAMESPACES = 2;

/** An absent object is missing only if its kind was listed, or if the cluster's scheduler says so. */
function isClaimKnown(objects: ObjectIndex, { metadata, status }: Pod, name: string): boolean {
  const recorded = conditionOf(status, 'PodScheduled')?.message ?? '';
  const claim = objects.get<PersistentVolumeClaim>(`${CLAIMS}/${metadata.namespace}/${name}`);
  if (claim === undefined)
    return objects.covers(CLAIMS, metadata.namespace) || recorded.includes(`"${name}" not found`);
  const { volumeName } = claim.spec;
  if (volumeName) return objects.covers(VOLUMES) || objects.get(`${VOLUMES}/${volumeName}`) !== undefined;
  const found = objects.get<StorageClass>(`${CLASSES}/${classNameOf(claim)}`);
  if (found === undefined)
    return classNameOf(claim) === '' || objects.covers(CLASSES) || recorded.includes('unbound immediate');
  const needsVolume =
    found.volumeBindingMode !== 'Immediate' && found.provisioner === 'kubernetes.io/no-provisioner';
  return !needsVolume || objects.covers(VOLUMES) || recorded.includes('volumes to bind');
}

const unknownClaimsOf = (objects: ObjectIndex, pod: Pod): readonly string[] =>
  claimNamesOf(pod).flatMap(({ name }) => (isClaimKnown(objects, pod, name) ? [] : name));

/** The filters would report these volumes as missing. */
export function withoutUnknownVolumes(objects: ObjectIndex, pod: Pod): Pod {
  const withVolumes = (volumes: Pod['spec']['volumes']): Pod => ({ ...pod, spec: { ...pod.spec, volumes } });
  return withVolumes(
    pod.spec.volumes?.filter((one) => unknownClaimsOf(objects, withVolumes([one])).length === 0),
  );
}

export const knowsNodes = (objects: ObjectIndex): boolean =>
  objects.covers('nodes') || objects.list('nodes').length > 0;

const present = (...texts: readonly (Text | false | undefined)[]): readonly Text[] =>
  texts.flatMap((one) => one || []);

/** Any of these may be the real reason why the Pod is Pending. */
export function unknownsAbout(objects: ObjectIndex, pod: Pod): readonly Text[] {
  const { schedulerName = DEFAULT_SCHEDULER, affinity, resourceClaims, schedulingGroup } = pod.spec;
  const claims = unknownClaimsOf(objects, pod);
  const selectsNamespaces = JSON.stringify(affinity ?? {}).includes('"namespaceSelector":{"');
  return present(
    !knowsNodes(objects) && text('snapshot.unknown.nodes'),
    schedulerName !== DEFAULT_SCHEDULER && text('snapshot.unknown.scheduler', { name: schedulerName }),
    claims.length > 0 && text('snapshot.unknown.volumes', { claims: codeList(claims, 2) }),
    resourceClaims !== undefined && text('snapshot.unknown.resourceClaims'),
    schedulingGroup !== undefined && text('snapshot.unknown.group'),
    selectsNamespaces && !objects.covers('namespaces') && text('snapshot.unknown.namespaces'),
  );
}

/** These limit what the result and the remedies can promise. */
export function limitsAbout(objects: ObjectIndex, pod: Pod, isStuck: boolean): readonly Text[] {
  const workload = workloadOf(objects, pod);
  const owner = controllerOf(workload);
  const params = { kind: owner?.kind ?? '', name: owner?.name ?? '' };
  const isAbsent = workload === pod || owner?.kind === 'Deployment';
  return present(
    claimNamesOf(pod).length > unknownClaimsOf(objects, pod).length &&
      text(
        objects.covers('csinodes.storage.k8s.io')
          ? 'snapshot.unknown.capacity'
          : 'snapshot.unknown.volumeLimits',
      ),
    isStuck &&
      owner &&
      owner.kind !== 'CronJob' &&
      text(isAbsent ? 'snapshot.unknown.owner' : 'snapshot.unknown.operator', params),
  );
}

/** Notes on the snapshot as a whole. */
export function gapsIn(objects: ObjectIndex): readonly Text[] {
  const nodes = objects.list<Node>('nodes').map(({ object }) => object);
  const pods = objects.list<Pod>('pods').map(({ object }) => object);
  const namespaces = [...new Set(pods.map(({ metadata }) => metadata.namespace ?? ''))];
  const elsewhere = pods.filter(
    (pod) => pod.spec.nodeName && !isPodTerminal(pod) && !objects.get(`nodes/${pod.spec.nodeName}`),
  );
  const minor = Number(
    /^v1\.(\d+)/.exec(String(nodes[0]?.status?.nodeInfo?.['kubeletVersion']))?.[1] ?? MODELLED_MINOR,
  );
  return present(
    !knowsNodes(objects)
      ? text('snapshot.gap.nodes')
      : elsewhere.length > 0 && text('snapshot.gap.someNodes', { n: elsewhere.length }),
    !pods.some(({ spec }) => spec.nodeName) || !objects.covers('pods')
      ? text('snapshot.gap.pods')
      : namespaces.length <= FEW_NAMESPACES &&
          text('snapshot.gap.namespaces', { namespaces: codeList(namespaces) }),
    !objects.covers(CLAIMS) &&
      pods.some((pod) => claimNamesOf(pod).length > 0) &&
      text('snapshot.gap.volumes'),
    minor !== MODELLED_MINOR &&
      text('snapshot.gap.version', { version: `v1.${minor}`, modelled: `v1.${MODELLED_MINOR}` }),
  );
}
