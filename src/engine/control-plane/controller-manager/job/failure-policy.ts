/** What a Job's podFailurePolicy says of a failed Pod. Models job/pod_failure_policy.go. */
import type { Job, PodFailurePolicyRule } from '../../../../kube/types/batch.ts';
import type { ContainerStatus, Pod } from '../../../../kube/types/pod.ts';

export interface Verdict {
  /** Whether the failure counts towards the back-off limit. */
  readonly counts: boolean;
  /** The rule's action; undefined when no rule matched. */
  readonly action?: string;
  /** Why the whole Job fails, if it does. */
  readonly failsJob?: string;
}

const COUNTED: Verdict = { counts: true };

function exitMatches(
  status: ContainerStatus,
  rule: NonNullable<PodFailurePolicyRule['onExitCodes']>,
): boolean {
  const code = status.state?.terminated?.exitCode;
  if (code === undefined || code === 0) return false;
  if (rule.containerName !== undefined && rule.containerName !== status.name) return false;
  return rule.operator === 'In' ? rule.values.includes(code) : !rule.values.includes(code);
}

/** What made a rule match, in the words of the message; undefined when it does not. */
function matchOf(rule: PodFailurePolicyRule, pod: Pod): string | undefined {
  const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
  const { onExitCodes, onPodConditions } = rule;
  if (onExitCodes) {
    const statuses = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
    const found = statuses.find((status) => exitMatches(status, onExitCodes));
    return (
      found &&
      `Container ${found.name} for pod ${name} failed with exit code ${found.state?.terminated?.exitCode}`
    );
  }
  const found = pod.status?.conditions?.find(({ type, status }) =>
    onPodConditions?.some((pattern) => pattern.type === type && (pattern.status ?? 'True') === status),
  );
  return found && `Pod ${name} has condition ${found.type}`;
}

export function matchPodFailurePolicy({ spec }: Job, pod: Pod): Verdict {
  for (const [index, rule] of (spec.podFailurePolicy?.rules ?? []).entries()) {
    const match = matchOf(rule, pod);
    if (match === undefined) continue;
    const { action } = rule;
    if (action === 'FailJob')
      return { counts: true, action, failsJob: `${match} matching ${action} rule at index ${index}` };
    return { counts: action !== 'Ignore', action };
  }
  return COUNTED;
}
