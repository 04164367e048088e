/**
 * Which Services select which Pods, found by labels and not by walking over all of them. Upstream walks: its lister goes over all Services of a
 * namespace for each change of a Pod (endpointslice/util GetServicesToUpdate), and over all Pods for each Service.
 */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { type InformerSet, storeOf } from '../../../client-go/informer.ts';
import type { ObjectChange } from '../owned-objects.ts';

type Labels = Readonly<Record<string, string>>;
/** Keys of objects by a label: `app=web`. */
type ByLabel = SortedMap<SortedMap<true>>;

interface Selection {
  /** Each Service stands under one label of its selector: the one that the fewest others stood under. */
  readonly services: ByLabel;
  /** Each Pod stands under all its labels. */
  readonly pods: ByLabel;
}

/** By namespace; only those in which a Service selects anything, so that Pods elsewhere cost nothing. */
export type Selections = SortedMap<Selection>;

export const NO_SELECTIONS: Selections = SortedMap.empty();

const NO_KEYS = SortedMap.empty<true>();

function filed(index: ByLabel, label: string, key: string): ByLabel {
  return index.with(label, (index.get(label) ?? NO_KEYS).with(key, true));
}

function unfiled(index: ByLabel, label: string, key: string): ByLabel {
  const left = index.get(label)?.without(key);
  if (left === undefined) return index;
  return left.size === 0 ? index.without(label) : index.with(label, left);
}

function textsOf(labels: Labels | undefined): readonly string[] {
  return labels === undefined ? [] : Object.keys(labels).map((name) => `${name}=${labels[name]}`);
}

/** What a Service selects by; undefined when it leaves its endpoints to others. Nothing at all selects nothing. */
export function selectorOf({ spec }: Service): Labels | undefined {
  const { selector } = spec;
  return selector && Object.keys(selector).length > 0 ? selector : undefined;
}

function selects(selector: Labels, labels: Labels | undefined): boolean {
  for (const name in selector) if (labels?.[name] !== selector[name]) return false;
  return true;
}

export function isSelected(service: Service, { metadata }: Pod): boolean {
  const selector = selectorOf(service);
  return selector !== undefined && selects(selector, metadata.labels);
}

/** The label under which the fewest objects stand. */
function rarest(index: ByLabel, labels: readonly string[]): string {
  let best = labels[0] as string;
  for (const label of labels) if ((index.get(label)?.size ?? 0) < (index.get(best)?.size ?? 0)) best = label;
  return best;
}

/** The Pods that a namespace has when its first Service comes. */
function podsByLabel(caches: InformerSet, namespace: string): ByLabel {
  const prefix = `${namespace}/`;
  let index: ByLabel = SortedMap.empty();
  for (const [key, pod] of storeOf<Pod>(caches, 'pods').range(prefix, prefixEnd(prefix)))
    for (const label of textsOf(pod.metadata.labels)) index = filed(index, label, key);
  return index;
}

/** A Service came, changed or went. */
export function withService(selections: Selections, change: ObjectChange, caches: InformerSet): Selections {
  const last = change.type === 'update' ? change.old : change.type === 'delete' ? change.object : undefined;
  const before = last && selectorOf(last as Service);
  const now = change.type === 'delete' ? undefined : selectorOf(change.object as Service);
  if (jsonEqual(before, now)) return selections;
  const { namespace = '' } = change.object.metadata;
  const known = selections.get(namespace);
  let services = known?.services ?? SortedMap.empty<SortedMap<true>>();
  for (const label of textsOf(before)) services = unfiled(services, label, change.key);
  if (now !== undefined) services = filed(services, rarest(services, textsOf(now)), change.key);
  if (services.size === 0) return selections.without(namespace);
  return selections.with(namespace, { services, pods: known?.pods ?? podsByLabel(caches, namespace) });
}

/** A Pod came, got other labels or went; all else that happens to it leaves the index as it is. */
export function withPod(selections: Selections, change: ObjectChange): Selections {
  const { namespace = '', labels } = change.object.metadata;
  const selection = selections.get(namespace);
  if (selection === undefined) return selections;
  if (change.type === 'update' && jsonEqual(change.old.metadata.labels, labels)) return selections;
  const before = change.type === 'update' ? change.old.metadata.labels : labels;
  let { pods } = selection;
  if (change.type !== 'add') for (const label of textsOf(before)) pods = unfiled(pods, label, change.key);
  if (change.type !== 'delete') for (const label of textsOf(labels)) pods = filed(pods, label, change.key);
  return selections.with(namespace, { services: selection.services, pods });
}

/** Keys of the Services that select what has these labels. */
export function servicesFor(
  selections: Selections,
  services: SortedMap<Service>,
  namespace: string,
  labels: Labels | undefined,
): readonly string[] {
  const selection = selections.get(namespace);
  if (selection === undefined) return [];
  const keys: string[] = [];
  for (const label of textsOf(labels))
    for (const key of selection.services.get(label)?.keys() ?? []) {
      const service = services.get(key);
      const selector = service && selectorOf(service);
      if (selector && selects(selector, labels)) keys.push(key);
    }
  return keys;
}

/** The Pods that a Service selects, in the order of their names. */
export function podsFor(selections: Selections, pods: SortedMap<Pod>, service: Service): readonly Pod[] {
  const selector = selectorOf(service);
  const selection = selections.get(service.metadata.namespace ?? '');
  if (selector === undefined || selection === undefined) return [];
  const found: Pod[] = [];
  for (const key of selection.pods.get(rarest(selection.pods, textsOf(selector)))?.keys() ?? []) {
    const pod = pods.get(key);
    if (pod !== undefined && selects(selector, pod.metadata.labels)) found.push(pod);
  }
  return found;
}
