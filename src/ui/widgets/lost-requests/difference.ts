import type { JournalEntry } from '../../../protocol/action.ts';
import { isObject, type JsonObject } from '../../../kube/json/value.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** One line for both sides: what each has there; null where it has nothing. */
export interface DifferenceRow {
  readonly depth: number;
  readonly a: string | null;
  readonly b: string | null;
}

export interface BranchDifference {
  /** Lines of a manifest, or what people did. */
  readonly kind: 'manifest' | 'acts';
  readonly rows: readonly DifferenceRow[];
}

/** What is not the same on two branches: the manifests of the Pods that ended, else what was done. */
export function branchDifferenceOf(
  a: { readonly pod: unknown; readonly journal: readonly JournalEntry[] },
  b: { readonly pod: unknown; readonly journal: readonly JournalEntry[] },
): BranchDifference {
  const rows =
    a.pod === undefined || b.pod === undefined ? [] : changedFields({ spec: a.pod }, { spec: b.pod });
  if (rows.length > 0) return { kind: 'manifest', rows };
  const linesOfA = a.journal.map(lineOf);
  const linesOfB = b.journal.map(lineOf);
  return {
    kind: 'acts',
    rows: [
      ...linesOfA.filter((line) => !linesOfB.includes(line)).map((line) => ({ depth: 0, a: line, b: null })),
      ...linesOfB.filter((line) => !linesOfA.includes(line)).map((line) => ({ depth: 0, a: null, b: line })),
    ],
  };
}

function lineOf({ action }: JournalEntry): string {
  if (action.kind === 'kubectl')
    return action.line.startsWith('kubectl') ? action.line : `kubectl ${action.line}`;
  if (action.kind === 'traffic') return `${action.traffic.perSecond}/s ${action.traffic.url}`;
  return action.kind === 'fault' ? toFlowYaml(action.fault) : action.kind;
}

/** What a Pod's manifest says of it, as its ReplicaSet, StatefulSet or Job has it; its own for a Pod alone, without what was written into it later. */
export function specOfPod(trace: TraceWindow, key: string): unknown {
  const stored = lastVersionOf(trace, key) as PodLike | undefined;
  if (stored === undefined) return undefined;
  for (const owner of stored.metadata?.ownerReferences ?? []) {
    const made = lastVersionOf(trace, keyOfOwner(key, owner)) as OwnerLike | undefined;
    if (made?.spec?.template?.spec !== undefined) return made.spec.template.spec;
  }
  const { nodeName: _node, volumes: _volumes, ...spec } = stored.spec ?? {};
  return spec;
}

/** The last version of an object, also of one that is gone. */
export const lastVersionOf = (trace: TraceWindow, key: string): unknown =>
  trace.objectHistory(key).findLast(({ object }) => object !== null)?.object ?? undefined;

/** `pods/default/web-1` and its ReplicaSet → `replicasets.apps/default/web`. */
export function keyOfOwner(key: string, { apiVersion, kind, name }: OwnerReference): string {
  const [, namespace = ''] = key.split('/');
  const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]}` : '';
  return `${kind.toLowerCase()}s${group}/${namespace}/${name}`;
}

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
}

interface PodLike {
  readonly metadata?: {
    readonly ownerReferences?: readonly OwnerReference[];
  };
  readonly spec?: JsonObject;
}

interface OwnerLike {
  readonly spec?: { readonly template?: { readonly spec?: unknown } };
}

/** The fields that differ, each under the keys that lead to it; things of a list with names are found by them. */
export function changedFields(a: unknown, b: unknown, depth = 0): readonly DifferenceRow[] {
  if (!isObject(a) || !isObject(b)) return [];
  const rows: DifferenceRow[] = [];
  for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
    const [one, two] = [a[key], b[key]];
    if (toFlowYaml(one) === toFlowYaml(two)) continue;
    const inner = within(one, two, depth);
    if (inner.length > 0) rows.push({ depth, a: `${key}:`, b: `${key}:` }, ...inner);
    else rows.push({ depth, a: fieldText(key, one), b: fieldText(key, two) });
  }
  return rows;
}

const fieldText = (key: string, value: unknown): string | null =>
  value === undefined ? null : `${key}: ${toFlowYaml(value)}`;

function within(one: unknown, two: unknown, depth: number): readonly DifferenceRow[] {
  if (isObject(one) && isObject(two)) return changedFields(one, two, depth + 1);
  if (!isNamed(one) || !isNamed(two)) return [];
  const names = new Set([...one, ...two].map(({ name }) => name));
  return [...names].flatMap((name): readonly DifferenceRow[] => {
    const [item, other] = [one, two].map((list) => list.find((known) => known.name === name));
    if (item === undefined || other === undefined)
      return [{ depth: depth + 1, a: itemText(item), b: itemText(other) }];
    const inner = changedFields(item, other, depth + 2);
    const head = `- name: ${name}`;
    return inner.length === 0 ? [] : [{ depth: depth + 1, a: head, b: head }, ...inner];
  });
}

const itemText = (item: Named | undefined): string | null =>
  item === undefined ? null : `- ${toFlowYaml(item)}`;

type Named = JsonObject & { readonly name: string };

const isNamed = (value: unknown): value is readonly Named[] =>
  Array.isArray(value) && value.every((item) => isObject(item) && typeof item['name'] === 'string');

const PLAIN = /^[\w./@$][\w./@$: -]*$/;

/** A value on one line, as YAML allows it: `{preStop: {sleep: {seconds: 5}}}`. */
export function toFlowYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(toFlowYaml).join(', ')}]`;
  if (isObject(value)) {
    const fields = Object.entries(value).filter(([, field]) => field !== undefined);
    return `{${fields.map(([key, field]) => `${key}: ${toFlowYaml(field)}`).join(', ')}}`;
  }
  return typeof value === 'string' && PLAIN.test(value) && !value.includes(': ')
    ? value
    : (JSON.stringify(value) ?? '');
}
