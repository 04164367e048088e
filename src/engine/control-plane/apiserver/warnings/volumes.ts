/** What is odd about volumes. Models the parts of pkg/api/pod/warnings.go and pkg/api/persistentvolume that look at them. */
import { lookupTable } from '../../../../base/lookup.ts';
import { goQuote } from '../../../../kube/api/field-error.ts';
import {
  canonicalText,
  parseQuantity,
  scaledValue,
  tryParseQuantity,
} from '../../../../kube/notation/quantity.ts';
import type { Volume } from '../../../../kube/types/pod.ts';
import type { PersistentVolumeClaimSpec } from '../../../../kube/types/storage.ts';
import type { ResourceList } from '../../../../kube/json/value.ts';

const gone = (deprecated: string, dead: string) => `deprecated in ${deprecated}, non-functional in ${dead}+`;

/** Kinds of volumes on their way out. */
export const OLD_VOLUMES: Readonly<Record<string, string>> = lookupTable({
  photonPersistentDisk: gone('v1.11', 'v1.16'),
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: gone('v1.16', 'v1.22'),
  flocker: gone('v1.22', 'v1.25'),
  storageos: gone('v1.22', 'v1.25'),
  quobyte: gone('v1.22', 'v1.25'),
  glusterfs: gone('v1.25', 'v1.26'),
  cephfs: gone('v1.28', 'v1.31'),
  rbd: gone('v1.28', 'v1.31'),
});

/** Bytes come whole. */
export function fractionWarnings(
  field: string,
  list: ResourceList | undefined,
  names: readonly string[],
): readonly string[] {
  return names.flatMap((name) => {
    const text = list?.[name];
    if (text === undefined || typeof tryParseQuantity(String(text)) === 'string') return [];
    const quantity = parseQuantity(text);
    return scaledValue(quantity, -3) % 1000n === 0n
      ? []
      : [
          `${field}[${name}]: fractional byte value ${goQuote(canonicalText(quantity))} is invalid, must be an integer`,
        ];
  });
}

export function claimWarnings(field: string, spec: PersistentVolumeClaimSpec | undefined): readonly string[] {
  return (['requests', 'limits'] as const).flatMap((key) =>
    fractionWarnings(`${field}.resources.${key}`, spec?.resources?.[key], ['storage']),
  );
}

interface FileAt {
  readonly path: string;
  readonly source: string;
}

const shown = ({ path, source }: FileAt) => (source === '' ? goQuote(path) : `${goQuote(path)} (${source})`);

const isWithin = (inner: string, outer: string) => `${inner}/`.startsWith(`${outer}/`);

/** Each file that another one hides, or that would have to be a folder too. */
function overlaps(files: readonly FileAt[]): readonly string[] {
  if (files.length < 2) return [];
  const whole = files.map((file) => ({ ...file, path: file.path.replace(/\/+$/, '') }));
  return whole.flatMap((file, i) =>
    whole
      .slice(0, file.path === '' ? 0 : i)
      .filter(({ path }) => path !== '' && (isWithin(path, file.path) || isWithin(file.path, path)))
      .map((other) => `${shown(file)} with ${shown(other)}`),
  );
}

interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly path?: string;
  readonly items?: readonly { readonly path?: string }[];
}

const filesOf = (source: Source | undefined, label: string): readonly FileAt[] =>
  (source?.items ?? []).map(({ path = '' }) => ({ path, source: label }));

type Projection = Readonly<Record<string, Source | undefined>>;

function projectedFiles(projection: Projection): readonly FileAt[] {
  const { configMap, secret, downwardAPI, serviceAccountToken: token } = projection;
  if (token !== undefined) return [{ path: token.path ?? '', source: 'ServiceAccountToken' }];
  return [
    ...filesOf(configMap, `ConfigMap ${goQuote(configMap?.name ?? '')}`),
    ...filesOf(secret, `Secret ${goQuote(secret?.name ?? '')}`),
    ...filesOf(downwardAPI, 'DownwardAPI'),
  ];
}

function projectedWarnings(name: string, sources: readonly Projection[]): readonly string[] {
  const empty = sources.filter((source) => Object.keys(source).length === 0);
  return [
    ...empty.map(() => `volume ${goQuote(name)} (Projected) has no sources provided`),
    ...overlaps(sources.flatMap(projectedFiles)).map(
      (text) => `volume ${goQuote(name)} (Projected): overlapping paths: ${text}`,
    ),
  ];
}

const sound = new WeakSet<readonly Projection[]>();

/** A pure function with a memory: every Pod brings the same sources for its token. */
function isSound(sources: readonly Projection[] | undefined): boolean {
  if (!sources || sound.has(sources)) return true;
  if (projectedWarnings('', sources).length > 0) return false;
  sound.add(sources);
  return true;
}

/** Files of one volume that get in each other's way. */
export function overlapWarnings(volume: Volume): readonly string[] {
  const { configMap, secret, downwardAPI } = volume as unknown as Projection;
  const projected = volume['projected'] as { readonly sources?: readonly Projection[] } | undefined;
  if (!(configMap || secret || downwardAPI) && isSound(projected?.sources)) return [];
  const of = (source: Source | undefined, label: () => string) =>
    overlaps(filesOf(source, '')).map(
      (text) => `volume ${goQuote(volume.name)} (${label()}): overlapping paths: ${text}`,
    );
  return [
    ...of(configMap, () => `ConfigMap ${goQuote(configMap?.name ?? '')}`),
    ...of(secret, () => `Secret ${goQuote(secret?.secretName ?? '')}`),
    ...of(downwardAPI, () => 'DownwardAPI'),
    ...projectedWarnings(volume.name, projected?.sources ?? []),
  ];
}
