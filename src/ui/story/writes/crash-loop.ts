/** A container that keeps exiting, and the kubelet's growing back-off between its restarts. */
import { keyOf } from '../../../kube/json/value.ts';
import { isPodTerminal, restartsAfter } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Cited, stateOf } from '../../../protocol/evidence.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { containersOf } from '../../trace/pod-containers.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** By then the back-off has been 10, 20 and 40 seconds. */
const RESTARTS_SHOWN = 3;
const LOOK_BACK_IN_US = 900_000_000;

export interface BackOff extends Cited {
  readonly lengthInUs: number;
}

export interface CrashLoop {
  readonly container: string;
  readonly restarts: number;
  readonly isOutOfMemory: boolean;
  /** The latest ones, in their order. The last has not ended. */
  readonly backOffs: readonly BackOff[];
}

/** The container that has exited, and that the kubelet will start again. */
function awaitingRestartOf(pod: Pod) {
  if (isPodTerminal(pod) || pod.metadata.deletionTimestamp) return undefined;
  return containersOf(pod).flatMap(({ role, spec, status }) => {
    const { state, lastState, restartCount = 0 } = status ?? {};
    const exit = state?.waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : state?.terminated;
    if (exit === undefined || (role === 'init' && exit.exitCode === 0)) return [];
    return restartsAfter(spec, pod.spec, exit.exitCode)
      ? { container: spec.name, restarts: restartCount, isOutOfMemory: exit.reason === 'OOMKilled' }
      : [];
  })[0];
}

/** A container waits for a restart, but has had too few to show the loop. */
export const isLoopStarting = (pod: Pod): boolean =>
  (awaitingRestartOf(pod)?.restarts ?? RESTARTS_SHOWN) < RESTARTS_SHOWN;

/** Undefined until the back-off has grown once. Its length is only in the kubelet's state. */
export function crashLoopOf(trace: TraceWindow, pod: Pod, us: number): CrashLoop | undefined {
  const awaiting = awaitingRestartOf(pod);
  if (awaiting === undefined) return undefined;
  const kubelet = `kubelet/${pod.spec.nodeName}`;
  const byDeadline = new Map<number, BackOff>();
  for (const { atUs, viewState } of trace.viewStatesFrom(kubelet, Math.max(0, us - LOOK_BACK_IN_US))) {
    if (atUs > us) break;
    const row = viewStateDetailOf(viewState, 'kubelet')
      ?.pods.find(({ key, uid }) => key === keyOf(pod) && uid === pod.metadata.uid)
      ?.containers.find(({ name }) => name === awaiting.container);
    if (row?.backoffInUs)
      byDeadline.set(row.backoffUntilUs, { lengthInUs: row.backoffInUs, evidence: stateOf(kubelet, atUs) });
  }
  const backOffs = [...byDeadline.values()].slice(-RESTARTS_SHOWN);
  return backOffs.length > 1 ? { ...awaiting, backOffs } : undefined;
}
