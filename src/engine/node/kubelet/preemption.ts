/** Chooses the Pods that make room for a critical Pod. Models pkg/kubelet/preemption. */
import { qosClassOf, type QosClass } from '../../../kube/pods/pod-requests.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { activePods, isCritical, requestsOf, type Shortage } from './admission.ts';
import type { KubeletState, PodWorker } from './types.ts';

/** Amounts that still have to be freed, by resource. */
type Needs = readonly (readonly [resource: string, amount: number])[];

const requestOf = ({ pod }: PodWorker, resource: string) =>
  resource === 'pods' ? 1 : (requestsOf(pod).get(resource) ?? 0);

function remaining(needs: Needs, victims: readonly PodWorker[]): Needs {
  return needs
    .map(([resource, amount]) => {
      const freed = victims.reduce((sum, victim) => sum + requestOf(victim, resource), 0);
      return [resource, amount - freed] as const;
    })
    .filter(([, amount]) => amount > 0);
}

/** Repeatedly takes the Pod that comes closest to covering the needs, and the smaller one of equals. */
function closest(candidates: readonly PodWorker[], needs: Needs): readonly PodWorker[] {
  if (needs.length === 0) return [];
  const distance = (worker: PodWorker) =>
    needs.reduce(
      (sum, [resource, amount]) => sum + Math.max(0, 1 - requestOf(worker, resource) / amount) ** 2,
      0,
    );
  const [best, ...rest] = [...candidates].sort(
    (a, b) =>
      distance(a) - distance(b) ||
      requestOf(a, 'memory') - requestOf(b, 'memory') ||
      requestOf(a, 'cpu') - requestOf(b, 'cpu'),
  );
  return best === undefined ? [] : [best, ...closest(rest, remaining(needs, [best]))];
}

function mayPreempt({ spec }: Pod, victim: Pod): boolean {
  const { priority } = victim.spec;
  return (
    !isCritical(victim) || (priority !== undefined && spec.priority !== undefined && spec.priority > priority)
  );
}

/**
 * The victims, from the lowest QoS class that suffices, or an error. There are none if the Pods that are being
 * evicted already free enough.
 */
export function choosePreemptionVictims(
  state: KubeletState,
  pod: Pod,
  shortages: readonly Shortage[],
): readonly PodWorker[] | { readonly error: string } {
  const admitted = activePods(state);
  const needs = remaining(
    shortages.map(
      ({ resource, requested, used, capacity }) => [resource, requested + used - capacity] as const,
    ),
    admitted.filter(({ evicted }) => evicted !== null),
  );
  const candidates = admitted.filter((worker) => worker.evicted === null && mayPreempt(pod, worker.pod));
  const unmet = remaining(needs, candidates);
  if (unmet.length > 0) {
    const list = unmet.map(([resource, amount]) => `(res: ${resource}, q: ${amount}), `).join('');
    return {
      error: `preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${list}]`,
    };
  }
  const ofClass = (qos: QosClass) => candidates.filter((worker) => qosClassOf(worker.pod) === qos);
  const [bestEffort, burstable] = [ofClass('BestEffort'), ofClass('Burstable')];
  const high = closest(ofClass('Guaranteed'), remaining(needs, [...bestEffort, ...burstable]));
  const middle = closest(burstable, remaining(needs, [...bestEffort, ...high]));
  return [...closest(bestEffort, remaining(needs, [...middle, ...high])), ...middle, ...high];
}
