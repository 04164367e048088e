/** What is wrong with a machine that runs: its disk, its clock. The kernel only says so to whoever looks; what comes of it is each part's own business. */
import type { Fault } from '../../protocol/fault.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { Core } from './core.ts';
import type { FaultState } from './fault-state.ts';
import { DISK_FILLED } from './part.ts';

export const hasFullDisk = ({ active }: FaultState, machine: string): boolean =>
  active.some(({ fault }) => fault.kind === 'disk-full' && fault.machine === machine);

/** How far a machine's clock was ahead at an instant. */
export function skewInSeconds({ clockSteps = [] }: FaultState, machine: string, atUs: number): number {
  let sum = 0;
  for (const step of clockSteps) if (step.machine === machine && step.atUs <= atUs) sum += step.byInSeconds;
  return sum;
}

export function setClock(kernel: Core, machine: string, byInSeconds: number): void {
  const { faults, nowUs: atUs } = kernel;
  kernel.faults = { ...faults, clockSteps: [...(faults.clockSteps ?? []), { machine, atUs, byInSeconds }] };
}

/** What a fault does to a machine in the instant in which it begins. */
export function troubleMachine(kernel: Core, fault: Fault, cause: EventId): void {
  if (fault.kind === 'clock-skew') setClock(kernel, fault.machine, fault.offsetInSeconds);
  if (fault.kind !== 'disk-full') return;
  for (const id of kernel.partsOn(fault.machine)) {
    const part = kernel.indexOf(id);
    if (kernel.partAt(part).watchesDisk !== true || kernel.runningOf(part).status === 'stopped') continue;
    kernel.setTimer({
      kind: 'timer',
      dueUs: kernel.nowUs,
      sequence: kernel.nextSequence(),
      part,
      name: DISK_FILLED,
      data: undefined,
      cause,
      background: false,
      periodic: false,
    });
  }
}
