/** The Endpoints controller: the addresses of a Service's Pods in one object of the older kind. Models endpoint/endpoints_controller.go. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Endpoints, EndpointSubset, Service } from '../../../../kube/types/service.ts';
import { jsonEqual, type KubeObject, splitKey } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { referenceTo } from '../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import {
  type ChangedPods,
  NO_CHANGED_PODS,
  podsToSyncOf,
  withChangedPod,
  withServiceSynced,
} from '../service-endpoints/changed-pods.ts';
import { servicesTouched } from '../service-endpoints/pods.ts';
import {
  NO_SELECTIONS,
  type Selections,
  selectorOf,
  withPod,
  withService,
} from '../service-endpoints/selections.ts';
import { triggerTime, type TriggerTimes, withTriggerTime } from '../service-endpoints/trigger-time.ts';
import { isOverCapacity, OVER_CAPACITY, withinCapacity } from './capacity.ts';
import { type PodAddresses, updatePodAddresses, subsetsOf } from './pod-addresses.ts';
import { repackSubsets } from '../service-endpoints/subsets.ts';

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by';
const MANAGER = 'endpoint-controller';
const HEADLESS = 'service.kubernetes.io/headless';
const ELECTION = 'control-plane.alpha.kubernetes.io/leader';

type Labels = Readonly<Record<string, string>>;

export interface EndpointsMemory {
  readonly selections: Selections;
  readonly looks: ChangedPods;
  /** By key of the Service. */
  readonly offered: SortedMap<PodAddresses>;
  readonly times: SortedMap<TriggerTimes>;
  /** resourceVersion of what an own update has replaced: a cache that still shows it is behind. */
  readonly replaced: SortedMap<string>;
}

type Lesson =
  | { readonly service: Service; readonly times: TriggerTimes; readonly offered: PodAddresses }
  | { readonly replaced: string }
  | { readonly isGone: true };

/** Endpoints without a Service may be left from before this process began. */
function leftovers(caches: InformerSet): readonly string[] {
  return [...storeOf<Endpoints>(caches, 'endpoints')].flatMap(([key, { metadata }]) =>
    metadata.annotations?.[ELECTION] === undefined ? [key] : [],
  );
}

function observe(memory: EndpointsMemory, change: Change, caches: InformerSet): Observed<EndpointsMemory> {
  if (change.informer === 'endpoints') {
    if (change.type === 'synced') return { memory, keys: leftovers(caches) };
    return { memory, keys: change.type === 'delete' ? [change.key] : [] };
  }
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'services')
    return {
      memory: { ...memory, selections: withService(memory.selections, change, caches) },
      keys: [change.key],
    };
  const keys = servicesTouched(memory.selections, change, caches);
  const selections = withPod(memory.selections, change);
  if (keys.length === 0 && selections === memory.selections) return { memory, keys };
  return { memory: { ...memory, selections, looks: withChangedPod(memory.looks, keys, change.key) }, keys };
}

function begun(memory: EndpointsMemory, key: string, { remember }: Plan): EndpointsMemory {
  if (remember === undefined) return memory;
  const lesson = remember as Lesson;
  const { looks, offered, times, replaced } = memory;
  if ('replaced' in lesson) return { ...memory, replaced: replaced.with(key, lesson.replaced) };
  if ('times' in lesson)
    return {
      ...memory,
      looks: withServiceSynced(looks, key, lesson.service, 0),
      offered: offered.with(key, lesson.offered),
      times: times.with(key, lesson.times),
    };
  return {
    ...memory,
    looks: looks.without(key),
    offered: offered.without(key),
    times: times.without(key),
    replaced: replaced.without(key),
  };
}

function labelsFor({ metadata, spec }: Service): Labels {
  const { [HEADLESS]: _, ...labels } = metadata.labels ?? {};
  const isHeadless = !spec.clusterIP || spec.clusterIP === 'None';
  return { ...labels, ...(isHeadless ? { [HEADLESS]: '' } : {}), [MANAGED_BY]: MANAGER };
}

/** Whether the labels are the Service's own, whatever the two of this controller say. */
function hasLabelsOf(service: Service, { metadata }: Endpoints): boolean {
  const { [HEADLESS]: _, [MANAGED_BY]: manager, ...labels } = metadata.labels ?? {};
  return manager === MANAGER && jsonEqual(labels, service.metadata.labels ?? {});
}

function isUpToDate(service: Service, current: Endpoints, subsets: readonly EndpointSubset[]): boolean {
  const standing = current.subsets ?? [];
  return (
    current.metadata.annotations?.[OVER_CAPACITY] === undefined &&
    !isOverCapacity(standing) &&
    hasLabelsOf(service, current) &&
    (jsonEqual(standing, subsets) || jsonEqual(repackSubsets(standing), subsets))
  );
}

