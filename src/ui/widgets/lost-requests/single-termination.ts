/** Picks one Pod's termination from a single branch. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type BranchRequests, requestsOnAxis } from './comparison.ts';
import {
  analyzeTermination,
  terminatedPodsOf,
  terminationIndexAt,
  terminationMarks,
  type TerminationTiming,
} from './request-analysis.ts';
import { type TimeAxis, timeAxisOf } from './time-axis.ts';

export interface SingleTermination extends BranchRequests {
  readonly analysis: BranchRequests['analysis'] & { readonly chains: TerminationTiming };
  readonly axis: TimeAxis;
}

/** `pod` is an object key. If it is empty, the last Pod that lost requests is picked, or else the last that ended. */
export function terminationAt(trace: TraceWindow, us: number, pod: string): SingleTermination | null {
  const ended = terminatedPodsOf(trace);
  const nth =
    pod === ''
      ? terminationIndexAt([ended], us)
      : ended.findIndex((_, i) => analyzeTermination(trace, i)?.chains.ending.pod === pod);
  const analysis = nth < 0 ? null : analyzeTermination(trace, nth);
  if (analysis === null) return null;
  const axis = timeAxisOf(terminationMarks(analysis.chains));
  return { ...requestsOnAxis(trace, analysis, axis), analysis, axis };
}
