/** Encodes the branches of a session with a few checkpoints each, and restores them without a replay. */
import { decodeGraph } from '../../../base/graph/decode.ts';
import { encodeGraph } from '../../../base/graph/encode.ts';
import type { EncodedGraph } from '../../../base/graph/format.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { Checkpoints, type SavedCheckpoint } from '../../../engine/sim/checkpoints.ts';
import { CheckpointConverter, type PortableCheckpoint } from '../../../engine/sim/portable-checkpoint.ts';
import { Simulator } from '../../../engine/sim/simulator.ts';
import { Timeline } from '../../../engine/world/world.ts';
import { isShort, type RecordedTimeline, startFor } from '../branch-window.ts';
import type { Branch, Branches } from '../branches.ts';
import type { EventSampler } from '../event-sampler.ts';
import { Recorder } from '../recorder.ts';

/** Evenly spread checkpoints of the current branch, for going back. Each one makes a reload a little slower. */
const SPREAD_COUNT = 12;
/** A world of this `Simulator.weight` gets no spread checkpoints, because each would take megabytes. */
const LARGE_WEIGHT = 2_000;
/** Encoding more would block the worker for seconds, and double its memory. */
const OBJECTS_MAX = 1_000_000;

export interface StoredTimeline {
  readonly journal: readonly JournalEntry[];
  readonly reachedUs: number;
  readonly sampler: EventSampler;
  readonly checkpoints: readonly (Omit<SavedCheckpoint, 'checkpoint'> & {
    readonly checkpoint: PortableCheckpoint;
  })[];
}

/** Branches refer to each other by their index in `StoredBranches.all`, or -1. */
interface StoredBranch extends Omit<Branch, keyof RecordedTimeline | 'left' | 'begunHere'> {
  readonly timeline: StoredTimeline;
  readonly left: number;
  readonly begunHere: number;
}

interface StoredBranches {
  /** The listed branches, followed by those that only undo or redo can reach. */
  readonly all: readonly StoredBranch[];
  readonly listed: number;
  readonly current: number;
  readonly count: number;
}

/** `atUs` is the playhead on the current branch. Throws GraphError if a state cannot be encoded. */
export function encodeBranches({ list, current, count, world }: Branches, atUs: number): EncodedGraph {
  const reachable = new Set(list);
  for (const { left, begunHere } of reachable)
    for (const other of [left, begunHere]) if (other !== undefined) reachable.add(other);
  const branches: readonly (Branch | undefined)[] = [...reachable];
  const converter = new CheckpointConverter(world.config);
  const all = [...reachable].map((branch): StoredBranch => {
    const { timeline, recorder, left, begunHere, ...fields } = branch;
    const { journal, reachedUs, simulator } = timeline;
    const checkpoints = checkpointsToStore(timeline, branch === current ? atUs : undefined).map((saved) => ({
      ...saved,
      checkpoint: converter.toPortable(saved.checkpoint, simulator),
    }));
    return {
      ...fields,
      timeline: { journal, reachedUs, sampler: recorder.sampler, checkpoints },
      left: branches.indexOf(left),
      begunHere: branches.indexOf(begunHere),
    };
  });
  const stored: StoredBranches = { all, listed: list.length, current: list.indexOf(current), count };
  return encodeGraph(stored, OBJECTS_MAX);
}

/** `atUs` is undefined for a branch that is not shown. */
function checkpointsToStore(timeline: Timeline, atUs: number | undefined): readonly SavedCheckpoint[] {
  const { all } = timeline.checkpoints;
  if (isShort(timeline, timeline.checkpoints.at(Number.POSITIVE_INFINITY))) return all.slice(0, 1);
  const spread = new Checkpoints(all);
  spread.shrink(atUs === undefined || timeline.simulator.weight >= LARGE_WEIGHT ? 2 : SPREAD_COUNT);
  const atPlayhead = startFor(timeline, atUs ?? timeline.reachedUs, false);
  return all.filter((saved) => saved === atPlayhead || spread.all.includes(saved));
}

/** Replaces the branches of a fresh session of the same world. If it throws, they are unchanged. */
export function restoreBranches(branches: Branches, graph: EncodedGraph): void {
  const stored = decodeGraph(graph) as StoredBranches;
  const converter = new CheckpointConverter(branches.world.config);
  const all = stored.all.map(
    ({ timeline, left: _left, begunHere: _begunHere, ...fields }): Branch => ({
      ...fields,
      ...restoreTimeline(timeline, branches, converter),
    }),
  );
  for (const [i, { left, begunHere }] of stored.all.entries())
    Object.assign(all[i] as Branch, { left: all[left], begunHere: all[begunHere] });
  branches.list = all.slice(0, stored.listed);
  branches.current = all[stored.current] as Branch;
  branches.count = stored.count;
}

/** The result has no events and no window. `reach` recomputes them from a checkpoint. */
function restoreTimeline(
  stored: StoredTimeline,
  { world, current }: Branches,
  converter: CheckpointConverter,
): RecordedTimeline {
  const simulator = new Simulator(world.config);
  const checkpoints = new Checkpoints(
    stored.checkpoints.map((saved) => ({
      ...saved,
      checkpoint: converter.fromPortable(saved.checkpoint, simulator),
    })),
  );
  const last = checkpoints.at(Number.POSITIVE_INFINITY);
  const recorder = new Recorder(world.objects, stored.sampler);
  const timeline = new Timeline(simulator, checkpoints, last, recorder.summarize);
  timeline.journal = [...stored.journal];
  timeline.storedMax = current.timeline.storedMax;
  timeline.frontierUs = stored.reachedUs;
  timeline.reopen(last);
  return { timeline, recorder };
}
