/** What the kubelet writes into a Pod's volumes, and where containers see it. Models pkg/volume: configmap, secret, projected, downwardapi, emptydir. */
import type { Container, EnvVar, VolumeMount } from '../../../kube/types/pod.ts';
import type { CriFile, CriMount } from '../../wires/cri.ts';
import { fieldValue, resourceValue } from './environment.ts';
import { expandVariables } from './handlers.ts';
import { lookUp, type ReferenceKind } from './references.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';
import { withPermissions } from './volume-permissions.ts';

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
  readonly serviceAccountToken?: { readonly path?: string };
  readonly projected?: { readonly sources?: readonly Source[] };
  readonly hostPath?: { readonly path: string };
  readonly persistentVolumeClaim?: { readonly claimName: string };
}

const PLUGINS = [
  ['configMap', 'configmap'],
  ['secret', 'secret'],
  ['projected', 'projected'],
  ['downwardAPI', 'downward-api'],
] as const;

/** Where a volume lies on the node. */
export function directoryOf(worker: PodWorker, name: string): string {
  const source = (worker.pod.spec.volumes?.find((volume) => volume.name === name) ?? {}) as Source;
  if (source.hostPath) return source.hostPath.path.replace(/\/+$/, '');
  // Pods of one node that use the same claim share what is on it.
  if (source.persistentVolumeClaim)
    return `/var/lib/kubelet/claims/${worker.pod.metadata.namespace}/${source.persistentVolumeClaim.claimName}`;
  const plugin = PLUGINS.find(([field]) => source[field])?.[1] ?? 'empty-dir';
  return `/var/lib/kubelet/pods/${worker.uid}/volumes/kubernetes.io~${plugin}/${name}`;
}

interface Writing {
  readonly state: KubeletState;
  readonly worker: PodWorker;
  readonly env: Env;
  readonly files: CriFile[];
  /** The first thing that is missing. */
  missing: string;
}

function writeKeyed(writing: Writing, kind: ReferenceKind, source: Keyed, directory: string): void {
  const name = source.secretName ?? source.name ?? '';
  const found = lookUp(writing.state, writing.worker.pod.metadata.namespace ?? 'default', { kind, name });
  if ('missing' in found) {
    if (!source.optional) writing.missing ||= found.missing;
    return;
  }
  const items = source.items ?? [...found.data.keys()].map((key) => ({ key, path: key }));
  for (const { key, path } of items) {
    const text = found.data.get(key);
    if (text !== undefined) writing.files.push([`${directory}/${path}`, text]);
    else if (!source.optional)
      writing.missing ||=
        kind === 'secrets'
          ? `references non-existent secret key: ${key}`
          : `configmap references non-existent config key: ${key}`;
  }
}

function write(writing: Writing, source: Source, directory: string): void {
  const { worker, env, files } = writing;
  if (source.configMap) writeKeyed(writing, 'configmaps', source.configMap, directory);
  if (source.secret) writeKeyed(writing, 'secrets', source.secret, directory);
  if (source.serviceAccountToken)
    files.push([`${directory}/${source.serviceAccountToken.path ?? 'token'}`, worker.token]);
  for (const { path, fieldRef, resourceFieldRef } of source.downwardAPI?.items ?? []) {
    const own = worker.containers[0]?.name ?? '';
    const text = fieldRef
      ? fieldValue(worker, fieldRef, env)
      : resourceFieldRef
        ? resourceValue(worker, own, resourceFieldRef, env)
        : '';
    files.push([`${directory}/${path}`, text]);
  }
  for (const part of source.projected?.sources ?? []) write(writing, part, directory);
}

/** A volume whose content cannot be had yet. */
export interface Unmounted {
  readonly volume: string;
  readonly why: string;
}

/** All that is to be in the Pod's volumes now. */
export function filesOfVolumes(
  state: KubeletState,
  worker: PodWorker,
  env: Env,
): { readonly files: readonly CriFile[]; readonly unmounted: readonly Unmounted[] } {
  const files: CriFile[] = [];
  const unmounted: Unmounted[] = [];
  for (const volume of worker.pod.spec.volumes ?? []) {
    const writing: Writing = { state, worker, env, files: [], missing: '' };
    const directory = directoryOf(worker, volume.name);
    write(writing, volume as Source, directory);
    files.push(...withPermissions(worker.pod, volume, directory, writing.files));
    if (writing.missing !== '') unmounted.push({ volume: volume.name, why: writing.missing });
  }
  return { files, unmounted };
}

/** A mount of one file or folder of a volume is a copy of its own: it does not follow changes. */
function partOf(
  worker: PodWorker,
  container: string,
  mount: VolumeMount,
  subPath: string,
  files: CriFile[],
): string {
  const directory = directoryOf(worker, mount.name);
  const from = `${directory}/${subPath}`;
  const own = worker.files.filter(([path]) => path === from || path.startsWith(`${from}/`));
  if (own.length === 0) return from;
  const to = `/var/lib/kubelet/pods/${worker.uid}/volume-subpaths/${mount.name}/${container}${mount.mountPath}`;
  for (const [path, text] of own) files.push([to + path.slice(from.length), text]);
  return to;
}

/** Where a container sees volumes, with the files that are new on the node's disk. */
export function mountsOf(
  worker: PodWorker,
  { name, volumeMounts = [] }: Container,
  variables: ReadonlyMap<string, string>,
): { readonly mounts: readonly CriMount[]; readonly files: readonly CriFile[] } {
  const files = [...worker.files];
  const mounts = volumeMounts.map((mount) => {
    const expression = (mount as { readonly subPathExpr?: string }).subPathExpr;
    const subPath = expression ? expandVariables(expression, variables) : (mount.subPath ?? '');
    const source = (worker.pod.spec.volumes?.find((v) => v.name === mount.name) ?? {}) as Source;
    return {
      containerPath: mount.mountPath.replace(/\/+$/, ''),
      hostPath:
        subPath === '' ? directoryOf(worker, mount.name) : partOf(worker, name, mount, subPath, files),
      readOnly: (mount.readOnly ?? false) || PLUGINS.some(([field]) => source[field]),
    };
  });
  return { mounts, files };
}
