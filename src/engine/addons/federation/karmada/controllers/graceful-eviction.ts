/** The graceful eviction controller: a cluster that was given up loses its objects when those in the others are healthy, or after ten minutes. Models pkg/controllers/gracefuleviction. */
import { timeText, virtualTimeOf } from '../../../../../kube/notation/time.ts';
import { jsonEqual, splitKey } from '../../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../../client-go/event-recorder.ts';
import { update } from '../actions.ts';
import { BINDINGS, CLUSTER_BINDINGS } from '../resources.ts';
import type { Binding, EvictionTask } from '../types.ts';
import { bindingScopeOf } from './new-binding.ts';

/** --graceful-eviction-timeout */
const TIMEOUT_IN_US = 600_000_000;

const tasksOf = ({ spec }: Binding): readonly EvictionTask[] => spec.gracefulEvictionTasks ?? [];

/** The scheduler has seen the binding as it is, and all clusters that it named are healthy. */
function isReplaced({ spec, status, metadata }: Binding): boolean {
  const healthOf = (cluster: string) =>
    status?.aggregatedStatus?.find(({ clusterName }) => clusterName === cluster)?.health;
  return (
    status?.schedulerObservedGeneration === metadata.generation &&
    (spec.clusters ?? []).every(({ name }) => healthOf(name) === 'Healthy')
  );
}

function endOf({ creationTimestamp, gracePeriodSeconds }: EvictionTask, view: View<null>): number {
  const startUs = virtualTimeOf(creationTimestamp, view.epochSeconds) ?? view.nowUs;
  return startUs + (gracePeriodSeconds === undefined ? TIMEOUT_IN_US : gracePeriodSeconds * 1_000_000);
}

function isOver(binding: Binding, task: EvictionTask, view: View<null>): boolean {
  if (task.creationTimestamp === undefined) return false;
  if (task.suppressDeletion !== undefined) return !task.suppressDeletion;
  return view.nowUs > endOf(task, view) || isReplaced(binding);
}

function eventsOf(binding: Binding, gone: readonly EvictionTask[]): readonly EventSpec[] {
  const { apiVersion, kind, namespace, name, uid } = binding.spec.resource;
  return gone.flatMap(({ fromCluster }) =>
    [referenceTo(binding), { apiVersion, kind, namespace, name, uid }].map(
      (object): EventSpec => ({
        object,
        type: 'Normal',
        reason: 'EvictWorkloadFromClusterSucceed',
        message: `Evict from cluster ${fromCluster} succeed.`,
      }),
    ),
  );
}

function reconcile(key: string, view: View<null>): Plan {
  const { place } = bindingScopeOf(splitKey(key).namespace);
  const binding = cacheOf<Binding>(view, place.plural).get(key);
  if (binding === undefined || binding.metadata.deletionTimestamp || tasksOf(binding).length === 0)
    return NOTHING_TO_DO;
  const gone = tasksOf(binding).filter((task) => isOver(binding, task, view));
  const creationTimestamp = timeText(view.nowUs, view.epochSeconds);
  const kept = tasksOf(binding)
    .filter((task) => !gone.includes(task))
    .map((task) => ({ creationTimestamp, ...task }));
  const ends = kept
    .filter(({ suppressDeletion }) => suppressDeletion === undefined)
    .map((task) => endOf(task, view));
  // Times in objects have no fractions.
  const again = ends.length === 0 ? {} : { requeueAfterInUs: Math.min(...ends) - view.nowUs + 1_000_000 };
  if (jsonEqual(kept, tasksOf(binding))) return { ...NOTHING_TO_DO, ...again };
  const spec = { ...binding.spec, gracefulEvictionTasks: kept.length === 0 ? undefined : kept };
  return {
    batches: [{ actions: [update(place, { ...binding, spec })] }],
    events: eventsOf(binding, gone),
    saw: gone.map(({ fromCluster }) => `${fromCluster} may let go`),
    ...again,
  };
}

export const gracefulEvictionController: Controller<null> = {
  name: 'graceful-eviction-controller',
  workers: 1,
  informers: [BINDINGS.plural, CLUSTER_BINDINGS.plural],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys:
      change.type === 'synced' || change.type === 'delete' || tasksOf(change.object as Binding).length === 0
        ? []
        : [change.key],
  }),
  reconcile,
};