function wantedOf(
  service: Service,
  current: Endpoints | undefined,
  subsets: readonly EndpointSubset[],
  time: string,
): Endpoints {
  const { name, namespace } = service.metadata;
  const { [OVER_CAPACITY]: _, ...annotations } = withTriggerTime(current?.metadata.annotations, time) ?? {};
  const marked = isOverCapacity(subsets) ? { ...annotations, [OVER_CAPACITY]: 'truncated' } : annotations;
  const metadata = {
    ...(current?.metadata ?? { name, namespace }),
    labels: labelsFor(service),
    annotations: Object.keys(marked).length > 0 ? marked : undefined,
  };
  const kept = withinCapacity(subsets);
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata,
    ...(kept.length > 0 ? { subsets: kept } : {}),
  };
}

function writeOf(key: string, wanted: Endpoints, isNew: boolean): Action {
  const { namespace, name } = splitKey(key);
  const path = `/api/v1/namespaces/${namespace}/endpoints`;
  const event = { object: referenceTo(wanted), type: 'Warning' } as const;
  if (isNew)
    return {
      method: 'POST',
      path,
      body: wanted,
      subject: `endpoints/${namespace}`,
      onFailure: {
        ...event,
        reason: 'FailedToCreateEndpoint',
        message: `Failed to create endpoint for service ${key}: {error}`,
      },
    };
  return {
    method: 'PUT',
    path: `${path}/${name}`,
    body: wanted,
    subject: `endpoints/${key}`,
    onFailure: {
      ...event,
      reason: 'FailedToUpdateEndpoint',
      message: `Failed to update endpoint ${key}: {error}`,
    },
  };
}

/** What a Service leaves behind when it goes. */
function removal(key: string): Plan {
  const { namespace, name } = splitKey(key);
  const action: Action = {
    method: 'DELETE',
    path: `/api/v1/namespaces/${namespace}/endpoints/${name}`,
    subject: `endpoints/${key}`,
    ignore: ['NotFound'],
  };
  return { batches: [{ actions: [action] }], saw: [], remember: { isGone: true } satisfies Lesson };
}

function reconcile(key: string, view: View<EndpointsMemory>): Plan {
  const { memory } = view;
  const service = cacheOf<Service>(view, 'services').get(key);
  if (service === undefined) return removal(key);
  if (service.spec.type === 'ExternalName' || selectorOf(service) === undefined) return NOTHING_TO_DO;
  const current = cacheOf<Endpoints>(view, 'endpoints').get(key);
  const { resourceVersion } = current?.metadata ?? {};
  if (resourceVersion !== undefined && resourceVersion === memory.replaced.get(key))
    // Before the Pods are looked at, unlike upstream, which forgets the time of a change here.
    return {
      ...NOTHING_TO_DO,
      failure: `endpoints informer cache is out of date, resource version ${resourceVersion} already processed for endpoints ${key}`,
    };
  const sight = podsToSyncOf(memory.looks, memory.selections, cacheOf<Pod>(view, 'pods'), key, service, 0);
  const { time, times } = triggerTime(memory.times.get(key), service, sight);
  const offered = updatePodAddresses(memory.offered.get(key), service, sight);
  const remember = { service, times, offered } satisfies Lesson;
  const subsets = subsetsOf(service, offered);
  if (current !== undefined && isUpToDate(service, current, subsets)) return { ...NOTHING_TO_DO, remember };
  const action = writeOf(key, wantedOf(service, current, subsets, time), current === undefined);
  return {
    batches: [{ actions: [action] }],
    saw: [`${sight.pods.length} Pods looked at, ${subsets.length} subsets`],
    remember,
    ...(resourceVersion === undefined ? {} : { then: resourceVersion }),
  };
}

/** After an update: the version that it replaced, unless it changed nothing. */
function proceed(_key: string, _view: unknown, then: unknown, answers: readonly Answer[]): Plan {
  const replaced = then as string;
  const { action, body } = answers[0] as Answer;
  const saw = [`${action.method} ${action.subject}`];
  const { resourceVersion } = (body as KubeObject).metadata;
  return resourceVersion === replaced
    ? { batches: [], saw }
    : { batches: [], saw, remember: { replaced } satisfies Lesson };
}

export const endpointsController: Controller<EndpointsMemory> = {
  name: 'endpoints',
  workers: 5,
  informers: ['services', 'pods', 'endpoints'],
  retriesMax: 15,
  initial: {
    selections: NO_SELECTIONS,
    looks: NO_CHANGED_PODS,
    offered: SortedMap.empty(),
    times: SortedMap.empty(),
    replaced: SortedMap.empty(),
  },
  observe,
  begun,
  reconcile,
  proceed,
};
