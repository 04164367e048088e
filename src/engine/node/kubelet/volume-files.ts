/** What the kubelet writes into a Pod's volumes, and where containers see it. Models pkg/volume: configmap, secret, projected, downwardapi, emptydir. */
import { valueOf } from '../../../kube/notation/quantity.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { Container, EnvVar, Volume, VolumeMount } from '../../../kube/types/pod.ts';
import { absolute } from '../../os/files/paths.ts';
import type { CriFile, CriMount } from '../../wires/cri.ts';
import { podMemoryLimitInBytes } from './cgroups.ts';
import { fieldValue, resourceRefError, resourceValue } from './environment.ts';
import { expandVariables } from './handlers.ts';
import { lookUp, type ReferenceKind } from './references.ts';
import { tokenKeyOf, type TokenSource } from './tokens.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';
import { withPermissions } from './volume-permissions.ts';
import { isFileVolume, ownDirectoryOf, resolveVolume, usedVolumes } from './volume-plugins.ts';

interface Item {
  readonly key: string;
  readonly path: string;
}

interface Keyed {
  readonly name?: string;
  readonly secretName?: string;
  readonly items?: readonly Item[];
  readonly optional?: boolean;
}

interface Downward {
  readonly items?: readonly {
    readonly path: string;
    readonly fieldRef?: { readonly fieldPath: string };
    readonly resourceFieldRef?: NonNullable<NonNullable<EnvVar['valueFrom']>['resourceFieldRef']>;
  }[];
}

/** A volume, or one source of a projected one. */
interface Source {
  readonly configMap?: Keyed;
  readonly secret?: Keyed;
  readonly downwardAPI?: Downward;
  readonly serviceAccountToken?: TokenSource;
  readonly projected?: { readonly sources?: readonly Source[] };
}

interface Writing {
  readonly state: KubeletState;
  readonly worker: PodWorker;
  readonly env: Env;
  readonly files: CriFile[];
  /** The first error of each source. */
  readonly errors: Set<string>;
  /** A source is immutable and was deleted, so the volume stays as it is. */
  isFrozen: boolean;
}

function writeKeyed(writing: Writing, kind: ReferenceKind, source: Keyed, directory: string): void {
  const name = source.secretName ?? source.name ?? '';
  const found = lookUp(writing.state, writing.worker.pod.metadata.namespace ?? 'default', { kind, name });
  if ('missing' in found) {
    if (writing.worker.deletedImmutables.includes(`${kind}/${name}`)) writing.isFrozen = true;
    else if (!source.optional) writing.errors.add(found.missing);
    return;
  }
  const items = source.items ?? [...found.data.keys()].map((key) => ({ key, path: key }));
  for (const { key, path } of items) {
    const text = found.data.get(key);
    if (text !== undefined) writing.files.push([`${directory}/${path}`, text]);
    else if (!source.optional) {
      writing.errors.add(
        kind === 'secrets'
          ? `references non-existent secret key: ${key}`
          : `configmap references non-existent config key: ${key}`,
      );
      return;
    }
  }
}

function writeDownward(writing: Writing, source: Source, directory: string): void {
  const { worker, env, files } = writing;
  for (const { path, fieldRef, resourceFieldRef } of source.downwardAPI?.items ?? []) {
    const error = resourceRefError(worker, [resourceFieldRef]);
    if (error !== '') {
      writing.errors.add(error);
      return;
    }
    const own = worker.containers[0]?.name ?? '';
    const text = fieldRef
      ? fieldValue(worker, fieldRef, env)
      : resourceFieldRef
        ? resourceValue(worker, own, resourceFieldRef, env)
        : '';
    files.push([`${directory}/${path}`, text]);
  }
}

function write(writing: Writing, source: Source, directory: string): void {
  const { worker, files } = writing;
  if (source.configMap) writeKeyed(writing, 'configmaps', source.configMap, directory);
  if (source.secret) writeKeyed(writing, 'secrets', source.secret, directory);
  if (source.serviceAccountToken)
    files.push([
      `${directory}/${source.serviceAccountToken.path ?? 'token'}`,
      worker.tokens[tokenKeyOf(source.serviceAccountToken)] ?? '',
    ]);
  writeDownward(writing, source, directory);
  for (const part of source.projected?.sources ?? []) write(writing, part, directory);
}

/** A volume whose content cannot be had yet. */
export interface Unmounted {
  readonly volume: string;
  readonly why: string;
}

