/** What a controller compares, and helpers for the functions that compute it. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Text } from '../../../protocol/text.ts';
import type { GlyphStatus } from '../../kit/status-glyph.tsx';
import { objectStatus } from '../../widgets/objects/object-status.ts';

export interface Stored<T = KubeObject> {
  readonly key: string;
  readonly atUs: number;
  readonly object: T;
}

/** API objects as of one moment: an informer cache, or the store. */
export interface Snapshot {
  readonly us: number;
  get<T = KubeObject>(key: string): Stored<T> | undefined;
  list<T = KubeObject>(prefix: string): readonly Stored<T>[];
}

export interface Side {
  readonly value: string;
  readonly label: Text;
}

/** An object that the controller looked at. */
export interface Item {
  readonly key: string;
  readonly glyph: GlyphStatus;
  readonly note: Text;
  readonly isCounted: boolean;
}

export interface Comparison {
  readonly desired: Side;
  readonly actual: Side;
  /** Null where the two sides are not the same kind of value. */
  readonly isMet: boolean | null;
  readonly items: readonly Item[];
  /** How many objects have to be created. */
  readonly missing: number;
}

/** `outcome` is the object after the reconcile, whose status has figures that only the controller can compute. */
export type Compare<T> = (object: T, snapshot: Snapshot, outcome: T) => Comparison;

export const text = (code: string, params: Text['params'] = {}): Text => ({
  code: `xray.loop.${code}`,
  params,
});

export const plain = (value: string): Text => text('note.plain', { text: value });

export function counts(desired: number, what: Text, actual: number, how: Text): Omit<Comparison, 'items'> {
  return {
    desired: { value: String(desired), label: what },
    actual: { value: String(actual), label: how },
    isMet: desired === actual,
    missing: 0,
  };
}

export function itemOf({ key, object }: Stored, isCounted = true): Item {
  const status = objectStatus(object);
  return { key, glyph: status?.glyph ?? 'ready', note: plain(status?.word ?? ''), isCounted };
}

export function ownedBy<T extends KubeObject>(
  owner: KubeObject,
  snapshot: Snapshot,
  resource: string,
): Stored<T>[] {
  return snapshot
    .list<T>(`${resource}/${owner.metadata.namespace}/`)
    .filter(({ object }) => object.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid));
}

export function signOf({ isMet, desired }: Comparison): string {
  if (isMet === null || !/^\w+$/.test(desired.value)) return '/';
  return isMet ? '=' : '≠';
}

const SLOTS_MAX = 6;

/** What fits in one row: subjects and objects that do not count come first, and at least one gap stays. */
export function slotsOf({ items, missing }: Comparison, subjects: readonly string[]) {
  const total = items.length + missing;
  const room = total > SLOTS_MAX ? SLOTS_MAX - 1 : SLOTS_MAX;
  const rank = ({ key, isCounted }: Item) => (subjects.includes(key) ? 2 : Number(!isCounted));
  const first = new Set(items.toSorted((a, b) => rank(b) - rank(a)).slice(0, room - Math.min(missing, 1)));
  const gaps = Math.min(missing, room - first.size);
  return { kept: items.filter((item) => first.has(item)), gaps, more: total - first.size - gaps };
}
