/** The messages behind each section of a stream's path. */
import { type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Relay } from './relay.ts';

/** A followed log has a message for each line. */
const REPLIES_MAX = 20;

/** What has passed between two neighbouring places. A direction without a message has no arrow. */
export interface Section {
  readonly request?: Evidence | undefined;
  readonly response?: Evidence | undefined;
}

export function sectionOf(trace: TraceWindow, request: HopEvent, untilUs: number): Section {
  const replies = trace
    .byExchange(request.id)
    .filter(({ to, atUs }) => to === request.from && atUs <= untilUs);
  return { request: observed(request), response: observedAll(replies.slice(-REPLIES_MAX)) };
}

/** To kube-apiserver, the kubelet, the runtime and the container. What the runtime does there is part of the kubelet's call. */
export function relaySectionsOf(
  { call, onward, runtimeCall, cluster: { trace } }: Relay & { readonly call: Call },
  untilUs: number,
): readonly Section[] {
  const outer = [call.request, onward].map((hop) => sectionOf(trace, hop, untilUs));
  if (runtimeCall === undefined) return outer;
  const runtime = sectionOf(trace, runtimeCall, untilUs);
  return [...outer, runtime, runtime];
}
