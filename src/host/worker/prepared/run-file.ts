/** A branch with its whole trace as a file. A run's file is a layer on that of its booted cluster. */
import { strFromU8, strToU8 } from 'fflate';
import { must } from '../../../base/assert.ts';
import { ChangeLog } from '../../../base/encoding/change-log.ts';
import { decodeLayer } from '../../../base/graph/decode.ts';
import { encodeGraph } from '../../../base/graph/encode.ts';
import { type DecodedGraph, GraphError } from '../../../base/graph/format.ts';
import { named } from '../../../base/graph/named-values.ts';
import { Hasher } from '../../../base/hashing/hash.ts';
import { Checkpoints } from '../../../engine/sim/checkpoints.ts';
import { CheckpointConverter } from '../../../engine/sim/portable-checkpoint.ts';
import { Simulator } from '../../../engine/sim/simulator.ts';
import { TraceLog } from '../../../engine/sim/trace-log.ts';
import { TracePage } from '../../../engine/sim/trace-page.ts';
import { Timeline, type World } from '../../../engine/world/world.ts';
import type { ActionStep, SessionRecord } from '../../../protocol/action.ts';
import { forkRecorded, type RecordedTimeline, type TraceLimits } from '../branch-window.ts';
import { Recorder, type Recording } from '../recorder.ts';
import type { StoredTimeline } from '../snapshot/snapshot.ts';
import { ViewStateLogs } from '../view-state-logs.ts';

for (const [name, { prototype }] of Object.entries({ ChangeLog, Hasher, TraceLog, TracePage, ViewStateLogs }))
  named(name, prototype);

const NEWLINE = 10;
const NO_BASE = 'none';

/** What has led to a run. */
export interface RunOrigin extends Pick<SessionRecord, 'preset' | 'seed'> {
  readonly steps: readonly ActionStep[];
}

interface StoredRun extends RunOrigin, Omit<StoredTimeline, 'reachedUs'> {
  readonly trace: TraceLog;
  readonly recording: Recording;
}

export interface RunFile extends DecodedGraph {
  readonly root: StoredRun;
  readonly checksum: string;
}

/** The file has a line with its checksum and its base's, a line with the strings, and then the nodes. */
export function encodeRun(run: RecordedTimeline, origin: RunOrigin, base?: RunFile): Uint8Array {
  // A fork ends with a checkpoint.
  const { timeline, recorder } = forkRecorded(run, run.timeline.frontierUs);
  const { simulator, journal } = timeline;
  if (simulator.trace.first > 0) throw new GraphError('the run is too long to keep its whole trace');
  const converter = new CheckpointConverter(simulator.config);
  const stored: StoredRun = {
    ...origin,
    journal,
    sampler: recorder.sampler,
    checkpoints: timeline.checkpoints.all.map((saved) => ({
      ...saved,
      checkpoint: converter.toPortable(saved.checkpoint, simulator),
    })),
    trace: simulator.trace.toPortable(),
    recording: must(recorder.recording, 'a short run has its window'),
  };
  const { checksum, strings, bytes } = encodeGraph(stored, Number.POSITIVE_INFINITY, base);
  const head = strToU8(`${checksum} ${base?.checksum ?? NO_BASE}\n${strings}\n`);
  const file = new Uint8Array(head.length + bytes.length);
  file.set(head);
  file.set(bytes, head.length);
  return file;
}

/** Throws GraphError if the file belongs to another base. Damage is for gzip to find, which does so much faster. */
export function decodeRun(file: Uint8Array, base?: RunFile): RunFile {
  const end = file.indexOf(NEWLINE, file.indexOf(NEWLINE) + 1);
  const [head = '', strings = ''] = strFromU8(file.subarray(0, end)).split('\n');
  const [checksum = '', baseChecksum] = head.split(' ');
  if (baseChecksum !== (base?.checksum ?? NO_BASE)) throw new GraphError('it belongs to another cluster');
  return { ...decodeLayer({ checksum, strings, bytes: file.subarray(end + 1) }, base), checksum } as RunFile;
}

/** A new branch at the end of the run. Throws NotLoadedError if a part's code is not loaded yet. */
export function restoreRun({ root: stored }: RunFile, world: World, limits: TraceLimits): RecordedTimeline {
  const simulator = new Simulator(world.config, stored.trace.fork());
  const converter = new CheckpointConverter(world.config);
  const checkpoints = new Checkpoints(
    stored.checkpoints.map((saved) => ({
      ...saved,
      checkpoint: converter.fromPortable(saved.checkpoint, simulator),
    })),
  );
  const last = checkpoints.at(Number.POSITIVE_INFINITY);
  simulator.restore(last.checkpoint);
  const recorder = new Recorder(world.objects, stored.sampler.fork());
  recorder.open(checkpoints.at(-1), stored.recording);
  const timeline = new Timeline(simulator, checkpoints, last, recorder.summarize);
  timeline.journal = [...stored.journal];
  timeline.storedMax = limits.storedMax;
  return { timeline, recorder };
}
