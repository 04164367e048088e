/** The Pods of namespaces that have an autoscaler, by their labels: others cost nothing. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import { matchesLabels, type Selector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { type InformerSet, storeOf } from '../../../client-go/informer.ts';
import type { ObjectChange } from '../owned-objects.ts';
import {
  type LabelIndex,
  addToLabelIndex,
  neededLabels,
  rarestLabel,
  labelPairsOf,
  removeFromLabelIndex,
} from './label-index.ts';

/** By namespace. */
export type LabelledPods = SortedMap<LabelIndex>;

/** An autoscaler came to a namespace. */
export function withNamespace(pods: LabelledPods, namespace: string, caches: InformerSet): LabelledPods {
  if (pods.has(namespace)) return pods;
  const prefix = `${namespace}/`;
  let index: LabelIndex = SortedMap.empty();
  for (const [key, pod] of storeOf<Pod>(caches, 'pods').range(prefix, prefixEnd(prefix)))
    for (const label of labelPairsOf(pod.metadata.labels)) index = addToLabelIndex(index, label, key);
  return pods.with(namespace, index);
}

/** A Pod came, got other labels or went. */
export function withPod(pods: LabelledPods, change: ObjectChange): LabelledPods {
  const { namespace = '', labels } = change.object.metadata;
  let index = pods.get(namespace);
  if (index === undefined) return pods;
  const before = change.type === 'update' ? change.old.metadata.labels : labels;
  if (change.type === 'update' && jsonEqual(before, labels)) return pods;
  if (change.type !== 'add')
    for (const label of labelPairsOf(before)) index = removeFromLabelIndex(index, label, change.key);
  if (change.type !== 'delete')
    for (const label of labelPairsOf(labels)) index = addToLabelIndex(index, label, change.key);
  return pods.with(namespace, index);
}

/** In the order of their names. */
export function podsOf(
  pods: LabelledPods,
  caches: InformerSet,
  namespace: string,
  selector: Selector,
): readonly Pod[] {
  const store = storeOf<Pod>(caches, 'pods');
  const index: LabelIndex = pods.get(namespace) ?? SortedMap.empty();
  const label = rarestLabel(index, neededLabels(selector));
  const prefix = `${namespace}/`;
  const keys =
    label === undefined
      ? store.range(prefix, prefixEnd(prefix)).map(([key]) => key)
      : (index.get(label)?.keys() ?? []);
  const found: Pod[] = [];
  for (const key of keys) {
    const pod = store.get(key);
    if (pod !== undefined && matchesLabels(selector, pod.metadata.labels)) found.push(pod);
  }
  return found;
}
