/** Machines that join and leave, and nodes that the cluster cannot hear. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { isKubeletUnreachable } from '../components/part-fault.ts';
import { isMachineNote } from '../../trace/machines.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export function machineChangeOf({ code }: NoteEvent): 'added' | 'taken' | undefined {
  if (!isMachineNote(code)) return undefined;
  return code === 'root.machine-added' ? 'added' : 'taken';
}

export function isRemovedAt(trace: TraceWindow, us: number, machine: string): boolean {
  const last = trace.machines.upTo(us).findLast(({ params }) => params['machine'] === machine);
  return last !== undefined && machineChangeOf(last) === 'taken';
}

/** Nothing runs on the machine. */
export const isOffAt = (trace: TraceWindow, us: number, machine: string): boolean =>
  trace.faultsAt(us).some(({ fault }) => fault.kind === 'power-off' && fault.machine === machine) ||
  isRemovedAt(trace, us, machine);

/** The cluster cannot hear the node's kubelet, whatever the stored Node says. */
export const isSilentAt = (trace: TraceWindow, us: number, node: string): boolean =>
  isKubeletUnreachable(trace, us, `kubelet/${node}`) || isRemovedAt(trace, us, node);

/** A Pod that stays Terminating, because its kubelet cannot confirm the deletion. */
export function isStranded(trace: TraceWindow, key: string, us: number): boolean {
  const pod = key.startsWith('pods/') ? (trace.objectAt(key, us)?.object as Pod | undefined) : undefined;
  return pod?.metadata.deletionTimestamp !== undefined && isSilentAt(trace, us, pod.spec.nodeName ?? '');
}
