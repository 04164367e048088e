import { forbidden, notFound, type Status } from '../../../../../kube/api/status.ts';
import type { Pod, PodSpec, Volume } from '../../../../../kube/types/pod.ts';
import { NO_STAGE_OUTPUT, type StageOutput, type Call, type Stage, type StageWorld } from '../../types.ts';

const NODE = 'system:node:';
const MIRROR = 'kubernetes.io/config.mirror';

/** Fields of a container's variables, and of volumes, that name an object of the API, and how a refusal calls it. */
const BY_VARIABLE: readonly (readonly [string, string])[] = [
  ['secretRef', 'secrets'],
  ['secretKeyRef', 'secrets'],
  ['configMapRef', 'configmaps'],
  ['configMapKeyRef', 'configmaps'],
];
const BY_VOLUME: readonly (readonly [string, string])[] = [
  ['secret', 'secrets'],
  ['configMap', 'configmaps'],
  ['serviceAccountToken', 'serviceaccounts (via projected volumes)'],
  ['csi', 'csidrivers (via CSI volumes)'],
  ['persistentVolumeClaim', 'persistentvolumeclaims'],
  ['ephemeral', 'persistentvolumeclaims (via ephemeral volumes)'],
];

const sourcesOf = (volume: Volume): readonly object[] =>
  (volume['projected'] as { readonly sources?: readonly object[] } | undefined)?.sources ?? [volume];

/** What else of the API a Pod needs, if anything. Models podutil.HasAPIObjectReference. */
function referenceIn(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts';
  if (spec.imagePullSecrets?.length) return 'secrets';
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const variables = containers.flatMap(({ env = [], envFrom = [] }) => [
    ...envFrom,
    ...env.map(({ valueFrom }) => valueFrom ?? {}),
  ]);
  const volumes = (spec.volumes ?? []).flatMap(sourcesOf);
  const found = (fields: typeof BY_VOLUME, places: readonly object[]) =>
    fields.find(([field]) => places.some((place) => field in place))?.[1];
  return found(BY_VARIABLE, variables) ?? found(BY_VOLUME, volumes);
}

/** What is wrong with the owner of a Pod that a node makes: it has to be the node itself. */
function wrongOwner({ metadata }: Pod, node: string, world: StageWorld): string | Status | undefined {
  const [owner, ...others] = metadata.ownerReferences ?? [];
  const only = `node "${node}" can only create pods with`;
  if (others.length > 0) return `${only} a single owner reference set to itself`;
  if (owner?.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node)
    return `${only} an owner reference set to itself`;
  if (!owner.controller) return `${only} a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion) return `node "${node}" must not set blockOwnerDeletion on an owner reference`;
  const known = world.cached('minions', node);
  if (known === undefined) return notFound({ group: '', plural: 'nodes' }, node);
  const { uid = '' } = known.metadata;
  return uid === owner.uid ? undefined : `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
}

/** Why a node may not make this Pod; undefined for a mirror of a static Pod that it runs. */
function wrongWith(pod: Pod, node: string, world: StageWorld): string | Status | undefined {
  if (pod.metadata.annotations?.[MIRROR] === undefined)
    return `pod does not have "${MIRROR}" annotation, node "${node}" can only create mirror pods`;
  if (pod.spec.nodeName !== node)
    return `node "${node}" can only create pods with spec.nodeName set to itself`;
  const owner = wrongOwner(pod, node, world);
  if (owner !== undefined) return owner;
  const reference = referenceIn(pod.spec);
  return reference && `node "${node}" can not create pods that reference ${reference}`;
}

function onCreate({ info, object }: Call, node: string, world: StageWorld): StageOutput | Status {
  const pod = object as Pod;
  const wrong = info.subresource === '' ? wrongWith(pod, node, world) : undefined;
  if (typeof wrong !== 'string') return wrong ?? NO_STAGE_OUTPUT;
  return forbidden({ group: '', plural: 'pods' }, pod.metadata.name ?? '', wrong);
}

/** What a kubelet may not do although its role lets it: touch another node's Pods, and make any but mirrors. Models plugin/pkg/admission/noderestriction. */
export const nodeRestriction: Stage = (call, world) => {
  const { info, user } = call;
  if (!user.name.startsWith(NODE) || info.resource?.plural !== 'pods') return NO_STAGE_OUTPUT;
  const node = user.name.slice(NODE.length);
  if (info.verb === 'create') return onCreate(call, node, world);
  const pod = call.current?.object as Pod | undefined;
  if (pod === undefined || pod.spec.nodeName === node) return NO_STAGE_OUTPUT;
  const refuse = (what: string): Status =>
    forbidden(
      { group: '', plural: 'pods' },
      info.name,
      `node "${node}" can only ${what} spec.nodeName set to itself`,
    );
  if (info.verb === 'delete') return refuse('delete pods with');
  return info.subresource === 'status' ? refuse('update pod status for pods with') : NO_STAGE_OUTPUT;
};
