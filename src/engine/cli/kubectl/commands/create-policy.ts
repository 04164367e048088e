/** Models kubectl pkg/cmd/create: namespace, quota, poddisruptionbudget, priorityclass. */
import { lookupTable } from '../../../../base/lookup.ts';
import { createNamespace } from '../generators.ts';
import { parseSelector } from '../../../../kube/notation/labels.ts';
import type { LabelSelector } from '../../../../kube/json/value.ts';
import { isOn, valueOfFlag, type CommandLine } from '../command-line.ts';
import type { Shell } from '../types.ts';
import type { Creation } from './creation.ts';
import { readResourceList } from './resource-list.ts';

/** kubectl create namespace. */
export function namespace(_line: CommandLine, _shell: Shell, name: string): Creation {
  return { object: createNamespace(name), failing: '' };
}

/** kubectl create quota. */
export function quota(line: CommandLine, _: Shell, name: string): Creation | string {
  const hard = readResourceList(valueOfFlag(line, 'hard'));
  if (typeof hard === 'string') return hard;
  const scopes = valueOfFlag(line, 'scopes') === '' ? [] : valueOfFlag(line, 'scopes').split(',');
  if (scopes.includes('')) return 'invalid resource quota scope ""';
  const spec = {
    ...(Object.keys(hard).length > 0 ? { hard } : {}),
    ...(scopes.length > 0 ? { scopes } : {}),
  };
  return {
    object: { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name }, spec, status: {} },
    failing: 'failed to create quota: ',
  };
}

const OPERATORS: Readonly<Record<string, string>> = lookupTable({
  in: 'In',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
});

/** The selector as an object. Models metav1.ParseToLabelSelector. */
function selectorObject(text: string): LabelSelector | string {
  const selector = parseSelector(text);
  if (typeof selector === 'string') return `couldn't parse the selector string "${text}": ${selector}`;
  const matchLabels: Record<string, string> = {};
  const matchExpressions: { key: string; operator: string; values: readonly string[] }[] = [];
  for (const { key, operator, values } of selector.requirements) {
    const name = OPERATORS[operator];
    if (operator === '=' || operator === '==') matchLabels[key] = values[0] ?? '';
    else if (name === undefined) return `${JSON.stringify(operator)} isn't supported in label selectors`;
    else matchExpressions.push({ key, operator: name, values });
  }
  return {
    ...(Object.keys(matchLabels).length > 0 ? { matchLabels } : {}),
    ...(matchExpressions.length > 0 ? { matchExpressions } : {}),
  };
}

function budgetError(selector: string, min: string, max: string): string | undefined {
  if (selector === '') return 'a selector must be specified';
  if (min === '' && max === '') return 'one of min-available or max-unavailable must be specified';
  if (min !== '' && max !== '') return 'min-available and max-unavailable cannot be both specified';
  return /^\d+%?$/.test(min + max)
    ? undefined
    : `invalid format specified for ${min === '' ? 'max-unavailable' : 'min-available'}`;
}

/** kubectl create poddisruptionbudget. */
export function disruptionBudget(line: CommandLine, _: Shell, name: string): Creation | string {
  const [text, min, max] = ['selector', 'min-available', 'max-unavailable'].map((flag) =>
    valueOfFlag(line, flag),
  ) as [string, string, string];
  const wrong = budgetError(text, min, max);
  if (wrong !== undefined) return wrong;
  const selector = selectorObject(text);
  if (typeof selector === 'string') return selector;
  const amount = (value: string) => (value.endsWith('%') ? value : Number(value));
  const spec = {
    ...(min === '' ? { maxUnavailable: amount(max) } : { minAvailable: amount(min) }),
    selector,
  };
  const status = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
  return {
    object: { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name }, spec, status },
    failing: 'failed to create poddisruptionbudgets: ',
  };
}

/** kubectl create priorityclass. */
export function priorityClass(line: CommandLine, _: Shell, name: string): Creation {
  const description = valueOfFlag(line, 'description');
  return {
    object: {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value: Number(valueOfFlag(line, 'value') || '0'),
      preemptionPolicy: valueOfFlag(line, 'preemption-policy') || 'PreemptLowerPriority',
      ...(description === '' ? {} : { description }),
      ...(isOn(line, 'global-default') ? { globalDefault: true } : {}),
    },
    failing: 'failed to create priorityclass: ',
  };
}
