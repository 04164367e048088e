import type { HopEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** A step goes to the next message, over all that a request sets going to its answer, or to the next beat of what is told. */
export type StepSize = 'hop' | 'request' | 'storyStep';

export const middleOf = (hop: HopEvent): number => hop.atUs + Math.floor((hop.dueAtUs - hop.atUs) / 2);

/** Instants where a step by messages may stand, sorted: the middle of each one's way. */
export function messagePoints(trace: TraceWindow): readonly number[] {
  const points = new Set<number>();
  for (const hop of trace.hops) if (!hop.background) points.add(middleOf(hop));
  const { fromUs, toUs } = trace.closeSpan ?? { fromUs: 0, toUs: -1 };
  for (const hop of trace.closeHops) {
    const us = middleOf(hop);
    if (us >= fromUs && us <= toUs) points.add(us);
  }
  return [...points].sort((a, b) => a - b);
}

/** Instants where a step by requests may stand, sorted: where kube-apiserver's answers are on their way. */
export function requestPoints(trace: TraceWindow): readonly number[] {
  const answers = trace.hops.filter((hop) => !hop.background && hop.wire === 'http' && hop.role === 'answer');
  return answers.map(middleOf).sort((a, b) => a - b);
}

/** The next point behind `us` in the direction, or undefined. */
export function stepFrom(points: readonly number[], us: number, direction: 1 | -1): number | undefined {
  if (direction === 1) return points.find((point) => point > us);
  return points.findLast((point) => point < us);
}
