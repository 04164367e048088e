/** `/metrics/resource`: usage of the node, its containers and its Pods, in Prometheus' text format. Models pkg/kubelet/metrics/collectors/resource_metrics.go. */
import type { CriContainerStats, CriResponse } from '../../wires/cri.ts';

export type Stats = Extract<CriResponse, { method: 'ListContainerStats' }>;

/** A number as Go prints it with %g: an exponent from a million on. */
export function floatText(value: number): string {
  const [digits = '0', exponent = '0'] = value.toExponential().split('e');
  const power = Number(exponent);
  if (value === 0 || (power >= -4 && power < 6)) return String(value);
  const sign = power < 0 ? '-' : '+';
  return `${digits}e${sign}${String(Math.abs(power)).padStart(2, '0')}`;
}

interface Sample {
  /** `{container="c",namespace="default",pod="web"}`, or empty. */
  readonly labels: string;
  readonly value: number;
}

function family(name: string, type: 'counter' | 'gauge', samples: readonly Sample[], atMs: string): string {
  if (samples.length === 0) return '';
  const lines = samples.map(({ labels, value }) => `${name}${labels} ${floatText(value)}${atMs}\n`);
  return `# TYPE ${name} ${type}\n${lines.join('')}`;
}

const seconds = (us: number) => us / 1_000_000;

type Used = Pick<CriContainerStats, 'cpuInUs' | 'memoryInBytes'>;

/** What all containers of each Pod use together, by the Pod's labels. */
function byPod(containers: readonly CriContainerStats[]): readonly (readonly [string, Used])[] {
  const pods = new Map<string, Used>();
  for (const { namespace, pod, cpuInUs, memoryInBytes } of containers) {
    const labels = `{namespace="${namespace}",pod="${pod}"}`;
    const sum = pods.get(labels) ?? { cpuInUs: 0, memoryInBytes: 0 };
    pods.set(labels, { cpuInUs: sum.cpuInUs + cpuInUs, memoryInBytes: sum.memoryInBytes + memoryInBytes });
  }
  return [...pods].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The page. A node without swap says nothing of it. */
export function resourceMetrics({ atUs, containers, node }: Stats, epochSeconds: number): string {
  const atMs = ` ${epochSeconds * 1000 + Math.floor(atUs / 1000)}`;
  const named = containers
    .map(
      (stats) =>
        [`{container="${stats.name}",namespace="${stats.namespace}",pod="${stats.pod}"}`, stats] as const,
    )
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const pods = byPod(containers);
  const cpu = ([labels, { cpuInUs }]: readonly [string, Used]) => ({ labels, value: seconds(cpuInUs) });
  const memory = ([labels, { memoryInBytes }]: readonly [string, Used]) => ({ labels, value: memoryInBytes });
  const started = named.map(([labels, { startedAtUs }]) => ({
    labels,
    value: epochSeconds + seconds(startedAtUs),
  }));
  return [
    family('container_cpu_usage_seconds_total', 'counter', named.map(cpu), atMs),
    family('container_memory_working_set_bytes', 'gauge', named.map(memory), atMs),
    family('container_start_time_seconds', 'gauge', started, ''),
    family('node_cpu_usage_seconds_total', 'counter', [cpu(['', node])], atMs),
    family('node_memory_working_set_bytes', 'gauge', [memory(['', node])], atMs),
    family('pod_cpu_usage_seconds_total', 'counter', pods.map(cpu), atMs),
    family('pod_memory_working_set_bytes', 'gauge', pods.map(memory), atMs),
    family('resource_scrape_error', 'gauge', [{ labels: '', value: 0 }], ''),
  ].join('');
}
