/** Which member has which copy of a shard: never two copies of one on the same member. Models cluster/routing/allocation/allocator/BalancedShardsAllocator. */
import { type ClusterState, type Index, type Member, type Shard, shardKey, type ShardCopy } from './types.ts';

/** `cluster.routing.allocation.node_concurrent_recoveries` */
const RECOVERIES_MAX = 2;
/** How much all shards of a member count, and how much those of the same index. */
const ALL_WEIGHT = 0.45;
const INDEX_WEIGHT = 0.55;

export const unassigned = (
  isPrimary: boolean,
  why: ShardCopy['why'],
  sinceMs: number,
  member = '',
): ShardCopy => ({ isPrimary, state: 'UNASSIGNED', member, allocation: '', why, sinceMs });

function withShards(
  state: ClusterState,
  change: (shard: Shard, index: Index, number: number) => Shard,
): ClusterState {
  let { indices } = state;
  for (const [name, index] of state.indices) {
    const shards = index.shards.map((shard, i) => change(shard, index, i));
    if (shards.some((shard, i) => shard !== index.shards[i]))
      indices = indices.with(name, { ...index, shards });
  }
  return indices === state.indices ? state : { ...state, indices };
}

/** A copy is lost: of the primary another copy takes the place, if one has all that the primary had. */
export function loseCopy(shard: Shard, allocation: string, why: ShardCopy['why'], nowMs: number): Shard {
  const lost = shard.copies.find((copy) => copy.allocation === allocation && copy.state !== 'UNASSIGNED');
  if (lost === undefined) return shard;
  const rest = shard.copies.filter((copy) => copy !== lost);
  const heir = lost.isPrimary ? rest.find(({ state }) => state === 'STARTED') : undefined;
  const isSafe = !lost.isPrimary || heir !== undefined;
  // The last copy is not forgotten: whoever has it may come back with it.
  const inSync = isSafe ? shard.inSync.filter((id) => id !== allocation) : shard.inSync;
  const gone = unassigned(lost.isPrimary && heir === undefined, why, nowMs, lost.member);
  const others = rest.map((copy) => {
    if (copy === heir) return { ...copy, isPrimary: true };
    // Who was still getting its documents from the primary begins anew.
    return lost.isPrimary && copy.state === 'INITIALIZING'
      ? unassigned(false, why, nowMs, copy.member)
      : copy;
  });
  const copies = [...others, gone].sort((a, b) => Number(b.isPrimary) - Number(a.isPrimary));
  return { copies, inSync, term: shard.term + (heir === undefined ? 0 : 1) };
}

/** Without a member that has left. */
export function withoutMember(state: ClusterState, name: string, nowMs: number): ClusterState {
  const members = state.members.filter((member) => member.name !== name);
  if (members.length === state.members.length) return state;
  return withShards({ ...state, members }, (shard) => {
    const own = shard.copies.find((copy) => copy.member === name && copy.state !== 'UNASSIGNED');
    return own === undefined ? shard : loseCopy(shard, own.allocation, 'NODE_LEFT', nowMs);
  });
}

interface Load {
  readonly member: Member;
  all: number;
  recoveries: number;
  readonly ofIndex: Map<string, number>;
}

function loadsOf({ members, indices }: ClusterState): ReadonlyMap<string, Load> {
  const loads = new Map(
    members.map((member): [string, Load] => [
      member.name,
      { member, all: 0, recoveries: 0, ofIndex: new Map() },
    ]),
  );
  for (const [name, { shards }] of indices)
    for (const { copies } of shards)
      for (const copy of copies) if (copy.state !== 'UNASSIGNED') put(loads.get(copy.member), name, copy);
  return loads;
}

function put(load: Load | undefined, index: string, { state, isPrimary }: ShardCopy): void {
  if (load === undefined) return;
  load.all += 1;
  load.ofIndex.set(index, (load.ofIndex.get(index) ?? 0) + 1);
  if (state === 'INITIALIZING' && !isPrimary) load.recoveries += 1;
}

const weightOf = ({ all, ofIndex }: Load, index: string) =>
  ALL_WEIGHT * all + INDEX_WEIGHT * (ofIndex.get(index) ?? 0);

