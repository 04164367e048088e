/** Turns a stored Pod or Job back into a manifest, without what the API server added. */
import { isObject, jsonEqual, type KubeObject, type ObjectMeta } from '../../kube/json/value.ts';
import { mergePatch } from '../../kube/patch/merge-patch.ts';
import type { PodAffinityTerm, PodSpec } from '../../kube/types/pod.ts';
import { DEFAULT_SCHEDULER } from '../../protocol/scheduler-names.ts';
import { mapContainers } from '../draft.ts';
import { isConditionTaint } from '../nodes.ts';
import { templateOf } from '../owners.ts';
import { LAST_APPLIED, LIMIT_RANGER } from '../requests.ts';

export const unlessEmpty = <T extends object>(value: T | undefined): T | undefined =>
  Object.values(value ?? {}).some((one) => one !== undefined) ? value : undefined;

export const withoutKeys = <T extends object>(
  object: T | undefined,
  keys: readonly string[],
): T | undefined =>
  unlessEmpty(Object.fromEntries(Object.entries(object ?? {}).filter(([key]) => !keys.includes(key))) as T);

function unmerged(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unmerged);
  if (!isObject(value)) return value;
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = value as Partial<PodAffinityTerm>;
  if (!labelSelector)
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, unmerged(one)]));
  const keys = [...matchLabelKeys, ...mismatchLabelKeys];
  const matchExpressions = unlessEmpty(
    labelSelector.matchExpressions?.filter(({ key }) => !keys.includes(key)),
  );
  return { ...value, labelSelector: { ...labelSelector, matchExpressions } };
}

/** Takes the requirements that `matchLabelKeys` added out of the selectors again. */
export function withoutLabelKeyRequirements(spec: PodSpec): PodSpec {
  const { affinity, topologySpreadConstraints } = spec;
  return { ...spec, ...(unmerged({ affinity, topologySpreadConstraints }) as object) };
}

const DEFAULTS = Object.entries({
  dnsPolicy: 'ClusterFirst',
  enableServiceLinks: true,
  resources: {},
  schedulerName: DEFAULT_SCHEDULER,
  securityContext: {},
  serviceAccount: 'default',
  serviceAccountName: 'default',
  terminationGracePeriodSeconds: 30,
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
});

function withoutDefaults<T extends Readonly<Record<string, unknown>>>(object: T): T {
  return withoutKeys(
    object,
    DEFAULTS.filter(([key, value]) => jsonEqual(object[key], value)).map(([key]) => key),
  ) as T;
}

const withoutToken = <T extends { readonly name: string }>(list: readonly T[] | undefined) =>
  unlessEmpty(list?.filter(({ name }) => !name.startsWith('kube-api-access-')));

function writtenSpec(spec: PodSpec): PodSpec {
  const tolerations = spec.tolerations?.filter(
    ({ key = '', effect = '', tolerationSeconds }) =>
      tolerationSeconds !== 300 || !isConditionTaint({ key, effect }),
  );
  const rest = withoutKeys(withoutLabelKeyRequirements(spec), [
    'priority',
    'preemptionPolicy',
    'overhead',
  ]) as PodSpec;
  return mapContainers(
    withoutDefaults({ ...rest, tolerations: unlessEmpty(tolerations), volumes: withoutToken(spec.volumes) }),
    (container) => withoutDefaults({ ...container, volumeMounts: withoutToken(container.volumeMounts) }),
  );
}

const JOB_LABELS = ['controller-uid', 'job-name'].flatMap((name) => [name, `batch.kubernetes.io/${name}`]);

const writtenMetadata = ({
  name,
  namespace,
  labels,
  annotations,
  ownerReferences,
}: ObjectMeta = {}): ObjectMeta => ({
  name,
  namespace,
  ownerReferences,
  labels: withoutKeys(labels, JOB_LABELS),
  annotations: withoutKeys(annotations, [LAST_APPLIED, LIMIT_RANGER]),
});

/** A Pod or a Job, with the given Pod spec. */
export function manifestOf(object: KubeObject, podSpec: PodSpec): KubeObject {
  const head = {
    apiVersion: object.apiVersion,
    kind: object.kind,
    metadata: writtenMetadata(object.metadata),
  };
  if (object.kind === 'Pod') return { ...head, spec: writtenSpec(podSpec) };
  const job = object['spec'] as { readonly manualSelector?: boolean };
  const metadata = templateOf(object)?.metadata;
  const template = {
    metadata: job.manualSelector ? metadata : unlessEmpty(writtenMetadata(metadata)),
    spec: writtenSpec(podSpec),
  };
  return { ...head, spec: { ...mergePatch(job, job.manualSelector ? {} : { selector: null }), template } };
}

/** Like `manifestOf`, but it removes only what the API server would reject, so that the difference is a short patch. */
export function recreatable(object: KubeObject, podSpec: PodSpec): KubeObject {
  if (object.kind === 'Pod') return { ...object, spec: withoutLabelKeyRequirements(podSpec) };
  const job = object['spec'] as { readonly manualSelector?: boolean };
  const edited = { ...object, spec: { ...job, template: { ...templateOf(object), spec: podSpec } } };
  const metadata = { labels: Object.fromEntries(JOB_LABELS.map((label) => [label, null])) };
  return job.manualSelector
    ? edited
    : mergePatch(edited, { metadata, spec: { selector: null, template: { metadata } } });
}
