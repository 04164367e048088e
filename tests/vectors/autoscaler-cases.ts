/** Plays recorded first rounds of autoscalers. */
import { autoscalerDefaults } from '../../src/kube/schema/defaults/workloads.ts';
import { parseTimeUs } from '../../src/kube/notation/time.ts';
import type { MetricSpec } from '../../src/kube/types/autoscaling.ts';
import type { Pod } from '../../src/kube/types/pod.ts';
import { jsonEqual } from '../../src/kube/json/value.ts';
import {
  beginHistory,
  type Decision,
  decideByMetrics,
  decideWithoutMetrics,
  SETTINGS,
} from '../../src/engine/control-plane/controller-manager/podautoscaler/decision.ts';
import type { MetricReading } from '../../src/engine/control-plane/controller-manager/podautoscaler/metric.ts';
import type { PodMetrics } from '../../src/engine/control-plane/controller-manager/podautoscaler/pod-groups.ts';
import { statusAfter } from '../../src/engine/control-plane/controller-manager/podautoscaler/status.ts';
import { tolerancesOf } from '../../src/engine/control-plane/controller-manager/podautoscaler/tolerance.ts';
import type {
  Autoscaler,
  AutoscalerStatus,
} from '../../src/engine/control-plane/controller-manager/podautoscaler/types.ts';

interface MilliMetrics {
  readonly pods?: Readonly<Record<string, number>>;
  readonly podMetric?: Readonly<Record<string, number>>;
  readonly object?: number;
  readonly external?: readonly number[];
}

interface In {
  readonly hpa: Autoscaler;
  readonly pods: readonly Pod[] | null;
  readonly replicas: number;
  readonly milliMetrics: MilliMetrics;
  readonly now: string;
}

interface Out {
  readonly status: AutoscalerStatus;
  readonly scaledTo: number | null;
  readonly events:
    | readonly { readonly type: string; readonly reason: string; readonly message: string }[]
    | null;
}

const none = (api: string) => ({ error: `no metrics returned from ${api} metrics API` });

function byPod(values: Readonly<Record<string, number>>, atUs: number): PodMetrics {
  return new Map(
    Object.entries(values).map(([name, value]) => [
      name,
      { value: BigInt(value), atUs, windowInUs: 60_000_000 },
    ]),
  );
}

function readingOf(
  { type }: MetricSpec,
  { pods = {}, podMetric = {}, object, external = [] }: MilliMetrics,
  atUs: number,
): MetricReading {
  if (type === 'Object') return object === undefined ? none('custom') : BigInt(object);
  if (type === 'External')
    return external.length === 0
      ? none('external')
      : external.reduce((sum, value) => sum + BigInt(value), 0n);
  const values = type === 'Pods' ? podMetric : pods;
  if (Object.keys(values).length === 0) return none(type === 'Pods' ? 'custom' : 'resource');
  return byPod(values, atUs);
}

function decide({ hpa: sent, pods, replicas, milliMetrics, now }: In): Decision {
  const hpa = autoscalerDefaults(sent) as Autoscaler;
  const unixUs = parseTimeUs(now) ?? 0;
  const history = beginHistory(replicas, unixUs);
  const subject = {
    pods: pods ?? [],
    wanted: replicas,
    present: replicas,
    tolerances: tolerancesOf(hpa, SETTINGS),
    settings: SETTINGS,
    unixUs,
  };
  const specs = hpa.spec.metrics ?? [];
  const readings = specs.map((spec) => readingOf(spec, milliMetrics, unixUs));
  return (
    decideWithoutMetrics(hpa, replicas, history) ??
    decideByMetrics(hpa, subject, specs, readings, history, unixUs)
  );
}

/** Times are the recording's own. */
const timeless = (status: AutoscalerStatus) =>
  JSON.parse(
    JSON.stringify(status, (name, value: unknown) =>
      name === 'lastScaleTime' || name === 'lastTransitionTime' ? undefined : value,
    ),
  ) as object;

/** Events as they are left: the same one again only counts. */
function eventsOf({ complaints, rescale, replicas }: Decision): Out['events'] {
  const events = complaints.map((complaint) => ({ type: 'Warning', ...complaint }));
  if (rescale !== undefined)
    events.push({
      type: 'Normal',
      reason: 'SuccessfulRescale',
      message: `New size: ${replicas}; reason: ${rescale}`,
    });
  return events.filter((event, i) => events.findIndex((other) => jsonEqual(other, event)) === i);
}

export function hpa(input: In, out: Out): unknown {
  const decision = decide(input);
  const mine = {
    status: timeless(statusAfter(input.hpa, decision, input.replicas, '', input.now)),
    scaledTo: decision.rescale === undefined ? null : decision.replicas,
    events: eventsOf(decision),
  };
  const wanted = { ...out, status: timeless(out.status), events: out.events ?? [] };
  return jsonEqual(mine, wanted) ? undefined : mine;
}
