/** Finds the midpoint in time of the last call of a CRI method. */
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { RuntimeChain } from './runtime-chains.ts';

/** The middle of the first road's last call of this method; null when there was none on any. */
export function lastCallMidpoint(
  calls: readonly HopEvent[],
  trace: TraceWindow,
  roads: readonly RuntimeChain[],
  method: string,
): number | null {
  for (const { node } of roads) {
    const call = calls.findLast(({ from, verb }) => from === `kubelet/${node}` && verb === method);
    if (call === undefined) continue;
    const endUs = trace.answerOf(call.exchange)?.atUs ?? trace.frontierUs;
    return Math.round((call.atUs + endUs) / 2);
  }
  return null;
}
