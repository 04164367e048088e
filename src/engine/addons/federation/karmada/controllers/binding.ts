/** The binding controller: a Work for each cluster that a binding names, and none for others. Models pkg/controllers/binding. */
import { keyOf, type KubeObject, splitKey } from '../../../../../kube/json/value.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../../client-go/informer.ts';
import { remove, update } from '../actions.ts';
import {
  BINDINGS,
  CLUSTER_BINDINGS,
  CLUSTER_OVERRIDES,
  CLUSTERS,
  OVERRIDES,
  resourceRefOfKind,
  templateInformer,
  WORKS,
} from '../resources.ts';
import { isSelected } from '../selectors.ts';
import type { Binding, BindingSpec, Cluster, OverridePolicy, Work } from '../types.ts';
import { bindingScopeOf } from './new-binding.ts';
import { workFor } from './binding-work.ts';
import { workKeyOf } from './works.ts';

/** How soon it looks again while Works that have to go first are still there. */
const PURGE_IN_US = 5_000_000;
/** How soon it looks again for a template that is not in the cache yet. */
const FILLING_IN_US = 100_000;

function templateOf(caches: InformerSet, { resource }: BindingSpec): KubeObject | 'filling' | undefined {
  const place = resourceRefOfKind(caches, resource.apiVersion, resource.kind);
  const informer = place && caches.informers.get(templateInformer(place).name);
  if (informer?.synced !== true) return 'filling';
  return informer.store.get(keyOf({ metadata: resource }));
}

/** Bindings whose templates a changed OverridePolicy means. */
function overriddenBindings({ metadata, spec }: OverridePolicy, caches: InformerSet): readonly string[] {
  const { resourceSelectors = [] } = spec;
  return [BINDINGS, CLUSTER_BINDINGS].flatMap(({ plural }) =>
    [...storeOf<Binding>(caches, plural)]
      .filter(([, binding]) => {
        if (metadata.namespace && metadata.namespace !== binding.metadata.namespace) return false;
        const template = templateOf(caches, binding.spec);
        if (template === undefined || template === 'filling') return false;
        return resourceSelectors.length === 0 || isSelected(template, resourceSelectors);
      })
      .map(([key]) => key),
  );
}

function observe(memory: null, change: Change, caches: InformerSet): Observed<null> {
  if (change.type === 'synced') return { memory, keys: [] };
  const { informer, object, key } = change;
  if (informer === OVERRIDES.plural || informer === CLUSTER_OVERRIDES.plural)
    return { memory, keys: overriddenBindings(object as OverridePolicy, caches) };
  const isSame = change.type === 'update' && change.old.metadata.generation === object.metadata.generation;
  return { memory, keys: isSame || change.type === 'delete' ? [] : [key] };
}

/** The Works of a binding, by cluster. Each has a name that follows from the template's. */
export function worksOf(
  view: { readonly caches: InformerSet },
  { spec: { resource }, metadata }: Binding,
): readonly (readonly [string, Work])[] {
  const works = cacheOf<Work>(view, WORKS.plural);
  const { idLabel } = bindingScopeOf(metadata.namespace);
  return [...cacheOf<Cluster>(view, CLUSTERS.plural).keys()].flatMap((cluster) => {
    const work = works.get(workKeyOf(cluster, resource.kind, resource));
    return work === undefined || work.metadata.labels?.[idLabel] !== metadata.labels?.[idLabel]
      ? []
      : [[cluster, work] as const];
  });
}

const deletion = (works: readonly (readonly [string, Work])[]): readonly Action[] =>
  works
    .filter(([, { metadata }]) => !metadata.deletionTimestamp)
    .map(([, work]) => remove(WORKS, work.metadata));

/** Clusters that have the object, or keep it until the others are healthy. */
export function clustersOf({ clusters = [], gracefulEvictionTasks = [] }: BindingSpec): ReadonlySet<string> {
  return new Set([
    ...clusters.map(({ name }) => name),
    ...gracefulEvictionTasks.flatMap(({ fromCluster, purgeMode }) =>
      purgeMode === 'Directly' ? [] : [fromCluster],
    ),
  ]);
}

function endOf(view: View<null>, binding: Binding): Plan {
  const { place, finalizer } = bindingScopeOf(binding.metadata.namespace);
  const { finalizers = [] } = binding.metadata;
  const rest = finalizers.filter((name) => name !== finalizer);
  const end = update(place, { ...binding, metadata: { ...binding.metadata, finalizers: rest } });
  return {
    batches: [
      { actions: deletion(worksOf(view, binding)) },
      { actions: rest.length === finalizers.length ? [] : [end] },
    ],
    saw: ['it is being deleted'],
  };
}

function bindingEvents(
  binding: Binding,
  template: KubeObject,
  reason: string,
  message: string,
): readonly EventSpec[] {
  const type = reason === 'SyncWorkSucceed' ? 'Normal' : 'Warning';
  return [binding, template].map((object) => ({ object: referenceTo(object), type, reason, message }));
}

function reconcile(key: string, view: View<null>): Plan {
  const { place } = bindingScopeOf(splitKey(key).namespace);
  const binding = cacheOf<Binding>(view, place.plural).get(key);
  if (binding === undefined) return NOTHING_TO_DO;
  if (binding.metadata.deletionTimestamp) return endOf(view, binding);
  const { spec } = binding;
  const works = worksOf(view, binding);
  const wanted = clustersOf(spec);
  const orphans = { actions: deletion(works.filter(([cluster]) => !wanted.has(cluster))) };
  const purged = new Set(
    (spec.gracefulEvictionTasks ?? []).flatMap(({ purgeMode, fromCluster }) =>
      purgeMode === 'Directly' ? fromCluster : [],
    ),
  );
  if (works.some(([cluster]) => purged.has(cluster)))
    return { batches: [orphans], saw: ['waits until they are gone'], requeueAfterInUs: PURGE_IN_US };
  const template = templateOf(view.caches, spec);
  if (template === 'filling') return { ...NOTHING_TO_DO, requeueAfterInUs: FILLING_IN_US };
  if (template === undefined) return { batches: [orphans], saw: [] };
  try {
    const actions = (spec.clusters ?? []).flatMap((target) => workFor(view, binding, template, target));
    const message = `Sync work of ${binding.kind}(${key}) successful.`;
    return {
      batches: [orphans, { actions }],
      events: bindingEvents(binding, template, 'SyncWorkSucceed', message),
      saw: [...wanted],
    };
  } catch (error) {
    const { message } = error as Error;
    return {
      batches: [orphans],
      events: bindingEvents(binding, template, 'SyncWorkFailed', message),
      failure: message,
      saw: [],
    };
  }
}

export const bindingController: Controller<null> = {
  name: 'binding-controller',
  workers: 5,
  informers: [BINDINGS.plural, CLUSTER_BINDINGS.plural, OVERRIDES.plural, CLUSTER_OVERRIDES.plural],
  initial: null,
  observe,
  reconcile,
};
