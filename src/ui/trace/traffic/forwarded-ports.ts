import type { ForwardedPort } from '../../../protocol/port-forward.ts';
import type { TraceWindow } from '../trace-window.ts';

const NONE: readonly ForwardedPort[] = [];

/** The ports that `kubectl port-forward` has open in the page's terminal. */
export function forwardedPortsAt(trace: TraceWindow, us: number): readonly ForwardedPort[] {
  const detail = trace.viewStateAt('kubectl', us)?.detail;
  return (detail?.kind === 'kubectl' ? detail.forwards : undefined) ?? NONE;
}
