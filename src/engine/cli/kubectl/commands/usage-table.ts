/** What `kubectl top` prints. Models kubectl pkg/metricsutil/metrics_printer.go and metrics_sorter.go. */
import { milliValueOf, valueOf } from '../../../../kube/notation/quantity.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import type { KubeObject, ResourceList } from '../../../../kube/json/value.ts';

const MEBIBYTE = 2 ** 20;
const UNKNOWN = '<unknown>';

/** metrics.k8s.io NodeMetrics and PodMetrics, as far as they are printed. */
export interface NodeMetrics extends KubeObject {
  readonly usage: ResourceList;
}

export interface PodMetrics extends KubeObject {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceList }[];
}

export interface TopOptions {
  /** `cpu`, `memory`, or empty: by name. */
  readonly sortBy: string;
  readonly noHeaders: boolean;
}

interface Line {
  /** What stands before the figures; the first is compared last. */
  readonly names: readonly string[];
  readonly milliCpu: number;
  readonly bytes: number;
}

function byName(a: readonly string[], b: readonly string[]): number {
  const at = a.findIndex((name, i) => name !== b[i]);
  return at < 0 ? 0 : (a[at] as string) < (b[at] as string) ? -1 : 1;
}

function sorted(lines: readonly Line[], sortBy: string): readonly Line[] {
  if (sortBy === 'cpu') return lines.toSorted((a, b) => b.milliCpu - a.milliCpu);
  if (sortBy === 'memory') return lines.toSorted((a, b) => b.bytes - a.bytes);
  return lines.toSorted((a, b) => byName(a.names, b.names));
}

const cpuText = ({ milliCpu }: Line) => `${milliCpu}m`;
const memoryText = ({ bytes }: Line) => `${Math.floor(bytes / MEBIBYTE)}Mi`;

/** Every cell ends with a tab, the last one, too. */
function printed(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  noHeaders: boolean,
): string {
  return alignColumns((noHeaders ? rows : [header, ...rows]).map((row) => [...row, '']));
}

const lineOf = (names: readonly string[], usages: readonly ResourceList[]): Line => ({
  names,
  milliCpu: usages.reduce((sum, { cpu }) => sum + milliValueOf(cpu), 0),
  bytes: usages.reduce((sum, { memory }) => sum + valueOf(memory), 0),
});

const percent = (used: number, whole: number) => `${whole === 0 ? 0 : Math.trunc((used / whole) * 100)}%`;

/** `allocatable` by the node's name; nodes without metrics come last. */
export function nodeTable(
  metrics: readonly NodeMetrics[],
  allocatable: ReadonlyMap<string, ResourceList>,
  { sortBy, noHeaders }: TopOptions,
): string {
  const lines = sorted(
    metrics.map(({ metadata, usage }) => lineOf([metadata.name ?? ''], [usage])),
    sortBy,
  );
  const rows = lines.map((line) => {
    const [name = ''] = line.names;
    const whole = allocatable.get(name);
    return whole === undefined
      ? [name, cpuText(line), memoryText(line)]
      : [
          name,
          cpuText(line),
          percent(line.milliCpu, milliValueOf(whole['cpu'])),
          memoryText(line),
          percent(line.bytes, valueOf(whole['memory'])),
        ];
  });
  const told = new Set(lines.map(({ names }) => names[0]));
  const silent = [...allocatable.keys()].filter((name) => !told.has(name));
  const header = ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'];
  return printed(
    header,
    [...rows, ...silent.map((name) => [name, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN])],
    noHeaders,
  );
}

export interface PodTopOptions extends TopOptions {
  readonly withNamespace: boolean;
  /** A line for each container instead of one for each Pod. */
  readonly withContainers: boolean;
}

export function podTable(metrics: readonly PodMetrics[], options: PodTopOptions): string {
  const { sortBy, noHeaders, withNamespace, withContainers } = options;
  const pods = metrics.map((pod) => {
    const { namespace = '', name = '' } = pod.metadata;
    const names = withNamespace ? [namespace, name] : [name];
    return {
      pod,
      line: lineOf(
        names,
        pod.containers.map(({ usage }) => usage),
      ),
    };
  });
  const order = sorted(
    pods.map(({ line }) => line),
    sortBy,
  );
  const byLine = new Map(pods.map(({ pod, line }) => [line, pod]));
  const lines = withContainers
    ? order.flatMap((line) =>
        sorted(
          (byLine.get(line)?.containers ?? []).map(({ name, usage }) =>
            lineOf([...line.names, name], [usage]),
          ),
          sortBy,
        ),
      )
    : order;
  const header = [
    ...(withNamespace ? ['NAMESPACE'] : []),
    ...(withContainers ? ['POD'] : []),
    'NAME',
    'CPU(cores)',
    'MEMORY(bytes)',
  ];
  return printed(
    header,
    lines.map((line) => [...line.names, cpuText(line), memoryText(line)]),
    noHeaders,
  );
}
