/** One Reason for the sibling writes of a step. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import {
  countOf,
  type Entries,
  isListReason,
  type ListReason,
  type Reason,
} from '../../../protocol/reason.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';

/** These keep a row for each object. */
const BY_OBJECT: ReadonlySet<Reason['rule']> = new Set(['pods', 'replicas', 'template', 'endpoints']);
/** The entries of these name their objects, so they make one list. */
const MERGED: ReadonlySet<Reason['rule']> = new Set(['owner', 'missing']);
/** With more, the records need the room, and only the verdict is drawn. */
const SUBJECTS_MAX = 3;

export interface JointReason {
  /** The sum of several has no subject, and so no app's colour. */
  readonly reason: Reason;
  readonly parts?: readonly Reason[];
  readonly isBrief?: boolean;
}

const joined = (sides: readonly Entries[]): Entries => ({
  first: sides.flatMap(({ first }) => first),
  count: sides.reduce((sum, { count }) => sum + count, 0),
});

/** Every namespace wants the same names, so an entry says which one it is for. */
function withNamespace(reason: ListReason): ListReason {
  const [resource, value = ''] = reason.subject.split('/');
  const first = reason.wanted.first.map((entry) => ({ ...entry, value }));
  return resource === 'namespaces' ? { ...reason, wanted: { ...reason.wanted, first } } : reason;
}

export function sumOf(first: Reason, all: readonly Reason[]): Reason {
  const total = (side: 'wanted' | 'saw') => all.reduce((sum, one) => sum + countOf(one[side]), 0);
  if (!isListReason(first)) return { ...first, wanted: total('wanted'), saw: total('saw') };
  const lists = all.filter(isListReason).map(withNamespace);
  return {
    ...first,
    wanted: joined(lists.map(({ wanted }) => wanted)),
    saw: joined(lists.map(({ saw }) => saw)),
  };
}

/** A status that the same step replaces is never seen. */
export const withLastStatuses = (writes: readonly Write[]): readonly Write[] =>
  writes.filter(
    (write) =>
      write.effect !== 'status' ||
      write === writes.findLast(({ key, effect }) => key === write.key && effect === 'status'),
  );

/** Several syncs, each of which corrects a part of the count, add up to one comparison. */
function netOf(group: readonly Reason[], isCreation: boolean): Reason {
  const [first, last] = [group[0] as Reason, group.at(-1) as Reason];
  if (last.rule !== 'pods') return last;
  const saw = isCreation
    ? Math.max(0, Math.min(countOf(first.saw), last.wanted - group.length))
    : Math.max(countOf(first.saw), last.wanted + group.length);
  return { ...last, saw };
}

/** Undefined if they come from different comparisons that do not add up, since one of them would seem to explain all. */
export function jointReasonOf(writes: readonly Write[]): JointReason | undefined {
  // Writes without a step of their own may follow those of the controller.
  const reasons = withLastStatuses(writes).flatMap(
    ({ request, user, effect }) =>
      (user === writes[0]?.user &&
        (effect === writes[0].effect || request.verb === 'DELETE') &&
        request.reason) ||
      [],
  );
  const [first] = reasons;
  if (first === undefined || reasons.some(({ rule }) => rule !== first.rule)) return undefined;
  // Dependents have their owner in common.
  const groups = [
    ...groupBy(reasons, ({ rule, subject, wanted }) =>
      rule === 'owner' ? JSON.stringify(wanted) : subject,
    ).values(),
  ];
  // An EndpointSlice is drawn as its last write has left it.
  const isSettled = (group: readonly Reason[]) =>
    /^(?:endpoints|pods)$/.test(first.rule) || group.every(({ saw }) => jsonEqual(saw, group[0]?.saw));
  const latest = groups.map((group) => netOf(group, writes[0]?.effect === 'create'));
  if (!groups.every(isSettled)) return undefined;
  if (latest.length === 1) return { reason: latest[0] as Reason };
  const reason = sumOf({ ...first, subject: '' }, latest);
  const isBrief = latest.length > SUBJECTS_MAX;
  if (BY_OBJECT.has(first.rule)) return { reason, parts: latest, isBrief };
  return MERGED.has(first.rule) ? { reason, isBrief } : undefined;
}
