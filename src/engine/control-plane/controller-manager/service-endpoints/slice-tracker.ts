/**
 * What a controller has written of EndpointSlices, by the Service (or Endpoints) that they are for: so that it does not act on a cache that has not seen it
 * yet. Models endpointslice/util/endpointslice_tracker.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import { objectKey } from '../../../../kube/json/value.ts';

export const SERVICE_NAME = 'kubernetes.io/service-name';
export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';

/** Generations by UID of the slice; `GONE` for one that was deleted. */
type Generations = Readonly<Record<string, number>>;
export type SliceTracker = SortedMap<Generations>;

export const GONE = -1;
export const NOTHING_TRACKED: SliceTracker = SortedMap.empty();

/** The key of the Service that a slice is for; undefined without the label. */
export function serviceKeyOf({ metadata }: EndpointSlice): string | undefined {
  const name = metadata.labels?.[SERVICE_NAME];
  return name ? objectKey(metadata.namespace, name) : undefined;
}

function generationOf(slice: EndpointSlice): number {
  return slice.metadata.generation ?? 0;
}

function known(tracker: SliceTracker, slice: EndpointSlice): number | undefined {
  return tracker.get(serviceKeyOf(slice) ?? '')?.[slice.metadata.uid ?? ''];
}

/** The slice was written or deleted, and this is what is known of it from now on. */
export function track(tracker: SliceTracker, slice: EndpointSlice, generation: number): SliceTracker {
  const key = serviceKeyOf(slice) ?? '';
  return tracker.with(key, { ...tracker.get(key), [slice.metadata.uid ?? '']: generation });
}

export function trackWritten(tracker: SliceTracker, slice: EndpointSlice): SliceTracker {
  return track(tracker, slice, generationOf(slice));
}

/** Whether somebody else wrote this slice. */
export function isForeignWrite(tracker: SliceTracker, slice: EndpointSlice): boolean {
  const generation = known(tracker, slice);
  return generation === undefined || generationOf(slice) > generation;
}

/** A slice is gone: the tracker without it, and whether that was to be expected. */
export function afterDeletion(
  tracker: SliceTracker,
  slice: EndpointSlice,
): { readonly tracker: SliceTracker; readonly expected: boolean } {
  const generation = known(tracker, slice);
  if (generation === undefined) return { tracker, expected: true };
  const key = serviceKeyOf(slice) ?? '';
  const { [slice.metadata.uid ?? '']: _, ...left } = tracker.get(key) as Generations;
  return { tracker: tracker.with(key, left), expected: generation === GONE };
}

/** Whether the cache shows less than what was written for a Service. */
export function isStale(tracker: SliceTracker, key: string, slices: readonly EndpointSlice[]): boolean {
  const generations = tracker.get(key);
  if (generations === undefined) return false;
  const seen = new Set<string>();
  for (const slice of slices) {
    const { uid = '' } = slice.metadata;
    seen.add(uid);
    const generation = generations[uid];
    if (generation !== undefined && (generation === GONE || generation > generationOf(slice))) return true;
  }
  return Object.keys(generations).some((uid) => generations[uid] !== GONE && !seen.has(uid));
}
