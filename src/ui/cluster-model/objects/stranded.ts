import type { Pod } from '../../../kube/types/pod.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isKubeletUnreachable } from '../components/part-fault.ts';

/** A Pod that stays Terminating, because a fault keeps its kubelet from confirming the deletion. */
export function isStranded(trace: TraceWindow, key: string, us: number): boolean {
  const pod = key.startsWith('pods/') ? (trace.objectAt(key, us)?.object as Pod | undefined) : undefined;
  return pod?.metadata.deletionTimestamp !== undefined && isKubeletUnreachable(trace, us, `kubelet/${pod.spec.nodeName}`);
}
