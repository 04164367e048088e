/**
 * Decides where a volume is on the node, or why it cannot be mounted. Models volumemanager/populator and the
 * plugins in pkg/volume. volume-files.ts has the plugins that write files.
 */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { matchesNodeSelector } from '../../../kube/pods/node-selector.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Container, Pod, Volume } from '../../../kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import { standardHostPathType } from '../../os/host-paths.ts';
import type { HostPathType } from '../../wires/cri.ts';
import type { KubeletConfig, PodWorker } from './types.ts';

/** Something to find out first: an API object, or the type of a path on the node. */
export type Lookup =
  | { readonly key: string; readonly apiPath: string }
  | { readonly key: string; readonly hostPath: string; readonly create?: 'Directory' | 'File' };

type Unresolved = { readonly error: string } | { readonly needs: Lookup };

/** `error` is the message of the FailedMount Event. */
export type Resolution = { readonly path: string; readonly isHostPath?: true } | Unresolved;

interface Scope {
  readonly worker: PodWorker;
  readonly volume: Volume;
  readonly node: Node | null;
  readonly config: KubeletConfig;
}

type Source = Readonly<Record<string, unknown>>;

const FILE_PLUGINS = new Map([
  ['configMap', 'configmap'],
  ['secret', 'secret'],
  ['projected', 'projected'],
  ['downwardAPI', 'downward-api'],
]);

/** In-tree plugins that were migrated to CSI, with their drivers. */
const MIGRATED = new Map([
  ['awsElasticBlockStore', 'ebs.csi.aws.com'],
  ['azureDisk', 'disk.csi.azure.com'],
  ['azureFile', 'file.csi.azure.com'],
  ['cinder', 'cinder.csi.openstack.org'],
  ['gcePersistentDisk', 'pd.csi.storage.gke.io'],
  ['portworxVolume', 'pxd.portworx.com'],
  ['vsphereVolume', 'csi.vsphere.vmware.com'],
]);

const NOT_SIMULATED = new Map([
  ['fc', 'Fibre Channel volumes'],
  ['flexVolume', 'FlexVolume drivers'],
  ['image', 'image volumes'],
  ['iscsi', 'iSCSI volumes'],
]);

const TYPE_NAMES: Readonly<Record<HostPathType, string>> = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

const notSimulated = (what: string) => `Kube Orrery: ${what} are not simulated`;

const failure = (operation: string, volume: string, why: string): Unresolved => ({
  error: `MountVolume.${operation} failed for volume "${volume}" : ${why}`,
});

const unprocessed = ({ volume: { name } }: Scope, why: string): Unresolved => ({
  error: `Unable to attach or mount volumes: unmounted volumes=[${name}], unattached volumes=[], failed to process volumes=[${name}]: ${why}`,
});

const containersOf = ({ spec }: Pod): readonly Container[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
  ...(spec.ephemeralContainers ?? []),
];

const isUsedAs = (pod: Pod, field: 'volumeMounts' | 'volumeDevices', volume: string) =>
  containersOf(pod).some((container) =>
    (container[field] as readonly { readonly name: string }[] | undefined)?.some(
      ({ name }) => name === volume,
    ),
  );

/** The kubelet ignores volumes that no container uses. */
export const usedVolumes = (pod: Pod): readonly Volume[] =>
  (pod.spec.volumes ?? []).filter(
    ({ name }) => isUsedAs(pod, 'volumeMounts', name) || isUsedAs(pod, 'volumeDevices', name),
  );

/** Whether the kubelet writes the volume's files, which makes its mounts read-only. */
export const isFileVolume = (volume: Volume): boolean =>
  Object.keys(volume).some((key) => FILE_PLUGINS.has(key));

const podDirectory = (uid: string, plugin: string, name: string) =>
  `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~${plugin}/${name}`;

/** The directory of a volume that belongs to the Pod: an emptyDir, or one with files from the API. */
export function ownDirectoryOf(uid: string, volume: Volume): string {
  const plugin = Object.keys(volume).find((key) => FILE_PLUGINS.has(key)) ?? '';
  return podDirectory(uid, FILE_PLUGINS.get(plugin) ?? 'empty-dir', volume.name);
}

