/** The EndpointSlices that a controller keeps: by Service, and what it has written of them. Models the handlers that endpointslice_controller.go and endpointslicemirroring_controller.go share. */
import { prefixEnd, SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import type { ObjectChange } from '../owned-objects.ts';
import {
  afterDeletion,
  isForeignWrite,
  MANAGED_BY,
  NOTHING_TRACKED,
  serviceKeyOf,
  type SliceTracker,
} from './slice-tracker.ts';

export interface ManagedSlices {
  /** The controller's name in the label `managed-by`. */
  readonly manager: string;
  /** `SERVICE SLICE`, both with their namespace. */
  readonly index: SortedMap<true>;
  readonly tracker: SliceTracker;
}

export function emptyManagedSlices(manager: string): ManagedSlices {
  return { manager, index: SortedMap.empty(), tracker: NOTHING_TRACKED };
}

/** Where the slice stands in the index, if it is one of the controller's. */
function entryOf({ manager }: ManagedSlices, slice: EndpointSlice, key: string): string | undefined {
  const service = serviceKeyOf(slice);
  return service !== undefined && slice.metadata.labels?.[MANAGED_BY] === manager
    ? `${service} ${key}`
    : undefined;
}

function reindexed(index: SortedMap<true>, before: string | undefined, now: string | undefined) {
  if (before === now) return index;
  const left = before === undefined ? index : index.without(before);
  return now === undefined ? left : left.with(now, true);
}

interface Observation {
  readonly kept: ManagedSlices;
  /** Services that have to be looked at because somebody else was at work. */
  readonly keys: readonly string[];
}

function keysOf(...services: readonly (string | undefined)[]): readonly string[] {
  return services.filter((service) => service !== undefined);
}

function onDeletion(kept: ManagedSlices, slice: EndpointSlice, key: string): Observation {
  const entry = entryOf(kept, slice, key);
  const { tracker, expected } = afterDeletion(kept.tracker, slice);
  return {
    kept: { ...kept, index: reindexed(kept.index, entry, undefined), tracker },
    keys: entry === undefined || expected ? [] : keysOf(serviceKeyOf(slice)),
  };
}

/** A slice came, changed or went. */
export function observeSlice(kept: ManagedSlices, change: ObjectChange): Observation {
  const slice = change.object as EndpointSlice;
  if (change.type === 'delete') return onDeletion(kept, slice, change.key);
  const last = change.type === 'update' ? (change.old as EndpointSlice) : undefined;
  const before = last && entryOf(kept, last, change.key);
  const now = entryOf(kept, slice, change.key);
  const index = reindexed(kept.index, before, now);
  const next = index === kept.index ? kept : { ...kept, index };
  const service = serviceKeyOf(slice);
  if (last !== undefined && serviceKeyOf(last) !== service)
    return { kept: next, keys: keysOf(service, serviceKeyOf(last)) };
  const changedHands = last !== undefined && (before === undefined) !== (now === undefined);
  const isForeign = now !== undefined && isForeignWrite(kept.tracker, slice);
  return { kept: next, keys: changedHands || isForeign ? keysOf(service) : [] };
}

/** The slices of a Service that are not on their way out, in the order of their names. */
export function slicesFor(
  { index }: ManagedSlices,
  slices: SortedMap<EndpointSlice>,
  service: string,
): readonly EndpointSlice[] {
  const prefix = `${service} `;
  return index.range(prefix, prefixEnd(prefix)).flatMap(([entry]) => {
    const slice = slices.get(entry.slice(prefix.length));
    return slice === undefined || slice.metadata.deletionTimestamp ? [] : [slice];
  });
}
