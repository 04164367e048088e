import { type ActiveFault, type FaultKind, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { RosterEntry } from '../../../protocol/update.ts';

/** A member and the machine that it runs on. */
export type Member = Pick<RosterEntry, 'id' | 'machine'>;

/** The fault that lies on the link between two members, if any. Isolation of one of them cuts it. */
export function faultBetween(a: PartId, b: PartId, faults: readonly ActiveFault[]): ActiveFault | undefined {
  return faults.find(({ fault }) => {
    if (fault.kind === 'isolate') return fault.part === a || fault.part === b;
    return isOnLink(fault, a, b);
  });
}

/** Faults of a member itself (stopped, paused, slow) or of its machine, which takes it along. */
export function memberFaultsOf(member: Member, faults: readonly ActiveFault[]): readonly ActiveFault[] {
  return faults.filter(({ fault }) => {
    if ('machine' in fault) return fault.machine === member.machine;
    return 'part' in fault && fault.part === member.id && fault.kind !== 'isolate';
  });
}

const SILENCING: ReadonlySet<FaultKind> = new Set<FaultKind>([
  'stop',
  'crash',
  'pause',
  'power-off',
  'disk-full',
]);

/** The members that reach each other, over others if need be: the largest such set, the first where two are equal. */
export function largestConnectedGroup(
  members: readonly Member[],
  faults: readonly ActiveFault[],
): ReadonlySet<PartId> {
  const up = members
    .filter((member) => !memberFaultsOf(member, faults).some(({ fault }) => SILENCING.has(fault.kind)))
    .map(({ id }) => id);
  let best: ReadonlySet<PartId> = new Set();
  for (const start of up) {
    const found = new Set([start]);
    for (const at of found)
      for (const other of up) {
        const between = faultBetween(at, other, faults)?.fault.kind;
        if (between !== 'cut' && between !== 'isolate') found.add(other);
      }
    if (found.size > best.size) best = found;
  }
  return best;
}
