import type { Fault } from '../../../../protocol/fault.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** Something that is broken, or was. */
export interface Outage {
  /** Number of the fault. */
  readonly id: number;
  readonly fault: Fault;
  readonly sinceUs: number;
  /** When it was healed, as far as the playhead knows; infinity while it lasts. */
  readonly untilUs: number;
}

/** The newest of the faults that are on at an instant; where all is healed, of those that were on last. Null when nothing ever broke. */
export function outageAt(trace: Pick<TraceWindow, 'faultHistory'>, us: number): Outage | null {
  const known = trace.faultHistory.filter(({ atUs }) => atUs <= us);
  const last = known.findLast(({ faults }) => faults.length > 0)?.faults;
  if (last === undefined) return null;
  const { id, fault, sinceUs } = last.reduce((one, other) => (other.sinceUs > one.sinceUs ? other : one));
  const healed = known.find(({ atUs, faults }) => atUs > sinceUs && faults.every((other) => other.id !== id));
  return { id, fault, sinceUs, untilUs: healed?.atUs ?? Number.POSITIVE_INFINITY };
}

/** The machine that a fault takes away, or on which the part stands that it takes; empty for a link. */
export function machineOfFault(fault: Fault): string {
  if ('machine' in fault) return fault.machine;
  return 'part' in fault ? fault.part.slice(fault.part.indexOf('/') + 1) : '';
}
