/** A Pod's obstacles and remedies at the playhead. */
import { useMemo } from 'react';
import type { Pod } from '../../../kube/types/pod.ts';
import { BY_HAND_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { explainPod } from '../../../scheduling/explain.ts';
import type { Explanation, Remedy } from '../../../scheduling/explanation.ts';
import { findRemedies } from '../../../scheduling/remedies/search.ts';
import { useSession, useAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { schedulingClusterAt } from '../../widgets/scheduling/cluster-at.ts';
import { lastVersionOf } from '../../cluster-model/steps/subjects.ts';
import { boundAtUs, scenePodOf } from '../../story/poses/node-usage.ts';
import { useSchedulingCluster } from '../fit/fit-picture.tsx';

export interface WaitingPod {
  readonly pod: Pod;
  /** For a Pod with a node, as it was just before it got that node. */
  readonly explanation: Explanation;
  /** Undefined if nothing is in its way. */
  readonly remedies: readonly Remedy[] | undefined;
}

export const isByHand = ({ spec }: Pod): boolean => spec.schedulerName === BY_HAND_SCHEDULER;

/** A replacement is drawn under the name and app of the Pod that it replaces. */
export const namedLike = ({ metadata }: Pod, remedy: Remedy): Remedy => ({
  ...remedy,
  after: { ...remedy.after, pod: { ...remedy.after.pod, metadata } },
});

/** A Pod that is rejected for a NoExecute taint is deleted at once, but its result should stay in view. */
function podAt(trace: TraceWindow, key: string, us: number): Pod | undefined {
  const last = lastVersionOf(trace, key, us) as Pod | undefined;
  return trace.objectAt(key, us) || last?.status?.phase === 'Failed' ? last : undefined;
}

export function useWaitingPod(key: string): WaitingPod | undefined {
  const { trace } = useSession();
  const pod = useAtPlayhead((_, us) => podAt(trace, key, us));
  const current = useSchedulingCluster();
  const cluster = pod?.spec.nodeName ? undefined : current;
  return useMemo(() => {
    if (pod === undefined) return undefined;
    if (cluster === undefined) {
      const us = boundAtUs(trace, scenePodOf(pod)) - 1;
      const before = (trace.objectAt(key, us)?.object as Pod | undefined) ?? pod;
      return { pod, explanation: explainPod(schedulingClusterAt(trace, us), before), remedies: undefined };
    }
    const explanation = explainPod(cluster, pod);
    const isStuck = explanation.held !== null || (explanation.best.length === 0 && !explanation.preemption);
    return {
      pod,
      explanation,
      remedies:
        isStuck && !isByHand(pod)
          ? findRemedies(cluster, pod).map((remedy) => namedLike(pod, remedy))
          : undefined,
    };
  }, [trace, key, pod, cluster]);
}
