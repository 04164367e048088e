import { causeOfCode, type RefusalCause } from '../../../protocol/refusal-cause.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../trace-window.ts';

/** Why kube-apiserver sent this response. Undefined unless it is an error. */
export function refusalCauseOf(trace: TraceWindow, response: HopEvent): RefusalCause | undefined {
  const code = Number(response.verb) || 0;
  if (code < 400) return undefined;
  const phase = trace.eventById(response.cause);
  const data =
    phase?.kind === 'phase' ? (phase.data as { readonly refusal?: RefusalCause } | undefined) : undefined;
  // A few errors are no refusals, such as a failed health check or a panic.
  return data?.refusal ?? causeOfCode(code);
}

export const exceedsQuota = (cause: RefusalCause | undefined): boolean =>
  cause?.kind === 'quota' && cause.containers.length === 0;
