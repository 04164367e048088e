/** Owners and modes in a Pod's volumes. Models pkg/volume: volume_linux.go, projected and util/atomic_writer.go. */
import type { Pod } from '../../../kube/types/pod.ts';
import { file, inodeOf, withFsGroup } from '../../os/files/tree.ts';
import type { CriFile, CriVolume } from '../../wires/cri.ts';
import type { FileTreeEntry } from '../../wires/files.ts';
import { effectiveSecurityOf, podSecurityOf } from './security-context.ts';
import type { Env, PodWorker } from './types.ts';
import { isFileVolume, resolveVolume, usedVolumes } from './volume-plugins.ts';

interface Source {
  readonly defaultMode?: number;
  readonly items?: readonly { readonly path: string; readonly mode?: number }[];
  readonly sources?: readonly Sources[];
}

interface Sources {
  readonly configMap?: Source;
  readonly secret?: Source;
  readonly downwardAPI?: Source;
  readonly projected?: Source;
  readonly serviceAccountToken?: { readonly path?: string };
}

type Volume = NonNullable<Pod['spec']['volumes']>[number];

const DEFAULT_MODE = 0o644;

const sourceOf = (volume: Sources) =>
  volume.configMap ?? volume.secret ?? volume.downwardAPI ?? volume.projected;

/** The user that all containers run as, if there is one. Tokens belong to it. */
function commonUserOf(pod: Pod): number | undefined {
  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers];
  const users = new Set(containers.map((container) => effectiveSecurityOf(pod, container).runAsUser));
  return users.size === 1 ? [...users][0] : undefined;
}

/** Gives the files that the kubelet writes into a volume their mode and owner. */
export function withPermissions(
  pod: Pod,
  volume: Volume,
  directory: string,
  files: readonly CriFile[],
): readonly CriFile[] {
  const source = sourceOf(volume as Sources);
  if (source === undefined) return files;
  const { defaultMode = DEFAULT_MODE, sources = [] } = source;
  const items = [...(source.items ?? []), ...sources.flatMap((part) => sourceOf(part)?.items ?? [])];
  const { fsGroup } = podSecurityOf(pod);
  const user = commonUserOf(pod);
  return files.map(([path, entry]) => {
    if (typeof entry !== 'string') return [path, entry];
    const name = path.slice(directory.length + 1);
    const isToken = sources.some(({ serviceAccountToken }) => serviceAccountToken?.path === name);
    const inode =
      isToken && (user ?? fsGroup) !== undefined
        ? file(entry, 0o600, user ?? 0, 0)
        : file(entry, items.find((item) => item.path === name)?.mode ?? defaultMode);
    if (fsGroup !== undefined) return [path, withFsGroup(inode, fsGroup, true)];
    return [path, inode.mode === DEFAULT_MODE ? entry : inode];
  });
}

export const textOf = (entry: FileTreeEntry | undefined): string | undefined =>
  entry === null || entry === undefined ? undefined : inodeOf(entry).text;

/** The writable volumes that `fsGroup` applies to. A `hostPath` is not one, even behind a claim. */
export function writableVolumesOf(worker: PodWorker, { config }: Env): readonly CriVolume[] {
  const { pod } = worker;
  const { fsGroup, fsGroupChangePolicy } = podSecurityOf(pod);
  return usedVolumes(pod).flatMap((volume) => {
    if (isFileVolume(volume)) return [];
    const resolved = resolveVolume(worker, volume, null, config);
    if (!('path' in resolved) || resolved.isHostPath) return [];
    const { path } = resolved;
    return fsGroup === undefined
      ? { path }
      : { path, fsGroup, skipsIfRootMatches: fsGroupChangePolicy === 'OnRootMismatch' };
  });
}
