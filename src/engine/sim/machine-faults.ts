/** What is wrong with a machine that runs: its disk, its clock. The kernel only says so to whoever looks; what comes of it is each part's own business. */
import type { Fault } from '../../protocol/fault.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { SimulatorCore } from './simulator-core.ts';
import type { FaultState } from './fault-state.ts';
import { DISK_FULL_TIMER } from './part.ts';

export const hasFullDisk = ({ active }: FaultState, machine: string): boolean =>
  active.some(({ fault }) => fault.kind === 'disk-full' && fault.machine === machine);

/** How far a machine's clock was ahead at an instant. */
export function skewInSeconds({ clockSteps = [] }: FaultState, machine: string, atUs: number): number {
  let sum = 0;
  for (const step of clockSteps) if (step.machine === machine && step.atUs <= atUs) sum += step.byInSeconds;
  return sum;
}

export function setClock(simulator: SimulatorCore, machine: string, byInSeconds: number): void {
  const { faults, nowUs: atUs } = simulator;
  simulator.faults = {
    ...faults,
    clockSteps: [...(faults.clockSteps ?? []), { machine, atUs, byInSeconds }],
  };
}

/** What a fault does to a machine in the instant in which it begins. */
export function applyMachineFault(simulator: SimulatorCore, fault: Fault, cause: EventId): void {
  if (fault.kind === 'clock-skew') setClock(simulator, fault.machine, fault.offsetInSeconds);
  if (fault.kind !== 'disk-full') return;
  for (const id of simulator.partsOn(fault.machine)) {
    const part = simulator.indexOf(id);
    if (simulator.partAt(part).watchesDisk !== true || simulator.runningOf(part).status === 'stopped')
      continue;
    simulator.setTimer({
      kind: 'timer',
      dueUs: simulator.nowUs,
      sequence: simulator.nextSequence(),
      part,
      name: DISK_FULL_TIMER,
      data: undefined,
      cause,
      background: false,
      periodic: false,
    });
  }
}
