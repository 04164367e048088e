/** Puts the requests of two branches on one time axis and finds what differs between them. */
import type { BranchInfo } from '../../../protocol/update.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type BranchDifference, branchDifferenceOf, specOfPod } from './difference.ts';
import { isSample, requestsBetween } from '../../trace/traffic/sent-requests.ts';
import {
  type PodLane,
  podLanesOf,
  terminationMarks,
  lostRequestMarks,
  type RequestAnalysis,
  analyzeTermination,
  analyzeRequestsSince,
} from './request-analysis.ts';
import { timeAxisOf, endOfAxis, startOfAxis, type TimeAxis } from './time-axis.ts';

/** A branch whose requests are shown. */
export interface RequestsBranch {
  readonly letter: 'A' | 'B';
  readonly branch: BranchInfo;
  readonly trace: TraceWindow;
}

export type BranchPair = readonly [RequestsBranch, RequestsBranch];

/** What is told of a branch, and its requests by Pod. */
interface BranchRequests {
  readonly analysis: RequestAnalysis;
  readonly lanes: readonly PodLane[];
  /** Of very many requests only some are known one by one. */
  readonly isSample: boolean;
}

/** Two branches on one time axis, and what is not the same on them. */
export interface RequestsComparison {
  readonly sides: readonly [BranchRequests, BranchRequests];
  readonly axis: TimeAxis;
  readonly difference: BranchDifference;
}

/** What a person did last on either branch since they parted, besides sending requests; else where they parted. */
export function lastActionAtUs([a, b]: BranchPair): number {
  const partedAtUs = Math.max(a.branch.forkAtUs, b.branch.forkAtUs);
  const acts = [...a.branch.journal, ...b.branch.journal].filter(
    ({ atUs, action }) => atUs >= partedAtUs && action.kind !== 'traffic',
  );
  return Math.max(partedAtUs, ...acts.map(({ atUs }) => atUs));
}

/** True where people asked while a Pod ended, or since the last act. */
export function hasRequests(sides: BranchPair): boolean {
  const fromUs = lastActionAtUs(sides);
  // Before its window, a branch would seem to have lost none of no requests.
  const isKnown = (us: number) => sides.every(({ trace }) => trace.startUs <= us);
  return sides.some(({ trace }) => {
    const latest = analyzeTermination(trace, Number.POSITIVE_INFINITY);
    if (latest !== null) return isKnown(latest.zeroUs);
    return isKnown(fromUs) && requestsBetween(trace, fromUs, trace.frontierUs).length > 0;
  });
}

/** The requests that fall on the axis, by Pod. */
function requestsOnAxis(trace: TraceWindow, analysis: RequestAnalysis, axis: TimeAxis): BranchRequests {
  const fromUs = analysis.zeroUs + startOfAxis(axis);
  const toUs = Math.min(trace.frontierUs, analysis.zeroUs + endOfAxis(axis));
  const lanes = podLanesOf(trace, analysis, fromUs, toUs);
  const kept = lanes.reduce((sum, { requests }) => sum + requests.length, 0);
  return { analysis, lanes, isSample: isSample(trace, fromUs, toUs, kept) };
}

/** Compares the nth terminated Pod of each branch. A branch without one shows its requests of the same time. */
export function compareRequests(sides: BranchPair, nth: number): RequestsComparison {
  const [a, b] = sides;
  const endOfA = analyzeTermination(a.trace, nth);
  const endOfB = analyzeTermination(b.trace, nth);
  const zeroUs = endOfA?.zeroUs ?? endOfB?.zeroUs ?? lastActionAtUs(sides);
  const one = endOfA ?? analyzeRequestsSince(a.trace, zeroUs);
  const two = endOfB ?? analyzeRequestsSince(b.trace, zeroUs);
  const chains = [one, two].flatMap((analysis) => analysis.chains ?? []);
  const marks =
    chains.length > 0
      ? chains.flatMap(terminationMarks)
      : sides.flatMap(({ trace }) => lostRequestMarks(trace, zeroUs));
  const axis = timeAxisOf(marks);
  const madeOf = ({ branch, trace }: RequestsBranch, { chains: ended }: RequestAnalysis) => ({
    journal: branch.journal,
    pod: ended === null ? undefined : specOfPod(trace, ended.ending.pod),
  });
  return {
    sides: [requestsOnAxis(a.trace, one, axis), requestsOnAxis(b.trace, two, axis)],
    axis,
    difference: branchDifferenceOf(madeOf(a, one), madeOf(b, two)),
  };
}
