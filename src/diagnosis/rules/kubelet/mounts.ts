/** Volumes that the kubelet cannot mount. Missing ConfigMaps, Secrets and claims are in ../references. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Volume } from '../../../kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import type { RootCause } from '../../chain.ts';
import { causeAt, excerpt, linkTo } from '../../findings.ts';
import { eventsOf, lastEvent, pointerOf, quote, titleOf } from '../../objects.ts';
import { type PodCase, podRule, specField, templateFix } from '../../pod-rule.ts';
import type { Finding, Rule } from '../../rule.ts';
import { text, type TextCode } from '../../texts.ts';
import { blameSpec, containersOf } from './pod-fields.ts';

type Explanation = Omit<Finding, 'links'>;

/** A Pod's volume, with the claim and the PersistentVolume behind it. */
interface VolumeCase {
  readonly pod: PodCase;
  readonly volume: Volume;
  /** `volumes[0]` */
  readonly path: string;
  readonly claimKey: string;
  readonly claim: PersistentVolumeClaim | undefined;
  readonly persistent: PersistentVolume | undefined;
}

function volumesOf(pod: PodCase): readonly VolumeCase[] {
  const { metadata, spec } = pod.object;
  const { objects } = pod.snapshot;
  return (spec.volumes ?? []).map((volume, i) => {
    const named = (volume['persistentVolumeClaim'] as { readonly claimName: string } | undefined)?.claimName;
    const name = volume['ephemeral'] ? `${metadata.name}-${volume.name}` : (named ?? '');
    const claimKey = `persistentvolumeclaims/${metadata.namespace}/${name}`;
    const claim = objects.get<PersistentVolumeClaim>(claimKey);
    const persistent = objects.get<PersistentVolume>(`persistentvolumes/${claim?.spec.volumeName}`);
    return { pod, volume, path: `volumes[${i}]`, claimKey, claim, persistent };
  });
}

/** A root cause in the PersistentVolume if there is one, and otherwise in the Pod's volume. */
function blameSource(
  { pod, volume, path, persistent }: VolumeCase,
  code: TextCode,
  field: string,
  more = {},
): RootCause {
  const found = field
    .split('.')
    .reduce<unknown>(
      (value, key) => (value as Record<string, unknown> | undefined)?.[key],
      persistent?.spec ?? volume,
    );
  const value = typeof found === 'string' ? found : '';
  if (persistent === undefined) return blameSpec(pod, code, `${path}.${field}`, value, more);
  const params = {
    object: titleOf(persistent),
    field: `spec.${field}`,
    value,
    node: pod.object.spec.nodeName ?? '',
  };
  return causeAt(`persistentvolumes/${persistent.metadata.name}`, text(code, { ...params, ...more }));
}

function wrongHostPath(one: VolumeCase): Explanation {
  const { type = '' } = ((one.persistent?.spec ?? one.volume)['hostPath'] ?? {}) as {
    readonly type?: string;
  };
  const code = type === 'FileOrCreate' ? 'cause.host-path-parent' : 'cause.host-path';
  const rootCause = blameSource(one, code, 'hostPath.path', { type });
  if (type !== 'Directory' || one.persistent !== undefined) return { rootCause };
  const value = 'DirectoryOrCreate';
  const operation = { op: 'replace', path: pointerOf(`${one.path}.hostPath.type`), value } as const;
  return { rootCause, ...templateFix(one.pod, text('fix.set', { field: 'type', value }), operation) };
}

const NOT_SOURCES =
  /^(name|accessModes|capacity|claimRef|mountOptions|nodeAffinity|persistentVolumeReclaimPolicy|storageClassName|volume[A-Z].*)$/;

