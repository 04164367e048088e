/** How data reaches a Pod's containers: from its source, through the node, to a path or a variable. */
import type { ConfigMap } from '../../../../kube/types/config.ts';
import type { Container, Volume } from '../../../../kube/types/pod.ts';
import { containersOf, phasesOf, type PodScene } from './pod-scene.ts';
import { isTokenVolume } from './stages.ts';

export type Entries = readonly (readonly [key: string, value: string])[];

export interface DataPath {
  /** `volume:NAME` or `env:NAME`. */
  readonly subject: string;
  readonly kind: 'configMap' | 'secret' | 'claim' | 'emptyDir' | 'hostPath' | 'token' | 'other' | 'env';
  /** The volume's name; empty for a variable. */
  readonly volume: string;
  readonly source: {
    readonly kind: string;
    readonly name: string;
    readonly key: string;
    readonly isMissing: boolean;
    readonly entries: Entries;
  };
  /** The files on the node; undefined until the volume is mounted or the container is created. */
  readonly onNode: Entries | undefined;
  readonly targets: readonly {
    readonly container: string;
    readonly place: string;
    readonly entries: Entries;
    readonly isFrozen: boolean;
  }[];
}

const ENTRIES_MAX = 2;
const VALUE_LENGTH_MAX = 200;
/** The kubelet updates these by replacing their files, which a subPath mount misses. In other volumes, it sees every write. */
const WRITTEN_SOURCES = ['configMap', 'secret', 'projected', 'downwardAPI'];

interface VolumeSource {
  readonly configMap?: { readonly name?: string; readonly items?: readonly { key: string; path: string }[] };
  readonly secret?: { readonly secretName?: string };
  readonly persistentVolumeClaim?: { readonly claimName?: string };
  readonly hostPath?: { readonly path?: string };
  readonly emptyDir?: unknown;
}

const namespaceOf = ({ row }: PodScene): string => row.key.split('/')[0] ?? '';

function objectSource(
  scene: PodScene,
  kind: string,
  resource: string,
  name = '',
  entries: Entries = [],
): DataPath['source'] {
  const key = `${resource}/${namespaceOf(scene)}/${name}`;
  return { kind, name, key, isMissing: scene.trace.objectAt(key, scene.us) === undefined, entries };
}

function configMapAt(scene: PodScene, name: string | undefined, us: number): Entries {
  const found = scene.trace.objectAt(`configmaps/${namespaceOf(scene)}/${name}`, us)?.object as
    | ConfigMap
    | undefined;
  return Object.entries(found?.data ?? {}).map(([key, value]) => [key, value.slice(0, VALUE_LENGTH_MAX)]);
}

const createdAtUs = (scene: PodScene, container: string): number | undefined =>
  phasesOf(scene, container).findLast(({ to }) => to === 'Created')?.atUs;

function claimSource(scene: PodScene, name = ''): DataPath['source'] {
  const source = objectSource(scene, 'PersistentVolumeClaim', 'persistentvolumeclaims', name);
  const claim = scene.trace.objectAt(source.key, scene.us)?.object as
    | { spec?: { volumeName?: string } }
    | undefined;
  return { ...source, entries: claim?.spec?.volumeName === undefined ? [] : [['PV', claim.spec.volumeName]] };
}

function sourceOf(scene: PodScene, volume: Volume): Pick<DataPath, 'kind' | 'source'> {
  const { configMap, secret, persistentVolumeClaim, hostPath, emptyDir } = volume as VolumeSource;
  const plain = (kind: string, name = '') => ({ kind, name, key: '', isMissing: false, entries: [] });
  if (configMap) {
    const all = configMapAt(scene, configMap.name, scene.us);
    const entries: Entries =
      configMap.items?.flatMap(({ key, path }) =>
        all.filter(([one]) => one === key).map(([, value]) => [path, value] as const),
      ) ?? all;
    return {
      kind: 'configMap',
      source: objectSource(scene, 'ConfigMap', 'configmaps', configMap.name, entries.slice(0, ENTRIES_MAX)),
    };
  }
  if (secret) return { kind: 'secret', source: objectSource(scene, 'Secret', 'secrets', secret.secretName) };
  if (persistentVolumeClaim)
    return { kind: 'claim', source: claimSource(scene, persistentVolumeClaim.claimName) };
  if (hostPath) return { kind: 'hostPath', source: plain('hostPath', hostPath.path) };
  if (emptyDir !== undefined) return { kind: 'emptyDir', source: plain('emptyDir') };
  if (isTokenVolume(volume.name))
    return { kind: 'token', source: plain('ServiceAccount', scene.pod?.spec.serviceAccountName) };
  return { kind: 'other', source: plain(Object.keys(volume).find((field) => field !== 'name') ?? '') };
}

