/** What one metric of an autoscaler asks for. Models computeReplicasForMetric of horizontal.go. */
import { quantityText, scaledInt64, parseQuantity } from '../../../../kube/notation/quantity.ts';
import type { MetricSource, MetricSpec } from '../../../../kube/types/autoscaling.ts';
import type { PodMetrics } from './pod-groups.ts';
import {
  type Proposal,
  replicasByAverage,
  replicasByPerPodValue,
  replicasByUtilization,
  replicasByValue,
  type ScaledWorkload,
} from './replicas.ts';
import { selectorDump } from './selector-dump.ts';
import type { Failure, MetricStatus, MetricValue } from './types.ts';

/** What the API of a metric told: by Pod, or one number in thousandths. */
export type MetricReading = PodMetrics | bigint | Failure;

/** A metric that asks for some replicas. */
export interface MetricProposal {
  readonly replicas: number;
  /** What Events and conditions call the metric. */
  readonly name: string;
  readonly status: MetricStatus;
}

/** A metric that could not be computed. */
export interface MetricError extends Failure {
  readonly reason: string;
  /** Words before the error where all metrics are told of. */
  readonly prefix: string;
}

const UNREAD: MetricStatus = { type: '' };
export const statusOf = (outcome: MetricProposal | MetricError) =>
  'error' in outcome ? UNREAD : outcome.status;

const milliOf = (text = '0') => scaledInt64(parseQuantity(text), -3);
const milliText = (amount: bigint, format: 'DecimalSI' | 'BinarySI' = 'DecimalSI') =>
  quantityText({ amount, scale: -3, format, text: '' });

function failed(reason: string, prefix: string, failure: Failure): MetricError {
  return { ...failure, reason, prefix };
}

type Field = 'resource' | 'containerResource' | 'pods' | 'object' | 'external';

/** The part of the status that says what was read. */
function metricStatusWith(
  type: string,
  field: Field,
  source: MetricSource,
  current: MetricValue,
): MetricStatus {
  const { name, container, describedObject, metric } = source;
  const what = {
    ...(name === undefined ? {} : { name }),
    ...(container === undefined ? {} : { container }),
    ...(describedObject === undefined ? {} : { describedObject }),
    ...(metric === undefined ? {} : { metric }),
    current,
  };
  return { type, [field]: what };
}

type ResourceField = 'resource' | 'containerResource';

function resourceProposal(
  subject: ScaledWorkload,
  { name = '', container = '', target = {} }: MetricSource,
  reading: PodMetrics | Failure,
): Proposal | Failure {
  if ('error' in reading)
    return { ...reading, error: `unable to get metrics for resource ${name}: ${reading.error}` };
  const { averageValue, averageUtilization = 0 } = target;
  return averageValue === undefined
    ? replicasByUtilization(subject, reading, name, container, averageUtilization)
    : replicasByAverage(subject, reading, name === 'cpu', milliOf(averageValue));
}

function resourceTrouble(
  field: ResourceField,
  { name, container, target }: MetricSource,
  failure: Failure,
): MetricError {
  const what = target?.averageValue === undefined ? 'utilization' : 'usage';
  const why = { ...failure, error: `failed to get ${name} ${what}: ${failure.error}` };
  return field === 'resource'
    ? failed('FailedGetResourceMetric', `failed to get ${name} resource metric value`, why)
    : failed('FailedGetContainerResourceMetric', `failed to get ${container} container metric value`, why);
}

function byResource(
  subject: ScaledWorkload,
  field: ResourceField,
  source: MetricSource,
  reading: PodMetrics | Failure,
): MetricProposal | MetricError {
  const proposal = resourceProposal(subject, source, reading);
  if ('error' in proposal) return resourceTrouble(field, source, proposal);
  const { name } = source;
  const { replicas, usage, utilization } = proposal;
  const averageValue = milliText(usage, name === 'memory' ? 'BinarySI' : 'DecimalSI');
  const type = field === 'resource' ? 'Resource' : 'ContainerResource';
  if (utilization === undefined)
    return {
      replicas,
      name: `${name} resource`,
      status: metricStatusWith(type, field, source, { averageValue }),
    };
  const title = field === 'resource' ? `${name} resource` : `${name} container resource`;
  return {
    replicas,
    name: `${title} utilization (percentage of request)`,
    status: metricStatusWith(type, field, source, { averageUtilization: utilization, averageValue }),
  };
}

