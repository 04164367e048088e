/** The last two readings of every node and container, from which usage follows. Models metrics-server pkg/storage. */

/** A reading at an instant; times are Unix milliseconds. */
export interface MetricsPoint {
  /** When the container started: it had used nothing then. 0 for a node. */
  readonly startedAtMs: number;
  readonly atMs: number;
  /** CPU time since the start, in core-nanoseconds. */
  readonly cpuInNs: number;
  readonly memoryInBytes: number;
}

/** By the container's name. */
export type PodPoint = ReadonlyMap<string, MetricsPoint>;

/** What one round has brought. Pods go by `namespace/name`. */
export interface MetricsBatch {
  readonly nodes: ReadonlyMap<string, MetricsPoint>;
  readonly pods: ReadonlyMap<string, PodPoint>;
}

export interface MetricsStorage {
  readonly last: MetricsBatch;
  readonly previous: MetricsBatch;
}

const NOTHING: MetricsBatch = { nodes: new Map(), pods: new Map() };
export const NO_METRICS: MetricsStorage = { last: NOTHING, previous: NOTHING };

/** A container that started less than a round ago is measured from its start, unless that is too short a time to say anything. */
const FRESH_MIN_IN_MS = 10_000;

/** The older of two readings of the same thing that may be compared; undefined when there is none. */
function earlier(
  now: MetricsPoint,
  last: MetricsPoint | undefined,
  previous: MetricsPoint | undefined,
): MetricsPoint | undefined {
  if (last === undefined) return undefined;
  if (now.atMs > last.atMs) return last;
  // The kubelet had nothing newer to say.
  return previous !== undefined && previous.atMs < now.atMs ? previous : undefined;
}

function earlierOfContainer(
  now: MetricsPoint,
  last: MetricsPoint | undefined,
  previous: MetricsPoint | undefined,
  resolutionInMs: number,
): MetricsPoint | undefined {
  const ageInMs = now.atMs - now.startedAtMs;
  if (ageInMs >= FRESH_MIN_IN_MS && ageInMs < resolutionInMs)
    return { ...now, atMs: now.startedAtMs, cpuInNs: 0 };
  // It was started again since: its counter began anew.
  return last !== undefined && now.startedAtMs < last.atMs ? earlier(now, last, previous) : undefined;
}

/** The storage after a round. What the round did not bring is forgotten. */
export function store(
  { last, previous }: MetricsStorage,
  batch: MetricsBatch,
  resolutionInMs: number,
): MetricsStorage {
  const nodes = new Map<string, MetricsPoint>();
  for (const [name, now] of batch.nodes) {
    const before = earlier(now, last.nodes.get(name), previous.nodes.get(name));
    if (before !== undefined) nodes.set(name, before);
  }
  const pods = new Map<string, PodPoint>();
  for (const [key, containers] of batch.pods) {
    const own = new Map<string, MetricsPoint>();
    for (const [name, now] of containers) {
      const known = last.pods.get(key)?.get(name);
      const before = earlierOfContainer(now, known, previous.pods.get(key)?.get(name), resolutionInMs);
      if (before !== undefined) own.set(name, before);
    }
    if (own.size > 0) pods.set(key, own);
  }
  return { last: batch, previous: { nodes, pods } };
}

export interface Usage {
  readonly cpuInNanoCores: number;
  readonly memoryInBytes: number;
  readonly atMs: number;
  readonly windowInMs: number;
}

/** Undefined when the counter went back. */
function usageBetween(before: MetricsPoint, now: MetricsPoint): Usage | undefined {
  if (now.cpuInNs < before.cpuInNs || now.startedAtMs < before.startedAtMs) return undefined;
  const windowInMs = now.atMs - before.atMs;
  const cpuInNanoCores = Math.floor(((now.cpuInNs - before.cpuInNs) * 1000) / windowInMs);
  return { cpuInNanoCores, memoryInBytes: now.memoryInBytes, atMs: now.atMs, windowInMs };
}

export function nodeUsage({ last, previous }: MetricsStorage, node: string): Usage | undefined {
  const now = last.nodes.get(node);
  const before = previous.nodes.get(node);
  return now === undefined || before === undefined ? undefined : usageBetween(before, now);
}

/** Usage of each container; undefined until there is a pair of readings of all of them. */
export function podUsage(
  { last, previous }: MetricsStorage,
  pod: string,
): readonly (readonly [container: string, usage: Usage])[] | undefined {
  const before = previous.pods.get(pod);
  if (before === undefined) return undefined;
  const found: [string, Usage][] = [];
  for (const [name, now] of last.pods.get(pod) ?? []) {
    const known = before.get(name);
    if (known === undefined) return undefined;
    const usage = usageBetween(known, now);
    if (usage !== undefined) found.push([name, usage]);
  }
  return found;
}