function filesAt({ history }: PodScene, volume: string, us: number): Entries {
  const files = history.findLast(({ atUs }) => atUs <= us)?.row.files ?? [];
  return files.filter(([name]) => name === volume).map(([, path, text]) => [path, text]);
}

function volumePath(scene: PodScene, volume: Volume): DataPath {
  const files = filesAt(scene, volume.name, scene.us).slice(0, ENTRIES_MAX);
  const targets = containersOf(scene.pod).flatMap(({ name, volumeMounts = [] }) =>
    volumeMounts
      .filter((mount) => mount.name === volume.name)
      .map(({ mountPath, subPath }) => {
        const atUs = createdAtUs(scene, name);
        const seen =
          subPath === undefined
            ? files
            : filesAt(scene, volume.name, atUs ?? 0).filter(([path]) => path === subPath);
        return {
          container: name,
          place: mountPath,
          entries: atUs === undefined ? [] : seen,
          isFrozen: subPath !== undefined && WRITTEN_SOURCES.some((field) => field in volume),
        };
      }),
  );
  const isMounted = scene.row.isMounted === true && scene.row.worker !== 'Finished';
  return {
    subject: `volume:${volume.name}`,
    volume: volume.name,
    ...sourceOf(scene, volume),
    onNode: isMounted ? files : undefined,
    targets,
  };
}

function envPaths(
  scene: PodScene,
  { name: container, env = [], envFrom = [] }: Container,
): readonly DataPath[] {
  const atUs = createdAtUs(scene, container);
  const path = (variable: string, source: DataPath['source'], entries: Entries): DataPath => ({
    subject: `env:${variable}`,
    kind: 'env',
    volume: '',
    source,
    onNode: atUs === undefined ? undefined : [],
    targets: [
      { container, place: variable === 'envFrom' ? variable : `$${variable}`, entries, isFrozen: true },
    ],
  });
  const fromConfigMap = (variable: string, name: string | undefined, key?: string) => {
    const read = (us: number) =>
      configMapAt(scene, name, us)
        .filter(([one]) => key === undefined || one === key)
        .slice(0, ENTRIES_MAX);
    return path(
      variable,
      objectSource(scene, 'ConfigMap', 'configmaps', name, read(scene.us)),
      atUs === undefined ? [] : read(atUs),
    );
  };
  const fromSecret = (variable: string, name: string | undefined) =>
    path(variable, objectSource(scene, 'Secret', 'secrets', name), []);
  return [
    ...env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => {
      if (configMapKeyRef) return [fromConfigMap(name, configMapKeyRef.name, configMapKeyRef.key)];
      return secretKeyRef ? [fromSecret(name, secretKeyRef.name)] : [];
    }),
    ...envFrom.map(({ configMapRef, secretRef }) =>
      configMapRef ? fromConfigMap('envFrom', configMapRef.name) : fromSecret('envFrom', secretRef?.name),
    ),
  ];
}

/** The service account token, which every Pod has, is listed only if there is nothing else. */
export function dataPathsOf(scene: PodScene): readonly DataPath[] {
  const paths = [
    ...(scene.pod?.spec.volumes ?? []).map((volume) => volumePath(scene, volume)),
    ...containersOf(scene.pod).flatMap((container) => envPaths(scene, container)),
  ];
  const own = paths.filter(({ kind }) => kind !== 'token');
  return own.length > 0 ? own : paths;
}
