/** The kubelet gives a new Pod's containers their ConfigMaps, Secrets and volumes. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { countOf, fact, phrasing } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { HIDDEN } from '../poses/fields.ts';
import type { Motion } from '../poses/motion.ts';
import { nameOf } from '../poses/names.ts';
import type { Input } from '../poses/node-work.ts';
import { caption } from '../texts.ts';
import { citedNameOf, versionAfter } from './write-facts.ts';

type VolumeMount = NonNullable<Container['volumeMounts']>[number];

interface Use {
  /** The key of its source. */
  readonly key: string;
  readonly kind: Input['kind'];
  /** Where an entry of the source's data ends up. Undefined if it is not used. */
  readonly targetOf: (entry: string) => string | undefined;
  readonly path?: string;
}

const VOLUME_SOURCES = [
  ['configMap', 'name', 'configmaps', 'file'],
  ['secret', 'secretName', 'secrets', 'file'],
  ['persistentVolumeClaim', 'claimName', 'persistentvolumeclaims', 'volume'],
] as const;

function fileOf(source: unknown, { mountPath, subPath }: VolumeMount, entry: string): string | undefined {
  const { items } = source as { readonly items?: readonly Readonly<Record<'key' | 'path', string>>[] };
  const path = items ? items.find(({ key }) => key === entry)?.path : entry;
  if (subPath) return subPath === path ? mountPath : undefined;
  return path && `${mountPath.replace(/\/$/, '')}/${path}`;
}

function usesIn(pod: Pod, { env = [], envFrom = [], volumeMounts = [] }: Container): readonly Use[] {
  const from = (resource: string, source: string | undefined, use: Omit<Use, 'key'>) =>
    source === undefined ? [] : [{ ...use, key: `${resource}/${pod.metadata.namespace}/${source}` }];
  return [
    ...volumeMounts.flatMap((mount) => {
      const volume = { path: '', value: pod.spec.volumes?.find(({ name }) => name === mount.name) ?? {} };
      return VOLUME_SOURCES.flatMap(([path, field, resource, kind]) => {
        const [source] = fieldsAt(volume, path);
        const targetOf = (entry: string) => fileOf(source?.value, mount, entry);
        return from(resource, stringIn(source, field), { kind, targetOf, path: mount.mountPath });
      });
    }),
    ...env.flatMap(({ name, valueFrom: { configMapKeyRef, secretKeyRef } = {} }) => {
      const ref = configMapKeyRef ?? secretKeyRef;
      const targetOf = (entry: string) => (entry === ref?.key ? `$${name}` : undefined);
      return from(configMapKeyRef ? 'configmaps' : 'secrets', ref?.name, { kind: 'env', targetOf });
    }),
    ...envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) =>
      from(configMapRef ? 'configmaps' : 'secrets', (configMapRef ?? secretRef)?.name, {
        kind: 'env',
        targetOf: (entry) => `$${prefix}${entry}`,
      }),
    ),
  ];
}

/** A source that is used both as variables and as files is shown in its first use. */
function inputOf(uses: readonly Use[], source: KubeObject): Input {
  const { key, kind, path = '' } = uses[0] as Use;
  const data = Object.entries((source['data'] ?? {}) as Readonly<Record<string, string>>);
  const entries = uses
    .filter((use) => use.kind === kind)
    .flatMap(({ targetOf }) =>
      data.flatMap(([name, value]) => {
        const target = targetOf(name);
        return target === undefined ? [] : { name, target, value: source.kind === 'Secret' ? HIDDEN : value };
      }),
    );
  return { key, source, kind, path, entries };
}

function inputMotion(report: Write, container: string, inputs: readonly Input[]): Motion {
  const { key, source, kind, path } = inputs[0] as Input;
  const name = inputs.length === 1 && kind === 'volume' ? 'inputs.volume' : 'inputs';
  return {
    atUs: report.request.atUs,
    writes: [],
    nodeWork: { kind: 'inputs', pod: report.object as Pod, container, inputs },
    show: (_, t) => ({
      chapter: 'run',
      ...caption(name, name, {
        n: countOf(inputs.map((input) => stored(input.key, input.source))),
        kind: fact(source.kind, stored(key, source)),
        kinds: phrasing(t('stage.kinds.mixed')),
        name: fact(nameOf(source), stored(key, source)),
        pod: citedNameOf(report),
        path: fact(path, versionAfter(report)),
      }),
      subjects: [report.key, ...inputs.map((input) => input.key)],
    }),
  };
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
    for (const container of pod.status?.containerStatuses ? pod.spec.containers : []) {
      const inputs = [...groupBy(usesIn(pod, container), ({ key }) => key)].flatMap(([key, uses]) => {
        const source = trace.objectAt(key, report.request.atUs)?.object as KubeObject | undefined;
        return source && !generated.has(key) ? inputOf(uses, source) : [];
      });
      if (inputs.length > 0) return { report, motion: inputMotion(report, container.name, inputs) };
    }
  }
  return undefined;
}
