/** Models pkg/apis/autoscaling/validation. */
import { forbiddenValue, invalidValue, requiredValue, type FieldError } from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import { parseQuantity, quantityText } from '../../notation/quantity.ts';
import type {
  HorizontalPodAutoscaler,
  MetricSource,
  MetricSourceName,
  MetricSpec,
  MetricTarget,
  ScaleTarget,
  ScalingRules,
} from '../../types/autoscaling.ts';
import { parseApiVersion } from '../../json/value.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { AT_LEAST_ZERO, pathSegmentErrors, validateOneOf, validateRequiredName } from './primitives.ts';
import { validateContainerResourceName } from './resources.ts';

/** What may be left out of an apiVersion: nothing, the group, or all sense when it was stored so. */
type Lenience = 'none' | 'group' | 'all';

function validateScaleTarget(ref: ScaleTarget, lenience: Lenience, field: string, out: FieldError[]): void {
  const { apiVersion = '' } = ref;
  validateRequiredName(ref.kind, `${field}.kind`, pathSegmentErrors, out);
  validateRequiredName(ref.name, `${field}.name`, pathSegmentErrors, out);
  if (lenience === 'all') return;
  if (apiVersion.split('/').length > 2)
    out.push(
      invalidValue(`${field}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`),
    );
  else if (lenience === 'none' && parseApiVersion(apiVersion).group === '')
    out.push(invalidValue(`${field}.apiVersion`, apiVersion, 'apiVersion must specify API group'));
}

const EITHER_RAW = 'must set either a target raw value or a target utilization';
const NOT_BOTH_RAW = 'may not set both a target raw value and a target utilization';

function validateTarget(target: MetricTarget, field: string, out: FieldError[]): void {
  const { type = '', averageUtilization } = target;
  if (type === '') out.push(requiredValue(`${field}.type`, 'must specify a metric target type'));
  if (!['Utilization', 'Value', 'AverageValue'].includes(type))
    out.push(invalidValue(`${field}.type`, type, 'must be either Utilization, Value, or AverageValue'));
  for (const key of ['value', 'averageValue'] as const) {
    const quantity = target[key] === undefined ? undefined : parseQuantity(target[key]);
    if (quantity !== undefined && quantity.amount <= 0n)
      out.push(invalidValue(`${field}.${key}`, quantityText(quantity), 'must be positive'));
  }
  if (averageUtilization !== undefined && averageUtilization < 1)
    out.push(invalidValue(`${field}.averageUtilization`, averageUtilization, 'must be greater than 0'));
}

type SourceCheck = (source: MetricSource, field: string, out: FieldError[]) => void;

/** What a source must name: a metric, a resource, a container. */
const NAMING: Readonly<Record<MetricSourceName, SourceCheck>> = {
  object: (source, field, out) => {
    validateScaleTarget(source.describedObject ?? {}, 'group', `${field}.describedObject`, out);
    validateMetricName(source, field, out);
  },
  external: validateMetricName,
  pods: validateMetricName,
  resource: ({ name }, field, out) => {
    if (!name) out.push(requiredValue(`${field}.name`, 'must specify a resource name'));
  },
  containerResource: ({ name, container }, field, out) => {
    if (name) validateContainerResourceName(name, `${field}.name`, out);
    else out.push(requiredValue(`${field}.name`, 'must specify a resource name'));
    if (container) validateRequiredName(container, `${field}.container`, dns1123LabelErrors, out);
    else out.push(requiredValue(`${field}.container`, 'must specify a container'));
  },
};

function validateMetricName({ metric }: MetricSource, field: string, out: FieldError[]): void {
  if (metric?.name) validateRequiredName(metric.name, `${field}.metric.name`, pathSegmentErrors, out);
  else out.push(requiredValue(`${field}.metric.name`, 'must specify a metric name'));
}

function validateGoal(
  kind: MetricSourceName,
  { value, averageValue, averageUtilization }: MetricTarget,
  field: string,
  out: FieldError[],
): void {
  if (kind === 'resource' || kind === 'containerResource') {
    if (averageUtilization === undefined && averageValue === undefined)
      out.push(requiredValue(`${field}.averageUtilization`, EITHER_RAW));
    else if (averageUtilization !== undefined && averageValue !== undefined)
      out.push(forbiddenValue(`${field}.averageValue`, NOT_BOTH_RAW));
  } else if (kind === 'pods') {
    if (averageValue === undefined)
      out.push(requiredValue(`${field}.averageValue`, 'must specify a positive target averageValue'));
  } else if (value === undefined && averageValue === undefined) {
    const what = kind === 'object' ? 'value or averageValue' : 'value for metric or a per-pod target';
    out.push(requiredValue(`${field}.averageValue`, `must set either a target ${what}`));
  } else if (kind === 'external' && value !== undefined && averageValue !== undefined)
    out.push(
      forbiddenValue(`${field}.value`, 'may not set both a target value for metric and a per-pod target'),
    );
}

const SOURCES: readonly MetricSourceName[] = ['object', 'external', 'pods', 'resource', 'containerResource'];
const METRIC_TYPES = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

