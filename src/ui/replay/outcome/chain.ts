/**
 * Arranges a story's writes as one chain: the command, the controllers level by level, the scheduler and the kubelets.
 * Each record is in one slot, and each turn continues from the last slot, so nothing is drawn twice and no lines cross.
 */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { placeOf } from '../../story/motions/sender.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { distinct, isDeletion, isPod, isSame, uidOf } from './result.ts';

/** The writes of one level, whichever round of a rollout they belong to. */
export interface Turn {
  readonly writes: Writes;
  /** The index of the slot that it writes to. */
  readonly slot: number;
  /** The records that it reacted to, and their slot. */
  readonly watched: readonly Write[];
  readonly source: number;
}

export interface Chain {
  /** The first write to each record. */
  readonly slots: readonly (readonly Write[])[];
  /** The first slot holds the command's objects that the chain does not start from. */
  readonly hasSide: boolean;
  readonly turns: readonly Turn[];
  /** The reactions that are not part of it. */
  readonly rest: readonly Write[];
}

/** The first writes to the records that led to a write, from the nearest to the command's. */
type Lineage = (write: Write) => readonly Write[];

/** Deeper levels share the last one, so that every chain fits on a phone. */
const LEVELS_MAX = { abovePods: 2, withoutPods: 4 } as const;

const isAt = (place: string, { request }: Write): boolean => placeOf(request.from) === place;
const isController = (write: Write): boolean => !isAt('nodes', write) && !isAt('scheduler', write);
const actorOf = ({ user, request }: Write): string => `${request.from.split('/')[0]} ${user}`;
const deedOf = (write: Write): string => `${actorOf(write)} ${write.effect} ${write.object.kind}`;

/** An owner is a better parent than a cause: in a rollout, a ready Pod causes the next write to a ReplicaSet. */
function lineageOf(writes: readonly Write[]): Lineage {
  const firsts = new Map(distinct(writes).map((write) => [uidOf(write), write]));
  const lineage: Lineage = (write) => {
    if (write.isOwn) return [];
    const uids = ((write.before ?? write.object).metadata.ownerReferences ?? []).map(({ uid }) => uid);
    for (let { cause } = write; cause !== undefined; cause = cause.cause) uids.push(uidOf(cause));
    const parent = uids.map((uid) => firsts.get(uid)).find((one) => one && one.event.id < write.event.id);
    return parent ? [parent, ...lineage(parent)] : [];
  };
  return lineage;
}

/** Controllers that are equally far from the command share a level. */
function levelsOf(writes: readonly Write[], lineage: Lineage, max: number): readonly (readonly Write[])[] {
  const depths = new Map<string, number>();
  for (const write of writes) {
    if (depths.has(actorOf(write))) continue;
    const above = lineage(write).map((one) => depths.get(actorOf(one)) ?? 0);
    depths.set(actorOf(write), Math.min(max, 1 + Math.max(0, ...above)));
  }
  return Array.from({ length: max }, (_, i) => writes.filter((one) => depths.get(actorOf(one)) === i + 1));
}

/** The controllers above the Pods, those that evict Pods, and those that write the other Pods. */
function controllerLevelsOf(writes: readonly Write[], firsts: readonly Write[], lineage: Lineage) {
  const actorsOf = (test: (parent: Write, pod: Write) => boolean) =>
    new Set(firsts.flatMap((pod) => lineage(pod).filter((one) => test(one, pod))).map(actorOf));
  const upper = actorsOf((parent) => !isPod(parent));
  const evictors = actorsOf(
    (parent, pod) => isPod(parent) && isDeletion(parent) && actorOf(parent) !== actorOf(pod),
  );
  const lower = new Set(firsts.map(actorOf));
  const levels = groupBy(writes, (write) => {
    const actor = actorOf(write);
    if (isPod(write)) return evictors.has(actor) ? 'evictions' : 'pods';
    return upper.has(actor) ? 'owners' : lower.has(actor) && 'pods';
  });
  return [
    ...levelsOf(levels.get('owners') ?? [], lineage, LEVELS_MAX.abovePods),
    levels.get('evictions') ?? [],
    levels.get('pods') ?? [],
  ];
}

const isDecision = ({ effect }: Write): boolean => effect === 'bind' || effect === 'unschedulable';

