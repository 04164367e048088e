/** The copies of a ConfigMap's value in a container: a mounted file and an environment variable. */
import { keyOf } from '../../../../kube/json/value.ts';
import type { ConfigMap } from '../../../../kube/types/config.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { SECOND_IN_US, type Span, type TimeStrip, versionsOf } from '../../../cluster-model/history/strip.ts';
import { timeStripOf } from '../../../cluster-model/history/read-strip.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Reading } from './declaration.ts';
import type { PodOnNode } from '../../parts/pod-on-node.ts';

/** The kubelet's view state has only the start of a file. */
const VALUE_LENGTH_MAX = 200;

export interface ConfigUse {
  readonly kind: 'file' | 'variable';
  /** The file's path or the variable's name. */
  readonly place: string;
  /** The ConfigMap's key in the trace, and the key in its data. */
  readonly source: string;
  readonly entry: string;
  /** Undefined until the container has a copy. */
  readonly valueAt: (us: number) => string | undefined;
  /** When its value may have changed. */
  readonly instantsUs: readonly number[];
}

const dataAt = ({ trace }: Reading, source: string, us: number) =>
  (trace.objectAt(source, us)?.object as ConfigMap | undefined)?.data;

export const storedValueAt = (
  reading: Reading,
  { source, entry }: Pick<ConfigUse, 'source' | 'entry'>,
  us: number,
): string | undefined => dataAt(reading, source, us)?.[entry]?.slice(0, VALUE_LENGTH_MAX);

/** Even if the ConfigMap has been deleted since. */
export const latestValueOf = ({ trace, us }: Reading, { source, entry }: ConfigUse): string | undefined =>
  (lastVersionOf(trace, source, us) as ConfigMap | undefined)?.data?.[entry]?.slice(0, VALUE_LENGTH_MAX);

const sourceKey = ({ pod }: PodOnNode, name = '') => `configmaps/${pod.metadata.namespace}/${name}`;

const creationsOf = ({ trace }: Reading, { runtime, pod, main }: PodOnNode): readonly number[] =>
  trace
    .phasesOf(runtime)
    .flatMap(({ subject, to, atUs }) =>
      subject === `${keyOf(pod)}/${main.name}` && to === 'Created' ? atUs : [],
    );

function variableOf(reading: Reading, own: PodOnNode): ConfigUse | undefined {
  const { env = [], envFrom = [] } = own.main;
  const named = env.find(({ valueFrom }) => valueFrom?.configMapKeyRef);
  const keyRef = named?.valueFrom?.configMapKeyRef;
  const { configMapRef, prefix = '' } = envFrom.find((one) => one.configMapRef) ?? {};
  const reference = keyRef ?? configMapRef;
  if (reference === undefined) return undefined;
  const source = sourceKey(own, reference.name);
  const [first = '?'] = Object.keys(dataAt(reading, source, reading.us) ?? {});
  const entry = keyRef?.key ?? first;
  const instantsUs = creationsOf(reading, own);
  const valueAt = (us: number) =>
    storedValueAt(reading, { source, entry }, instantsUs.findLast((atUs) => atUs <= us) ?? -1);
  return { kind: 'variable', place: `$${named?.name ?? prefix + entry}`, source, entry, valueAt, instantsUs };
}

function fileOf(reading: Reading, own: PodOnNode): ConfigUse | undefined {
  const volumeOf = (name: string) =>
    own.pod.spec.volumes?.find((one) => one.name === name)?.configMap as
      | { readonly name?: string; readonly items?: readonly { key: string; path: string }[] }
      | undefined;
  const mount = own.main.volumeMounts?.find(({ name }) => volumeOf(name));
  if (mount === undefined) return undefined;
  const { name, mountPath, subPath } = mount;
  const path = subPath ?? own.row?.files?.find(([volume]) => volume === name)?.[1] ?? '?';
  const creations = creationsOf(reading, own);
  const valueAt = (us: number) => {
    // A `subPath` mount keeps the file that it found when the container was created.
    const readUs = subPath === undefined ? us : (creations.findLast((atUs) => atUs <= us) ?? -1);
    const { files = [] } = own.samples.findLast(({ atUs }) => atUs <= readUs)?.row ?? {};
    return files.find(([volume, file]) => volume === name && file === path)?.[2];
  };
  return {
    kind: 'file',
    place: subPath === undefined ? `${mountPath}/${path}` : mountPath,
    source: sourceKey(own, volumeOf(name)?.name),
    entry: volumeOf(name)?.items?.find((item) => item.path === path)?.key ?? path,
    valueAt,
    instantsUs: own.samples.map(({ atUs }) => atUs),
  };
}

/** Its first file and its first variable. */
export const configUsesOf = (reading: Reading, own: PodOnNode): readonly ConfigUse[] =>
  [fileOf(reading, own), variableOf(reading, own)].filter((use) => use !== undefined);

/** One span for each value. A copy waits while it differs from the ConfigMap. */
function spansOf(reading: Reading, use: ConfigUse, valueAt: ConfigUse['valueAt']): readonly Span[] {
  const { us, t } = reading;
  const writes = versionsOf(reading, use.source).map(({ atUs }) => atUs);
  const changes = [...writes, ...use.instantsUs]
    .filter((atUs) => atUs <= us)
    .toSorted((a, b) => a - b)
    .map((atUs) => ({
      atUs,
      value: valueAt(atUs),
      isOld: valueAt(atUs) !== storedValueAt(reading, use, atUs),
    }))
    .filter(({ value, isOld }, i, all) => value !== all[i - 1]?.value || isOld !== all[i - 1]?.isOld);
  return changes.flatMap(({ atUs: fromUs, value: full, isOld }, i): readonly Span[] => {
    if (full === undefined) return [];
    const [value, toUs] = [elide(full, 12), changes[i + 1]?.atUs ?? us];
    const seconds = Math.round((toUs - fromUs) / SECOND_IN_US);
    const texts = isOld ? [t('form.config.stillFor', { value, seconds }), value] : [value];
    // Two runs would merge without a gap between them.
    return [{ kind: isOld ? 'wait' : 'run', fromUs, toUs: toUs - (toUs < us ? SECOND_IN_US / 3 : 0), texts }];
  });
}

export function configStripOf(reading: Reading, uses: readonly ConfigUse[]): TimeStrip | undefined {
  const [[first], strip] = [uses, timeStripOf(reading, reading.key)];
  if (first === undefined || strip === undefined) return undefined;
  const lanes = [
    {
      name: 'ConfigMap',
      spans: spansOf(reading, first, (us) => storedValueAt(reading, first, us)),
      ticks: [],
    },
    ...uses.map((use) => ({
      name: reading.t(`form.config.${use.kind}`),
      spans: spansOf(reading, use, use.valueAt),
      ticks: [],
    })),
  ];
  const label = lanes.map(({ name, spans }) => [name, ...spans.map(({ texts }) => texts[0])].join(', '));
  return { ...strip, lanes, label: label.join('; ') };
}
