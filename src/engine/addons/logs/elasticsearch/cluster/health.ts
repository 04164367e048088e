/** Green, yellow and red. Models cluster/health/ClusterShardHealth. */
import type { ClusterState, Index, Shard } from './types.ts';

export type Health = 'green' | 'yellow' | 'red';

export const worst = (all: readonly Health[]): Health =>
  all.includes('red') ? 'red' : all.includes('yellow') ? 'yellow' : 'green';

/** Red: nobody has the primary, and there was one. */
export function healthOfShard({ copies, inSync }: Shard): Health {
  if (copies.every(({ state }) => state === 'STARTED')) return 'green';
  return copies[0]?.state === 'STARTED' || inSync.length === 0 ? 'yellow' : 'red';
}

export const healthOfIndex = ({ shards }: Index): Health => worst(shards.map(healthOfShard));

export interface ClusterHealth {
  readonly status: Health;
  readonly activePrimaries: number;
  readonly active: number;
  readonly initializing: number;
  readonly unassigned: number;
  /** Of those, places that are kept for a member that left. */
  readonly delayed: number;
  readonly all: number;
}

export function healthOf({ indices }: Pick<ClusterState, 'indices'>, nowMs: number): ClusterHealth {
  const copies = [...indices.values()].flatMap((index) =>
    index.shards.flatMap((shard) => shard.copies.map((copy) => ({ copy, delayInMs: index.delayInMs }))),
  );
  const count = (test: (one: (typeof copies)[number]) => boolean) => copies.filter(test).length;
  return {
    status: worst([...indices.values()].map(healthOfIndex)),
    activePrimaries: count(({ copy }) => copy.isPrimary && copy.state === 'STARTED'),
    active: count(({ copy }) => copy.state === 'STARTED'),
    initializing: count(({ copy }) => copy.state === 'INITIALIZING'),
    unassigned: count(({ copy }) => copy.state === 'UNASSIGNED'),
    delayed: count(
      ({ copy, delayInMs }) =>
        copy.state === 'UNASSIGNED' &&
        copy.why === 'NODE_LEFT' &&
        !copy.isPrimary &&
        copy.sinceMs + delayInMs > nowMs,
    ),
    all: copies.length,
  };
}
