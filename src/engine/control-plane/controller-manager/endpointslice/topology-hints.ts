/**
 * Hints for Services that ask for them by annotation: each zone gets endpoints in proportion to its CPU. Models AddHints of
 * endpointslice/topologycache/topologycache.go, utils.go and sliceinfo.go; where those go over a Go map, zones come in the order of their names.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import type { AddressType } from '../service-endpoints/pods.ts';
import { digestOf, endpointsOf, isReady, type SliceSet, withHints } from './types.ts';

/** More load than this above the average is too much for an endpoint. */
const OVERLOAD_MAX = 0.2;

type Counts = ReadonlyMap<string, number>;

/** What was given out to a Service. */
interface Given {
  /** Whether its users were told that there are hints. */
  readonly isTold: boolean;
  /** Endpoints by zone, for each address type. */
  readonly zones: Readonly<Partial<Record<AddressType, Counts>>>;
}

/** By key of the Service. */
export type GivenHints = SortedMap<Given>;

export const NO_HINTS: GivenHints = SortedMap.empty();

export interface HintResult {
  readonly slices: SliceSet;
  readonly given: Given | undefined;
  /** Said to the Service's users. */
  readonly events: readonly { readonly reason: string; readonly message: string }[];
}

interface Allocation {
  readonly minimum: number;
  readonly maximum: number;
  readonly desired: number;
}

function leastOf(endpoints: number, share: number): number {
  return Math.ceil(endpoints * share * (1 / (1 + OVERLOAD_MAX)));
}

/** How many endpoints each zone should have, or why that cannot be said. */
function allocationsOf(
  shares: ReadonlyMap<string, number> | undefined,
  endpoints: number,
): ReadonlyMap<string, Allocation> | string {
  if (shares === undefined)
    return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';
  const numbers = `(${endpoints} endpoints, ${shares.size} zones)`;
  if (shares.size > endpoints) return `Insufficient number of endpoints ${numbers}`;
  const minima = [...shares].map(([, share]) => leastOf(endpoints, share));
  const spare = endpoints - minima.reduce((sum, minimum) => sum + minimum, 0);
  if (spare < 0)
    return `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${numbers}`;
  return new Map(
    [...shares].map(([zone, share], i) => {
      const minimum = minima[i] as number;
      return [
        zone,
        { minimum, maximum: minimum + spare, desired: Math.max(share * endpoints, minimum) },
      ] as const;
    }),
  );
}

function add(counts: Map<string, number>, zone: string, by: number): void {
  counts.set(zone, (counts.get(zone) ?? 0) + by);
}

/** Hints by zone that a slice has; undefined when it has to be written: one is missing, for a strange zone, or too much with what others have. */
function standingHints(
  slice: EndpointSlice,
  others: Counts,
  allocations: ReadonlyMap<string, Allocation>,
): Counts | undefined {
  const counts = new Map<string, number>();
  for (const endpoint of endpointsOf(slice)) {
    if (!isReady(endpoint)) continue;
    const zones = endpoint.hints?.forZones ?? [];
    if (zones.length === 0 || zones.some(({ name }) => !allocations.has(name))) return undefined;
    for (const { name } of zones) add(counts, name, 1);
  }
  for (const [zone, count] of counts)
    if (count + (others.get(zone) ?? 0) > (allocations.get(zone) as Allocation).maximum) return undefined;
  return counts;
}

function greatest(counts: Counts): readonly [string, number] {
  let best: readonly [string, number] = ['', 0];
  for (const entry of counts) if (entry[1] > best[1]) best = entry;
  return best;
}

/** How many endpoints each zone gives to others, and gets from them. */
function exchange(
  allocations: ReadonlyMap<string, Allocation>,
  counts: Counts,
): { readonly giving: Map<string, number>; readonly receiving: Map<string, number> } {
  const above = new Map<string, number>();
  const below = new Map<string, number>();
  for (const [zone, { desired }] of allocations) {
    const excess = (counts.get(zone) ?? 0) - desired;
    if (excess > 0) above.set(zone, excess);
    if (excess < 0) below.set(zone, -excess);
  }
  const giving = new Map<string, number>();
  const receiving = new Map<string, number>();
  for (;;) {
    const [from, surplus] = greatest(above);
    const [to, need] = greatest(below);
    if (surplus < 0.5 || need < 0.5 || (surplus < 1 && need < 1)) return { giving, receiving };
    add(giving, from, 1);
    add(above, from, -1);
    add(receiving, to, 1);
    add(below, to, -1);
  }
}

