/** Decides when a snapshot is worth writing, and whether a stored one fits a session. */
import { type EncodedGraph, GraphError } from '../../../base/graph/format.ts';
import { Hasher, hashData, hashToHex } from '../../../base/hashing/hash.ts';
import { NotLoadedError } from '../../../base/not-loaded.ts';
import { type SessionRecord, type SessionStep, stepsOf } from '../../../protocol/action.ts';
import type { SnapshotKey } from '../../../protocol/command.ts';
import type { Timeline } from '../../../engine/world/world.ts';
import type { Branches } from '../branches.ts';
import { encodeBranches, restoreBranches } from './snapshot.ts';

export interface Snapshot {
  readonly stepCount: number;
  /** Of the release, the world and the steps that the snapshot covers. */
  readonly checksum: string;
  readonly graph: EncodedGraph;
}

export interface SnapshotStore {
  readonly read: (session: string) => Promise<Snapshot | undefined>;
  readonly write: (session: string, snapshot: Snapshot) => Promise<void>;
}

const NO_STORE: SnapshotStore = {
  read: () => Promise.resolve(undefined),
  write: () => Promise.reject(new Error('there is no snapshot store')),
};

type SteppedWorld = Pick<SessionRecord, 'seed' | 'preset'> & { readonly steps: readonly SessionStep[] };

/** The trace lengths at the end of all branches together, and at the playhead. */
interface Extent {
  readonly total: number;
  readonly atPlayhead: number;
}

const NO_EXTENT: Extent = { total: 0, atPlayhead: 0 };

/** A snapshot is replaced when a reload would replay this share of `TraceLimits.storedMax` after it. */
const STALE_SHARE = 1 / 10;
/** Encoding a large world takes seconds, so it waits for this many events per unit of `Simulator.weight`. */
const STALE_EVENTS_PER_WEIGHT = 50;
/** About 2,500 Pods. A larger world would only fail to encode, after using time and memory. */
const WEIGHT_MAX = 4_000;

function checksumOf({ release }: SnapshotKey, { seed, preset, steps }: SteppedWorld): string {
  const hasher = new Hasher();
  hashData(hasher, [release, seed, preset]);
  for (const step of steps) {
    // A step that arrived as a command has an id, and the saved step has none.
    hashData(hasher, { ...step, id: 0 });
  }
  return hashToHex(hasher.value());
}

function extentOf({ list, current }: Branches, atUs: number): Extent {
  const lengthAt = ({ timeline }: typeof current, us: number) =>
    timeline.checkpoints.at(us).checkpoint.traceLength;
  const total = list.reduce((sum, branch) => sum + lengthAt(branch, Number.POSITIVE_INFINITY), 0);
  return { total, atPlayhead: lengthAt(current, atUs) };
}

export class SnapshotCache {
  private readonly store: SnapshotStore;
  /** What the store had for a start command, once it has responded. */
  private readonly found = new WeakMap<SnapshotKey, Snapshot | undefined>();
  private stored = NO_EXTENT;
  /** After a failed encoding, the next try waits until the session has doubled. */
  private retryAtTotal = 0;

  constructor(store = NO_STORE) {
    this.store = store;
  }

  /** Throws NotLoadedError until the store has responded, so that the command is held and then repeated. */
  prefetch(key: SnapshotKey | undefined): void {
    if (key === undefined || this.found.has(key)) return;
    throw new NotLoadedError('the snapshot', async () => {
      this.found.set(key, await this.store.read(key.session).catch(() => undefined));
    });
  }

  /**
   * Restores the prefetched snapshot into fresh branches, and returns how many of the record's steps it covers.
   * If it does not fit or cannot be read, the branches stay fresh and the caller replays everything.
   */
  restore(key: SnapshotKey | undefined, record: SessionRecord, branches: Branches): number {
    this.stored = NO_EXTENT;
    this.retryAtTotal = 0;
    const snapshot = key && this.found.get(key);
    if (key === undefined || snapshot === undefined) return 0;
    const steps = stepsOf(record).slice(0, snapshot.stepCount);
    if (checksumOf(key, { ...record, steps }) !== snapshot.checksum) return 0;
    try {
      restoreBranches(branches, snapshot.graph);
    } catch (error) {
      if (error instanceof NotLoadedError) throw error;
      return 0;
    }
    this.found.set(key, undefined);
    this.stored = extentOf(branches, Number.POSITIVE_INFINITY);
    return steps.length;
  }

  /** Resolves to whether a snapshot was written. Never rejects: without a snapshot, a reload is only slower. */
  save(key: SnapshotKey, world: SteppedWorld, branches: Branches, atUs: number): Promise<boolean> {
    const extent = extentOf(branches, atUs);
    if (!this.isWorthwhile(extent, branches.current.timeline)) return Promise.resolve(false);
    let graph: EncodedGraph;
    try {
      graph = encodeBranches(branches, atUs);
    } catch (error) {
      if (!(error instanceof GraphError)) throw error;
      this.retryAtTotal = 2 * extent.total;
      return Promise.resolve(false);
    }
    this.stored = extent;
    const snapshot = { stepCount: world.steps.length, checksum: checksumOf(key, world), graph };
    return this.store.write(key.session, snapshot).then(
      () => true,
      () => false,
    );
  }

  private isWorthwhile(
    { total, atPlayhead }: Extent,
    { storedMax, simulator: { weight } }: Timeline,
  ): boolean {
    if (weight > WEIGHT_MAX || total < Math.max(storedMax / 2, this.retryAtTotal)) return false;
    const change = Math.max(
      Math.abs(total - this.stored.total),
      Math.abs(atPlayhead - this.stored.atPlayhead),
    );
    return change >= Math.max(storedMax * STALE_SHARE, weight * STALE_EVENTS_PER_WEIGHT);
  }
}
