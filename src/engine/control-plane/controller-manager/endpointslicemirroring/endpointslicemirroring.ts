/**
 * The EndpointSlice mirroring controller: copies Endpoints that were written for a Service without a selector into EndpointSlices. Models
 * endpointslicemirroring/endpointslicemirroring_controller.go.
 */
import type { Endpoints, EndpointSlice, Service } from '../../../../kube/types/service.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';
import type { ObjectChange } from '../owned-objects.ts';
import { selectorOf } from '../service-endpoints/selections.ts';
import { isStale, track, trackWritten } from '../service-endpoints/slice-tracker.ts';
import { firstWrite, nextWrite, type WrittenSlice, writesOf } from '../service-endpoints/slice-writes.ts';
import {
  emptyManagedSlices,
  type ManagedSlices,
  observeSlice,
  slicesFor,
} from '../service-endpoints/slices.ts';
import { MANAGER, mirror } from './reconcile.ts';

const SKIP = 'endpointslice.kubernetes.io/skip-mirror';
const ELECTION = 'control-plane.alpha.kubernetes.io/leader';

type Lesson = { readonly kept: readonly EndpointSlice[] } | { readonly isGone: true } | WrittenSlice;

function isMirrored({ metadata }: Endpoints): boolean {
  return metadata.labels?.[SKIP] !== 'true' && metadata.annotations?.[ELECTION] === undefined;
}

/** Whether a change of a Service or its Endpoints may concern the mirrored slices. */
function concerns(change: ObjectChange): boolean {
  const object = change.object;
  const old = change.type === 'update' ? change.old : undefined;
  if (change.informer === 'endpoints')
    return isMirrored(object as Endpoints) || (old !== undefined && isMirrored(old as Endpoints));
  const isOpen = selectorOf(object as Service) === undefined;
  return old === undefined ? isOpen : isOpen !== (selectorOf(old as Service) === undefined);
}

function observe(slices: ManagedSlices, change: Change): Observed<ManagedSlices> {
  if (change.type === 'synced') return { memory: slices, keys: [] };
  if (change.informer !== 'endpointslices')
    return { memory: slices, keys: concerns(change) ? [change.key] : [] };
  const { kept, keys } = observeSlice(slices, change);
  return { memory: kept, keys };
}

function begun(slices: ManagedSlices, key: string, { remember }: Plan): ManagedSlices {
  if (remember === undefined) return slices;
  const lesson = remember as Lesson;
  const { tracker } = slices;
  if ('isGone' in lesson) return { ...slices, tracker: tracker.without(key) };
  if ('slice' in lesson) return { ...slices, tracker: track(tracker, lesson.slice, lesson.generation) };
  return { ...slices, tracker: lesson.kept.reduce(trackWritten, tracker) };
}

function reconcile(key: string, view: View<ManagedSlices>): Plan {
  const { memory } = view;
  const slices = slicesFor(memory, cacheOf<EndpointSlice>(view, 'endpointslices'), key);
  const endpoints = cacheOf<Endpoints>(view, 'endpoints').get(key);
  const service = cacheOf<Service>(view, 'services').get(key);
  if (
    endpoints === undefined ||
    service === undefined ||
    !isMirrored(endpoints) ||
    selectorOf(service) !== undefined
  ) {
    const writes = writesOf({ create: [], update: [], remove: slices });
    const remember = { isGone: true } satisfies Lesson;
    return { batches: [{ actions: writes.map(({ action }) => action) }], saw: [], remember };
  }
  if (isStale(memory.tracker, key, slices))
    return { ...NOTHING_TO_DO, failure: 'EndpointSlice informer cache is out of date' };
  const { changes, kept, events } = mirror(endpoints, slices);
  const writes = writesOf(changes);
  return {
    ...firstWrite(writes, { saw: writes.length > 0 ? [`${slices.length} slices`] : [] }),
    events,
    remember: { kept } satisfies Lesson,
  };
}

export const endpointSliceMirroringController: Controller<ManagedSlices> = {
  name: 'endpointslicemirroring',
  workers: 5,
  informers: ['endpoints', 'services', 'endpointslices'],
  backoff: { baseInUs: 1_000_000, maxInUs: 100_000_000 },
  retriesMax: 15,
  initial: emptyManagedSlices(MANAGER),
  observe,
  begun,
  reconcile,
  proceed: (_key, _view, then, answers) => nextWrite(then, answers),
};