interface Placing {
  readonly loads: ReadonlyMap<string, Load>;
  readonly nowMs: number;
  readonly newId: () => string;
  /** When a place that is kept for somebody becomes free. */
  nextMs: number;
}

function memberFor(
  placing: Placing,
  shard: Shard,
  copy: ShardCopy,
  index: Index,
  key: string,
): Load | undefined {
  const { loads, nowMs } = placing;
  if (copy.isPrimary && shard.inSync.length > 0)
    return [...loads.values()].find(({ member }) => shard.inSync.includes(member.held[key] ?? ''));
  if (!copy.isPrimary && shard.copies[0]?.state !== 'STARTED') return undefined;
  const taken = new Set(shard.copies.flatMap((one) => (one.state === 'UNASSIGNED' ? [] : [one.member])));
  const free = [...loads.values()].filter(
    ({ member, recoveries }) => !taken.has(member.name) && (copy.isPrimary || recoveries < RECOVERIES_MAX),
  );
  const former = free.find(({ member }) => member.name === copy.member && key in member.held);
  if (former !== undefined) return former;
  const freeAtMs = copy.why === 'NODE_LEFT' ? copy.sinceMs + index.delayInMs : 0;
  if (freeAtMs > nowMs) {
    placing.nextMs = Math.min(placing.nextMs, freeAtMs);
    return undefined;
  }
  return free.reduce<Load | undefined>(
    (best, load) =>
      best === undefined || weightOf(load, index.name) < weightOf(best, index.name) ? load : best,
    undefined,
  );
}

function placeCopies(placing: Placing, shard: Shard, index: Index, number: number): Shard {
  let now = shard;
  const key = shardKey(index.name, number);
  for (const copy of shard.copies) {
    if (copy.state !== 'UNASSIGNED') continue;
    const load = memberFor(placing, now, copy, index, key);
    if (load === undefined) continue;
    const known = load.member.held[key] ?? '';
    const allocation = copy.isPrimary && now.inSync.includes(known) ? known : placing.newId();
    const placed: ShardCopy = { ...copy, state: 'INITIALIZING', member: load.member.name, allocation };
    put(load, index.name, placed);
    now = { ...now, copies: now.copies.map((one) => (one === copy ? placed : one)) };
  }
  return now;
}

/** Gives every copy a member that can have one. `nextMs`: when there will be more to do, or infinity. */
export function reroute(
  state: ClusterState,
  nowMs: number,
  newId: () => string,
): { readonly state: ClusterState; readonly nextMs: number } {
  const placing: Placing = { loads: loadsOf(state), nowMs, newId, nextMs: Number.POSITIVE_INFINITY };
  const next = withShards(state, (shard, index, number) => placeCopies(placing, shard, index, number));
  return { state: next, nextMs: placing.nextMs };
}

/** A copy has all that it needs. */
export function startCopy(shard: Shard, allocation: string): Shard {
  const copy = shard.copies.find((one) => one.allocation === allocation && one.state === 'INITIALIZING');
  if (copy === undefined) return shard;
  const started: ShardCopy = { ...copy, state: 'STARTED' };
  return {
    copies: shard.copies.map((one) => (one === copy ? started : one)),
    inSync: shard.inSync.includes(allocation) ? shard.inSync : [...shard.inSync, allocation],
    term: shard.term,
  };
}

/** More or fewer replicas: those without a member go first. */
export function withReplicas(index: Index, replicas: number, nowMs: number): Index {
  const shards = index.shards.map((shard) => {
    const [primary, ...others] = shard.copies;
    const kept = others
      .toSorted((a, b) => Number(a.state === 'UNASSIGNED') - Number(b.state === 'UNASSIGNED'))
      .slice(0, replicas);
    const added = Array.from({ length: replicas - kept.length }, () =>
      unassigned(false, 'REPLICA_ADDED', nowMs),
    );
    const copies = [primary as ShardCopy, ...kept, ...added];
    const left = new Set(copies.map(({ allocation }) => allocation));
    const isWhole = primary?.state === 'STARTED';
    return { ...shard, copies, inSync: isWhole ? shard.inSync.filter((id) => left.has(id)) : shard.inSync };
  });
  return { ...index, replicas, shards };
}
