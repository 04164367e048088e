/** A crash-looping container without a readiness probe is ready for a moment after each start. That does not count. */
import { virtualTimeOf } from '../../kube/notation/time.ts';
import { containerStatusOf } from '../../kube/pods/pod-status.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { ObjectCondition } from '../../protocol/lab.ts';
import type { HiddenBranch } from './hidden-branch.ts';
import { type Objects, testObjects } from './object-conditions.ts';
import type { Verdict } from './verdict.ts';

/** How long a container counts as new, and how far the grader looks ahead. */
const PROBATION_IN_US = 5_000_000;
/** The first restart is immediate, so a Pod may stay ready until its second crash. */
const SECOND_CRASH_IN_US = 15_000_000;
const STEP_IN_US = 500_000;

const needsReadiness = ({ isReady, endpoints, has, where }: ObjectCondition): boolean =>
  isReady ||
  endpoints.length > 0 ||
  Object.keys({ ...has, ...where }).some((path) => /^status\..*(?:ready|available)/i.test(path));

interface NewContainer {
  readonly podKey: string;
  readonly name: string;
  readonly restartCount: number;
}

function newContainersIn(objects: Objects, { nowUs, world }: HiddenBranch): readonly NewContainer[] {
  const isNew = (startedAt?: string): boolean =>
    startedAt !== undefined && nowUs - (virtualTimeOf(startedAt, world.epochSeconds) ?? 0) <= PROBATION_IN_US;
  return [...objects]
    .filter(([key]) => key.startsWith('pods/'))
    .flatMap(([podKey, pod]) =>
      ((pod as Pod).status?.containerStatuses ?? [])
        .filter(({ ready, state }) => ready && isNew(state?.running?.startedAt))
        .map(({ name, restartCount = 0 }) => ({ podKey, name, restartCount })),
    );
}

function hasExited({ podKey, name, restartCount }: NewContainer, objects: Objects): boolean {
  const pod = objects.get(podKey) as Pod | undefined;
  if (pod === undefined || pod.metadata.deletionTimestamp || pod.spec.restartPolicy !== 'Always')
    return false;
  const status = containerStatusOf(pod, name);
  return status?.state?.running === undefined || (status.restartCount ?? 0) > restartCount;
}

/** If a container has just started and is about to exit, the condition must also hold afterward. */
export function testObjectsNow(
  condition: ObjectCondition,
  branch: HiddenBranch,
  atStart: () => Objects,
): Verdict {
  const objects = branch.objects();
  const now = testObjects(condition, objects, atStart);
  const containers = now.passed && needsReadiness(condition) ? newContainersIn(objects, branch) : [];
  if (containers.length === 0) return now;
  const ahead = branch.fork();
  let hasCrashed = false;
  while (ahead.nowUs < branch.nowUs + (hasCrashed ? SECOND_CRASH_IN_US : PROBATION_IN_US)) {
    ahead.wait(STEP_IN_US);
    const later = ahead.objects();
    hasCrashed ||= containers.some((one) => hasExited(one, later));
    if (!hasCrashed) continue;
    const then = testObjects(condition, later, atStart);
    if (!then.passed) return then;
  }
  return now;
}
