/** The fields that a write changed. */
import { isObject, jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { byRank, childrenOf, type Field, leavesUnder, valueText } from './fields.ts';

export interface Change {
  readonly sign: '+' | '-' | '~';
  readonly path: string;
  /** Set for `~`. */
  readonly before?: string;
  readonly value: string;
}

/** An item of a list is named, and not spelled out. */
function itemText(object: KubeObject, item: Field): string {
  const isNamed = isObject(item.value) && !/^\d+$/.test(item.key);
  return isNamed ? item.key : valueText(object, leavesUnder(item)[0] ?? item);
}

function wholeField(object: KubeObject, sign: '+' | '-', field: Field): readonly Change[] {
  const children = childrenOf(field);
  if (children.length === 0) return [{ sign, path: field.path, value: valueText(object, field) }];
  if (!Array.isArray(field.value)) return children.flatMap((child) => wholeField(object, sign, child));
  return [{ sign, path: field.path, value: children.map((item) => itemText(object, item)).join(', ') }];
}

function compare(object: KubeObject, before: Field, after: Field): readonly Change[] {
  if (jsonEqual(before.value, after.value)) return [];
  const old = new Map(childrenOf(before).map((child) => [child.path, child]));
  const fresh = new Map(childrenOf(after).map((child) => [child.path, child]));
  if (old.size + fresh.size === 0)
    return [
      { sign: '~', path: after.path, before: valueText(object, before), value: valueText(object, after) },
    ];
  const only = (sign: '+' | '-', field: Field): readonly Change[] =>
    Array.isArray(after.value) || Array.isArray(before.value)
      ? [{ sign, path: after.path, value: itemText(object, field) }]
      : wholeField(object, sign, field);
  return [
    ...[...fresh.values()].flatMap((child) => {
      const was = old.get(child.path);
      return was === undefined ? only('+', child) : compare(object, was, child);
    }),
    ...[...old.values()].flatMap((child) => (fresh.has(child.path) ? [] : only('-', child))),
  ];
}

/** The most notable first. Every write changes the resourceVersion, so it is left out. */
export function changesBetween(before: KubeObject | undefined, after: KubeObject): readonly Change[] {
  return compare(after, { path: '', key: '', value: before ?? {} }, { path: '', key: '', value: after })
    .filter(({ path }) => path !== 'metadata.resourceVersion')
    .sort(byRank);
}
