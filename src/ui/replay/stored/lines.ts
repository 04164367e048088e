/** What a record's card says: its values, and how a write has changed them. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isWorkload } from '../../../kube/relations/app.ts';
import type { Role } from '../../../kube/types/rbac.ts';
import { fieldChanges, taintsOf } from '../../cluster-model/objects/field-changes.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { HIDDEN, imageOf } from '../../story/poses/fields.ts';
import { type Entry, summaryOf } from '../../story/poses/summaries.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { LAST_APPLIED } from '../no-change/document.ts';

export interface Line {
  /** Empty for a label, whose value is `key=value`. */
  readonly name: string;
  readonly value: string;
  readonly was?: string | undefined;
  /** How much of a limit is used, from 0 to 1. */
  readonly share?: number;
  /** `chosen` marks a label that the command's selector has matched. */
  readonly mark?: 'set' | 'removed' | 'chosen' | undefined;
}

/** With more values than this, a change is shown without the others. */
const CONTEXT_MAX = 5;
const RULES_MAX = 3;
const PATH_LETTERS_MAX = 26;
const APART = /^metadata\.(?:labels|annotations|ownerReferences)|^spec\.taints/;
/** Mostly defaults. They come last. */
const ROUTINE =
  /(?:apiVersions?|apiGroups?|Versions|matchPolicy|timeoutSeconds|sideEffects|scope|caBundle|volumeMode|hostPath\.type|^type|^request|^groups|^extra.*|^uid)$/;

/** A long path loses its outer keys, and says so: the rest could name another field. The keys of a map stay whole. */
function nameOfPath(path: string): string {
  const key = /^(?:data|binaryData|spec\.hard)\.(.+)/.exec(path)?.[1];
  const words = path.replaceAll(/\[[^\]]*\]|^(?:spec|metadata|webhooks\[\d+\])\./g, '');
  const parts = words.replace(/^limits\./, '').split('.');
  const start = parts.findIndex((_, i) => parts.slice(i).join('.').length <= PATH_LETTERS_MAX);
  const isCut = start !== 0 && parts.length > 1;
  return key ?? `${isCut ? '…' : ''}${parts.slice(start).join('.')}`;
}

const merged = (entries: readonly Entry[]): ReadonlyMap<string, string> =>
  new Map(
    [...groupBy(entries, ([name]) => name)].map(([name, all]) => [
      name,
      [...new Set(all.map(([, value]) => value))].join(', '),
    ]),
  );

const spaced = (list: string): string => list.replaceAll(/,(?! )/g, ', ');

function leavesOf(object: KubeObject): readonly Entry[] {
  const all = fieldChanges(undefined, object)
    .filter(({ path }) => !APART.test(path))
    .map(({ path, after }): Entry => [nameOfPath(path), after || '""']);
  return all.toSorted(([a], [b]) => Number(ROUTINE.test(a)) - Number(ROUTINE.test(b)));
}

/** An Ingress may have the same path on several hosts. */
function withHosts(entries: readonly Entry[]): readonly Entry[] {
  if (entries.filter(([name]) => name === 'host').length < 2) return entries;
  return entries.flatMap(([name, value], i): readonly Entry[] => {
    const host = entries.findLast(([one], j) => one === 'host' && j < i)?.[1] ?? '';
    return name === 'host' ? [] : [[name.replace(/^path /, () => host), value]];
  });
}

/** A rule with `resourceNames` covers only those objects. Of many rules, those with the same verbs share a line. */
function withNames(entries: readonly Entry[], role: Role): readonly Entry[] {
  const rules = role.rules ?? [];
  const all = entries.map(([name, value], i): Entry => {
    const names = rules[i]?.resourceNames?.map((one) => `"${one}"`) ?? [];
    return [names.length > 0 ? `${name} ${names.join(' ')}` : name, value];
  });
  if (rules.length <= RULES_MAX) return all;
  const groups = [...groupBy(all, ([, verbs]) => verbs)].toSorted(([, a], [, b]) => b.length - a.length);
  return groups.map(([verbs, some]) => {
    const resources = [...new Set(some.flatMap(([name]) => name.split(', ')))];
    return [
      resources.toSorted((a, b) => Number(a.includes('/')) - Number(b.includes('/'))).join(', '),
      verbs,
    ];
  });
}

function valuesOf(object: KubeObject, t: Translate): ReadonlyMap<string, string> {
  const summary = summaryOf(object, t)?.map(([name, value]): Entry => [spaced(name), spaced(value)]);
  if (summary === undefined) return merged(leavesOf(object));
  return merged(object.kind === 'Ingress' ? withHosts(summary) : withNames(summary, object as Role));
}

