/**
 * An index of objects by their labels, or by the labels they select, so that no lookup scans a whole
 * namespace.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Labels, Selector } from '../../../../kube/notation/labels.ts';

/** Keys of objects by a label, such as `app=web`. */
export type LabelIndex = SortedMap<SortedMap<true>>;

const NO_KEYS = SortedMap.empty<true>();

export function addToLabelIndex(index: LabelIndex, label: string, key: string): LabelIndex {
  return index.with(label, (index.get(label) ?? NO_KEYS).with(key, true));
}

export function removeFromLabelIndex(index: LabelIndex, label: string, key: string): LabelIndex {
  const left = index.get(label)?.without(key);
  if (left === undefined) return index;
  return left.size === 0 ? index.without(label) : index.with(label, left);
}

export function labelPairsOf(labels: Labels | undefined): readonly string[] {
  return labels === undefined ? [] : Object.keys(labels).map((name) => `${name}=${labels[name]}`);
}

/** Labels without which nothing is selected. */
export function neededLabels({ requirements }: Selector): readonly string[] {
  return requirements.flatMap(({ key, operator, values }) =>
    values.length === 1 && (operator === '=' || operator === '==' || operator === 'in')
      ? [`${key}=${values[0]}`]
      : [],
  );
}

/** The label under which the fewest objects stand; undefined without any. */
export function rarestLabel(index: LabelIndex, labels: readonly string[]): string | undefined {
  let best = labels[0];
  for (const label of labels)
    if ((index.get(label)?.size ?? 0) < (index.get(best as string)?.size ?? 0)) best = label;
  return best;
}
