/** Holds Pods, and what makes Pods, against the standard that their Namespace asks for. Models plugin/pkg/admission/security/podsecurity. */
import { lookupTable } from '../../../../../base/lookup.ts';
import type { PodLike } from '../../pod-security/check.ts';
import { compareLevels, securityPolicyOf, type Standard, standardText } from '../../pod-security/standard.ts';
import { violationsOf, violationsText } from '../../pod-security/violations.ts';
import { forbidden, invalid, type Status } from '../../../../../kube/api/status.ts';
import type { Container, Pod } from '../../../../../kube/types/pod.ts';
import { jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import { withCause } from '../../refusal-cause.ts';
import { type StageOutput, type Call, NO_STAGE_OUTPUT, type Stage, type StageWorld } from '../../types.ts';

/** Subresources through which nothing of a Pod's spec changes that a standard speaks of. */
const IGNORED: ReadonlySet<string> = new Set([
  'exec',
  'attach',
  'binding',
  'eviction',
  'log',
  'portforward',
  'proxy',
  'status',
]);

const inSpec = (object: KubeObject) => (object['spec'] as { readonly template?: PodLike }).template;

/** Where the kinds that make Pods keep what the Pods will be. */
const TEMPLATES: Readonly<Record<string, (object: KubeObject) => PodLike | undefined>> = lookupTable({
  ReplicationController: inSpec,
  PodTemplate: (object) => object['template'] as PodLike | undefined,
  ReplicaSet: inSpec,
  Deployment: inSpec,
  StatefulSet: inSpec,
  DaemonSet: inSpec,
  Job: inSpec,
  CronJob: (object) => inSpec((object['spec'] as { readonly jobTemplate: KubeObject }).jobTemplate),
});

export const podSecurity: Stage = (call, world) => {
  const { info, object } = call;
  if (object === undefined || info.resource === null || info.verb === 'delete') return NO_STAGE_OUTPUT;
  const { kind } = info.resource;
  if (kind === 'Pod') return IGNORED.has(info.subresource) ? NO_STAGE_OUTPUT : checkPod(call, world);
  if (info.subresource !== '') return NO_STAGE_OUTPUT;
  if (kind === 'Namespace') return checkNamespace(call, world);
  return TEMPLATES[kind] === undefined ? NO_STAGE_OUTPUT : checkTemplate(call, world);
};

const policyIn = (namespace: string, world: StageWorld) =>
  securityPolicyOf(world.cached('namespaces', namespace)?.metadata.labels);

function checkPod(call: Call, world: StageWorld): StageOutput | Status {
  const { enforce, warn } = policyIn(call.info.namespace, world).policy;
  if (enforce.level === 'privileged' && warn.level === 'privileged') return NO_STAGE_OUTPUT;
  const pod = call.object as Pod;
  const old = call.info.verb === 'create' ? undefined : (call.current?.object as Pod | undefined);
  if (old !== undefined && !isSignificantPodUpdate(pod, old)) return NO_STAGE_OUTPUT;
  const violations = violationsOf(enforce, pod);
  if (violations.length === 0) return warningOf(warn, pod);
  const status = forbidden(
    { group: '', plural: 'pods' },
    pod.metadata.name ?? '',
    `violates PodSecurity "${standardText(enforce)}": ${violationsText(violations)}`,
  );
  return withCause(status, { kind: 'podSecurity' });
}

/** A workload is never refused: its Pods will be. */
function checkTemplate(call: Call, world: StageWorld): StageOutput {
  const { warn } = policyIn(call.info.namespace, world).policy;
  if (warn.level === 'privileged') return NO_STAGE_OUTPUT;
  const object = call.object as KubeObject;
  const template = TEMPLATES[object.kind]?.(object);
  return template === undefined ? NO_STAGE_OUTPUT : warningOf(warn, template);
}

function warningOf(standard: Standard, pod: PodLike): StageOutput {
  const violations = violationsOf(standard, pod);
  if (violations.length === 0) return NO_STAGE_OUTPUT;
  return {
    warnings: [`would violate PodSecurity "${standardText(standard)}": ${violationsText(violations)}`],
  };
}

/** Whether an update brings a container or an image that was not looked at yet; nothing else of importance can change. */
function isSignificantPodUpdate({ spec }: Pod, { spec: old }: Pod): boolean {
  const differs = (now: readonly Container[] = [], before: readonly Container[] = []) =>
    now.length !== before.length || now.some(({ image }, i) => image !== before[i]?.image);
  return (
    differs(spec.containers, old.containers) ||
    differs(spec.initContainers, old.initContainers) ||
    differs(spec.ephemeralContainers, old.ephemeralContainers)
  );
}

/** Whether a standard can forbid what another let in; what changed between versions is not asked. */
const isStricter = (next: Standard, last: Standard): boolean =>
  next.minor !== last.minor || compareLevels(next.level, last.level) > 0;

/** Labels have to make sense when they are new; Pods that a stricter standard would not have let in are told of. */
function checkNamespace(call: Call, world: StageWorld): StageOutput | Status {
  const { metadata } = call.object as KubeObject;
  const old = call.info.verb === 'create' ? undefined : call.current?.object;
  if (old !== undefined && old.metadata.labels === metadata.labels) return NO_STAGE_OUTPUT;
  const { policy, errors } = securityPolicyOf(metadata.labels);
  const before = securityPolicyOf(old?.metadata.labels);
  if (errors.length > 0 && !jsonEqual(errors, before.errors))
    return invalid({ group: '', kind: 'Namespace' }, metadata.name ?? '', errors);
  const next = policy.enforce;
  if (old === undefined || next.level === 'privileged' || !isStricter(next, before.policy.enforce))
    return NO_STAGE_OUTPUT;
  const warnings = warningsOfPods(metadata.name ?? '', next, world);
  return warnings.length === 0 ? NO_STAGE_OUTPUT : { warnings };
}

/** Pods that are there already and violate a standard, those with the same violations together. */
function warningsOfPods(namespace: string, standard: Standard, world: StageWorld): readonly string[] {
  const names = new Map<string, string[]>();
  for (const pod of world.cachedIn('pods', namespace) as readonly Pod[]) {
    const reasons = violationsOf(standard, pod)
      .map(({ reason }) => reason)
      .join(', ');
    if (reasons === '') continue;
    const known = names.get(reasons);
    if (known === undefined) names.set(reasons, [pod.metadata.name ?? '']);
    else known.push(pod.metadata.name ?? '');
  }
  if (names.size === 0) return [];
  const lines = [...names].map(([reasons, [first = '', ...others]]) => {
    const more = others.length === 1 ? ' (and 1 other pod)' : ` (and ${others.length} other pods)`;
    return `${first}${others.length === 0 ? '' : more}: ${reasons}`;
  });
  return [
    `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${standardText(standard)}"`,
    ...lines.sort((a, b) => (a < b ? -1 : 1)),
  ];
}
