/** The three APIs that tell metrics, none of which the API server has itself. Models podautoscaler/metrics/client.go and k8s.io/metrics pkg/client. */
import { ownValue } from '../../../../base/lookup.ts';
import { kindOf, qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { compileLabelSelector, selectorText } from '../../../../kube/notation/labels.ts';
import { parseQuantity, scaledInt64 } from '../../../../kube/notation/quantity.ts';
import { parseTimeUs } from '../../../../kube/notation/time.ts';
import type { MetricSource, MetricSpec, ScaleTarget } from '../../../../kube/types/autoscaling.ts';
import type { LabelSelector } from '../../../../kube/json/value.ts';
import type { Action, Answer } from '../../../client-go/controller.ts';
import { apiError, isBare } from './api-error.ts';
import { MAX_INT64 } from './go-numbers.ts';
import type { PodMetric, PodMetrics } from './pod-groups.ts';
import type { Failure } from './types.ts';

const CUSTOM = 'custom.metrics.k8s.io';
const EXTERNAL = 'external.metrics.k8s.io';
/** What a custom metric is taken to be measured over when it does not say. */
const WINDOW_IN_US = 60_000_000;

const milliOf = (text: string | undefined) => scaledInt64(parseQuantity(text ?? '0'), -3);

type Query = readonly (readonly [string, string])[];

function selectorQuery(name: string, selector: string): Query {
  return selector === '' ? [] : [[name, selector]];
}

const textOf = (selector: LabelSelector | undefined) => {
  const compiled = compileLabelSelector(selector);
  return typeof compiled === 'string' ? '' : selectorText(compiled);
};

function ask(path: string, query: Query, subject: string): Action {
  return { method: 'GET', path, query, subject, mayFail: true };
}

/** Who has the metric, as the path of the custom API names it: `services/web`. */
function describedPath({ apiVersion = 'v1', kind = '', name = '' }: ScaleTarget): string {
  const resource = kindOf(apiVersion, kind);
  if (kind === 'Namespace') return 'metrics';
  return `${resource === undefined ? `${kind.toLowerCase()}s` : qualifiedResource(resource)}/${name}`;
}

/** The request that brings what a metric needs. `selector` selects the Pods of what is scaled. */
export function metricRequest({ type, ...sources }: MetricSpec, namespace: string, selector: string): Action {
  const { pods, object, external } = sources;
  const source = pods ?? object ?? external;
  const { name = '', selector: chosen } = source?.metric ?? {};
  const custom = `/apis/${CUSTOM}/v1beta2/namespaces/${namespace}`;
  const byMetric = selectorQuery('metricLabelSelector', textOf(chosen));
  const byPod = selectorQuery('labelSelector', selector);
  if (type === 'Pods')
    return ask(`${custom}/pods/*/${name}`, [...byPod, ...byMetric], `pods.${CUSTOM}/${namespace}`);
  if (type === 'Object') {
    const described = describedPath(object?.describedObject ?? {});
    return ask(
      `${custom}/${described}/${name}`,
      byMetric,
      `${described.split('/')[0]}.${CUSTOM}/${namespace}`,
    );
  }
  if (type === 'External')
    return ask(
      `/apis/${EXTERNAL}/v1beta1/namespaces/${namespace}/${name}`,
      selectorQuery('labelSelector', textOf(chosen)),
      `${name}.${EXTERNAL}/${namespace}`,
    );
  return ask(
    `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`,
    byPod,
    `pods.metrics.k8s.io/${namespace}`,
  );
}

interface ResourceItem {
  readonly metadata: { readonly name?: string };
  readonly timestamp?: string;
  readonly window?: string;
  readonly containers?: readonly {
    readonly name: string;
    readonly usage: Readonly<Record<string, string>>;
  }[];
}

interface CustomItem {
  readonly describedObject?: { readonly name?: string };
  readonly timestamp?: string;
  readonly windowSeconds?: number;
  readonly value: string;
}

function itemsOf<T>({ body }: Answer): readonly T[] {
  return (body as { readonly items?: readonly T[] | null } | null)?.items ?? [];
}

/** What one Pod uses of a resource; undefined when a container does not say. */
function usageOf({ containers = [] }: ResourceItem, resource: string, container: string): bigint | undefined {
  const counted = container === '' ? containers : containers.filter(({ name }) => name === container);
  if (counted.length === 0) return undefined;
  let total = 0n;
  for (const { usage } of counted) {
    if (ownValue(usage, resource) === undefined) return undefined;
    total += milliOf(ownValue(usage, resource));
  }
  return total;
}

/** Usage of a resource by Pod, of one container or of all. Models GetResourceMetric. */
export function readResource(
  answer: Answer,
  { name = '', container = '' }: MetricSource,
): PodMetrics | Failure {
  const error = apiError(answer, 'pods.metrics.k8s.io');
  if (error !== undefined) return { error: `unable to fetch metrics from resource metrics API: ${error}` };
  const items = itemsOf<ResourceItem>(answer);
  if (items.length === 0)
    return { error: 'no metrics returned from resource metrics API', isUnmeasured: true };
  const metrics = new Map<string, PodMetric>();
  for (const item of items) {
    const value = usageOf(item, name, container);
    if (value === undefined) continue;
    const atUs = parseTimeUs(item.timestamp ?? '') ?? 0;
    metrics.set(item.metadata.name ?? '', {
      value,
      atUs,
      windowInUs: parseDurationUs(item.window ?? '') ?? 0,
    });
  }
  return metrics;
}

function customItems(answer: Answer): readonly CustomItem[] | Failure {
  const { action, code } = answer;
  const [plural, name] = action.path.split('/').slice(6);
  const error =
    code === 404 && isBare(answer)
      ? `no custom metrics API (${CUSTOM}) registered`
      : apiError(answer, `${plural}.${CUSTOM} ${name}`);
  return error === undefined
    ? itemsOf<CustomItem>(answer)
    : { error: `unable to fetch metrics from custom metrics API: ${error}` };
}

/** A metric of one's own by Pod. Models GetRawMetric. */
export function readPods(answer: Answer): PodMetrics | Failure {
  const items = customItems(answer);
  if ('error' in items) return items;
  if (items.length === 0) return { error: 'no metrics returned from custom metrics API', isUnmeasured: true };
  return new Map(
    items.map(({ describedObject, timestamp = '', windowSeconds, value }) => [
      describedObject?.name ?? '',
      {
        value: milliOf(value),
        atUs: parseTimeUs(timestamp) ?? 0,
        windowInUs: windowSeconds === undefined ? WINDOW_IN_US : windowSeconds * 1_000_000,
      },
    ]),
  );
}

/** A metric of one object, in thousandths. Models GetObjectMetric. */
export function readObject(answer: Answer): bigint | Failure {
  const items = customItems(answer);
  if ('error' in items) return items;
  const [item] = items;
  if (items.length === 1 && item !== undefined) return milliOf(item.value);
  const count = items.length;
  return {
    error: `unable to fetch metrics from custom metrics API: the custom metrics API server returned ${count} results when we asked for exactly one`,
  };
}

/** The sum of a metric of something outside the cluster, in thousandths. Models GetExternalMetric. */
export function readExternal(answer: Answer): bigint | Failure {
  const name = answer.action.path.split('/').at(-1) ?? '';
  const error = apiError(answer, `${name}.${EXTERNAL}`);
  if (error !== undefined) return { error: `unable to fetch metrics from external metrics API: ${error}` };
  const items = itemsOf<CustomItem>(answer);
  if (items.length === 0)
    return { error: 'no metrics returned from external metrics API', isUnmeasured: true };
  let total = 0n;
  for (const { value } of items) total += milliOf(value);
  return total > MAX_INT64 ? MAX_INT64 : total;
}
