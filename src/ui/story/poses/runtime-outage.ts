import { isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { runtimePartAt } from '../../cluster-model/pods/stand-ins.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

const DOCKER_ADAPTERS = ['dockershim', 'cri-dockerd'];

/** The parts that a kubelet's call passes, in order. */
function runtimeChainAt(trace: TraceWindow, us: number, node: string): readonly PartId[] {
  const adapters = DOCKER_ADAPTERS.map((name) => `${name}/${node}`);
  const runtime = runtimePartAt(trace, us, node);
  return runtime === undefined ? [] : [...adapters.filter((part) => trace.viewStateAt(part, us)), runtime];
}

/** The first of those parts with a fault, or else the node's containerd, which Docker uses too. */
export const faultyRuntimeAt = (trace: TraceWindow, us: number, node: string): PartId =>
  runtimeChainAt(trace, us, node).find((part) => partFaultOn(trace, us, part)) ?? `containerd/${node}`;

/** The node's kubelet cannot call its runtime, so no container gets a signal. */
export const lacksRuntimeAt = (trace: TraceWindow, us: number, node: string): boolean =>
  runtimeChainAt(trace, us, node).some((part, i, chain) => {
    const own = partFaultOn(trace, us, part);
    const caller = chain[i - 1] ?? `kubelet/${node}`;
    return (
      (own !== null && own !== 'slow') ||
      trace.faultsAt(us).some(({ fault }) => fault.kind === 'cut' && isOnLink(fault, part, caller))
    );
  });
