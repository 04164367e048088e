/** The EndpointSlice controller: says for each Service with a selector where its Pods are. Models endpointslice/endpointslice_controller.go. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import type { Reason } from '../../../../protocol/reason.ts';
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
import type { Change, InformerSet } from '../../../client-go/informer.ts';
import { entriesOf, labelEntries, listReason, readinessEntry } from '../../../client-go/reasons.ts';
import type { ObjectChange } from '../owned-objects.ts';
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
  podsFor,
  type Selections,
  selectorOf,
  withPod,
  withService,
} from '../service-endpoints/selections.ts';
import { isStale, track } from '../service-endpoints/slice-tracker.ts';
import { firstWrite, nextWrite, type WrittenSlice, writesOf } from '../service-endpoints/slice-writes.ts';
import {
  emptyManagedSlices,
  type ManagedSlices,
  observeSlice,
  slicesFor,
} from '../service-endpoints/slices.ts';
import { triggerTime, type TriggerTimes } from '../service-endpoints/trigger-time.ts';
import { ZONE } from './desired.ts';
import { MANAGER, type Outcome, reconcileSlices } from './reconcile.ts';
import { type GivenHints, NO_HINTS, overloadedServices } from './topology-hints.ts';
import { NO_ZONES, sharesOf, withNode, type Zones } from './zones.ts';

const ENDPOINTS_MAX = 100;
/** After somebody else wrote a slice: more may follow. */
const FOREIGN_WRITE_DELAY_IN_US = 1_000_000;
/** Not the key of a Service, which has a slash: the zones have changed. */
const ZONES_KEY = 'zones';

export interface EndpointSliceMemory {
  readonly selections: Selections;
  readonly looks: ChangedPods;
  /** Rises when nodes come, go or change their zone. */
  readonly nodesSeen: number;
  readonly slices: ManagedSlices;
  readonly times: SortedMap<TriggerTimes>;
  readonly zones: Zones;
  readonly hints: GivenHints;
}

/** What a look at a Service leaves to be remembered, besides the slices that are written. */
type Lesson =
  | {
      readonly times: TriggerTimes;
      readonly given: Outcome['given'];
      /** Undefined when something was left out, and has to be looked at again. */
      readonly service: Service | undefined;
    }
  | { readonly isGone: true }
  | WrittenSlice;

function observe(
  memory: EndpointSliceMemory,
  change: Change,
  caches: InformerSet,
): Observed<EndpointSliceMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  switch (change.informer) {
    case 'services':
      return {
        memory: { ...memory, selections: withService(memory.selections, change, caches) },
        keys: [change.key],
      };
    case 'pods': {
      const keys = servicesTouched(memory.selections, change, caches);
      const selections = withPod(memory.selections, change);
      if (keys.length === 0 && selections === memory.selections) return { memory, keys };
      const looks = withChangedPod(memory.looks, keys, change.key);
      return { memory: { ...memory, selections, looks }, keys };
    }
    case 'nodes':
      return observeNode(memory, change);
    default: {
      const { kept, keys } = observeSlice(memory.slices, change);
      const looks = keys.reduce((left, key) => left.without(key), memory.looks);
      return {
        memory:
          kept === memory.slices && looks === memory.looks ? memory : { ...memory, slices: kept, looks },
        keys: [],
        later: keys.map((key) => ({ key, afterInUs: FOREIGN_WRITE_DELAY_IN_US })),
      };
    }
  }
}

function observeNode(memory: EndpointSliceMemory, change: ObjectChange): Observed<EndpointSliceMemory> {
  const zones = withNode(memory.zones, change);
  const isMoved =
    change.type !== 'update' || change.old.metadata.labels?.[ZONE] !== change.object.metadata.labels?.[ZONE];
  if (zones === memory.zones && !isMoved) return { memory, keys: [] };
  const nodesSeen = memory.nodesSeen + (isMoved ? 1 : 0);
  const isToBeChecked = zones !== memory.zones && memory.hints.size > 0;
  return { memory: { ...memory, zones, nodesSeen }, keys: isToBeChecked ? [ZONES_KEY] : [] };
}

function begun(memory: EndpointSliceMemory, key: string, { remember }: Plan): EndpointSliceMemory {
  if (remember === undefined) return memory;
  const lesson = remember as Lesson;
  const { slices, times, hints } = memory;
  if ('slice' in lesson)
    return {
      ...memory,
      slices: { ...slices, tracker: track(slices.tracker, lesson.slice, lesson.generation) },
    };
  const looks = memory.looks.without(key);
  if ('isGone' in lesson)
    return {
      ...memory,
      looks,
      slices: { ...slices, tracker: slices.tracker.without(key) },
      times: times.without(key),
    };
  const { service, given } = lesson;
  return {
    ...memory,
    looks: service === undefined ? looks : withServiceSynced(looks, key, service, memory.nodesSeen),
    times: times.with(key, lesson.times),
    hints: given === undefined ? hints.without(key) : hints.with(key, given),
  };
}

