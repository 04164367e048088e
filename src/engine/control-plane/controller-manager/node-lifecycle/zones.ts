/**
 * Limits the eviction rate when many nodes of a zone are unreachable at once, because the fault is then more
 * likely in the network or the control plane. Models handleDisruption.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Node } from '../../../../kube/types/node.ts';
import { takeToken, tokenBucket, tokenWaitInUs } from '../../../client-go/rate-limiter.ts';
import type { Zone, ZoneState } from './memory.ts';

/** --node-eviction-rate, --secondary-node-eviction-rate, --large-cluster-size-threshold, --unhealthy-zone-threshold. */
const EVICTION_QPS = 0.1;
const SECONDARY_EVICTION_QPS = 0.01;
const LARGE_CLUSTER = 50;
const UNHEALTHY_SHARE = 0.55;

/** `REGION:ZONE`, or empty for a node that says neither. Models component-helpers GetZoneKey. */
export function zoneOf(node: Node): string {
  const region = node.metadata.labels?.['topology.kubernetes.io/region'] ?? '';
  const zone = node.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
  return region === '' && zone === '' ? '' : `${region}:${zone}`;
}

/** False for a node that is labelled to stay out of its zone's health. */
export const countsForZone = (node: Node): boolean =>
  node.metadata.labels?.['node.kubernetes.io/exclude-disruption'] === undefined;

export function newZone(): Zone {
  return { state: 'Initial', qps: EVICTION_QPS, bucket: tokenBucket(EVICTION_QPS, 1), waiting: [] };
}

/** Ready nodes and all nodes of a zone. */
export interface Tally {
  readonly ready: number;
  readonly all: number;
}

/** Models ComputeZoneState. */
export function zoneStateOf({ ready, all }: Tally): ZoneState {
  const silent = all - ready;
  if (ready === 0 && silent > 0) return 'FullDisruption';
  return silent > 2 && silent / all >= UNHEALTHY_SHARE ? 'PartialDisruption' : 'Normal';
}

function qpsOf(state: ZoneState, size: number): number {
  if (state !== 'PartialDisruption') return EVICTION_QPS;
  return size > LARGE_CLUSTER ? SECONDARY_EVICTION_QPS : 0;
}

/** How a zone with this many ready nodes limits evictions, while some node of the cluster is ready. */
export function evictionLimitOf(tally: Tally): 'none' | 'slowed' | 'stopped' {
  const qps = qpsOf(zoneStateOf(tally), tally.all);
  if (qps === EVICTION_QPS) return 'none';
  return qps === 0 ? 'stopped' : 'slowed';
}

/** The zone at another pace; who waited for a token goes on waiting. Models RateLimitedTimedQueue.SwapLimiter. */
function atPace(zone: Zone, qps: number, nowUs: number): Zone {
  if (zone.qps === qps) return zone;
  const fresh = tokenBucket(qps, 1);
  const isDrained = zone.qps === 0 || tokenWaitInUs(zone.bucket, nowUs) > 0;
  return { ...zone, qps, bucket: isDrained ? takeToken(fresh, nowUs) : fresh };
}

export interface Disruption {
  readonly zones: SortedMap<Zone>;
  /** All nodes have fallen silent just now: nobody is to be evicted. */
  readonly begins: boolean;
  /** Some node is back after all were silent: every node gets its full time again. */
  readonly ends: boolean;
}

export function handleDisruption(
  zones: SortedMap<Zone>,
  tallies: ReadonlyMap<string, Tally>,
  nowUs: number,
): Disruption {
  const states = new Map([...tallies].map(([name, tally]) => [name, zoneStateOf(tally)] as const));
  const isFull = [...states.values()].every((state) => state === 'FullDisruption');
  const known = [...zones].filter(([name]) => tallies.has(name));
  const wasFull = known.every(([, { state }]) => state === 'FullDisruption');
  const next = SortedMap.from(
    known.map(([name, zone]): readonly [string, Zone] => {
      const state = states.get(name) as ZoneState;
      if (isFull) return [name, wasFull ? zone : { ...atPace(zone, 0, nowUs), state }];
      if (zone.state === state && !wasFull) return [name, zone];
      return [name, { ...atPace(zone, qpsOf(state, (tallies.get(name) as Tally).all), nowUs), state }];
    }),
  );
  return { zones: next, begins: isFull && !wasFull, ends: wasFull && !isFull };
}