const cleanPath = (path: string) =>
  `/${path
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/')}`;

function hostPathType(
  { worker, config }: Scope,
  path: string,
  create?: 'Directory' | 'File',
): { readonly type: unknown } | Unresolved {
  const standard = standardHostPathType(path, config.runtimeVersion?.split(':', 1)[0]);
  if (standard !== undefined) return { type: standard };
  const key = `${create ?? ''}:${path}`;
  const found = worker.lookups[key];
  return found ? { type: found.value } : { needs: { key, hostPath: path, ...(create ? { create } : {}) } };
}

function resolveHostPath(scope: Scope, name: string, source: Source): Resolution {
  const { path: given, type = '' } = source as { readonly path: string; readonly type?: string };
  const path = cleanPath(given);
  if (type === '') return { path, isHostPath: true };
  const wanted = type.replace('OrCreate', '') as HostPathType;
  const found = hostPathType(scope, path, wanted === type ? undefined : (wanted as 'Directory' | 'File'));
  if (!('type' in found)) return found;
  if (found.type === wanted) return { path, isHostPath: true };
  return type === 'FileOrCreate' && found.type === null
    ? failure('SetUp', name, `open ${given}: no such file or directory`)
    : failure('SetUp', name, `hostPath type check failed: ${given} is not a ${TYPE_NAMES[wanted]}`);
}

function resolveLocal(scope: Scope, name: string, source: Source): Resolution {
  const given = source['path'] as string;
  const path = cleanPath(given);
  const found = hostPathType(scope, path);
  if (!('type' in found)) return found;
  if (found.type === 'Directory') return { path };
  if (found.type === 'BlockDevice') return failure('MountDevice', name, notSimulated('block devices'));
  const why =
    found.type === null ? `path "${given}" does not exist` : 'only directory and block device are supported';
  return failure('NewMounter initialization', name, why);
}

function nfsFailure({ worker }: Scope, name: string, source: Source): Unresolved {
  const { server, path } = source as { readonly server: string; readonly path: string };
  const output = /^[\d.]+$/.test(server)
    ? 'Connection timed out'
    : `Failed to resolve server ${server}: Name or service not known`;
  const lines = [
    'mount failed: exit status 32',
    'Mounting command: mount',
    `Mounting arguments: -t nfs ${server}:${path} ${podDirectory(worker.uid, 'nfs', name)}`,
    `Output: mount.nfs: ${output} (${notSimulated('NFS servers')})`,
  ];
  return failure('SetUp', name, lines.join('\n'));
}

function csiFailure({ volume }: Scope, name: string, driver: string): Unresolved {
  const why = `driver name ${driver} not found in the list of registered CSI drivers (${notSimulated('CSI drivers')})`;
  return volume['csi']
    ? failure('SetUp', name, `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: ${why}`)
    : failure(
        'MountDevice',
        name,
        `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${why}`,
      );
}

/** `sources` is a Pod's volume or a PersistentVolume's spec. */
function resolveSource(scope: Scope, name: string, sources: Source): Resolution {
  for (const [type, value] of Object.entries(sources)) {
    const source = value as Source;
    if (type === 'hostPath') return resolveHostPath(scope, name, source);
    if (type === 'local') return resolveLocal(scope, name, source);
    if (type === 'nfs') return nfsFailure(scope, name, source);
    if (type === 'gitRepo')
      return failure(
        'SetUp',
        name,
        'git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`',
      );
    const driver = type === 'csi' ? (source['driver'] as string) : MIGRATED.get(type);
    if (driver !== undefined) return csiFailure(scope, name, driver);
    const gap = NOT_SIMULATED.get(type);
    if (gap !== undefined) return failure('SetUp', name, notSimulated(gap));
  }
  // The remaining plugins, such as rbd, cephfs and glusterfs, were removed from Kubernetes.
  return unprocessed(
    scope,
    `failed to get Plugin from volumeSpec for volume "${name}" err=no volume plugin matched`,
  );
}