function masked(object: KubeObject, line: Line): Line {
  // A key of its data may have one of these names too.
  const isSetting =
    (line.name === 'type' || line.name === 'immutable') && line.value === String(object[line.name]);
  if (object.kind !== 'Secret' || isSetting) return line;
  return { ...line, value: `${HIDDEN} base64`, was: line.was && HIDDEN };
}

function differences(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): Line[] {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((name): Line[] => {
    const [was, value] = [before.get(name), after.get(name)];
    if (was === value) return [];
    return [
      value === undefined ? { name, value: was ?? '', mark: 'removed' } : { name, value, was, mark: 'set' },
    ];
  });
}

const mapOf = (object: KubeObject | undefined, field: 'labels' | 'annotations'): Map<string, string> =>
  new Map(Object.entries(object?.metadata[field] ?? {}).filter(([key]) => key !== LAST_APPLIED));

/** The changed labels, each under its key. */
export const labelChangesOf = ({ before, after }: Write): readonly Line[] =>
  before && after ? differences(mapOf(before, 'labels'), mapOf(after, 'labels')) : [];

const tagOf = ({ name, value, was, mark }: Line): Line => ({
  name: '',
  value: `${name}=${value}`,
  was: was === undefined ? undefined : `${name}=${was}`,
  mark,
});

export function linesOfObject(object: KubeObject, t: Translate): readonly Line[] {
  const { kind, metadata } = object;
  const image = imageOf(object);
  if (isWorkload(object) && image)
    return [
      { name: 'status', value: objectStatus(object)?.word ?? '' },
      { name: 'image', value: image },
    ].filter(({ value }) => value !== '');
  const lines = [...valuesOf(object, t)]
    .filter(([name]) => name !== 'finalizers' || metadata.deletionTimestamp)
    .filter(([name]) => kind !== 'CronJob' || /^(?:schedule|suspend)$|image$/.test(name))
    .map(([name, value]) => masked(object, { name, value }));
  return kind === 'ServiceAccount'
    ? [
        {
          name: t('replay.stored.identity'),
          value: `system:serviceaccount:${metadata.namespace}:${metadata.name}`,
        },
        ...lines,
      ]
    : lines;
}

function changedValues(before: KubeObject, after: KubeObject, t: Translate): readonly Line[] {
  const taints = (object: KubeObject) => new Map(taintsOf(object).map((taint) => [taint, taint]));
  const summarized = differences(valuesOf(before, t), valuesOf(after, t));
  const leaves = (part: (object: KubeObject) => KubeObject) =>
    differences(merged(leavesOf(part(before))), merged(leavesOf(part(after))));
  const status = leaves(({ apiVersion, kind, status: spec }) => ({ apiVersion, kind, metadata: {}, spec }));
  const values =
    [summarized, leaves((object) => object), status.filter(({ name }) => !name.endsWith('Time'))].find(
      ({ length }) => length > 0,
    ) ?? [];
  return [
    ...values.map((line) => masked(after, line)),
    ...differences(taints(before), taints(after)).map((line) => ({ ...line, name: 'taint' })),
  ];
}

/** Changes come first. `chosen` are the keys in the command's label selector. */
export function linesOfWrite(write: Write, chosen: readonly string[], t: Translate): readonly Line[] {
  const { before, after, object } = write;
  const changed = labelChangesOf(write);
  const labels = [...mapOf(object, 'labels')]
    .filter(([key]) => changed.every(({ name }) => name !== key))
    .map(([name, value]): Line => ({ name, value, mark: chosen.includes(name) ? 'chosen' : undefined }));
  const picked = labels.filter(({ mark }) => mark).map(tagOf);
  if (!before || !after) return [...picked, ...linesOfObject(object, t)];
  const values = changedValues(before, after, t);
  const notes = differences(mapOf(before, 'annotations'), mapOf(after, 'annotations'));
  const others =
    values.length > 0 && object.kind !== 'Node' && valuesOf(after, t).size <= CONTEXT_MAX
      ? linesOfObject(after, t).filter(
          ({ name }) => valuesOf(after, t).has(name) && values.every((line) => line.name !== name),
        )
      : [];
  const kept =
    changed.length > 0
      ? labels
          .filter(({ name, mark }) => !mark && !/kubernetes\.io\/|hash$/.test(name))
          .slice(0, Math.max(0, 3 - changed.length - picked.length))
      : [];
  return [
    ...changed.map(tagOf),
    ...values,
    ...notes.map((line) => ({ ...line, name: `annotations.${line.name}` })),
    ...picked,
    ...kept.map(tagOf),
    ...others,
  ];
}
