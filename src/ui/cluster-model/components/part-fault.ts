import { ANYONE, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** What a fault makes of a part. Cuts are drawn on the edge. */
export type PartFault = 'stop' | 'crash' | 'pause' | 'slow' | 'isolate' | 'power-off' | 'disk-full';

/** What may be wrong with a machine on which everything runs. */
export type MachineFault = 'disk-full' | 'clock-skew';

const ON_PARTS: ReadonlySet<string> = new Set<PartFault>(['stop', 'crash', 'pause', 'slow', 'isolate']);

/** The fault on a part or its machine at an instant. A component that is down for another reason counts as stopped. */
export function partFaultOn(trace: TraceWindow, us: number, part: PartId): PartFault | null {
  for (const { fault } of trace.faultsAt(us)) {
    if ('part' in fault && fault.part === part && ON_PARTS.has(fault.kind)) return fault.kind as PartFault;
    const takesIt =
      fault.kind === 'power-off' || (fault.kind === 'disk-full' && isEndedMember(trace, us, part));
    if (takesIt && fault.machine === machineOf(trace, us, part)) return fault.kind;
  }
  return CAN_BE_MISCONFIGURED.test(part) && trace.viewStateAt(part, us)?.status === 'stopped' ? 'stop' : null;
}

/** Components that a broken systemd unit or static Pod keeps down without any fault. etcd has states of its own. */
const CAN_BE_MISCONFIGURED = /^(?:kube-|kubelet\/|containerd\/)/;

/** A full disk ends a member of etcd at its next write, and nobody else. */
const isEndedMember = (trace: TraceWindow, us: number, part: PartId): boolean =>
  part.startsWith('etcd-') && trace.viewStateAt(part, us)?.status === 'stopped';

export function machineFaultOn(trace: TraceWindow, us: number, machine: string): MachineFault | null {
  for (const { fault } of trace.faultsAt(us))
    if ('machine' in fault && fault.kind !== 'power-off' && fault.machine === machine) return fault.kind;
  return null;
}

const machineOf = (trace: TraceWindow, us: number, part: PartId): string =>
  trace.viewStateAt(part, us)?.place ?? part.split('/').at(-1) ?? '';

/** True while the cluster cannot hear a node's kubelet, whatever the stored Node says. */
export function isKubeletUnreachable(trace: TraceWindow, us: number, kubelet: PartId): boolean {
  const fault = partFaultOn(trace, us, kubelet);
  if (fault !== null && fault !== 'slow') return true;
  return trace.faultsAt(us).some((active) => cutsOff(active.fault, kubelet));
}

/** On one direction is enough: without answers it soon has no connection. */
function cutsOff(fault: Fault, kubelet: PartId): boolean {
  const ends = fault.kind === 'cut' ? endsOfFault(fault) : null;
  const peer = ends?.a === kubelet ? ends.b : ends?.b === kubelet ? ends.a : '';
  return peer === ANYONE || peer.startsWith('kube-apiserver');
}
