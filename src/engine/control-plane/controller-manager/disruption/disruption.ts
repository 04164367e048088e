/** The disruption controller: says for each PodDisruptionBudget how many Pods may be evicted. Models disruption/disruption.go. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import { budgetStatus, needsScale } from '../../../../kube/pods/disruption.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PodDisruptionBudget } from '../../../../kube/types/policy.ts';
import { jsonEqual, keyOf } from '../../../../kube/json/value.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import type { ObjectChange } from '../owned-objects.ts';
import { expectedScale, type Scale } from './scale.ts';

const RECHECK_IN_US = 120_000_000;

interface DisruptionMemory {
  /** Pods by the key of the budget that selects them. */
  readonly selected: SortedMap<SortedMap<Pod>>;
}

const NO_PODS = SortedMap.empty<Pod>();

function selects({ spec }: PodDisruptionBudget, pod: Pod): boolean {
  return matchesLabelSelector(spec.selector, pod.metadata.labels);
}

function onPod(
  memory: DisruptionMemory,
  change: ObjectChange,
  caches: InformerSet,
): Observed<DisruptionMemory> {
  const pod = change.object as Pod;
  const prefix = `${pod.metadata.namespace}/`;
  let { selected } = memory;
  const keys: string[] = [];
  for (const [key, budget] of storeOf<PodDisruptionBudget>(caches, 'poddisruptionbudgets').range(
    prefix,
    prefixEnd(prefix),
  )) {
    const pods = selected.get(key) ?? NO_PODS;
    const isIn = change.type !== 'delete' && selects(budget, pod);
    if (!isIn && !pods.has(change.key)) continue;
    selected = selected.with(key, isIn ? pods.with(change.key, pod) : pods.without(change.key));
    keys.push(key);
  }
  return keys.length === 0 ? { memory, keys } : { memory: { selected }, keys };
}

function onBudget(
  memory: DisruptionMemory,
  change: ObjectChange,
  caches: InformerSet,
): Observed<DisruptionMemory> {
  if (change.type === 'delete')
    return { memory: { selected: memory.selected.without(change.key) }, keys: [] };
  const budget = change.object as PodDisruptionBudget;
  const before = change.type === 'update' ? (change.old as PodDisruptionBudget) : undefined;
  if (before !== undefined && jsonEqual(before.spec.selector, budget.spec.selector))
    return { memory, keys: [change.key] };
  const prefix = `${budget.metadata.namespace}/`;
  const pods = storeOf<Pod>(caches, 'pods')
    .range(prefix, prefixEnd(prefix))
    .filter(([, pod]) => selects(budget, pod));
  return { memory: { selected: memory.selected.with(change.key, SortedMap.from(pods)) }, keys: [change.key] };
}

function observe(memory: DisruptionMemory, change: Change, caches: InformerSet): Observed<DisruptionMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'pods') return onPod(memory, change, caches);
  return change.informer === 'poddisruptionbudgets' ? onBudget(memory, change, caches) : { memory, keys: [] };
}

function eventsOf(budget: PodDisruptionBudget, pods: readonly Pod[], scale: Scale): readonly EventSpec[] {
  const object = referenceTo(budget);
  const events: EventSpec[] = [];
  if (pods.length === 0)
    events.push({ object, type: 'Normal', reason: 'NoPods', message: 'No matching pods found' });
  if (typeof scale.expected === 'string') {
    const message = `Failed to calculate the number of expected pods: ${scale.expected}`;
    events.push({ object, type: 'Warning', reason: 'CalculateExpectedPodCountFailed', message });
  } else if (scale.unmanaged.length > 0) {
    const selector = formatLabelSelector(budget.spec.selector);
    const message = `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;
    events.push({ object, type: 'Warning', reason: 'UnmanagedPods', message });
  }
  return events;
}

function reconcile(key: string, view: View<DisruptionMemory>): Plan {
  const budget = cacheOf<PodDisruptionBudget>(view, 'poddisruptionbudgets').get(key);
  if (budget === undefined) return NOTHING_TO_DO;
  const pods = [...(view.memory.selected.get(key) ?? NO_PODS).values()];
  const scale = needsScale(budget) ? expectedScale(pods, view.caches) : { expected: 0, unmanaged: [] };
  const { nowUs, epochSeconds } = view;
  const status = budgetStatus(budget, pods, {
    expectedScale: scale.expected,
    unixUs: epochSeconds * 1_000_000 + nowUs,
    time: timeText(nowUs, epochSeconds),
  });
  const { namespace, name } = budget.metadata;
  const put: Action = {
    method: 'PUT',
    path: `/apis/policy/v1/namespaces/${namespace}/poddisruptionbudgets/${name}/status`,
    body: { ...budget, status },
    subject: `poddisruptionbudgets.policy/${keyOf(budget)}`,
  };
  const events = eventsOf(budget, pods, scale);
  return {
    batches: jsonEqual(status, budget.status) ? [] : [{ actions: [put] }],
    saw: [`${status.currentHealthy} healthy of ${status.expectedPods}, ${status.desiredHealthy} needed`],
    ...(events.length > 0 ? { events } : {}),
    ...(status.disruptedPods === undefined ? {} : { requeueAfterInUs: RECHECK_IN_US }),
  };
}

export const disruptionController: Controller<DisruptionMemory> = {
  name: 'disruption',
  workers: 1,
  informers: ['poddisruptionbudgets', 'pods'],
  waitsForOwnWrites: true,
  initial: { selected: SortedMap.empty() },
  observe,
  reconcile,
};