/** What was not written has to be found out anew. */
function settled(
  memory: EndpointSliceMemory,
  key: string,
  _action: Action,
  ok: boolean,
): EndpointSliceMemory {
  return ok || !memory.looks.has(key) ? memory : { ...memory, looks: memory.looks.without(key) };
}

/** How upstream prints several errors. */
function aggregate(errors: readonly string[]): string {
  return errors.length === 1 ? (errors[0] as string) : `[${errors.join(', ')}]`;
}

function failureOf(service: Service, error: string): EventSpec {
  const { namespace, name } = service.metadata;
  return {
    object: referenceTo(service),
    type: 'Warning',
    reason: 'FailedToUpdateEndpointSlices',
    message: `Error updating Endpoint Slices for Service ${namespace}/${name}: ${error}`,
  };
}

/** Going over all Pods of a large Service for each write would be slow, so its slices give the count. */
function reasonOf(
  service: Service,
  slices: readonly EndpointSlice[],
  changed: readonly Pod[],
  view: View<EndpointSliceMemory>,
): Reason {
  const selector = labelEntries(selectorOf(service));
  if (slices.length <= 1)
    return listReason(
      'endpoints',
      service,
      selector,
      entriesOf(podsFor(view.memory.selections, cacheOf<Pod>(view, 'pods'), service), readinessEntry),
    );
  const count = slices.reduce((sum, { endpoints }) => sum + (endpoints?.length ?? 0), 0);
  return listReason('endpoints', service, selector, { ...entriesOf(changed, readinessEntry), count });
}

function reconcile(key: string, view: View<EndpointSliceMemory>, endpointsMax: number): Plan {
  const { memory } = view;
  const shares = sharesOf(memory.zones);
  if (key === ZONES_KEY) return { ...NOTHING_TO_DO, wake: overloadedServices(memory.hints, shares) };
  const service = cacheOf<Service>(view, 'services').get(key);
  if (service === undefined) return { ...NOTHING_TO_DO, remember: { isGone: true } satisfies Lesson };
  if (service.spec.type === 'ExternalName' || selectorOf(service) === undefined) return NOTHING_TO_DO;
  const slices = slicesFor(memory.slices, cacheOf<EndpointSlice>(view, 'endpointslices'), key);
  if (isStale(memory.slices.tracker, key, slices))
    return { ...NOTHING_TO_DO, failure: 'EndpointSlice informer cache is out of date' };
  const pods = cacheOf<Pod>(view, 'pods');
  const sight = podsToSyncOf(memory.looks, memory.selections, pods, key, service, memory.nodesSeen);
  const trigger = triggerTime(memory.times.get(key), service, sight);
  const { changes, events, given, errors } = reconcileSlices(service, {
    sight,
    nodes: cacheOf<Node>(view, 'nodes'),
    slices,
    shares,
    given: memory.hints.get(key),
    triggerTime: trigger.time,
    endpointsMax,
  });
  const failure = errors.length > 0 ? aggregate(errors) : undefined;
  const writes = writesOf(changes, (what) => failureOf(service, `${what} for Service ${key}: {error}`));
  return {
    ...firstWrite(writes, {
      saw: writes.length > 0 ? [`${sight.pods.length} Pods looked at, ${slices.length} slices`] : [],
      failure,
    }),
    reason: writes.length > 0 ? reasonOf(service, slices, sight.pods, view) : undefined,
    events: failure === undefined ? events : [...events, failureOf(service, failure)],
    remember: {
      times: trigger.times,
      given,
      service: failure === undefined ? service : undefined,
    } satisfies Lesson,
  };
}

/** The controller with as many endpoints a slice as are wanted; tests take few. */
export function endpointSliceControllerWith(endpointsMax: number): Controller<EndpointSliceMemory> {
  return {
    name: 'endpointslice',
    workers: 5,
    informers: ['services', 'pods', 'nodes', 'endpointslices'],
    backoff: { baseInUs: 1_000_000, maxInUs: 1_000_000_000 },
    retriesMax: 15,
    initial: {
      selections: NO_SELECTIONS,
      looks: NO_CHANGED_PODS,
      nodesSeen: 0,
      slices: emptyManagedSlices(MANAGER),
      times: SortedMap.empty(),
      zones: NO_ZONES,
      hints: NO_HINTS,
    },
    observe,
    begun,
    settled,
    reconcile: (key, view) => reconcile(key, view, endpointsMax),
    proceed: (_key, _view, then, answers) => nextWrite(then, answers),
  };
}

export const endpointSliceController = endpointSliceControllerWith(ENDPOINTS_MAX);
