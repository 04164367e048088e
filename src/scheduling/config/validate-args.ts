/** Models apis/config/validation validation_pluginargs.go. A `path` is empty or ends in a dot. */
import {
  duplicateValue,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../kube/api/field-error.ts';
import { qualifiedNameErrors } from '../../kube/notation/names.ts';
import { validateAffinity } from '../../kube/schema/validation/scheduling.ts';
import type { TopologySpreadConstraint } from '../../kube/types/pod.ts';
import type { PluginConfig } from '../../protocol/scheduler-profile.ts';
import { argsOf, type PluginArgs, type ScoringStrategy, type ShapePoint } from '../framework/plugin-args.ts';

type Errors = Generator<FieldError>;
type Args<P extends keyof PluginArgs> = NonNullable<PluginArgs[P]>;

function* rangeErrors(field: string, value: number, max: number): Errors {
  if (value < 0 || value > max) yield invalidValue(field, value, `not in valid range [0, ${max}]`);
}

function* choiceErrors(field: string, value: string, supported: readonly string[]): Errors {
  if (!supported.includes(value)) yield unsupportedValue(field, value, supported);
}

const nameErrors = (field: string, name: string): readonly FieldError[] =>
  qualifiedNameErrors(name).map((detail) => invalidValue(field, name, detail));

function* shapeErrors(shape: readonly ShapePoint[], field: string): Errors {
  if (shape.length === 0) yield requiredValue(field, 'at least one point must be specified');
  const unsorted = shape.findIndex(
    ({ utilization }, i) => i > 0 && utilization <= (shape[i - 1]?.utilization ?? 0),
  );
  if (unsorted > 0)
    yield invalidValue(
      `${field}[${unsorted}].utilization`,
      shape[unsorted]?.utilization,
      'values must be sorted in increasing order',
    );
  for (const [i, { utilization, score }] of shape.entries()) {
    yield* rangeErrors(`${field}[${i}].utilization`, utilization, 100);
    yield* rangeErrors(`${field}[${i}].score`, score, 10);
  }
}

const RATIO = 'RequestedToCapacityRatio';

function* strategyErrors(
  { type = '', resources = [], requestedToCapacityRatio: ratio }: ScoringStrategy,
  path: string,
): Errors {
  yield* choiceErrors(`${path}type`, type, ['LeastAllocated', 'MostAllocated', RATIO]);
  for (const [i, { name, weight = 1 }] of resources.entries())
    if (weight < 0 || weight > 100)
      yield invalidValue(
        `${path}resources[${i}].weight`,
        weight,
        `resource weight of ${name} not in valid range (0, 100]`,
      );
  const field = `${path}requestedToCapacityRatio`;
  if (type === RATIO && ratio) yield* shapeErrors(ratio.shape ?? [], `${field}.shape`);
  else if (type === RATIO) yield requiredValue(field, `must be specified when type is ${RATIO}`);
  else if (ratio) yield forbiddenValue(field, `must be nil when type is not ${RATIO}`);
}

function* fitErrors(
  { ignoredResources = [], ignoredResourceGroups = [], scoringStrategy }: Args<'NodeResourcesFit'>,
  path: string,
): Errors {
  for (const [i, name] of ignoredResources.entries())
    yield* nameErrors(`${path}ignoredResources[${i}]`, name);
  for (const [i, group] of ignoredResourceGroups.entries()) {
    const field = `${path}ignoredResourceGroups[${i}]`;
    if (group.includes('/')) yield invalidValue(field, group, "resource group name can't contain '/'");
    yield* nameErrors(field, group);
  }
  if (scoringStrategy) yield* strategyErrors(scoringStrategy, `${path}scoringStrategy.`);
}

function* balanceErrors({ resources = [] }: Args<'NodeResourcesBalancedAllocation'>, path: string): Errors {
  for (const [i, { name, weight }] of resources.entries()) {
    if (resources.findIndex((other) => other.name === name) < i)
      yield duplicateValue(`${path}resources[${i}].name`, name);
    if ((weight || 1) !== 1) yield invalidValue(`${path}resources[${i}].weight`, weight, 'must be 1');
  }
}

function* constraintErrors(
  { maxSkew, topologyKey, whenUnsatisfiable, labelSelector }: TopologySpreadConstraint,
  path: string,
): Errors {
  if (maxSkew <= 0) yield invalidValue(`${path}maxSkew`, maxSkew, 'not in valid range (0, inf)');
  if (topologyKey) yield* nameErrors(`${path}topologyKey`, topologyKey);
  else yield requiredValue(`${path}topologyKey`, 'can not be empty');
  if (whenUnsatisfiable)
    yield* choiceErrors(`${path}whenUnsatisfiable`, whenUnsatisfiable, ['DoNotSchedule', 'ScheduleAnyway']);
  else yield requiredValue(`${path}whenUnsatisfiable`, 'can not be empty');
  if (labelSelector)
    yield forbiddenValue(
      `${path}labelSelector`,
      'constraint must not define a selector, as they deduced for each pod',
    );
}

function* spreadErrors(
  { defaultingType = 'System', defaultConstraints = [] }: Args<'PodTopologySpread'>,
  path: string,
): Errors {
  yield* choiceErrors(`${path}defaultingType`, defaultingType, ['System', 'List']);
  if (defaultingType === 'System' && defaultConstraints.length > 0)
    yield invalidValue(`${path}defaultingType`, defaultingType, 'when .defaultConstraints are not empty');
  const seen = new Set<string>();
  for (const [i, constraint] of defaultConstraints.entries()) {
    yield* constraintErrors(constraint, `${path}defaultConstraints[${i}].`);
    const pair = `{${constraint.topologyKey}, ${constraint.whenUnsatisfiable}}`;
    if (seen.has(pair)) yield duplicateValue(`${path}defaultConstraints[${i}]`, pair);
    seen.add(pair);
  }
}

/** Uses the API server's checks of a Pod's affinity, whose wording differs from kube-scheduler's. */
function affinityErrors({ addedAffinity = {} }: Args<'NodeAffinity'>, path: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateAffinity({ nodeAffinity: addedAffinity }, '', errors);
  return errors.map((error) => ({
    ...error,
    field: error.field.replace('.nodeAffinity', `${path}addedAffinity`),
  }));
}

export function argsErrors(entry: PluginConfig, path: string): readonly FieldError[] {
  const args = argsOf([entry]);
  return [
    ...fitErrors(args.NodeResourcesFit ?? {}, path),
    ...balanceErrors(args.NodeResourcesBalancedAllocation ?? {}, path),
    ...spreadErrors(args.PodTopologySpread ?? {}, path),
    ...affinityErrors(args.NodeAffinity ?? {}, path),
    ...rangeErrors(`${path}hardPodAffinityWeight`, args.InterPodAffinity?.hardPodAffinityWeight ?? 1, 100),
  ];
}
