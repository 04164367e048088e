/** A fingerprint of a run, used to check that a shared moment replays identically. */
import { Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import { mixIntoFingerprint } from '../../../protocol/trace-summary.ts';
import { RELEASE } from '../../../protocol/release.ts';
import type { RunProvenance } from '../provenance.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** How far a trace was read, and the hash up to there: what comes next goes on from it. */
interface Read {
  readonly cuts: number;
  readonly count: number;
  readonly hasher: Hasher;
}

const reads = new WeakMap<TraceWindow, Read>();

/**
 * Eight hex digits that say whether two runs came out alike before an instant: every message that was sent and every object that was written, each with
 * its time, without what goes on all the time. Not the hash of the engine's state: that changes with inner details that nobody sees.
 */
export function runFingerprint(trace: TraceWindow, beforeUs: number): string {
  const known = reads.get(trace);
  const last = trace.foreground[(known?.count ?? 0) - 1];
  const goesOn = known !== undefined && known.cuts === trace.cuts && (last?.atUs ?? 0) < beforeUs;
  const hasher = goesOn ? known.hasher : new Hasher(trace.start.fingerprint);
  let count = goesOn ? known.count : 0;
  for (; count < trace.foreground.length; count += 1) {
    const event = trace.foreground[count] as TraceEvent;
    if (event.atUs >= beforeUs) break;
    if (event.id > trace.start.lastEvent) mixIntoFingerprint(hasher, event);
  }
  reads.set(trace, { cuts: trace.cuts, count, hasher });
  return hashToHex(hasher.value()).slice(8);
}

/** Who computes this run, and what came of it before an instant. */
export const localProvenance = (trace: TraceWindow, beforeUs: number): RunProvenance => ({
  release: RELEASE,
  run: runFingerprint(trace, beforeUs),
});
