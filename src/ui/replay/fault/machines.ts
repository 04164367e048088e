/** A machine that is removed is told like one that loses power, and a new one like one that is powered on. */
import type { NoteEvent } from '../../../protocol/trace.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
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

/** The cluster cannot hear the node's kubelet, whatever the stored Node says. */
export const isSilentAt = (trace: TraceWindow, us: number, node: string): boolean =>
  isKubeletUnreachable(trace, us, `kubelet/${node}`) || isRemovedAt(trace, us, node);
