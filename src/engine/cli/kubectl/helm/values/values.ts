/** Helm's values as Go holds them: numbers from YAML and JSON are float64, and null is `undefined`. */
import { charge } from '../../../../../base/go/step-budget.ts';
import {
  GoInt,
  GoStringer,
  GoStruct,
  type GoValue,
  isGoMap,
  typeName,
  withType,
} from '../../../../../base/go/value.ts';
import { LIMITS } from '../../../../../base/limits.ts';
import { ownValue, setOwnValue } from '../../../../../base/lookup.ts';
import { parseManifest } from '../../../../../kube/manifest/manifest.ts';
import { printYaml } from '../../../../../kube/printers/yaml-json.ts';
import { HelmError, withPrefix } from '../errors.ts';

/** Mutable, as Go's maps are. Write to it with `setOwnValue`. */
export type Dict = Record<string, GoValue>;

export const isDict = (value: GoValue): value is Dict => isGoMap(value);
export const isList = (value: GoValue): value is readonly GoValue[] => Array.isArray(value);

export const mapValues = <T, U>(
  record: Readonly<Record<string, T>>,
  change: (value: T) => U,
): Record<string, U> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));

/** Call it for each node of a walk. Shared references can make a value exponentially larger than its memory. */
export function nodeCounter(): () => void {
  let count = 0;
  return () => {
    count += 1;
    charge(1);
    if (count > LIMITS.helmValueNodes) throw new RangeError('too large');
  };
}

export function copyValue<T extends GoValue>(value: T, count = nodeCounter()): T {
  count();
  const copy = (item: GoValue) => copyValue(item, count);
  if (isList(value)) return withType(typeName(value), value.map(copy)) as GoValue as T;
  return isDict(value) ? (withType(typeName(value), mapValues(value, copy)) as GoValue as T) : value;
}

export function fromPlain(value: unknown): GoValue {
  if (typeof value !== 'object' || value === null) return (value ?? undefined) as GoValue;
  return Array.isArray(value) ? value.map(fromPlain) : mapValues(value as Record<string, unknown>, fromPlain);
}

/** JSON, with the keys of maps sorted as Go writes them. */
export function toPlain(value: GoValue, count = nodeCounter()): unknown {
  count();
  const plain = (item: GoValue) => toPlain(item, count);
  if (value instanceof GoInt) return value.value;
  if (value instanceof GoStringer) return 'json' in value ? value.json : value.toString();
  if (value instanceof GoStruct) return mapValues(Object.fromEntries(value.fields), plain);
  if (isList(value)) return value.map(plain);
  if (!isDict(value)) return value ?? null;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, plain(value[key])]),
  );
}

const isLetter = (char: string) => /\p{L}/u.test(char);

/** The order of keys in go-yaml: letters last, and digits as numbers. */
export function naturalOrder(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  const [x, y] = [a[at], b[at]];
  if (x === undefined || y === undefined) return a.length - b.length;
  if (isLetter(x) !== isLetter(y)) return isLetter(x) ? 1 : -1;
  const lead = (x === '0' || y === '0') && /[1-9]0*$/.test(a.slice(0, at)) ? '1' : '';
  const [m = '', n = ''] = [a, b].map((key) => /^\d*/.exec(key.slice(at))?.[0]);
  return Number(lead + m) - Number(lead + n) || m.length - n.length || (x < y ? -1 : 1);
}

/** Like Marshal of sigs.k8s.io/yaml. */
export const yamlText = (plain: unknown): string => printYaml(plain, naturalOrder);

export function readDocuments(text: string): readonly Record<string, unknown>[] {
  const manifest = parseManifest(text);
  if ('error' in manifest) throw new HelmError(manifest.error.message.replace('error parsing STDIN: ', ''));
  return manifest.documents.map(({ value }) => value);
}

/** `over` wins, except that two maps are merged. Neither is changed. */
export function mergeMaps(base: Dict, over: Dict): Dict {
  const merged = { ...base };
  for (const [key, value] of Object.entries(over)) {
    const old = ownValue(merged, key);
    setOwnValue(merged, key, isDict(old) && isDict(value) ? mergeMaps(old, value) : value);
  }
  return merged;
}

export const readValues = (text: string): Dict =>
  withPrefix('cannot unmarshal yaml document', () => readDocuments(text))
    .map((document) => fromPlain(document) as Dict)
    .reduce(mergeMaps, {});

/** The value at `a.b.c`. */
export const valueAt = (values: Dict, path: string): GoValue =>
  path.split('.').reduce<GoValue>((inner, key) => (isDict(inner) ? ownValue(inner, key) : undefined), values);