/** All that is to be in the Pod's volumes now. A volume that cannot be written keeps the files that it has. */
export function filesOfVolumes(
  state: KubeletState,
  worker: PodWorker,
  env: Env,
): { readonly files: readonly CriFile[]; readonly unmounted: readonly Unmounted[] } {
  const files: CriFile[] = [];
  const unmounted: Unmounted[] = [];
  for (const volume of usedVolumes(worker.pod)) {
    const writing: Writing = { state, worker, env, files: [], errors: new Set(), isFrozen: false };
    const directory = ownDirectoryOf(worker.uid, volume);
    write(writing, volume as Source, directory);
    const { errors, isFrozen } = writing;
    if (errors.size === 0 && !isFrozen)
      files.push(...withPermissions(worker.pod, volume, directory, writing.files));
    else
      files.push(...worker.files.filter(([path]) => path === directory || path.startsWith(`${directory}/`)));
    const why = [...errors].join(', ');
    if (errors.size > 0) unmounted.push({ volume: volume.name, why: errors.size > 1 ? `[${why}]` : why });
  }
  return { files, unmounted };
}

/** A mount of one file or folder of a volume is a copy of its own: it does not follow changes. */
function partOf(
  worker: PodWorker,
  container: string,
  mount: VolumeMount,
  from: string,
  files: CriFile[],
): string {
  const own = worker.files.filter(([path]) => path === from || path.startsWith(`${from}/`));
  if (own.length === 0) return from;
  const to = `/var/lib/kubelet/pods/${worker.uid}/volume-subpaths/${mount.name}/${container}${mount.mountPath}`;
  for (const [path, text] of own) files.push([to + path.slice(from.length), text]);
  return to;
}

function subPathOf(
  { subPath = '', subPathExpr }: VolumeMount,
  variables: ReadonlyMap<string, string>,
): string | { readonly error: string } {
  if (!subPathExpr) return subPath;
  const names = [...subPathExpr.replaceAll('$$', '').matchAll(/\$\(([^)]*)\)/g)].map(([, name = '']) => name);
  const missing = [...new Set(names)].filter((name) => !variables.get(name)).sort();
  if (missing.length > 0) return { error: `missing value for ${missing.join(', ')}` };
  const path = expandVariables(subPathExpr, variables);
  if (path.startsWith('/')) return { error: `error SubPath \`${path}\` must not be an absolute path` };
  return path.split('/').includes('..')
    ? { error: `unable to provision SubPath \`${path}\`: must not contain '..'` }
    : path;
}

/** The size of a memory-backed emptyDir. A size at or above the Pod's memory limit ends in an OOM kill first. */
function tmpfsOf({ pod }: PodWorker, volume: Volume, { config }: Env): Pick<CriMount, 'capacityInBytes'> {
  const { medium, sizeLimit } = (volume['emptyDir'] ?? {}) as Readonly<Record<string, string | undefined>>;
  if (medium !== 'Memory') return {};
  const { memoryInBytes } = config.allocatable;
  const size = valueOf(sizeLimit);
  return {
    capacityInBytes: size > 0 && size < (podMemoryLimitInBytes(pod) || memoryInBytes) ? size : memoryInBytes,
  };
}

const isReadOnlyClaim = (volume: Volume) =>
  (volume['persistentVolumeClaim'] as { readonly readOnly?: boolean } | undefined)?.readOnly === true;

/** A container's mounts and the files to write for them. Models kubelet_pods.go makeMounts. */
export function mountsOf(
  worker: PodWorker,
  { name, volumeMounts = [] }: Container,
  variables: ReadonlyMap<string, string>,
  env: Env,
): { readonly mounts: readonly CriMount[]; readonly files: readonly CriFile[] } | { readonly error: string } {
  const files = [...worker.files];
  const mounts: CriMount[] = [];
  const writtenAt = timeText(env.context.nowUs, env.context.epochSeconds).slice(0, -1).replace(/\D/g, '_');
  for (const mount of volumeMounts) {
    const volume = worker.pod.spec.volumes?.find((one) => one.name === mount.name);
    const resolved = volume && resolveVolume(worker, volume, null, env.config);
    if (!volume || !resolved || !('path' in resolved))
      return { error: `cannot find volume "${mount.name}" to mount into container "${name}"` };
    const subPath = subPathOf(mount, variables);
    if (typeof subPath !== 'string') return subPath;
    const path = absolute(`./${subPath}`, resolved.path);
    mounts.push({
      containerPath: absolute(mount.mountPath, '/').replace(/\/$/, ''),
      hostPath: subPath === '' ? path.replace(/\/$/, '') : partOf(worker, name, mount, path, files),
      readOnly: mount.readOnly === true || isFileVolume(volume) || isReadOnlyClaim(volume),
      ...tmpfsOf(worker, volume, env),
      ...(subPath === '' && isFileVolume(volume) && { writtenAt }),
    });
  }
  return { mounts, files };
}