/** Errors that one field explains. An empty field stands for the volume's type. */
const CAUSES: readonly (readonly [message: RegExp, code: TextCode, field: string])[] = [
  [/raw block volumes are not simulated/, 'cause.volume-not-simulated', 'volumeMode'],
  [/Output: mount.nfs/, 'cause.nfs-not-simulated', 'nfs.server'],
  [/are not simulated/, 'cause.volume-not-simulated', ''],
  [/no volume plugin matched|plugin has been disabled/, 'cause.volume-removed', ''],
  [/NewMounter initialization failed/, 'cause.local-path', 'local.path'],
  [/NodeAffinity check failed/, 'cause.volume-elsewhere', 'nodeAffinity'],
  [/mount options are not supported/, 'cause.mount-options', 'mountOptions'],
  [/has volumeMode/, 'cause.volume-mode', 'volumeMode'],
  [/unknown storage medium/, 'cause.storage-medium', 'emptyDir.medium'],
];

function explainMount(one: VolumeCase, message: string): Explanation | undefined {
  if (message.includes('PVC is not bound')) return { next: [one.claimKey] };
  if (/hostPath type check failed|: open \//.test(message)) return wrongHostPath(one);
  const [, code, field] = CAUSES.find(([pattern]) => pattern.test(message)) ?? [];
  const type = Object.keys(one.persistent?.spec ?? one.volume).find((key) => !NOT_SOURCES.test(key)) ?? '';
  return code && { rootCause: blameSource(one, code, field || type) };
}

const failedMounts = podRule(
  ({ spec, status }) =>
    status?.phase === 'Pending' &&
    spec.volumes !== undefined &&
    !status.conditions?.some((one) => one.type === 'PodReadyToStartContainers' && one.status === 'True'),
  (pod) => {
    const events = eventsOf(pod.object, pod.snapshot).filter(({ reason }) => reason === 'FailedMount');
    return volumesOf(pod).flatMap((one) => {
      const names = [
        `volume "${one.persistent?.metadata.name ?? one.volume.name}"`,
        `volumes=[${one.volume.name}]`,
      ];
      const event = events.findLast(({ message }) => names.some((name) => message?.includes(name)));
      const explanation = event && explainMount(one, event.message ?? '');
      const claim = text('pod.cannot-mount', { object: pod.title, volume: one.volume.name });
      return explanation ? { links: [linkTo(pod, claim, quote(event))], ...explanation } : [];
    });
  },
);

const foreignClaims = podRule(
  (pod) => isPodActive(pod) && pod.spec.volumes?.some((volume) => volume['ephemeral']) === true,
  (pod) =>
    volumesOf(pod).flatMap(({ volume, path, claim }) => {
      if (!volume['ephemeral'] || !claim || controllerOf(claim)?.uid === pod.object.metadata.uid) return [];
      const params = { ...specField(pod.source, `${path}.name`, volume.name), claim: titleOf(claim) };
      const evidence = quote(lastEvent(pod.object, pod.snapshot, 'FailedBinding'));
      return {
        links: [linkTo(pod, text('pod.cannot-mount', { object: pod.title, volume: volume.name }), evidence)],
        rootCause: causeAt(pod.source.key, text('cause.foreign-claim', params)),
      };
    }),
);

const badSubPaths = podRule(isPodActive, (pod) => {
  const { containerStatuses = [], initContainerStatuses = [] } = pod.object.status ?? {};
  return [...containerStatuses, ...initContainerStatuses].flatMap(({ name, state }) => {
    const message = state?.waiting?.message ?? '';
    if (!/^missing value for |SubPath `/.test(message)) return [];
    const own = containersOf(pod).find(({ container }) => container.name === name);
    const mounts = own?.container.volumeMounts ?? [];
    const variable = /^missing value for ([^,]+)/.exec(message)?.[1] ?? '';
    const i = mounts.findIndex(({ subPathExpr }) => subPathExpr?.includes(variable));
    const field = `${own?.path}.volumeMounts[${i}].subPathExpr`;
    return {
      links: [linkTo(pod, text('pod.cannot-start', { object: pod.title }), quote(state?.waiting))],
      rootCause: blameSpec(pod, 'cause.sub-path', field, mounts[i]?.subPathExpr ?? '', {
        message: excerpt(message),
      }),
    };
  });
});

export const mountRules: readonly Rule[] = [failedMounts, foreignClaims, badSubPaths];
