/**
 * Packs endpoints into slices with few writes: what changed within a slice is written there, what is new goes into slices that are written anyway, then into one
 * with room for all that is left, then into new ones. Models reconcileByPortMapping of endpointslice/reconciler.go.
 */
import type { Endpoint, EndpointSlice } from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { identityOf, isSameEndpoint } from '../service-endpoints/endpoints.ts';
import type { PortGroup } from './desired.ts';
import { digestOf, endpointsOf, type SliceSet } from './types.ts';

/** How a new slice looks, and which labels the old ones must have. */
export interface SliceForm {
  readonly empty: EndpointSlice;
  readonly endpointsMax: number;
  /** Names of the Pods that are looked at: other endpoints stay as they are. Undefined when all are. */
  readonly changed: ReadonlySet<string> | undefined;
  /** Whether the labels of a slice are no longer those of its Service. */
  isRelabelled(slice: EndpointSlice): boolean;
}

/** A slice that is written, and the endpoints that it will have. */
interface Draft {
  readonly slice: EndpointSlice;
  readonly endpoints: Endpoint[];
}

/** Takes endpoints out of the wanted ones until the slice is full. */
function fill({ endpoints }: Draft, wanted: Map<string, Endpoint>, max: number): void {
  for (const [id, endpoint] of wanted) {
    if (endpoints.length >= max) return;
    endpoints.push(endpoint);
    wanted.delete(id);
  }
}

/** The slice that is fullest with `count` endpoints more. */
function fittest(slices: Iterable<EndpointSlice>, count: number, max: number): EndpointSlice | undefined {
  let best: EndpointSlice | undefined;
  let room = max;
  for (const slice of slices) {
    const left = max - count - endpointsOf(slice).length;
    if (left < 0 || left >= room) continue;
    room = left;
    best = slice;
  }
  return best;
}

/** What of a slice is still wanted, as it is wanted now; taken out of `wanted`. Undefined when nothing changes. */
function keptOf(
  slice: EndpointSlice,
  wanted: Map<string, Endpoint>,
  changed: ReadonlySet<string> | undefined,
): Endpoint[] | undefined {
  const isLookedAt = ({ targetRef }: Endpoint) => changed === undefined || changed.has(targetRef?.name ?? '');
  const { pods } = digestOf(slice);
  if (changed !== undefined && ![...changed].some((name) => pods.has(name))) return undefined;
  const standing = endpointsOf(slice);
  const kept: Endpoint[] = [];
  let isChanged = false;
  for (const endpoint of standing) {
    if (!isLookedAt(endpoint)) {
      kept.push(endpoint);
      continue;
    }
    const id = identityOf(endpoint);
    const now = wanted.get(id);
    if (now === undefined) continue;
    kept.push(now);
    if (!isSameEndpoint(now, endpoint)) isChanged = true;
    wanted.delete(id);
  }
  return isChanged || kept.length !== standing.length ? kept : undefined;
}

/** Slices for the endpoints of one group of ports, given those that are there. Empties the group. */
export function pack(existing: readonly EndpointSlice[], group: PortGroup, form: SliceForm): SliceSet {
  const { endpoints: wanted, ports } = group;
  const { empty, endpointsMax } = form;
  const unchanged = new Set<EndpointSlice>();
  const updated: Draft[] = [];
  const remove: EndpointSlice[] = [];
  for (const slice of existing) {
    const kept = keptOf(slice, wanted, form.changed);
    const { metadata } = slice;
    const relabelled = { ...slice, metadata: { ...metadata, labels: empty.metadata.labels } };
    if (kept?.length === 0) remove.push(slice);
    else if (kept !== undefined) updated.push({ slice: relabelled, endpoints: kept });
    else if (form.isRelabelled(slice))
      updated.push({ slice: relabelled, endpoints: [...endpointsOf(slice)] });
    else unchanged.add(slice);
  }
  for (const draft of updated.toSorted((a, b) => b.endpoints.length - a.endpoints.length))
    fill(draft, wanted, endpointsMax);
  const created: Draft[] = [];
  while (wanted.size > 0) {
    const old = wanted.size < endpointsMax ? fittest(unchanged, wanted.size, endpointsMax) : undefined;
    const draft = { slice: old ?? { ...empty, ports }, endpoints: old ? [...endpointsOf(old)] : [] };
    if (old !== undefined) unchanged.delete(old);
    fill(draft, wanted, endpointsMax);
    (old === undefined ? created : updated).push(draft);
  }
  const written = ({ slice, endpoints }: Draft): EndpointSlice => ({ ...slice, endpoints });
  return {
    create: created.map(written),
    update: updated.map(written),
    remove,
    unchanged: [...unchanged],
  };
}

/** Whether a slice is what stands for a Service without endpoints. */
export function isPlaceholder(slice: EndpointSlice, empty: EndpointSlice): boolean {
  return (
    endpointsOf(slice).length === 0 &&
    (slice.ports ?? []).length === 0 &&
    slice.addressType === empty.addressType &&
    jsonEqual(slice.metadata.labels, empty.metadata.labels)
  );
}
