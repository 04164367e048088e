/** Models pkg/apis/flowcontrol/validation. */
import {
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import type {
  FlowPathRule,
  FlowResourceRule,
  FlowRules,
  FlowSchema,
  FlowSubject,
  PriorityLevel,
} from '../../types/flowcontrol.ts';
import { validateObjectMeta } from './metadata.ts';
import { validateName } from './primitives.ts';

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch'];
const METHODS = ['ByNamespace', 'ByUser'];
const SUBJECTS = ['Group', 'ServiceAccount', 'User'];
const PRECEDENCE_MAX = 10_000;
const QUEUES_MAX = 10_000_000;

/** A list that must have something in it, and nothing beside a `*`. True when its members can be looked at. */
function validateWildcardList(
  words: readonly string[],
  field: string,
  what: string,
  missing: string,
  out: FieldError[],
): boolean {
  if (words.length === 0) out.push(requiredValue(field, missing));
  else if (!words.includes('*')) return true;
  else if (words.length > 1)
    out.push(invalidValue(field, words, `if '*' is present, must not specify other ${what}`));
  return false;
}

function validateVerbs(verbs: readonly string[], field: string, out: FieldError[]): void {
  const isPlain = validateWildcardList(verbs, field, 'verbs', 'verbs must contain at least one value', out);
  if (isPlain && verbs.some((verb) => !VERBS.includes(verb))) out.push(unsupportedValue(field, verbs, VERBS));
}

function validateResourceRule(rule: FlowResourceRule, field: string, out: FieldError[]): void {
  const { verbs = [], apiGroups = [], resources = [], namespaces = [], clusterScope = false } = rule;
  const must = 'resource rules must supply at least one';
  validateVerbs(verbs, `${field}.verbs`, out);
  validateWildcardList(apiGroups, `${field}.apiGroups`, 'api groups', `${must} api group`, out);
  validateWildcardList(resources, `${field}.resources`, 'resources', `${must} resource`, out);
  if (namespaces.length === 0 && clusterScope) return;
  const missing = 'resource rules that are not cluster scoped must supply at least one namespace';
  if (!validateWildcardList(namespaces, `${field}.namespaces`, 'namespaces', missing, out)) return;
  namespaces.forEach((namespace, i) => {
    for (const problem of dns1123LabelErrors(namespace))
      out.push(
        invalidValue(
          `${field}.namespaces[${i}]`,
          namespace,
          `each member of this list must be '*' or a DNS-1123 label; ${problem}`,
        ),
      );
  });
}

function validatePathRule(
  { verbs = [], nonResourceURLs = [] }: FlowPathRule,
  field: string,
  out: FieldError[],
) {
  validateVerbs(verbs, `${field}.verbs`, out);
  const missing = 'nonResourceURLs must contain at least one value';
  validateWildcardList(nonResourceURLs, `${field}.nonResourceURLs`, 'non-resource URLs', missing, out);
}

/** A subject names exactly what its kind says. */
function validateSubject(subject: FlowSubject, field: string, out: FieldError[]): void {
  if (!SUBJECTS.includes(subject.kind)) {
    out.push(unsupportedValue(`${field}.kind`, subject.kind, SUBJECTS));
    return;
  }
  for (const kind of ['ServiceAccount', 'User', 'Group']) {
    const key = `${kind[0]?.toLowerCase()}${kind.slice(1)}` as 'serviceAccount' | 'user' | 'group';
    const named: { readonly name?: string; readonly namespace?: string } | undefined = subject[key];
    const at = `${field}.${key}`;
    if (kind !== subject.kind) {
      if (named) out.push(forbiddenValue(at, `${key} is forbidden when subject kind is not '${kind}'`));
    } else if (!named) out.push(requiredValue(at, `${key} is required when subject kind is '${kind}'`));
    else {
      if (!named.name) out.push(requiredValue(`${at}.name`));
      if (kind === 'ServiceAccount' && !named.namespace)
        out.push(requiredValue(`${at}.namespace`, 'must specify namespace for service account'));
    }
  }
}

function validateRules(rules: FlowRules, field: string, out: FieldError[]): void {
  const { subjects = [], resourceRules = [], nonResourceRules = [] } = rules;
  if (subjects.length === 0)
    out.push(requiredValue(`${field}.subjects`, 'subjects must contain at least one value'));
  subjects.forEach((subject, i) => validateSubject(subject, `${field}.subjects[${i}]`, out));
  if (resourceRules.length === 0 && nonResourceRules.length === 0)
    out.push(requiredValue(field, 'at least one of resourceRules and nonResourceRules has to be non-empty'));
  resourceRules.forEach((rule, i) => validateResourceRule(rule, `${field}.resourceRules[${i}]`, out));
  nonResourceRules.forEach((rule, i) => validatePathRule(rule, `${field}.nonResourceRules[${i}]`, out));
}

function validatePrecedence(value: number, name: string, out: FieldError[]): void {
  const field = 'spec.matchingPrecedence';
  if (value <= 0) out.push(invalidValue(field, value, 'must be a positive value'));
  if (value > PRECEDENCE_MAX)
    out.push(invalidValue(field, value, `must not be greater than ${PRECEDENCE_MAX}`));
  if (value === 1 && name !== 'exempt')
    out.push(invalidValue(field, value, "only the schema named 'exempt' may have matchingPrecedence 1"));
}

export function validateFlowSchema({ metadata, spec }: FlowSchema, out: FieldError[]): void {
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validatePrecedence(spec.matchingPrecedence ?? 0, metadata.name ?? '', out);
  const method = spec.distinguisherMethod?.type;
  if (spec.distinguisherMethod && !METHODS.includes(method ?? ''))
    out.push(unsupportedValue('spec.distinguisherMethod.type', { Type: method ?? '' }, METHODS));
  const level = spec.priorityLevelConfiguration?.name ?? '';
  const field = 'spec.priorityLevelConfiguration.name';
  if (level === '') out.push(requiredValue(field, 'must reference a priority level'));
  else validateName(level, field, dns1123SubdomainErrors, out);
  spec.rules?.forEach((rules, i) => validateRules(rules, `spec.rules[${i}]`, out));
}

type Limited = NonNullable<PriorityLevel['spec']['limited']>;

function validateQueuing(limited: Limited, out: FieldError[]): void {
  const field = 'spec.limited.limitResponse';
  const { type = '', queuing } = limited.limitResponse ?? {};
  if (type === 'Reject') {
    if (queuing)
      out.push(
        forbiddenValue(`${field}.queuing`, 'must be nil if limited.limitResponse.type is not Limited'),
      );
    return;
  }
  if (type !== 'Queue') {
    out.push(unsupportedValue(`${field}.type`, type, ['Queue', 'Reject']));
    return;
  }
  if (!queuing) {
    const missing = 'must not be empty if limited.limitResponse.type is Limited';
    out.push(requiredValue(`${field}.queuing`, missing));
    return;
  }
  const { queues = 0, handSize = 0, queueLengthLimit = 0 } = queuing;
  const wrong = (key: string, value: number, why: string) =>
    out.push(invalidValue(`${field}.queuing.${key}`, value, why));
  if (queueLengthLimit <= 0) wrong('queueLengthLimit', queueLengthLimit, 'must be positive');
  if (queues <= 0) wrong('queues', queues, 'must be positive');
  else if (queues > QUEUES_MAX) wrong('queues', queues, `must not be greater than ${QUEUES_MAX}`);
  if (handSize <= 0) wrong('handSize', handSize, 'must be positive');
  else if (handSize > queues) wrong('handSize', handSize, `should not be greater than queues (${queues})`);
}

function validateShares(shares: Limited, field: string, out: FieldError[]): void {
  const { nominalConcurrencyShares = 0, lendablePercent = 0, borrowingLimitPercent = 0 } = shares;
  if (nominalConcurrencyShares < 0)
    out.push(
      invalidValue(
        `${field}.nominalConcurrencyShares`,
        nominalConcurrencyShares,
        'must be a non-negative integer',
      ),
    );
  if (lendablePercent < 0 || lendablePercent > 100)
    out.push(
      invalidValue(`${field}.lendablePercent`, lendablePercent, 'must be between 0 and 100, inclusive'),
    );
  if (borrowingLimitPercent < 0)
    out.push(
      invalidValue(
        `${field}.borrowingLimitPercent`,
        borrowingLimitPercent,
        'if specified, must be a non-negative integer',
      ),
    );
}

export function validatePriorityLevel({ metadata, spec }: PriorityLevel, out: FieldError[]): void {
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  const { type = '', limited, exempt } = spec;
  if ((metadata.name === 'exempt') !== (type === 'Exempt'))
    out.push(invalidValue('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"));
  if (type === 'Exempt') {
    if (limited) out.push(forbiddenValue('spec.limited', 'must be nil if the type is not Limited'));
    if (exempt) validateShares(exempt, 'spec.exempt', out);
  } else if (type === 'Limited') {
    if (exempt) out.push(forbiddenValue('spec.exempt', 'must be nil if the type is Limited'));
    if (!limited) out.push(requiredValue('spec.limited', 'must not be empty when type is Limited'));
    else {
      validateShares(limited, 'spec.limited', out);
      validateQueuing(limited, out);
    }
  } else out.push(unsupportedValue('spec.type', type, ['Exempt', 'Limited']));
}
