/** Models pkg/apis/batch/validation: Jobs and CronJobs. */
import {
  duplicateValue,
  type FieldError,
  immutableValue,
  invalidValue,
  invalidWhole,
  requiredValue,
  selectorMismatch,
  tooLongValue,
  tooManyValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { compileLabelSelector, matchesLabels } from '../../notation/labels.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import type { CronJob, Job, JobSpec, PodFailurePolicyRule, SuccessPolicyRule } from '../../types/batch.ts';
import { jsonEqual } from '../../json/value.ts';
import { scheduleErrors, timeZoneErrors } from './schedule.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validatePodTemplate } from './pod.ts';
import {
  sortedMap,
  validateName,
  validateNonNegative,
  validateOneOf,
  validatePrefixedPath,
  validateUnchanged,
} from './primitives.ts';

const COUNTS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;
const INDEXES_MAX = 100_000;
const INDEXES_MAX_AT_MANY = 10_000;

function validateManyCompletions(spec: JobSpec, field: string, out: FieldError[]): void {
  if ((spec.completions ?? 0) <= INDEXES_MAX || spec.backoffLimitPerIndex === undefined) return;
  if (spec.maxFailedIndexes === undefined)
    out.push(
      requiredValue(
        `${field}.maxFailedIndexes`,
        `must be specified when completions is above ${INDEXES_MAX}`,
      ),
    );
  for (const key of ['parallelism', 'maxFailedIndexes'] as const)
    if ((spec[key] ?? 0) > INDEXES_MAX_AT_MANY)
      out.push(
        invalidValue(
          `${field}.${key}`,
          spec[key],
          `must be less than or equal to ${INDEXES_MAX_AT_MANY} when completions are above ${INDEXES_MAX} and used with backoff limit per index`,
        ),
      );
}

function validateIndexed(spec: JobSpec, field: string, out: FieldError[]): void {
  const { completions, parallelism = 0, maxFailedIndexes = 0 } = spec;
  const most = `must be less than or equal to ${INDEXES_MAX}`;
  if (completions === undefined)
    out.push(requiredValue(`${field}.completions`, 'when completion mode is Indexed'));
  if (parallelism > INDEXES_MAX)
    out.push(invalidValue(`${field}.parallelism`, parallelism, `${most} when completion mode is Indexed`));
  if (completions !== undefined && maxFailedIndexes > completions)
    out.push(
      invalidValue(
        `${field}.maxFailedIndexes`,
        maxFailedIndexes,
        'must be less than or equal to completions',
      ),
    );
  if (maxFailedIndexes > INDEXES_MAX)
    out.push(invalidValue(`${field}.maxFailedIndexes`, maxFailedIndexes, most));
  validateManyCompletions(spec, field, out);
}

function validateCompletionMode(spec: JobSpec, field: string, out: FieldError[]): void {
  const { completionMode } = spec;
  validateOneOf(completionMode, ['NonIndexed', 'Indexed'], `${field}.completionMode`, out);
  if (completionMode === 'Indexed') validateIndexed(spec, field, out);
  if (completionMode === undefined || completionMode === 'NonIndexed')
    for (const key of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
      if (spec[key] !== undefined)
        out.push(invalidValue(`${field}.${key}`, spec[key], 'requires indexed completion mode'));
}

const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const STATUSES = ['False', 'True', 'Unknown'];
const OPERATORS = ['In', 'NotIn'];
const listed = (words: readonly string[]) => `valid values: [${words.map((word) => `"${word}"`).join(' ')}]`;

/** A word that must be there, and be one of the few. */
function validateWord(value: string, words: readonly string[], field: string, out: FieldError[]): void {
  if (value === '') out.push(requiredValue(field, listed(words)));
  else validateOneOf(value, words, field, out);
}

function validateExitCodes(
  codes: NonNullable<PodFailurePolicyRule['onExitCodes']>,
  names: readonly string[],
  field: string,
  out: FieldError[],
): void {
  const values = codes.values ?? [];
  validateWord(codes.operator ?? '', OPERATORS, `${field}.operator`, out);
  if (codes.containerName !== undefined && !names.includes(codes.containerName))
    out.push(
      invalidValue(
        `${field}.containerName`,
        codes.containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    );
  if (values.length === 0)
    out.push(invalidValue(`${field}.values`, codes.values ?? null, 'at least one value is required'));
  else if (values.length > 255) out.push(tooManyValue(`${field}.values`, values.length, 255));
  values.forEach((value, i) => {
    const at = `${field}.values[${i}]`;
    if (codes.operator === 'In' && value === 0)
      out.push(invalidValue(at, value, 'must not be 0 for the In operator'));
    if (values.indexOf(value) < i) out.push(duplicateValue(at, value));
  });
  if (values.some((value, i) => i > 0 && (values[i - 1] as number) > value))
    out.push(invalidValue(`${field}.values`, values, 'must be ordered'));
}

function validateFailureRule(
  rule: PodFailurePolicyRule,
  spec: JobSpec,
  names: readonly string[],
  field: string,
  out: FieldError[],
): void {
  const { onExitCodes, onPodConditions = [] } = rule;
  if (rule.action === 'FailIndex' && spec.backoffLimitPerIndex === undefined)
    out.push(invalidValue(`${field}.action`, rule.action, 'requires the backoffLimitPerIndex to be set'));
  else validateWord(rule.action ?? '', ACTIONS, `${field}.action`, out);
  if (onExitCodes) validateExitCodes(onExitCodes, names, `${field}.onExitCodes`, out);
  if (onPodConditions.length > 20)
    out.push(tooManyValue(`${field}.onPodConditions`, onPodConditions.length, 20));
  onPodConditions.forEach(({ type, status = '' }, i) => {
    const at = `${field}.onPodConditions[${i}]`;
    validateName(type ?? '', `${at}.type`, qualifiedNameErrors, out);
    validateWord(status, STATUSES, `${at}.status`, out);
  });
  const both = 'OnExitCodes and OnPodConditions is';
  if (onExitCodes && onPodConditions.length > 0)
    out.push(invalidWhole(field, `specifying both ${both} not supported`));
  if (!onExitCodes && onPodConditions.length === 0)
    out.push(invalidWhole(field, `specifying one of ${both} required`));
}

function validateFailurePolicy(spec: JobSpec, field: string, out: FieldError[]): void {
  const rules = spec.podFailurePolicy?.rules ?? [];
  const pod = spec.template.spec;
  const names = [...(pod.containers ?? []), ...(pod.initContainers ?? [])].map(({ name }) => name);
  if (rules.length > 20) out.push(tooManyValue(`${field}.rules`, rules.length, 20));
  rules.forEach((rule, i) => validateFailureRule(rule, spec, names, `${field}.rules[${i}]`, out));
}

/** How many indexes `0,2-4` names, or what is wrong with it. Models validateIndexesFormat. */
function countIndexes(text: string, completions: number): number | string {
  let total = 0;
  let last = -1;
  for (const interval of text === '' ? [] : text.split(',')) {
    const limits = interval.split('-');
    if (limits.length > 2)
      return `the fragment "${interval}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const limit of limits) {
      if (!/^[+-]?\d+$/.test(limit)) return `cannot convert string to integer for index: "${limit}"`;
      if (Number(limit) >= completions) return `too large index: "${limit}"`;
    }
    const from = Number(limits[0]);
    const to = Number(limits[1] ?? from);
    if (limits.length > 1 && from >= to) return `non-increasing order, previous: ${from}, current: ${to}`;
    if (last >= from) return `non-increasing order, previous: ${last}, current: ${from}`;
    total += to - from + 1;
    last = to;
  }
  return total;
}

function validateSuccessRule(
  rule: SuccessPolicyRule,
  completions: number,
  field: string,
  out: FieldError[],
): void {
  const { succeededCount: count, succeededIndexes: indexes } = rule;
  if (count === undefined && indexes === undefined)
    out.push(requiredValue(field, 'at least one of succeededCount or succeededIndexes must be specified'));
  const named = countIndexes(indexes ?? '', completions);
  if ((indexes?.length ?? 0) > 65_536) out.push(tooLongValue(`${field}.succeededIndexes`, 65_536));
  if (typeof named === 'string')
    out.push(invalidValue(`${field}.succeededIndexes`, indexes, `error parsing succeededIndexes: ${named}`));
  if (count === undefined) return;
  const at = `${field}.succeededCount`;
  const most = (limit: number, what: string) =>
    out.push(invalidValue(at, count, `must be less than or equal to ${limit} (the number of ${what})`));
  validateNonNegative(count, at, out);
  if (count > completions) most(completions, 'specified completions');
  const total = typeof named === 'number' ? named : 0;
  if (indexes !== undefined && count > total) most(total, 'indexes in the specified succeededIndexes field');
}

function validateSuccessPolicy(spec: JobSpec, field: string, out: FieldError[]): void {
  if (spec.successPolicy === undefined) return;
  const rules = spec.successPolicy.rules ?? [];
  if (spec.completionMode !== 'Indexed') {
    const shown = {
      Rules: rules.map((r) => ({
        SucceededIndexes: r.succeededIndexes ?? null,
        SucceededCount: r.succeededCount ?? null,
      })),
    };
    return void out.push(invalidValue(field, shown, 'requires indexed completion mode'));
  }
  if (rules.length === 0)
    out.push(
      requiredValue(
        `${field}.rules`,
        'at least one rules must be specified when the successPolicy is specified',
      ),
    );
  if (rules.length > 20) out.push(tooManyValue(`${field}.rules`, rules.length, 20));
  rules.forEach((rule, i) => validateSuccessRule(rule, spec.completions ?? 0, `${field}.rules[${i}]`, out));
}

/** Containers of a Job end: they are not started again whatever happens. */
function validateRestartPolicy(
  { template, podFailurePolicy }: JobSpec,
  field: string,
  out: FieldError[],
): void {
  const policy = template.spec.restartPolicy ?? '';
  if (policy === 'Always' || policy === '')
    out.push(requiredValue(field, 'valid values: "OnFailure", "Never"'));
  else if (policy !== 'OnFailure' && policy !== 'Never')
    out.push(unsupportedValue(field, policy, ['OnFailure', 'Never']));
  else if (podFailurePolicy && policy !== 'Never')
    out.push(invalidValue(field, policy, 'only "Never" is supported when podFailurePolicy is specified'));
}

/** What a Job and the template of a CronJob share. */
function validateJobSpec(spec: JobSpec, field: string, out: FieldError[]): void {
  for (const key of COUNTS) validateNonNegative(spec[key], `${field}.${key}`, out);
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined)
    out.push(requiredValue(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  if (spec.managedBy !== undefined) {
    validatePrefixedPath(spec.managedBy, `${field}.managedBy`, out);
    if (spec.managedBy.length > 63) out.push(tooLongValue(`${field}.managedBy`, 63));
  }
  validateCompletionMode(spec, field, out);
  if (spec.podFailurePolicy) validateFailurePolicy(spec, `${field}.podFailurePolicy`, out);
  validateSuccessPolicy(spec, `${field}.successPolicy`, out);
  const replacement = spec.podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  validateOneOf(spec.podReplacementPolicy, replacement, `${field}.podReplacementPolicy`, out);
  validatePodTemplate(spec.template, `${field}.template`, out);
  validateRestartPolicy(spec, `${field}.template.spec.restartPolicy`, out);
}

function validateSelectedSpec(spec: JobSpec, out: FieldError[]): void {
  validateJobSpec(spec, 'spec', out);
  if (!spec.selector) out.push(requiredValue('spec.selector'));
  else validateLabelSelector(spec.selector, 'spec.selector', out);
  const selector = compileLabelSelector(spec.selector);
  const labels = spec.template.metadata?.labels;
  if (typeof selector !== 'string' && !matchesLabels(selector, labels ?? {}))
    out.push(selectorMismatch(sortedMap(labels)));
}

const OWN_LABELS = [
  ['controller-uid', 'uid'],
  ['job-name', 'name'],
  ['batch.kubernetes.io/controller-uid', 'uid'],
  ['batch.kubernetes.io/job-name', 'name'],
] as const;

/** A selector that the server made must select the Job's own Pods, and the template carry its labels. */
function validateGenerated(job: Job, required: number, out: FieldError[]): void {
  if (job.spec.manualSelector === true || !job.spec.selector) return;
  const expected: Record<string, string> = {};
  if (!job.metadata.uid) out.push(requiredValue('metadata.uid'));
  OWN_LABELS.slice(0, required).forEach(([label, from]) => {
    const value = job.metadata[from] ?? '';
    const labels = job.spec.template.metadata?.labels;
    const field = `spec.template.metadata.labels[${label}]`;
    expected[label] = value;
    if (labels?.[label] === undefined) out.push(requiredValue(field, `must be '${value}'`));
    else if (labels[label] !== value) out.push(invalidValue(field, sortedMap(labels), `must be '${value}'`));
  });
  const selector = compileLabelSelector(job.spec.selector);
  if (typeof selector !== 'string' && !matchesLabels(selector, expected))
    out.push(
      invalidValue(
        'spec.selector',
        { ...job.spec.selector, matchLabels: sortedMap(job.spec.selector?.matchLabels) },
        '`selector` not auto-generated',
      ),
    );
}

function validateWhole(job: Job, required: number, out: FieldError[]): void {
  validateObjectMeta(job.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateGenerated(job, required, out);
  validateSelectedSpec(job.spec, out);
  const { completions = 0, completionMode } = job.spec;
  if (completionMode !== 'Indexed' || completions < 1) return;
  const { name = '' } = job.metadata;
  const hostname = `${name}-${completions - 1}`;
  if (dns1123LabelErrors(hostname).length > 0)
    out.push(
      invalidValue('metadata.name', name, `will not able to create pod with invalid DNS label: ${hostname}`),
    );
}

export function validateJob(job: Job, out: FieldError[]): void {
  validateWhole(job, OWN_LABELS.length, out);
}

const FIXED = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

function validateCompletionsUpdate(next: JobSpec, old: JobSpec, out: FieldError[]): void {
  if (next.completionMode !== 'Indexed')
    validateUnchanged(next.completions, old.completions, 'spec.completions', out);
  else if (
    next.completions !== undefined &&
    next.completions !== old.completions &&
    next.completions !== next.parallelism
  )
    out.push(
      invalidValue(
        'spec.completions',
        next.completions,
        'can only be modified in tandem with spec.parallelism',
      ),
    );
}

/** While a Job rests, where its Pods may run and what they ask for may still change. */
function withAllowedChanges(old: Job, next: Job): JobSpec['template'] {
  const { template } = old.spec;
  const resting = old.spec.suspend === true && (old.status?.active ?? 0) === 0;
  const suspended = old.status?.conditions?.some((c) => c.type === 'Suspended' && c.status === 'True');
  if (!resting || (old.status?.startTime && !suspended)) return template;
  const { spec, metadata } = next.spec.template;
  const swap = (key: 'containers' | 'initContainers') =>
    template.spec[key]?.map((c, i) =>
      spec[key]?.[i]?.name === c.name ? { ...c, resources: spec[key]?.[i]?.resources } : c,
    );
  const affinity = { ...template.spec.affinity, nodeAffinity: spec.affinity?.nodeAffinity };
  return {
    metadata: { ...template.metadata, labels: metadata?.labels, annotations: metadata?.annotations },
    spec: {
      ...template.spec,
      affinity: Object.values(affinity).some(Boolean) ? affinity : spec.affinity,
      nodeSelector: spec.nodeSelector,
      tolerations: spec.tolerations,
      schedulingGates: spec.schedulingGates,
      containers: swap('containers') ?? [],
      initContainers: swap('initContainers'),
    },
  } as JobSpec['template'];
}

export function validateJobUpdate(next: Job, old: Job, out: FieldError[]): void {
  const labels = old.spec.template.metadata?.labels;
  const hadAll = OWN_LABELS.slice(2).every(([label]) => labels?.[label] !== undefined);
  validateWhole(next, hadAll ? 4 : 2, out);
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateSelectedSpec(next.spec, out);
  validateCompletionsUpdate(next.spec, old.spec, out);
  validateUnchanged(next.spec.selector, old.spec.selector, 'spec.selector', out);
  if (!jsonEqual(next.spec.template, withAllowedChanges(old, next)))
    out.push(immutableValue('spec.template', next.spec.template));
  for (const key of FIXED) validateUnchanged(next.spec[key], old.spec[key], `spec.${key}`, out);
}

function validateCronJobSpec(next: CronJob, old: CronJob | undefined, out: FieldError[]): void {
  const { spec } = next;
  const { jobTemplate, timeZone } = spec;
  if (!spec.schedule) out.push(requiredValue('spec.schedule'));
  else
    for (const error of scheduleErrors(spec.schedule, timeZone, old?.spec.schedule.includes('TZ') === true))
      out.push(invalidValue('spec.schedule', spec.schedule, error));
  validateNonNegative(spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds', out);
  if (timeZone !== undefined && timeZone !== old?.spec.timeZone)
    for (const error of timeZoneErrors(timeZone)) out.push(invalidValue('spec.timeZone', timeZone, error));
  validateOneOf(spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace'], 'spec.concurrencyPolicy', out);
  const at = 'spec.jobTemplate.spec';
  validateJobSpec(jobTemplate.spec, at, out);
  if (jobTemplate.spec.selector)
    out.push(invalidValue(`${at}.selector`, jobTemplate.spec.selector, '`selector` will be auto-generated'));
  if (jobTemplate.spec.manualSelector === true)
    out.push(unsupportedValue(`${at}.manualSelector`, true, ['nil', 'false']));
  for (const key of ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit'] as const)
    validateNonNegative(spec[key], `spec.${key}`, out);
}

/** A Job's name is that of its CronJob, a dash and ten digits. */
const CRON_JOB_NAME_MAX = 52;

export function validateCronJob(object: CronJob, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateCronJobSpec(object, undefined, out);
  const { name = '' } = object.metadata;
  if (name.length > CRON_JOB_NAME_MAX)
    out.push(invalidValue('metadata.name', name, `must be no more than ${CRON_JOB_NAME_MAX} characters`));
}

export function validateCronJobUpdate(next: CronJob, old: CronJob, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateCronJobSpec(next, old, out);
}