/** Every endpoint serves its own zone, but for those that are given away. */
function zonesServed(
  slices: readonly EndpointSlice[],
  allocations: ReadonlyMap<string, Allocation>,
  counts: Map<string, number>,
): (zone: string) => string {
  for (const slice of slices)
    for (const endpoint of endpointsOf(slice)) if (isReady(endpoint)) add(counts, endpoint.zone as string, 1);
  const { giving, receiving } = exchange(allocations, counts);
  return (zone) => {
    const surplus = giving.get(zone) ?? 0;
    const to = surplus > 0 ? [...receiving.keys()].find((key) => (receiving.get(key) ?? 0) > 0) : undefined;
    if (to === undefined) return zone;
    add(giving, zone, -1);
    add(receiving, to, -1);
    add(counts, to, 1);
    add(counts, zone, -1);
    return to;
  };
}

/** Slices without hints, those that had some among the written ones. */
export function withoutHints({ create, update, remove, unchanged }: SliceSet): SliceSet {
  const clear = (slice: EndpointSlice) => withHints(slice, () => undefined);
  const isHinted = (slice: EndpointSlice) => digestOf(slice).isHinted;
  return {
    create: create.map(clear),
    update: [...update, ...unchanged.filter(isHinted)].map(clear),
    remove,
    unchanged: unchanged.filter((slice) => !isHinted(slice)),
  };
}

/** What is remembered of a Service when one of its address types has no hints any more. */
export function afterRemoval(given: Given | undefined, type: AddressType): Given | undefined {
  if (given === undefined) return undefined;
  const { [type]: _, ...zones } = given.zones;
  return Object.keys(zones).length === 0 ? undefined : { isTold: false, zones };
}

/** The slices with hints, or without any where endpoints cannot be spread fairly. */
export function addHints(
  slices: SliceSet,
  shares: ReadonlyMap<string, number> | undefined,
  given: Given | undefined,
  type: AddressType,
): HintResult {
  const refuse = (why: string): HintResult => ({
    slices: withoutHints(slices),
    given: afterRemoval(given, type),
    events: [{ reason: 'TopologyAwareHintsDisabled', message: `${why}, addressType: ${type}` }],
  });
  const all = [...slices.create, ...slices.update, ...slices.unchanged];
  const ready = all.reduce((sum, slice) => sum + endpointsOf(slice).filter(isReady).length, 0);
  const allocations = allocationsOf(shares, ready);
  if (typeof allocations === 'string') return refuse(allocations);
  const counts = new Map<string, number>();
  const unchanged: EndpointSlice[] = [];
  const update = [...slices.update];
  for (const slice of slices.unchanged) {
    const standing = standingHints(slice, counts, allocations);
    if (standing === undefined) update.push(slice);
    else {
      unchanged.push(slice);
      for (const [zone, count] of standing) add(counts, zone, count);
    }
  }
  const written = [...slices.create, ...update];
  if (written.some((slice) => endpointsOf(slice).some((endpoint) => isReady(endpoint) && !endpoint.zone)))
    return refuse('One or more endpoints do not have a zone specified');
  const servedBy = zonesServed(written, allocations, counts);
  const hinted = (slice: EndpointSlice) =>
    withHints(slice, (endpoint) =>
      isReady(endpoint) ? { forZones: [{ name: servedBy(endpoint.zone as string) }] } : endpoint.hints,
    );
  if (counts.size === 0) return refuse('No hints allocated for zones');
  return {
    slices: {
      create: slices.create.map(hinted),
      update: update.map(hinted),
      remove: slices.remove,
      unchanged,
    },
    given: { isTold: true, zones: { ...given?.zones, [type]: counts } },
    events: given?.isTold
      ? []
      : [
          {
            reason: 'TopologyAwareHintsEnabled',
            message: `Topology Aware Hints has been enabled, addressType: ${type}`,
          },
        ],
  };
}

/** Whether some zone has too few endpoints for its CPU. */
function isOverloaded(counts: Counts, shares: ReadonlyMap<string, number> | undefined): boolean {
  if (counts.size === 0) return false;
  if (shares === undefined) return true;
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  for (const [zone, share] of shares) {
    const count = counts.get(zone);
    if (count === undefined || count < leastOf(total, share)) return true;
  }
  return false;
}

/** Keys of the Services whose hints no longer fit the zones. */
export function overloadedServices(
  given: GivenHints,
  shares: ReadonlyMap<string, number> | undefined,
): readonly string[] {
  return [...given].flatMap(([key, { zones }]) =>
    Object.values(zones).some((counts) => isOverloaded(counts, shares)) ? [key] : [],
  );
}
