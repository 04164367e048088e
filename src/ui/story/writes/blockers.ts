/** Which fault, if any, keeps a component from doing its work for a Pod. */
import { type ActiveFault, type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

function replicasOf(trace: TraceWindow, component: Dependency, node: string): readonly PartId[] {
  if (component === 'kubelet') return [`kubelet/${node}`];
  if (component === 'runtime') {
    const call = trace.hops.find(({ wire, from }) => wire === 'cri' && from === `kubelet/${node}`);
    return call === undefined ? [] : [call.to];
  }
  return trace
    .parts()
    .filter((part) => part.startsWith(component === 'etcd' ? 'etcd-' : `kube-${component}`));
}

/** kube-apiserver, or the load balancer in front of it. */
const serverOf = (trace: TraceWindow, part: PartId): PartId | undefined =>
  trace.hops.findLast(
    ({ from, role, label }) => from === part && role === 'request' && label.startsWith('/api'),
  )?.to;

function takesOut(trace: TraceWindow, fault: Fault, part: PartId): boolean {
  if (fault.kind === 'power-off') return part.endsWith(`/${fault.machine}`);
  if (fault.kind !== 'cut')
    return (
      ['stop', 'crash', 'pause', 'isolate'].includes(fault.kind) && 'part' in fault && fault.part === part
    );
  const server = serverOf(trace, part);
  return server !== undefined && isOnLink(fault, part, server);
}

/** A replicated component is blocked only if no replica is left, or if etcd has lost its quorum. */
export function blockerAt(
  trace: TraceWindow,
  us: number,
  components: readonly Dependency[],
  node: string,
): Blocker | undefined {
  const faults = trace.faultsAt(us);
  if (faults.length === 0) return undefined;
  for (const component of components) {
    const replicas = replicasOf(trace, component, node);
    const down = replicas.flatMap((part) => {
      const fault = faults.find((one) => takesOut(trace, one.fault, part));
      return fault === undefined ? [] : [{ fault, component, part }];
    });
    const needed = component === 'etcd' ? Math.floor(replicas.length / 2) + 1 : 1;
    if (down.length > 0 && replicas.length - down.length < needed)
      return down.sort((a, b) => a.fault.sinceUs - b.fault.sinceUs).at(-1);
  }
  return undefined;
}

/** A component that a Pod needs on its path. */
export type Dependency = 'scheduler' | 'kubelet' | 'runtime' | 'apiserver' | 'etcd';

/** A fault that takes out a component, or cuts it off from kube-apiserver. */
export interface Blocker {
  readonly fault: ActiveFault;
  readonly component: Dependency;
  readonly part: PartId;
}