/** If the scheduler binds some Pods and finds no node for others, a decision whose Pods have all gone is left out. */
function schedulingOf(pods: readonly Write[], writes: readonly Write[]): readonly Write[] {
  const bound = new Set(pods.filter(({ effect }) => effect === 'bind').map(uidOf));
  // A Pod that waits only until its claim or its predecessor is there was never the point.
  const all = pods.filter(
    (one) => isAt('scheduler', one) && (one.effect === 'bind' || !bound.has(uidOf(one))),
  );
  const gone = new Set(writes.filter(({ after }) => !after).map(uidOf));
  const lasting = new Set(
    all.filter((one) => isDecision(one) && !gone.has(uidOf(one))).map(({ effect }) => effect),
  );
  return all.filter((one) => lasting.size === 0 || !isDecision(one) || lasting.has(one.effect));
}

/** If anything happens to Pods, the chain is the one that leads to them. */
function reactionsOf(writes: readonly Write[], lineage: Lineage): readonly (readonly Write[])[] {
  const firsts = distinct(writes).filter((write) => isPod(write) && !write.isOwn);
  // The replacement of a preempted Pod would need a second pass through the scheduler.
  const aside = new Set(
    firsts.filter((pod) => lineage(pod).some((one) => isAt('scheduler', one))).map(uidOf),
  );
  const reactions = writes.filter((write) => !write.isOwn && !aside.has(uidOf(write)));
  const [pods, controlled] = [reactions.filter(isPod), reactions.filter(isController)];
  if (pods.length === 0) return levelsOf(controlled, lineage, LEVELS_MAX.withoutPods);
  const levels = controllerLevelsOf(
    controlled,
    firsts.filter((pod) => !aside.has(uidOf(pod))),
    lineage,
  );
  return [...levels, schedulingOf(pods, writes), pods.filter((one) => isAt('nodes', one))];
}

/** With a `focus`, it follows only the command's object that led to that write. */
export function chainOf(writes: Writes, focus: Write | undefined): Chain {
  const lineage = lineageOf(writes);
  const rootOf = (write: Write) => uidOf(lineage(write).at(-1) ?? write);
  const followed = writes.filter(
    (one) => !focus || uidOf(one) === rootOf(focus) || rootOf(one) === rootOf(focus),
  );
  const groups = reactionsOf(followed, lineage);
  // The owners of the other Pods stand beside the followed one, where a line can reach them.
  const others = writes.filter((one) => focus && isPod(one) && !one.isOwn);
  const roots = new Set(
    distinct([...groups.flat(), ...others]).flatMap((one) => [one, ...lineage(one)].map(uidOf)),
  );
  const own = groupBy(distinct(writes.filter(({ isOwn }) => isOwn)), (one) => roots.has(uidOf(one)));
  const slots = [own.get(false), own.get(true)].filter((slot) => slot !== undefined) as (readonly Write[])[];
  const turns = slots.map((slot, i): Turn => ({ writes: slot as Writes, slot: i, watched: [], source: i }));
  for (const group of groups) {
    const source = slots.length - 1;
    const watched = (slots[source] ?? []).filter((record) =>
      group.some((one) =>
        one.key === record.key
          ? isSame(one, record)
          : one.trigger?.subject === record.key || isSame(record, lineage(one)[0]),
      ),
    );
    const placed = new Set(slots.flat().map(uidOf));
    const fresh = distinct(group).filter((one) => !placed.has(uidOf(one)));
    const last = slots[source] ?? [];
    // The scheduler and the kubelets write to all Pods with one line, so further Pods join the others.
    if (!group.some(isController) && last.some(isPod)) slots[source] = [...last, ...fresh];
    else if (fresh.length > 0) slots.push(fresh);
    const held = new Set(slots.at(-1)?.map(uidOf));
    // A line counts all of its deed, even if the command has since written to some of those records.
    const deeds = new Set(group.filter((one) => held.has(uidOf(one))).map(deedOf));
    const [first, ...rest] = group.filter((one) => deeds.has(deedOf(one)) || !isController(one));
    if (first) turns.push({ writes: [first, ...rest], slot: slots.length - 1, watched, source });
  }
  const drawn = new Set(turns.flatMap((turn) => turn.writes));
  return { slots, hasSide: own.size > 1, turns, rest: writes.filter((one) => !one.isOwn && !drawn.has(one)) };
}