function byPods(
  subject: ScaledWorkload,
  source: MetricSource,
  reading: PodMetrics | Failure,
): MetricProposal | MetricError {
  const { name = '' } = source.metric ?? {};
  const outcome =
    'error' in reading
      ? { ...reading, error: `unable to get metric ${name}: ${reading.error}` }
      : replicasByAverage(subject, reading, false, milliOf(source.target?.averageValue));
  if ('error' in outcome) return failed('FailedGetPodsMetric', 'failed to get pods metric value', outcome);
  const { replicas, usage } = outcome;
  const status = metricStatusWith('Pods', 'pods', source, { averageValue: milliText(usage) });
  return { replicas, name: `pods metric ${name}`, status };
}

/** For the whole or for each replica's share, as the target has it. */
function byAmount(subject: ScaledWorkload, { target = {} }: MetricSource, usage: bigint): Proposal | Failure {
  return target.averageValue === undefined
    ? replicasByValue(subject, usage, milliOf(target.value))
    : replicasByPerPodValue(subject, usage, milliOf(target.averageValue));
}

const currentOf = ({ target }: MetricSource, usage: bigint): MetricValue =>
  target?.averageValue === undefined ? { value: milliText(usage) } : { averageValue: milliText(usage) };

function byObject(
  subject: ScaledWorkload,
  source: MetricSource,
  reading: bigint | Failure,
  namespace: string,
): MetricProposal | MetricError {
  const { metric = {}, describedObject = {}, target } = source;
  const { kind = '', name = '' } = describedObject;
  const isWhole = target?.averageValue === undefined;
  const outcome =
    typeof reading === 'bigint'
      ? byAmount(subject, source, reading)
      : // The words stand in this order in v1.36, too.
        { error: `unable to get metric ${metric.name}: ${kind} on ${namespace} ${name}/${reading.error}` };
  if ('error' in outcome) {
    const prefix = 'failed to get object metric value';
    return failed(
      'FailedGetObjectMetric',
      isWhole ? prefix : `${prefix}: failed to get ${metric.name} object metric`,
      outcome,
    );
  }
  return {
    replicas: outcome.replicas,
    name: isWhole
      ? `${kind} metric ${metric.name}`
      : `external metric ${metric.name}(${selectorDump(metric.selector)})`,
    status: metricStatusWith('Object', 'object', source, currentOf(source, outcome.usage)),
  };
}

function byExternal(
  subject: ScaledWorkload,
  source: MetricSource,
  reading: bigint | Failure,
  namespace: string,
): MetricProposal | MetricError {
  const { name = '', selector } = source.metric ?? {};
  const dump = selectorDump(selector);
  const outcome =
    typeof reading === 'bigint'
      ? byAmount(subject, source, reading)
      : { ...reading, error: `unable to get external metric ${namespace}/${name}/${dump}: ${reading.error}` };
  if ('error' in outcome) {
    const what =
      source.target?.averageValue === undefined ? `external metric ${name}` : `${name} external metric`;
    return failed(
      'FailedGetExternalMetric',
      `failed to get ${name} external metric value: failed to get ${what}`,
      outcome,
    );
  }
  const status = metricStatusWith('External', 'external', source, currentOf(source, outcome.usage));
  return { replicas: outcome.replicas, name: `external metric ${name}(${dump})`, status };
}

/** What a metric asks for, by what its API told: a number for objects and what is outside, numbers by Pod for all others. */
export function computeReplicasForMetric(
  subject: ScaledWorkload,
  spec: MetricSpec,
  reading: MetricReading,
  namespace: string,
): MetricProposal | MetricError {
  const { object, external, pods, containerResource, resource = {} } = spec;
  if (spec.type === 'Object') return byObject(subject, object ?? {}, reading as bigint | Failure, namespace);
  if (spec.type === 'External')
    return byExternal(subject, external ?? {}, reading as bigint | Failure, namespace);
  const byPod = reading as PodMetrics | Failure;
  if (spec.type === 'Pods') return byPods(subject, pods ?? {}, byPod);
  if (spec.type === 'ContainerResource')
    return byResource(subject, 'containerResource', containerResource ?? {}, byPod);
  return byResource(subject, 'resource', resource, byPod);
}
