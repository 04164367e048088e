/** Suggests checks by comparing the broken cluster with the repaired one. */
import { isObject, jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { TextParams } from '../../../base/template.ts';
import type { Translate } from '../../kit/i18n.ts';
import { declaredFields } from './object-command.ts';
import type { RecordedStep } from './recorded-steps.ts';

export type Objects = ReadonlyMap<string, KubeObject>;

export interface SuggestedCheck {
  /** The same for the same suggestion, so that the teacher's choice survives further actions. */
  readonly key: string;
  readonly label: string;
  /** The check as it is written in `lab.yaml`, without `guard`. */
  readonly plan: Readonly<Record<string, unknown>>;
  readonly isRecommended: boolean;
}

type Kind =
  'ready' | 'recovers' | 'endpoints' | 'bound' | 'probe' | 'unchanged' | 'exists' | 'gone' | 'field';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet'];
const PROTECTIONS = ['NetworkPolicy', 'ResourceQuota', 'LimitRange', 'PodDisruptionBudget'];
const BOOKKEEPING =
  /^(events|leases|endpoints|csinodes)[./]|\/kube-root-ca\.crt$|^serviceaccounts\/.*\/default$/;
const FIELDS_PER_OBJECT = 4;

const fieldOf = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((inner, name) => (inner as Record<string, unknown> | undefined)?.[name], value);

/** The JSONPaths of the values that are new or different, with those values. */
function changedFields(before: unknown, after: unknown, path = ''): readonly (readonly [string, unknown])[] {
  if (jsonEqual(before, after) || /^metadata\.annotations|(?:restartedAt|timeAdded)$/.test(path)) return [];
  if (Array.isArray(after))
    return after.flatMap((item, i) => changedFields(fieldOf(before, String(i)), item, `${path}[${i}]`));
  if (!isObject(after)) return after === null ? [] : [[path, after]];
  return Object.entries(after).flatMap(([name, value]) =>
    changedFields(fieldOf(before, name), value, `${path}${path && '.'}${name.replaceAll('.', '\\.')}`),
  );
}

function endpointCount({ metadata }: KubeObject, objects: Objects): number {
  return [...objects]
    .filter(([key]) => key.startsWith(`endpointslices.discovery.k8s.io/${metadata.namespace}/`))
    .filter(([, slice]) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap(([, slice]) => (fieldOf(slice, 'endpoints') ?? []) as readonly unknown[])
    .filter((endpoint) => fieldOf(endpoint, 'conditions', 'ready') === true).length;
}

type Suggest = (kind: Kind, expect: object, more?: { experiment?: string; params?: TextParams }) => void;

function suggestForWorkload(object: KubeObject, suggest: Suggest): void {
  const replicas = fieldOf(object, 'spec', 'replicas');
  const ready = {
    ready: true,
    ...(typeof replicas === 'number' && { has: { 'spec.replicas': `>= ${replicas}` } }),
  };
  suggest('ready', ready);
  const labels = Object.entries(fieldOf(object, 'spec', 'selector', 'matchLabels') ?? {});
  const selector = labels.map((label) => label.join('=')).join(',');
  if (selector !== '')
    suggest('recovers', ready, {
      experiment: `kubectl delete pods -n ${object.metadata.namespace} -l ${selector}`,
    });
  const containers = fieldOf(object, 'spec', 'template', 'spec', 'containers') as readonly object[];
  for (const probe of ['readinessProbe', 'livenessProbe'])
    if (containers.some((container) => probe in container))
      suggest(
        'probe',
        { has: { [`spec.template.spec.containers[*].${probe}`]: '*' } },
        { params: { probe } },
      );
}

function suggestOutcomes(object: KubeObject, objects: Objects, suggest: Suggest): void {
  if (WORKLOADS.includes(object.kind)) suggestForWorkload(object, suggest);
  else if (['Pod', 'Node', 'Job'].includes(object.kind)) suggest('ready', { ready: true });
  else if (object.kind === 'PersistentVolumeClaim') suggest('bound', { has: { 'status.phase': 'Bound' } });
  else if (object.kind === 'Service') {
    const n = endpointCount(object, objects);
    if (n > 0) suggest('endpoints', { endpoints: `>= ${n}` }, { params: { n } });
  }
}

function suggestChanges(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  suggest: Suggest,
): void {
  if (after === undefined) return suggest('gone', { count: 0, terminating: true });
  if (before === undefined) return suggest('exists', {});
  if (PROTECTIONS.includes(after.kind))
    if (jsonEqual(before.spec, after.spec)) suggest('unchanged', { unchanged: ['spec'] });
    else suggest('exists', {});
  if (after.kind === 'Secret') return;
  const fields = changedFields(declaredFields(before), declaredFields(after));
  for (const [path, value] of fields.slice(0, FIELDS_PER_OBJECT))
    suggest('field', { has: { [path]: value } }, { params: { path, value: String(value).slice(0, 60) } });
}

/** The objects that came with the cluster matter only if the repair changed them, or their status. */
function isOfInterest(initial?: KubeObject, before?: KubeObject, after?: KubeObject): boolean {
  if (initial === undefined || before === undefined || after === undefined) return true;
  const healthOf = (object: KubeObject) => [
    declaredFields(object),
    fieldOf(object, 'status', 'readyReplicas'),
    fieldOf(object, 'status', 'numberReady'),
  ];
  return !jsonEqual(healthOf(before), healthOf(after));
}

export interface ClusterStates {
  readonly initial: Objects;
  readonly broken: Objects;
  readonly repaired: Objects;
}

/** Suggestions are not yet evaluated: some will fail in the repaired cluster too. */
export function suggestChecks(
  { initial, broken, repaired }: ClusterStates,
  t: Translate,
): readonly SuggestedCheck[] {
  const checks: SuggestedCheck[] = [];
  for (const key of new Set([...repaired.keys(), ...broken.keys()])) {
    const [before, after] = [broken.get(key), repaired.get(key)];
    const { kind: objectKind, metadata } = (after ?? before) as KubeObject;
    if (BOOKKEEPING.test(key) || metadata.ownerReferences?.length) continue;
    if (!isOfInterest(initial.get(key), before, after)) continue;
    const suggest: Suggest = (kind, expect, { experiment, params } = {}) =>
      checks.push({
        key: [kind, key, params?.['path'] ?? params?.['probe'] ?? ''].join(' '),
        label: t(`lab-maker.check.${kind}`, { kind: objectKind, name: metadata.name ?? '', ...params }),
        plan: {
          ...(experiment && { experiment: [experiment], within: '2m' }),
          expect: { object: key, ...expect },
        },
        // A field gives the answer away, and allows only one solution.
        isRecommended: kind !== 'field',
      });
    if (after !== undefined) suggestOutcomes(after, repaired, suggest);
    suggestChanges(before, after, suggest);
  }
  return checks;
}

/** A check that runs one of the teacher's commands. */
export function commandCheck(line: string, prints: string, t: Translate): SuggestedCheck {
  return {
    key: `command ${line} ${prints}`,
    label: t(prints === '' ? 'lab-maker.check.succeeds' : 'lab-maker.check.prints', { line, prints }),
    plan: { expect: { run: line, ...(prints !== '' && { prints }) } },
    isRecommended: true,
  };
}

/** The connectivity tests with which the teacher confirmed the repair, without repeats. */
export function confirmingLines(steps: readonly RecordedStep[], repairUs: number): readonly string[] {
  const confirming = steps.filter(
    ({ atUs, label, isChange, hasFailed }) =>
      atUs > repairUs && !isChange && !hasFailed && /\b(curl|wget|nslookup)\s/.test(label),
  );
  return [...new Set(confirming.map(({ label }) => label))];
}
