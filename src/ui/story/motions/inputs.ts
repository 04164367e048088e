/** The kubelet gives a new Pod's containers their ConfigMaps, Secrets and volumes. */
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isWatchEvent, type Write } from '../../cluster-model/objects/writes.ts';
import type { Field, Trail } from '../../shapes/poses/pose.ts';
import { HIDDEN, plain } from '../poses/fields.ts';
import type { Motion } from '../poses/motion.ts';
import { nameOf } from '../poses/names.ts';
import { caption } from '../texts.ts';
import type { Translate } from '../../kit/i18n.ts';

const SHOWN_MAX = 3;

interface Input {
  /** The key of its source. */
  readonly key: string;
  readonly kind: 'env' | 'file' | 'volume';
  /** A path or a variable. With `envFrom`, it is only the prefix. */
  readonly name: string;
  /** The key in the source's data that a variable gets. */
  readonly entry?: string;
}

const VOLUME_SOURCES = [
  ['configMap', 'name', 'configmaps', 'file'],
  ['secret', 'secretName', 'secrets', 'file'],
  ['persistentVolumeClaim', 'claimName', 'persistentvolumeclaims', 'volume'],
] as const;

function inputsIn(pod: Pod, { env = [], envFrom = [], volumeMounts = [] }: Container): readonly Input[] {
  const from = (resource: string, source: string | undefined, input: Omit<Input, 'key'>) =>
    source === undefined ? [] : [{ ...input, key: `${resource}/${pod.metadata.namespace}/${source}` }];
  return [
    ...volumeMounts.flatMap(({ name, mountPath }) => {
      const volume = { path: '', value: pod.spec.volumes?.find((one) => one.name === name) ?? {} };
      return VOLUME_SOURCES.flatMap(([path, field, resource, kind]) =>
        from(resource, stringIn(fieldsAt(volume, path)[0], field), { kind, name: mountPath }),
      );
    }),
    ...env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => [
      ...from('configmaps', configMapKeyRef?.name, { kind: 'env', name, entry: configMapKeyRef?.key ?? '' }),
      ...from('secrets', secretKeyRef?.name, { kind: 'env', name, entry: secretKeyRef?.key ?? '' }),
    ]),
    ...envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) => [
      ...from('configmaps', configMapRef?.name, { kind: 'env', name: prefix }),
      ...from('secrets', secretRef?.name, { kind: 'env', name: prefix }),
    ]),
  ];
}

function fieldOf({ key, kind, name, entry }: Input, cluster: Snapshot): Field {
  const data = (cluster.get(key)?.['data'] ?? {}) as Readonly<Record<string, string>>;
  const [first = ''] = Object.keys(data);
  if (kind === 'volume')
    return plain(
      name,
      (cluster.get(key) as PersistentVolumeClaim | undefined)?.status?.capacity?.['storage'] ?? '',
    );
  if (kind === 'file') return plain(name, first);
  const value = key.startsWith('secrets/') ? HIDDEN : (data[entry ?? first] ?? '');
  return plain(`$${name}${entry === undefined ? first : ''}`, value);
}

/** The kubelet watches each ConfigMap and Secret by name. */
function readTrails(
  { request, object }: Write,
  sinceUs: number,
  inputs: readonly Input[],
  cluster: Snapshot,
): readonly Trail[] {
  const events = cluster.trace
    .eventsBetween(sinceUs, request.atUs)
    .filter(isWatchEvent)
    .filter(({ to, subject }) => to === request.from && inputs.some(({ key }) => key === subject));
  if (events.length === 0) return [];
  return [
    {
      kind: 'watch',
      place: 'nodes',
      nodes: [(object as Pod).spec.nodeName ?? ''],
      keys: events.map(({ subject }) => subject),
      verb: 'watch',
      colour: cluster.colourOf(object),
      hops: events.map(({ id }) => id),
    },
  ];
}

function inputMotion(creation: Write, report: Write, all: readonly Input[]): Motion {
  const inputs = all.filter((input, i) => all.findIndex(({ key }) => key === input.key) === i);
  const show = (cluster: Snapshot, t: Translate) => {
    const sources = inputs.flatMap(({ key }) => cluster.get(key) ?? []);
    const [source = report.object] = sources;
    const name = inputs.length === 1 && inputs[0]?.kind === 'volume' ? 'inputs.volume' : 'inputs';
    const copies = inputs.slice(0, SHOWN_MAX).map((input) => ({
      title: t(`stage.copy.${input.kind}`),
      field: fieldOf(input, cluster),
      note: {
        text: nameOf(cluster.get(input.key) ?? source),
        tone: 'plain',
        icon: input.kind === 'volume' ? 'volume' : 'file',
      } as const,
    }));
    return {
      chapter: 'run',
      ...caption(name, name, {
        n: sources.length,
        kind: source.kind,
        kinds: t('stage.kinds.mixed'),
        name: nameOf(source),
        pod: nameOf(report.object),
        path: inputs[0]?.name ?? '',
      }),
      subjects: [report.key, ...inputs.map(({ key }) => key)],
      aspect: 'relations',
      fields: new Map([[report.key, [plain('nodeName', (report.object as Pod).spec.nodeName ?? '')]]]),
      trails: readTrails(report, creation.event.atUs, inputs, cluster),
      openPod: { key: report.key, inside: { kind: 'copies', copies } },
    } as const;
  };
  return { atUs: report.request.atUs, writes: [], show };
}

/** For the first new Pod that starts and has any. `report` is its kubelet's first status after that. */
export function firstInputsOf(
  trace: Snapshot['trace'],
  writes: readonly Write[],
): { readonly report: Write; readonly motion: Motion } | undefined {
  const created = writes.filter(({ effect }) => effect === 'create');
  if (!created.some(({ isOwn }) => isOwn)) return undefined;
  // The claims of a StatefulSet have steps of their own.
  const generated = new Set(created.filter(({ isOwn }) => !isOwn).map(({ key }) => key));
  for (const report of writes) {
    const creation = created.find(({ key }) => key === report.key);
    if (creation === undefined || !['ready', 'finish'].includes(report.effect)) continue;
    const pod = report.object as Pod;
    const inputs = pod.spec.containers
      .flatMap((container) => inputsIn(pod, container))
      .filter(({ key }) => !generated.has(key) && trace.objectAt(key, report.request.atUs));
    if (inputs.length > 0 && pod.status?.containerStatuses)
      return { report, motion: inputMotion(creation, report, inputs) };
  }
  return undefined;
}
