/**
 * Parts of Pods, claims and volumes as kube-apiserver holds them: its own types have no JSON names, and Go writes every field, empty or not. Messages
 * about what may not change show these.
 */
import { lookupTable } from '../../base/lookup.ts';
import { goStructJson } from './go-json.ts';
import TYPES from '../kinds/internal-types.json' with { type: 'json' };
import type { PodSpec } from '../types/pod.ts';
import { isObject, type JsonObject } from './value.ts';
import { unifiedDiff } from '../../base/go/unified-diff.ts';

export type InternalType = keyof typeof TYPES;

const DEFINITIONS: Readonly<Record<string, string>> = TYPES;
const EMPTY: Readonly<Record<string, unknown>> = lookupTable({
  bool: false,
  int32: 0,
  int64: 0,
  'intstr.IntOrString': 0,
});

/** Types of the API machinery have names in JSON, and leave out what is empty. */
const SELECTOR = ['matchLabels', 'matchExpressions'];

function sorted(value: JsonObject, change: (item: unknown) => unknown): JsonObject {
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, change(value[key])]));
}

function valueOf(type: string, value: unknown): unknown {
  if (type.startsWith('*'))
    return value === undefined || value === null ? null : valueOf(type.slice(1), value);
  if (type.startsWith('[]'))
    return Array.isArray(value) ? value.map((item) => valueOf(type.slice(2), item)) : null;
  if (type.startsWith('map[string]'))
    return isObject(value) ? sorted(value, (item) => valueOf(type.slice('map[string]'.length), item)) : null;
  if (type in DEFINITIONS) return structOf(type, isObject(value) ? value : {});
  if (type === 'metav1.LabelSelector' && isObject(value))
    return Object.fromEntries(SELECTOR.filter((key) => value[key]).map((key) => [key, value[key]]));
  return value ?? EMPTY[type] ?? '';
}

function structOf(type: string, given: JsonObject): JsonObject {
  const values = new Map(Object.entries(given).map(([key, value]) => [key.toLowerCase(), value]));
  const fields = (DEFINITIONS[type] ?? '').split(' ').flatMap((field): readonly [string, unknown][] => {
    const colon = field.indexOf(':');
    const [name = '', json = name] = field.slice(0, colon).split('=');
    const inner = field.slice(colon + 1);
    if (name !== '+') return [[name, valueOf(inner, values.get(json.toLowerCase()))]];
    // Fields of a struct without a name stand among those of the outer one.
    return inner in DEFINITIONS ? Object.entries(structOf(inner, given)) : [];
  });
  return Object.fromEntries(fields);
}

const HOST = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'] as const;

/** What the API has in a Pod's spec and the server in its security context. */
export const internalPodSpec = (spec: PodSpec): JsonObject => ({
  ...spec,
  securityContext: {
    ...spec.securityContext,
    ...Object.fromEntries(HOST.map((name) => [name, spec[name]])),
  },
});

/** A value as the server holds it. */
export const internalValue = (type: InternalType, value: unknown): unknown => valueOf(type, value);

const textOf = (type: InternalType, value: object): string => goStructJson(valueOf(type, value), 1);

/** What changed between two values of one type, line by line. Models apimachinery util/diff. */
export const internalDiff = (type: InternalType, before: object, after: object): string =>
  unifiedDiff(textOf(type, before), textOf(type, after));
