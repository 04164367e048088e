/** Models core validation of LimitRanges and ResourceQuotas, and that of PodDisruptionBudgets. */
import { lookupTable, ownValue } from '../../../base/lookup.ts';
import {
  duplicateValue,
  type FieldError,
  forbiddenValue,
  immutableValue,
  invalidValue,
  requiredValue,
} from '../../api/field-error.ts';
import { dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import { compareQuantities, parseQuantity, quantityText, scaledInt64 } from '../../notation/quantity.ts';
import type { KubeObject, LabelSelector, IntOrString, ResourceList } from '../../json/value.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validateName, validateOneOf, validatePodShare } from './primitives.ts';
import {
  isOvercommitAllowed,
  isStandardResource,
  validateContainerResourceName,
  validateQuantity,
  validateResourceName,
} from './resources.ts';

const BOUNDS = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;

type LimitItem = { readonly type?: string } & Readonly<
  Partial<Record<(typeof BOUNDS)[number], ResourceList>>
>;

interface LimitRange extends KubeObject {
  readonly spec?: { readonly limits?: readonly LimitItem[] };
}

const LIMIT_TYPES = ['Pod', 'Container', 'PersistentVolumeClaim'];

function limitTypeErrors(type: string): readonly string[] {
  const errors = qualifiedNameErrors(type);
  return errors.length > 0 || type.includes('/') || LIMIT_TYPES.includes(type)
    ? errors
    : ['must be a standard limit type or fully qualified'];
}

/** Pairs of which the first may not exceed the second, with the bound that is blamed and the one that is shown. */
const ORDER = [
  ['min', 'max', 'min', 'min', 'min value', 'max value'],
  ['min', 'defaultRequest', 'defaultRequest', 'defaultRequest', 'min value', 'default request value'],
  ['defaultRequest', 'max', 'defaultRequest', 'defaultRequest', 'default request value', 'max value'],
  [
    'defaultRequest',
    'default',
    'defaultRequest',
    'defaultRequest',
    'default request value',
    'default limit value',
  ],
  ['min', 'default', 'default', 'min', 'min value', 'default value'],
  ['default', 'max', 'default', 'max', 'default value', 'max value'],
] as const;

const read = (text: string | undefined) => (text === undefined ? undefined : parseQuantity(text));

function validateRatio(item: LimitItem, name: string, field: string, out: FieldError[]): void {
  const ratio = read(ownValue(item.maxLimitRequestRatio, name));
  if (ratio === undefined) return;
  const text = quantityText(ratio);
  const at = `${field}.maxLimitRequestRatio[${name}]`;
  const milli = (quantity: ReturnType<typeof parseQuantity>) => Number(scaledInt64(quantity, -3));
  if (milli(ratio) < 1000) out.push(invalidValue(at, text, `ratio ${text} is less than 1`));
  const min = read(ownValue(item.min, name));
  const max = read(ownValue(item.max, name));
  if (min === undefined || max === undefined) return;
  const limit = milli(max) / milli(min);
  if (milli(ratio) / 1000 > limit)
    out.push(invalidValue(at, text, `ratio ${text} is greater than max/min = ${limit.toFixed(6)}`));
}

function validateBounds(item: LimitItem, name: string, field: string, out: FieldError[]): void {
  for (const [low, high, blamed, shown, lowWords, highWords] of ORDER) {
    const a = read(item[low]?.[name]);
    const b = read(item[high]?.[name]);
    if (a === undefined || b === undefined || compareQuantities(a, b) <= 0) continue;
    out.push(
      invalidValue(
        `${field}.${blamed}[${name}]`,
        quantityText(parseQuantity(item[shown]?.[name] as string)),
        `${lowWords} ${quantityText(a)} is greater than ${highWords} ${quantityText(b)}`,
      ),
    );
  }
  validateRatio(item, name, field, out);
  const limit = read(ownValue(item.default, name));
  const request = read(ownValue(item.defaultRequest, name));
  if (isOvercommitAllowed(name) || !limit || !request || compareQuantities(limit, request) === 0) return;
  out.push(
    invalidValue(
      `${field}.defaultRequest[${name}]`,
      quantityText(request),
      `default value ${quantityText(limit)} must equal to defaultRequest value ${quantityText(request)} in ${name}`,
    ),
  );
}

/** Claims are limited by their size, so one bound of it must be there. */
function validateStorageBound(item: LimitItem, field: string, out: FieldError[]): void {
  if (item.type !== 'PersistentVolumeClaim') return;
  if (item.min?.['storage'] === undefined && item.max?.['storage'] === undefined)
    out.push(
      requiredValue(
        `${field}.limits`,
        'either minimum or maximum storage value is required, but neither was provided',
      ),
    );
}

function validateLimit(item: LimitItem, field: string, out: FieldError[]): void {
  const isPod = item.type === 'Pod';
  const validateKey =
    isPod || item.type === 'Container' ? validateContainerResourceName : validateResourceName;
  const names = new Set<string>();
  for (const bound of BOUNDS) {
    if (bound === 'maxLimitRequestRatio') validateStorageBound(item, field, out);
    const list = item[bound] ?? {};
    if (isPod && bound.startsWith('default')) {
      if (Object.keys(list).length > 0)
        out.push(forbiddenValue(`${field}.${bound}`, "may not be specified when `type` is 'Pod'"));
      continue;
    }
    for (const name in list) {
      validateKey(name, `${field}.${bound}[${name}]`, out);
      names.add(name);
    }
  }
  const own = isPod ? { ...item, default: {}, defaultRequest: {} } : item;
  for (const name of names) validateBounds(own, name, field, out);
}

export function validateLimitRange(range: LimitRange, out: FieldError[]): void {
  const limits = range.spec?.limits ?? [];
  validateObjectMeta(range.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  limits.forEach((item, i) => {
    const { type = '' } = item;
    const field = `spec.limits[${i}]`;
    validateName(type, `${field}.type`, limitTypeErrors, out);
    if (limits.findIndex((other) => (other.type ?? '') === type) < i)
      out.push(duplicateValue(`${field}.type`, type));
    validateLimit(item, field, out);
  });
}

interface ScopeRequirement {
  readonly scopeName?: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

interface ResourceQuota extends KubeObject {
  readonly spec?: {
    readonly hard?: ResourceList;
    readonly scopes?: readonly string[];
    readonly scopeSelector?: { readonly matchExpressions?: readonly ScopeRequirement[] };
  };
}

const POD_RESOURCES = [
  'pods',
  'cpu',
  'memory',
  'limits.cpu',
  'limits.memory',
  'requests.cpu',
  'requests.memory',
];

/** What a quota of each scope may count. */
const SCOPES: Readonly<Record<string, readonly string[]>> = lookupTable({
  Terminating: POD_RESOURCES,
  NotTerminating: POD_RESOURCES,
  BestEffort: ['pods'],
  NotBestEffort: POD_RESOURCES,
  PriorityClass: POD_RESOURCES,
  CrossNamespacePodAffinity: POD_RESOURCES,
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
});
const EXCLUSIVE = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
];

/** Standard names but `storage`, which only claims have. */
const isStandardQuota = (name: string) => isStandardResource(name) && name !== 'storage';

/** How many of the counted resources the scope has nothing to do with. */
function unfitting(scope: string, hard: ResourceList): readonly string[] {
  const fitting = SCOPES[scope];
  return fitting === undefined
    ? []
    : Object.keys(hard).filter((name) => isStandardQuota(name) && !fitting.includes(name));
}

function validateExclusive(
  scopes: readonly string[],
  shown: unknown,
  out: FieldError[],
  field: string,
): void {
  for (const pair of EXCLUSIVE)
    if (pair.every((scope) => scopes.includes(scope)))
      out.push(invalidValue(field, shown, 'conflicting scopes'));
}

const WITHOUT_VALUES = Object.keys(SCOPES).filter(
  (scope) => scope !== 'PriorityClass' && scope !== 'VolumeAttributesClass',
);
const ONLY_EXISTS =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";

function validateScopeRequirement(
  { scopeName = '', operator = '', values = [] }: ScopeRequirement,
  field: string,
  out: FieldError[],
): void {
  if (WITHOUT_VALUES.includes(scopeName) && operator !== 'Exists')
    out.push(invalidValue(`${field}.operator`, operator, ONLY_EXISTS));
  if (operator === 'In' || operator === 'NotIn') {
    if (values.length === 0)
      out.push(
        requiredValue(
          `${field}.values`,
          "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
        ),
      );
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length > 0)
      out.push(
        invalidValue(
          `${field}.values`,
          values,
          "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
        ),
      );
  } else out.push(invalidValue(`${field}.operator`, operator, 'not a valid selector operator'));
}

function validateHard(hard: ResourceList, out: FieldError[]): void {
  for (const name in hard) {
    const field = `spec.hard[${name}]`;
    validateResourceName(name, field, out);
    if (!name.includes('/') && !isStandardQuota(name))
      out.push(invalidValue(field, name, 'must be a standard resource for quota'));
    validateQuantity(name, hard[name] as string, field, out);
  }
}

function validateQuotaSpec({ spec = {} }: ResourceQuota, out: FieldError[]): void {
  const { hard = {}, scopes = [], scopeSelector } = spec;
  validateHard(hard, out);
  for (const scope of scopes) {
    if (SCOPES[scope] === undefined) out.push(invalidValue('spec.scopes', scopes, 'unsupported scope'));
    for (const _ of unfitting(scope, hard))
      out.push(invalidValue('spec.scopes', scopes, 'unsupported scope applied to resource'));
  }
  validateExclusive(scopes, scopes, out, 'spec.scopes');
  const field = 'spec.scopeSelector.matchExpressions';
  const requirements = scopeSelector?.matchExpressions ?? [];
  for (const requirement of requirements) {
    const { scopeName = '' } = requirement;
    if (SCOPES[scopeName] === undefined)
      out.push(invalidValue(`${field}.scopeName`, scopeName, 'unsupported scope'));
    for (const _ of unfitting(scopeName, hard))
      out.push(invalidValue(field, shownSelector(requirements), 'unsupported scope applied to resource'));
    validateScopeRequirement(requirement, field, out);
  }
  const named = requirements.map(({ scopeName = '' }) => scopeName);
  validateExclusive(named, spec.scopes ?? null, out, field);
}

/** As Go prints its own struct. */
const shownSelector = (requirements: readonly ScopeRequirement[]) => ({
  MatchExpressions: requirements.map(({ scopeName = '', operator = '', values }) => ({
    ScopeName: scopeName,
    Operator: operator,
    Values: values ?? null,
  })),
});

export function validateResourceQuota(quota: ResourceQuota, out: FieldError[]): void {
  validateObjectMeta(quota.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateQuotaSpec(quota, out);
}

export function validateResourceQuotaUpdate(
  next: ResourceQuota,
  old: ResourceQuota,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateQuotaSpec(next, out);
  const sorted = (quota: ResourceQuota) => [...new Set(quota.spec?.scopes)].sort().join();
  if (sorted(next) !== sorted(old)) out.push(immutableValue('spec.scopes', next.spec?.scopes ?? null));
}

interface PodDisruptionBudget extends KubeObject {
  readonly spec?: {
    readonly minAvailable?: IntOrString;
    readonly maxUnavailable?: IntOrString;
    readonly selector?: LabelSelector;
    readonly unhealthyPodEvictionPolicy?: string;
  };
}

/** Both are checked anew as if they had just been made. */
export const validateLimitRangeUpdate = (next: LimitRange, _old: LimitRange, out: FieldError[]): void =>
  validateLimitRange(next, out);
export const validateDisruptionBudgetUpdate = (
  next: PodDisruptionBudget,
  _old: PodDisruptionBudget,
  out: FieldError[],
): void => validateDisruptionBudget(next, out);

/** The budget's own name is nobody's business upstream. */
export function validateDisruptionBudget({ spec = {} }: PodDisruptionBudget, out: FieldError[]): void {
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    const shown = {
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    out.push(invalidValue('spec', shown, 'minAvailable and maxUnavailable cannot be both set'));
  }
  validatePodShare(minAvailable, 'spec.minAvailable', out);
  validatePodShare(maxUnavailable, 'spec.maxUnavailable', out);
  validateLabelSelector(selector, 'spec.selector', out);
  validateOneOf(policy, ['AlwaysAllow', 'IfHealthyBudget'], 'spec.unhealthyPodEvictionPolicy', out);
}
