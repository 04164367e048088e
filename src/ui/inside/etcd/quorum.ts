import { type ActiveFault, type FaultKind, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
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

const isCut = (a: PartId, b: PartId, faults: readonly ActiveFault[]): boolean =>
  faults.some((one) => /^(cut|isolate)$/.test(faultBetween(a, b, [one])?.fault.kind ?? ''));

/** The most members that one of them reaches directly, itself included. Raft does not relay messages. */
export function largestConnectedGroup(
  members: readonly Member[],
  faults: readonly ActiveFault[],
): ReadonlySet<PartId> {
  const up = members
    .filter((member) => !memberFaultsOf(member, faults).some(({ fault }) => SILENCING.has(fault.kind)))
    .map(({ id }) => id);
  let best: ReadonlySet<PartId> = new Set();
  for (const start of up) {
    const found = new Set(up.filter((other) => other === start || !isCut(start, other, faults)));
    if (found.size > best.size) best = found;
  }
  return best;
}

/** The links that are cut although both ends still belong to the group, through other members. */
function cutLinksIn(
  group: ReadonlySet<PartId>,
  faults: readonly ActiveFault[],
): readonly (readonly [PartId, PartId])[] {
  const ids = [...group].sort();
  return ids.flatMap((a, i) =>
    ids.slice(i + 1).flatMap((b) => (isCut(a, b, faults) ? [[a, b] as const] : [])),
  );
}

export interface Quorum {
  readonly group: ReadonlySet<PartId>;
  readonly hasQuorum: boolean;
  readonly text: Text;
}

/**
 * The sentence below the members. It calls them connected only if each reaches all the others. `members` are the
 * voters that run, and `voters` also counts those that do not.
 */
export function quorumOf(
  members: readonly Member[],
  faults: readonly ActiveFault[],
  voters = members.length,
): Quorum {
  const group = largestConnectedGroup(members, faults);
  const majority = Math.floor(voters / 2) + 1;
  const hasQuorum = group.size >= majority;
  const cut = cutLinksIn(group, faults);
  const params = {
    hearing: group.size,
    all: voters,
    majority,
    count: cut.length,
    links: cut.map((ends) => ends.join(' ↔ ')).join(', '),
  };
  const name = hasQuorum ? (cut.length > 0 ? 'quorumDespiteCut' : 'quorum') : 'noQuorum';
  return { group, hasQuorum, text: { code: `xray.etcd.${name}`, params } };
}