function validateMetric(metric: MetricSpec, field: string, out: FieldError[]): void {
  const { type = '' } = metric;
  const given = SOURCES.filter((kind) => metric[kind] !== undefined);
  if (type === '') out.push(requiredValue(`${field}.type`, 'must specify a metric source type'));
  validateOneOf(type, METRIC_TYPES, `${field}.type`, out);
  const [first] = given;
  if (first !== undefined) {
    const source = metric[first] as MetricSource;
    NAMING[first](source, `${field}.${first}`, out);
    validateTarget(source.target ?? {}, `${field}.${first}.target`, out);
    validateGoal(first, source.target ?? {}, `${field}.${first}.target`, out);
  }
  const expected = (type.slice(0, 1).toLowerCase() + type.slice(1)) as MetricSourceName;
  if (!METRIC_TYPES.includes(type)) validateOneOf(type, METRIC_TYPES, `${field}.type`, out);
  else if (metric[expected] === undefined)
    out.push(requiredValue(`${field}.${expected}`, 'must populate information for the given metric source'));
  if (given.length === 1) return;
  for (const kind of given)
    if (kind !== expected)
      out.push(forbiddenValue(`${field}.${kind}`, 'must populate the given metric source only'));
}

const PERIOD_MAX = 1800;
const WINDOW_MAX = 3600;

function validateRules(rules: ScalingRules | undefined, field: string, out: FieldError[]): void {
  if (!rules) return;
  const { stabilizationWindowSeconds: window = 0, policies = [] } = rules;
  const at = `${field}.stabilizationWindowSeconds`;
  if (window < 0) out.push(invalidValue(at, window, 'must be greater than or equal to zero'));
  if (window > WINDOW_MAX) out.push(invalidValue(at, window, `must be less than or equal to ${WINDOW_MAX}`));
  validateOneOf(rules.selectPolicy, ['Disabled', 'Max', 'Min'], `${field}.selectPolicy`, out);
  if (policies.length === 0) out.push(requiredValue(`${field}.policies`, 'must specify at least one Policy'));
  policies.forEach((policy, i) => {
    const here = `${field}.policies[${i}]`;
    validateOneOf(policy.type ?? '', ['Percent', 'Pods'], `${here}.type`, out);
    for (const key of ['value', 'periodSeconds'] as const)
      if (!((policy[key] ?? 0) > 0))
        out.push(invalidValue(`${here}.${key}`, policy[key] ?? 0, 'must be greater than zero'));
    if ((policy.periodSeconds ?? 0) > PERIOD_MAX)
      out.push(
        invalidValue(
          `${here}.periodSeconds`,
          policy.periodSeconds,
          `must be less than or equal to ${PERIOD_MAX}`,
        ),
      );
  });
  const tolerance = rules.tolerance === undefined ? undefined : parseQuantity(rules.tolerance);
  if (tolerance !== undefined && tolerance.amount < 0n)
    out.push(invalidValue(`${field}.tolerance`, quantityText(tolerance), AT_LEAST_ZERO));
}

function validateReplicas(
  { minReplicas, maxReplicas = 0 }: HorizontalPodAutoscaler['spec'],
  fewest: number,
  out: FieldError[],
): void {
  if (minReplicas !== undefined && minReplicas < fewest)
    out.push(invalidValue('spec.minReplicas', minReplicas, `must be greater than or equal to ${fewest}`));
  if (maxReplicas === 0) out.push(requiredValue('spec.maxReplicas', 'must be set and greater than 0'));
  else if (maxReplicas < 0)
    out.push(invalidValue('spec.maxReplicas', maxReplicas, 'must be greater than or equal to 1'));
  if (minReplicas !== undefined && maxReplicas < minReplicas)
    out.push(invalidValue('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'));
}

function lenienceFor(next: ScaleTarget, old: ScaleTarget | undefined): Lenience {
  if (old !== undefined && old.apiVersion === next.apiVersion && old.kind === next.kind) return 'all';
  return next.kind === 'ReplicationController' ? 'group' : 'none';
}

function validateSpec(
  spec: HorizontalPodAutoscaler['spec'],
  old: HorizontalPodAutoscaler['spec'] | undefined,
  out: FieldError[],
): void {
  const metrics = spec.metrics ?? [];
  const target = spec.scaleTargetRef ?? {};
  // Scaling to zero is off, unless the stored autoscaler already does it.
  validateReplicas(spec, old?.minReplicas === 0 ? 0 : 1, out);
  validateScaleTarget(target, lenienceFor(target, old?.scaleTargetRef), 'spec.scaleTargetRef', out);
  metrics.forEach((metric, i) => validateMetric(metric, `spec.metrics[${i}]`, out));
  if (spec.minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External'))
    out.push(
      forbiddenValue(
        'spec.metrics',
        'must specify at least one Object or External metric to support scaling to zero replicas',
      ),
    );
  for (const way of ['scaleUp', 'scaleDown'] as const)
    validateRules(spec.behavior?.[way], `spec.behavior.${way}`, out);
}

export function validateAutoscaler(object: HorizontalPodAutoscaler, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateSpec(object.spec, undefined, out);
}

export function validateAutoscalerUpdate(
  next: HorizontalPodAutoscaler,
  old: HorizontalPodAutoscaler,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateSpec(next.spec, old.spec, out);
}
