/** The copies of ConfigMap and Secret values in a Pod's containers: mounted files and environment variables. */
import { keyOf } from '../../../../kube/json/value.ts';
import type { ConfigMap } from '../../../../kube/types/config.ts';
import type { PhaseEvent } from '../../../../protocol/trace.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { allOf, observed, stateOf, type Cited } from '../../../../protocol/evidence.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { SECOND_IN_US, type Span, type TimeStrip, versionsOf } from '../../../cluster-model/history/strip.ts';
import { timeStripOf } from '../../../cluster-model/history/read-strip.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Reading } from './declaration.ts';
import { isTokenVolume, type PodOnNode } from '../../parts/pod-on-node.ts';

/** The kubelet's view state has only the start of a file. */
const VALUE_LENGTH_MAX = 200;

/** Its evidence is that of the copy. */
export interface ConfigUse extends Cited {
  readonly kind: 'file' | 'variable';
  /** The file's path or the variable's name. */
  readonly place: string;
  readonly container: string;
  /** The key of the ConfigMap or Secret in the trace, and the key in its data. */
  readonly source: string;
  readonly entry: string;
  /** The kubelet keeps it up to date. Otherwise, it is read when the container is created. */
  readonly isSynced: boolean;
  /** The kubelet's view state has only the first few files, and none from a Secret. */
  readonly isReported: boolean;
  /** Undefined until the container has a copy. */
  readonly valueAt: (us: number) => string | undefined;
  /** When its value may have changed. */
  readonly instantsUs: readonly number[];
}

type Entry = Pick<ConfigUse, 'source' | 'entry'>;

interface Reference {
  readonly name?: string;
  readonly secretName?: string;
  readonly items?: readonly { readonly key: string; readonly path: string }[];
}

type Sources = Partial<Record<'configMap' | 'secret', Reference | undefined>> & {
  readonly projected?: { readonly sources?: readonly Sources[] };
};

export const kindOf = ({ source }: Entry): string => (source.startsWith('secrets/') ? 'Secret' : 'ConfigMap');

const dataOf = (object: unknown) => (object as ConfigMap | undefined)?.data ?? {};

/** Each value that an entry has had, and since when. */
const valuesOf = (reading: Reading, { source, entry }: Entry) =>
  versionsOf(reading, source)
    .map(({ atUs }) => ({ atUs, value: dataOf(reading.trace.objectAt(source, atUs)?.object)[entry] }))
    .filter(({ value }, i, all) => value !== undefined && value !== all[i - 1]?.value);

/** A Secret's value is masked, and numbered so that its copies can be compared. */
function shownValue(reading: Reading, use: Entry, object: unknown): string | undefined {
  const value = dataOf(object)[use.entry];
  if (value === undefined || kindOf(use) !== 'Secret') return value?.slice(0, VALUE_LENGTH_MAX);
  return `*** v${valuesOf(reading, use).findIndex((one) => one.value === value) + 1}`;
}

export const storedValueAt = (reading: Reading, use: Entry, us: number): string | undefined =>
  shownValue(reading, use, reading.trace.objectAt(use.source, us)?.object);

/** Even if its source has been deleted since. */
export const latestValueOf = (reading: Reading, use: Entry): string | undefined =>
  shownValue(reading, use, lastVersionOf(reading.trace, use.source, reading.us));

/** The entries that a reference selects, each with its name in the container. */
function entriesOf(
  { trace, us }: Reading,
  own: PodOnNode,
  sources: Sources,
): readonly (Entry & { name: string })[] {
  const reference = sources.configMap ?? sources.secret;
  if (reference === undefined) return [];
  const source = `${sources.configMap ? 'configmaps' : 'secrets'}/${own.pod.metadata.namespace}/${reference.secretName ?? reference.name}`;
  const object = lastVersionOf(trace, source, us);
  const items =
    reference.items ?? (object ? Object.keys(dataOf(object)) : ['?']).map((key) => ({ key, path: key }));
  return items.map(({ key, path }) => ({ source, entry: key, name: path }));
}

