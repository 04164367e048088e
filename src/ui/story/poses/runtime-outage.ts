import { isOnLink } from '../../../protocol/fault.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** The node's kubelet cannot call its runtime, so no container gets a signal. */
export function lacksRuntimeAt(trace: TraceWindow, us: number, node: string): boolean {
  const runtime = `containerd/${node}`;
  const own = partFaultOn(trace, us, runtime);
  return (
    (own !== null && own !== 'slow') ||
    trace
      .faultsAt(us)
      .some(({ fault }) => fault.kind === 'cut' && isOnLink(fault, runtime, `kubelet/${node}`))
  );
}
