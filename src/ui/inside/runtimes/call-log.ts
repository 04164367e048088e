/** Calls over CRI and what people did to daemons, found once in a trace that grows. */
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Calls that do something to a container, in the order of its life. */
export const CRI_METHODS = [
  'RunPodSandbox',
  'PullImage',
  'CreateContainer',
  'StartContainer',
  'StopContainer',
] as const;
const isShownMethod = (verb: string): boolean => CRI_METHODS.some((method) => method === verb);

interface CallLog {
  readonly calls: HopEvent[];
  /** `runc create` and `runc start`. */
  readonly ociCalls: HopEvent[];
  readonly faults: NoteEvent[];
  hopCount: number;
  noteCount: number;
  cuts: number;
}

const logs = new WeakMap<TraceWindow, CallLog>();

/** Everything up to the frontier, by time. */
export function callLogOf(trace: TraceWindow): Pick<CallLog, 'calls' | 'ociCalls' | 'faults'> {
  let log = logs.get(trace);
  if (log === undefined || log.cuts !== trace.cuts) {
    log = { calls: [], ociCalls: [], faults: [], hopCount: 0, noteCount: 0, cuts: trace.cuts };
    logs.set(trace, log);
  }
  for (; log.hopCount < trace.hops.length; log.hopCount += 1) {
    const hop = trace.hops[log.hopCount] as HopEvent;
    if (hop.wire === 'cri' && hop.role === 'request' && isShownMethod(hop.verb)) log.calls.push(hop);
    else if (hop.verb === 'runc create' || hop.verb === 'runc start') log.ociCalls.push(hop);
  }
  for (; log.noteCount < trace.notes.length; log.noteCount += 1) {
    const note = trace.notes[log.noteCount] as NoteEvent;
    if (note.code === 'root.fault') log.faults.push(note);
  }
  return log;
}