function variablesOf(
  reading: Reading,
  own: PodOnNode,
  creations: readonly PhaseEvent[],
): readonly ConfigUse[] {
  const creationsUs = creations.map(({ atUs }) => atUs);
  const created = creations.findLast(({ atUs }) => atUs <= reading.us);
  const { name: container, env = [], envFrom = [] } = own.main;
  const named = env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => {
    const select = (one: typeof secretKeyRef) => one && { ...one, items: [{ key: one.key, path: name }] };
    return entriesOf(reading, own, { configMap: select(configMapKeyRef), secret: select(secretKeyRef) });
  });
  const imported = envFrom
    .flatMap(({ configMapRef, secretRef, prefix = '' }) =>
      entriesOf(reading, own, { configMap: configMapRef, secret: secretRef }).map((one) => ({
        ...one,
        name: prefix + one.name,
      })),
    )
    // `env` overrides `envFrom`, and a later source overrides an earlier one.
    .filter(
      ({ name }, i, all) => name === '?' || [...env, ...all.slice(i + 1)].every((one) => one.name !== name),
    );
  return [...named, ...imported].map(({ name, ...entry }) => ({
    ...entry,
    container,
    kind: 'variable',
    // A variable has the value that its source had when the container was created.
    evidence: created
      ? allOf(observed(created), evidenceAt(reading.trace, entry.source, created.atUs))
      : own.onNode,
    place: `$${name}`,
    isSynced: false,
    isReported: true,
    valueAt: (us) => storedValueAt(reading, entry, creationsUs.findLast((atUs) => atUs <= us) ?? -1),
    instantsUs: creationsUs,
  }));
}

function filesOf(reading: Reading, own: PodOnNode, creations: readonly PhaseEvent[]): readonly ConfigUse[] {
  const creationsUs = creations.map(({ atUs }) => atUs);
  const createdUs = creationsUs.findLast((atUs) => atUs <= reading.us);
  const mounts = own.main.volumeMounts?.filter((mount) => !isTokenVolume(mount)) ?? [];
  return mounts.flatMap(({ name: volume, mountPath, subPath }) => {
    const sources = (own.pod.spec.volumes?.find(({ name }) => name === volume) ?? {}) as Sources;
    return (sources.projected?.sources ?? [sources])
      .flatMap((one) => entriesOf(reading, own, one))
      .filter(({ name }) => !subPath || name === subPath || name === '?')
      .map(({ name, ...entry }): ConfigUse => {
        const textAt = (us: number) =>
          own.samples
            .findLast(({ atUs }) => atUs <= us)
            ?.row.files?.find((file) => file[0] === volume && file[1] === name)?.[2];
        return {
          ...entry,
          container: own.main.name,
          kind: 'file',
          evidence: subPath && createdUs ? stateOf(`kubelet/${own.node}`, createdUs) : own.onNode,
          place: subPath ? mountPath : `${mountPath}/${name}`,
          isSynced: !subPath,
          isReported: !own.row?.isMounted || name === '?' || textAt(reading.us) !== undefined,
          valueAt: (us) => textAt(subPath ? (creationsUs.findLast((atUs) => atUs <= us) ?? -1) : us),
          instantsUs: own.samples.map(({ atUs }) => atUs),
        };
      });
  });
}

/** Those of the app containers come first. */
export const configUsesOf = (reading: Reading, own: PodOnNode): readonly ConfigUse[] =>
  [...own.pod.spec.containers, ...(own.pod.spec.initContainers ?? [])].flatMap((main) => {
    const creations = reading.trace
      .phasesOf(own.runtime)
      .filter(({ subject, to }) => subject === `${keyOf(own.pod)}/${main.name}` && to === 'Created');
    return [filesOf, variablesOf].flatMap((read) => read(reading, { ...own, main }, creations));
  });

/** The value that the picture follows: one that is missing, or else the one that changed last. */
export function followedOf(reading: Reading, uses: readonly ConfigUse[]): ConfigUse | undefined {
  const rankOf = (use: ConfigUse) =>
    storedValueAt(reading, use, reading.us) === undefined
      ? reading.us + 1
      : (valuesOf(reading, use).slice(1).at(-1)?.atUs ?? Number(kindOf(use) === 'ConfigMap'));
  return uses
    .filter(({ isReported }) => isReported)
    .map((use) => ({ use, rank: rankOf(use) }))
    .toSorted((a, b) => b.rank - a.rank)[0]?.use;
}

/** One span for each value. A copy waits while it differs from its source. */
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
      name: kindOf(first),
      spans: spansOf(reading, first, (us) => storedValueAt(reading, first, us)),
      ticks: [],
    },
    ...uses.map((use) => ({
      name: uses.some((one) => one.container !== use.container)
        ? elide(use.container, 10)
        : reading.t(`form.config.${use.kind}`),
      spans: spansOf(reading, use, use.valueAt),
      ticks: [],
    })),
  ];
  const label = lanes.map(({ name, spans }) => [name, ...spans.map(({ texts }) => texts[0])].join(', '));
  return { ...strip, lanes, label: label.join('; ') };
}
