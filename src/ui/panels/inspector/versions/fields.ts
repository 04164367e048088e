/** An object as a list of fields, with paths that stay the same when a list is reordered. */
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { HIDDEN } from '../../../story/poses/fields.ts';

export interface Field {
  /** `spec.containers[nginx].image` */
  readonly path: string;
  /** Its key or, in a list, its item's name or index. */
  readonly key: string;
  readonly value: unknown;
}

const VALUE_LETTERS_MAX = 72;

/** What tells the items of a list apart, if anything does. */
function namesOf(list: readonly unknown[]): readonly string[] | undefined {
  for (const key of ['name', 'type', 'key']) {
    const names = list.map((item) => (isObject(item) ? item[key] : undefined));
    if (names.every((name) => typeof name === 'string') && new Set(names).size === names.length) return names;
  }
  return undefined;
}

/** In the order of `kubectl get -o yaml`. A leaf has none. */
export function childrenOf({ path, value }: Pick<Field, 'path' | 'value'>): readonly Field[] {
  if (Array.isArray(value)) {
    const names = namesOf(value);
    return value.map((item: unknown, i) => {
      const key = names?.[i] ?? String(i);
      return { path: `${path}[${key}]`, key, value: item };
    });
  }
  if (!isObject(value)) return [];
  return Object.keys(value)
    .filter((key) => value[key] !== undefined && !(path === 'metadata' && key === 'managedFields'))
    .sort()
    .map((key) => ({ path: path === '' ? key : `${path}.${key}`, key, value: value[key] }));
}

export function leavesUnder(field: Field): readonly Field[] {
  const children = childrenOf(field);
  return children.length === 0 ? [field] : children.flatMap(leavesUnder);
}

const known = new WeakMap<KubeObject, ReadonlyMap<string, Field>>();

/** The leaves, by path. */
export function fieldsOf(object: KubeObject): ReadonlyMap<string, Field> {
  const fields =
    known.get(object) ??
    new Map(leavesUnder({ path: '', key: '', value: object }).map((field) => [field.path, field]));
  known.set(object, fields);
  return fields;
}

export const depthOf = ({ path }: Pick<Field, 'path'>): number => path.split(/[.[]/).length;

/** kubectl's last applied configuration repeats a Secret's data. */
const SECRET_VALUES = /^(?:data|stringData|metadata\.annotations)\./;

/** A leaf's value on one line. A Secret's values are hidden. */
export function valueText({ kind }: KubeObject, { path, value }: Field): string {
  if (kind === 'Secret' && SECRET_VALUES.test(path)) return HIDDEN;
  const isLong = typeof value === 'string' && (value.includes('\n') || value.length > VALUE_LETTERS_MAX);
  if (isLong) return `${value.split('\n', 1)[0]?.slice(0, VALUE_LETTERS_MAX)}…`;
  return printYaml(value).trim().replaceAll(/\n\s*/g, ' ');
}

/** What explains an object best, in this order. */
const NOTABLE: readonly RegExp[] = [
  /^metadata\.(?:name|deletionTimestamp)$/,
  /^spec\.(?:replicas|nodeName|unschedulable|type|schedule)$/,
  /^status\.(?:phase|readyReplicas)$/,
  /^spec\..*containers(?:\[[^\]]*\]\.image)?$/,
  /^(?:data|spec\.(?:selector|taints|ports|rules|clusterIP)|rules|roleRef|subjects|endpoints)\b/,
  /^status\.(?:conditions(?:\[Ready\]\.status)?|podIP|replicas)$/,
  /^metadata\.(?:labels|finalizers)/,
  /^spec\./,
];
const BOOKKEEPING = /(?:Time|Timestamp|At|[gG]eneration|uid|ID|resourceVersion)$|^(?:apiVersion|kind)$/;

/** Lower is more notable. */
export function rankOf({ path }: Pick<Field, 'path'>): number {
  const rank = NOTABLE.findIndex((pattern) => pattern.test(path));
  if (rank === 0) return rank;
  if (BOOKKEEPING.test(path)) return NOTABLE.length + 1;
  return rank < 0 ? NOTABLE.length : rank;
}

export const byRank = (a: Pick<Field, 'path'>, b: Pick<Field, 'path'>): number =>
  rankOf(a) - rankOf(b) || depthOf(a) - depthOf(b);

export const isBookkeeping = (field: Pick<Field, 'path'>): boolean => rankOf(field) > NOTABLE.length;