function persistentVolumeOf(scope: Scope, claimName: string): PersistentVolume | Unresolved {
  const { pod, uid, lookups } = scope.worker;
  const { namespace, name: podName } = pod.metadata;
  const refuse = (why: string) =>
    unprocessed(scope, `error processing PVC ${namespace}/${claimName}: ${why}`);
  const needs = (apiPath: string) => ({ needs: { key: apiPath, apiPath } });
  const claimPath = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claimName}`;
  const fetched = lookups[claimPath];
  if (!fetched) return needs(claimPath);
  if (fetched.error !== undefined) return refuse(`failed to fetch PVC from API server: ${fetched.error}`);
  const claim = fetched.value as PersistentVolumeClaim;
  if (claim.status?.phase !== 'Bound') return refuse('PVC is not bound');
  if (scope.volume['ephemeral'] && controllerOf(claim)?.uid !== uid)
    return unprocessed(
      scope,
      `PVC ${namespace}/${claimName} was not created for pod ${namespace}/${podName} (pod is not owner)`,
    );
  const volumePath = `/api/v1/persistentvolumes/${claim.spec.volumeName}`;
  const bound = lookups[volumePath];
  if (!bound) return needs(volumePath);
  return bound.error === undefined
    ? (bound.value as PersistentVolume)
    : refuse(`failed to fetch PV ${claim.spec.volumeName} from API server: ${bound.error}`);
}

function resolveClaim(scope: Scope, claimName: string): Resolution {
  const found = persistentVolumeOf(scope, claimName);
  if (!('metadata' in found)) return found;
  const { worker, volume, node } = scope;
  const { name = '' } = found.metadata;
  const { volumeMode = 'Filesystem', nodeAffinity, mountOptions, hostPath } = found.spec;
  const misuse = volumeMode === 'Block' ? 'volumeMounts' : 'volumeDevices';
  if (isUsedAs(worker.pod, misuse, volume.name))
    return unprocessed(
      scope,
      `volume ${volume.name} has volumeMode ${volumeMode}, but is specified in ${misuse}`,
    );
  const { nodeSelectorTerms } = nodeAffinity?.required ?? {};
  if (nodeSelectorTerms && node !== null && !matchesNodeSelector({ nodeSelectorTerms }, node))
    return failure('NodeAffinity check', name, 'no matching NodeSelectorTerms');
  if (volumeMode === 'Block') return failure('SetUp', name, notSimulated('raw block volumes'));
  if (hostPath && Array.isArray(mountOptions) && mountOptions.length > 0)
    return failure('MountOptionSupport check', name, 'mount options are not supported for this volume type');
  return resolveSource(scope, name, found.spec);
}

function resolveOwn({ worker, volume }: Scope): Resolution {
  const { medium = '' } = (volume['emptyDir'] ?? {}) as { readonly medium?: string };
  if (medium.startsWith('HugePages')) return failure('SetUp', volume.name, notSimulated('huge pages'));
  if (medium !== '' && medium !== 'Memory')
    return failure('SetUp', volume.name, `unknown storage medium "${medium}"`);
  const { sources = [] } = (volume['projected'] ?? {}) as { readonly sources?: readonly Source[] };
  if (sources.some((source) => source['clusterTrustBundle'] ?? source['podCertificate']))
    return failure('SetUp', volume.name, notSimulated('clusterTrustBundle and podCertificate sources'));
  return { path: ownDirectoryOf(worker.uid, volume) };
}

/** Resolves a volume as far as the worker's lookups allow. */
export function resolveVolume(
  worker: PodWorker,
  volume: Volume,
  node: Node | null,
  config: KubeletConfig,
): Resolution {
  const scope = { worker, volume, node, config };
  const claim = volume['persistentVolumeClaim'] as { readonly claimName: string } | undefined;
  if (claim) return resolveClaim(scope, claim.claimName);
  if (volume['ephemeral']) return resolveClaim(scope, `${worker.pod.metadata.name}-${volume.name}`);
  return volume['emptyDir'] || isFileVolume(volume)
    ? resolveOwn(scope)
    : resolveSource(scope, volume.name, volume);
}
