/** Whether a kubelet tries a failed container again. */
import { restartsAfter } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { containersOf } from '../../trace/pod-containers.ts';

/** The containers that have failed, and that their restart policy leaves stopped. The Pod's others may still run. */
export const abandonedContainersOf = (pod: Pod): readonly string[] =>
  containersOf(pod).flatMap(({ spec, status }) => {
    const exitCode = status?.state?.terminated?.exitCode ?? 0;
    return exitCode !== 0 && !restartsAfter(spec, pod.spec, exitCode) ? spec.name : [];
  });

/** No container waits for another attempt. */
export const hasGivenUp = (pod: Pod): boolean =>
  abandonedContainersOf(pod).length > 0 &&
  containersOf(pod).every(({ status }) => !status?.state?.waiting?.message);
