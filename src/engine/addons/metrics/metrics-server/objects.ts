/** The API objects of metrics.k8s.io/v1beta1, made when somebody asks. Models metrics-server pkg/storage GetMetrics and pkg/api/table.go. */
import {
  addQuantities,
  canonicalText,
  parseQuantity,
  type Quantity,
  ZERO_QUANTITY,
} from '../../../../kube/notation/quantity.ts';
import { formatDurationUs } from '../../../../base/go/duration.ts';
import { formatSeconds, timeText } from '../../../../kube/notation/time.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Context } from '../../../sim/part.ts';
import { type MetricsStorage, nodeUsage, podUsage, type Usage } from './storage.ts';

export const API_VERSION = 'metrics.k8s.io/v1beta1';

type Now = Pick<Context, 'nowUs' | 'epochSeconds'>;

interface Usages {
  readonly cpu: string;
  readonly memory: string;
}

/** metrics.k8s.io/v1beta1 NodeMetrics. */
export interface NodeMetrics extends KubeObject {
  readonly timestamp: string;
  readonly window: string;
  readonly usage: Usages;
}

/** metrics.k8s.io/v1beta1 PodMetrics. */
export interface PodMetrics extends KubeObject {
  readonly timestamp: string;
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: Usages }[];
}

function quantity(value: number, scale: number, format: Quantity['format']): string {
  return canonicalText({ amount: BigInt(value), scale, format, text: '' });
}

const usagesOf = ({ cpuInNanoCores, memoryInBytes }: Usage): Usages => ({
  cpu: quantity(cpuInNanoCores, -9, 'DecimalSI'),
  memory: quantity(memoryInBytes, 0, 'BinarySI'),
});

/** A window of a minute or more, which only missed scrapes cause, is rounded to seconds. */
function windowText(inMs: number): string {
  return formatDurationUs(inMs < 60_000 ? inMs * 1000 : Math.round(inMs / 1000) * 1_000_000);
}

const measured = ({ atMs, windowInMs }: Usage) => ({
  timestamp: formatSeconds(Math.floor(atMs / 1000)),
  window: windowText(windowInMs),
});

function metadataOf({ metadata }: KubeObject, { nowUs, epochSeconds }: Now): KubeObject['metadata'] {
  const { name, namespace, labels } = metadata;
  return {
    name,
    ...(namespace === undefined ? {} : { namespace }),
    creationTimestamp: timeText(nowUs, epochSeconds),
    ...(labels === undefined ? {} : { labels }),
  };
}

/** Undefined while there are no two readings. */
export function nodeMetrics(storage: MetricsStorage, node: KubeObject, now: Now): NodeMetrics | undefined {
  const usage = nodeUsage(storage, node.metadata.name ?? '');
  if (usage === undefined) return undefined;
  return {
    kind: 'NodeMetrics',
    apiVersion: API_VERSION,
    metadata: metadataOf(node, now),
    ...measured(usage),
    usage: usagesOf(usage),
  };
}

export function podMetrics(storage: MetricsStorage, pod: KubeObject, now: Now): PodMetrics | undefined {
  const { namespace, name } = pod.metadata;
  const containers = podUsage(storage, `${namespace}/${name}`);
  const [first] = containers?.toSorted(([, a], [, b]) => a.atMs - b.atMs) ?? [];
  if (containers === undefined || first === undefined) return undefined;
  return {
    kind: 'PodMetrics',
    apiVersion: API_VERSION,
    metadata: metadataOf(pod, now),
    ...measured(first[1]),
    containers: containers.map(([container, usage]) => ({ name: container, usage: usagesOf(usage) })),
  };
}

function sumOf(usages: readonly Usages[], name: keyof Usages): string {
  return canonicalText(
    usages.reduce((sum, usage) => addQuantities(sum, parseQuantity(usage[name])), ZERO_QUANTITY),
  );
}

const usagesIn = (item: NodeMetrics | PodMetrics): readonly Usages[] =>
  item.kind === 'PodMetrics'
    ? (item as PodMetrics).containers.map(({ usage }) => usage)
    : [(item as NodeMetrics).usage];

const column = (name: string, format: string, description = '') => ({
  name,
  type: 'string',
  format,
  description,
  priority: 0,
});

/** For `kubectl get`; a table without rows has no columns either. */
export function metricsTable(items: readonly (NodeMetrics | PodMetrics)[]): object {
  const rows = items.map((item) => {
    const usages = usagesIn(item);
    const cells = [item.metadata.name ?? '', sumOf(usages, 'cpu'), sumOf(usages, 'memory'), item.window];
    return { cells, object: item };
  });
  const columnDefinitions = [
    column('Name', 'name', 'Name of the resource'),
    column('cpu', 'quantity'),
    column('memory', 'quantity'),
    column('Window', 'duration'),
  ];
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions: rows.length === 0 ? [] : columnDefinitions,
    rows,
  };
}
