/** Reads what a kubelet answers to `/metrics/resource`. Models metrics-server pkg/scraper/client/resource/decode.go. */
import type { MetricsBatch, MetricsPoint, PodPoint } from './storage.ts';

const NOTHING_YET: MetricsPoint = { startedAtMs: 0, atMs: 0, cpuInNs: 0, memoryInBytes: 0 };

const NODE = new Map<string, keyof MetricsPoint>([
  ['node_cpu_usage_seconds_total', 'cpuInNs'],
  ['node_memory_working_set_bytes', 'memoryInBytes'],
]);
const CONTAINER = new Map<string, keyof MetricsPoint>([
  ['container_cpu_usage_seconds_total', 'cpuInNs'],
  ['container_memory_working_set_bytes', 'memoryInBytes'],
  ['container_start_time_seconds', 'startedAtMs'],
]);

/** How many of our units are in one of theirs. */
const FACTOR: Readonly<Partial<Record<keyof MetricsPoint, number>>> = { cpuInNs: 1e9, startedAtMs: 1000 };

function withSample(
  point: MetricsPoint | undefined,
  field: keyof MetricsPoint,
  value: number,
  atMs: number,
): MetricsPoint {
  const next = { ...(point ?? NOTHING_YET), [field]: Math.floor(value * (FACTOR[field] ?? 1)) };
  return field === 'startedAtMs' ? next : { ...next, atMs };
}

/** A node or container that has used nothing is one of which not all is known. */
const isComplete = ({ atMs, cpuInNs, memoryInBytes }: MetricsPoint) =>
  atMs > 0 && cpuInNs > 0 && memoryInBytes > 0;

const labelOf = (labels: string, name: string): string => {
  const from = labels.indexOf(`${name}="`) + name.length + 2;
  return labels.slice(from, labels.indexOf('"', from));
};

/** The readings of one node. `nowMs` stands in for samples without a time; what cannot be read is left out. */
export function decodeBatch(text: string, node: string, nowMs: number): MetricsBatch {
  let own: MetricsPoint | undefined;
  const pods = new Map<string, Map<string, MetricsPoint>>();
  for (const line of text.split('\n')) {
    if (line === '' || line.startsWith('#')) continue;
    const brace = line.indexOf('{');
    const end = line.indexOf('} ');
    const name = line.slice(0, brace < 0 ? line.indexOf(' ') : brace);
    const [value = Number.NaN, atMs = nowMs] = line
      .slice(end < 0 ? name.length + 1 : end + 2)
      .split(' ')
      .map(Number);
    if (!Number.isFinite(value)) continue;
    const ofNode = NODE.get(name);
    if (ofNode !== undefined) own = withSample(own, ofNode, value, atMs);
    const field = CONTAINER.get(name);
    if (field === undefined || end < 0) continue;
    const labels = line.slice(brace + 1, end);
    const pod = `${labelOf(labels, 'namespace')}/${labelOf(labels, 'pod')}`;
    const container = labelOf(labels, 'container');
    const containers = pods.get(pod) ?? new Map<string, MetricsPoint>();
    pods.set(pod, containers.set(container, withSample(containers.get(container), field, value, atMs)));
  }
  const whole = [...pods].filter(([, points]) => [...points.values()].every(isComplete));
  return {
    nodes: new Map(own !== undefined && isComplete(own) ? [[node, own]] : []),
    pods: new Map<string, PodPoint>(whole),
  };
}
