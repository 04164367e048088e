import { conditionsFor } from '../../../../kube/pods/disruption.ts';
import { type Resource, resourceOf } from '../../../../kube/kinds/kinds.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { conditionOf, isPodReady, isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { forbidden, plainError, type Status, success, tooManyRequests } from '../../../../kube/api/status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PodDisruptionBudget, PodDisruptionBudgetStatus } from '../../../../kube/types/policy.ts';
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import { newestIn } from '../prerequisite-writes.ts';
import { withCause } from '../refusal-cause.ts';
import type { StageOutput, Call, PrerequisiteWrite, Plan, StageWorld } from '../types.ts';
import { planDeletion } from './deletion.ts';

const BUDGETS = resourceOf('policy', 'v1', 'poddisruptionbudgets') as Resource;
const REFUSAL = "Cannot evict pod as it would violate the pod's disruption budget.";
const NOT_COUNTED_RETRY_IN_SECONDS = 10;

function refusal(message: string, retryAfterSeconds = 0): Status {
  const status = tooManyRequests(REFUSAL, retryAfterSeconds, [{ reason: 'DisruptionBudget', message }]);
  return withCause(status, { kind: 'budget' });
}

function whyNone(
  name: string,
  { desiredHealthy, currentHealthy, conditions }: PodDisruptionBudgetStatus,
): string {
  const condition = conditionOf({ conditions }, 'DisruptionAllowed');
  const why = condition?.status === 'False' ? (condition.message ?? '') : '';
  if (why !== '' && condition?.reason === 'SyncFailed')
    return `The disruption budget ${name} does not allow evicting pods currently because it failed sync: ${why}`;
  if (currentHealthy <= desiredHealthy)
    return `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  const general = `The disruption budget ${name} does not allow evicting pods currently`;
  return why === '' ? general : `${general} (${condition?.reason}): ${why}`;
}

/** The budget with one disruption less, or why it allows none. Models checkAndDecrement. */
function spend(budget: PodDisruptionBudget, pod: Pod, time: string): PodDisruptionBudget | Status {
  const { name = '', generation = 0 } = budget.metadata;
  const { status } = budget;
  if (status === undefined || (status.observedGeneration ?? 0) < generation)
    return refusal(
      `The disruption budget ${name} is still being processed by the server.`,
      NOT_COUNTED_RETRY_IN_SECONDS,
    );
  if (status.disruptionsAllowed < 0)
    return forbidden(
      { group: 'policy', plural: 'poddisruptionbudget' },
      name,
      'pdb disruptions allowed is negative',
    );
  if (status.disruptionsAllowed === 0) return refusal(whyNone(name, status));
  const allowed = status.disruptionsAllowed - 1;
  return {
    ...budget,
    status: {
      ...status,
      disruptionsAllowed: allowed,
      disruptedPods: { ...status.disruptedPods, [pod.metadata.name ?? '']: time },
      conditions:
        allowed > 0
          ? status.conditions
          : conditionsFor(0, status.observedGeneration, status.conditions ?? [], time),
    },
  };
}

/** Whether a Pod that is not ready may go without asking: it keeps nobody's application up. */
function isFree(pod: Pod, { spec, status }: PodDisruptionBudget): boolean {
  if (isPodReady(pod)) return false;
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}

/** What the eviction costs the Pod's disruption budget. */
function chargesOf(call: Call, world: StageWorld, time: string): readonly PrerequisiteWrite[] | Status {
  const pod = call.current?.object as Pod | undefined;
  if (pod === undefined || call.charged) return [];
  if (isPodTerminal(pod) || pod.status?.phase === 'Pending' || pod.metadata.deletionTimestamp) return [];
  const budgets = (
    newestIn(call, world, BUDGETS.etcdPrefix, call.info.namespace) as readonly PodDisruptionBudget[]
  ).filter(({ spec }) => matchesLabelSelector(spec.selector, pod.metadata.labels));
  const [budget, ...others] = budgets;
  if (others.length > 0)
    return plainError(
      'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
    );
  if (budget === undefined || isFree(pod, budget)) return [];
  const object = spend(budget, pod, time);
  return object.kind === 'Status'
    ? (object as Status)
    : [{ resource: BUDGETS, object: object as KubeObject }];
}

/** The Pod says why it ends. */
function withReason(object: KubeObject, time: string): KubeObject {
  const pod = object as Pod;
  const conditions = (pod.status?.conditions ?? []).filter(({ type }) => type !== 'DisruptionTarget');
  const target = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: time,
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  };
  return { ...pod, status: { ...pod.status, conditions: [...conditions, target] } };
}

/** An eviction is a deletion with the options it carries, if the Pod's disruption budget has one to spare. Models registry/core/pod/storage/eviction.go. */
export function evictPod(call: Call, world: StageWorld): StageOutput | Status {
  const { body } = call.request;
  const time = timeText(world.nowUs, world.epochSeconds);
  const charges = chargesOf(call, world, time);
  if ('kind' in charges) return charges;
  const options = isObject(body) && isObject(body['deleteOptions']) ? body['deleteOptions'] : {};
  const deletion = planDeletion({ ...call, request: { ...call.request, body: options } }, world);
  if (deletion.kind !== 'write' && deletion.kind !== 'answer') return deletion as Status;
  const reply = success(undefined, 201);
  const plan: Plan =
    deletion.kind === 'write'
      ? { ...deletion, object: withReason(deletion.object, time), code: 201, reply }
      : { kind: 'answer', code: 201, body: reply };
  const isDryRun = Array.isArray(options['dryRun']) || call.request.query.some(([key]) => key === 'dryRun');
  return { plan: plan.kind === 'write' && isDryRun ? { ...plan, dryRun: true } : plan, charges };
}
