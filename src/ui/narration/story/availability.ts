/** Which parts and etcd members can work at a given time, given the active faults. */
import { etcdMembershipOf } from '../../../protocol/etcd-membership.ts';
import { ANYONE, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

const endsIn = (fault: Fault): readonly PartId[] => {
  const ends = endsOfFault(fault);
  return ends === null ? [] : [ends.a, ends.b];
};

/** True if a fault keeps a part from its work: it does not run, or nobody hears of it. */
function holds(fault: Fault, part: string): boolean {
  switch (fault.kind) {
    case 'stop':
    case 'crash':
    case 'pause':
    case 'isolate':
      return fault.part === part;
    case 'cut': {
      const ends = endsIn(fault);
      return ends.includes(part) && ends.some((end) => end === ANYONE || end.startsWith('kube-apiserver'));
    }
    default:
      return false;
  }
}

/** The member of etcd that has its disk on a machine; empty if none has. */
export function etcdMemberOn(trace: TraceWindow, machine: string, us: number): PartId {
  for (let n = 1; ; n += 1) {
    const viewState = trace.viewStateAt(`etcd-${n}`, us);
    if (viewState === undefined) return '';
    if (viewState.place === machine) return `etcd-${n}`;
  }
}

function isPoweredOff(trace: TraceWindow, part: string, us: number): boolean {
  const machines = trace
    .faultsAt(us)
    .flatMap(({ fault }) => (fault.kind === 'power-off' ? [fault.machine] : []));
  return machines.includes(part.split('/')[1] ?? trace.viewStateAt(part, us)?.place ?? '');
}

/** Whether a fault keeps a part from working. A role such as `kube-scheduler` is blocked only if all its replicas are. */
export function isBlockedByFault(trace: TraceWindow, part: string, us: number): boolean {
  if (trace.faultsAt(us).length === 0) return false;
  const replicas = trace.parts().filter((id) => id.startsWith(`${part}/`));
  if (replicas.length > 0) return replicas.every((id) => isBlockedByFault(trace, id, us));
  if (isPoweredOff(trace, part, us)) return true;
  return trace.faultsAt(us).some(({ fault }) => {
    if (fault.kind === 'disk-full') return etcdMemberOn(trace, fault.machine, us) === part;
    return holds(fault, part);
  });
}

/** Members of etcd: how many there are, and which of them work together at an instant. */
export function etcdMembersAt(
  trace: TraceWindow,
  us: number,
): { readonly all: number; readonly working: number } {
  const parts: PartId[] = [];
  while (trace.viewStateAt(`etcd-${parts.length + 1}`, trace.frontierUs) !== undefined)
    parts.push(`etcd-${parts.length + 1}`);
  const { voters, outsiders, stopped } = etcdMembershipOf(parts, (part) => trace.viewStateAt(part, us));
  // A member whose fault was just healed is about to start. One that has no fault has exited by itself.
  const hasExited = (part: PartId) => stopped.includes(part) && !isBlockedByFault(trace, part, us - 1);
  const working = voters.filter(
    (part) =>
      part !== '' && !outsiders.includes(part) && !hasExited(part) && !isBlockedByFault(trace, part, us),
  );
  return { all: voters.length, working: working.length };
}

/** Whether another kube-apiserver does the work of one that is down. */
export function hasApiserverPeer(trace: TraceWindow, part: PartId, us: number): boolean {
  const detail = trace.viewStateAt('load-balancer', us)?.detail;
  return (
    detail?.kind === 'load-balancer' &&
    detail.servers.some(({ id }) => id !== part && !isBlockedByFault(trace, id, us)) &&
    detail.servers.some(({ id }) => id === part)
  );
}

/** Whether another replica of an elected component is up. */
export function hasStandby(trace: TraceWindow, part: PartId, us: number): boolean {
  const [kind = ''] = /^kube-(?:scheduler|controller-manager)\//.exec(part) ?? [];
  return (
    kind !== '' &&
    trace.parts().some((id) => id !== part && id.startsWith(kind) && !isBlockedByFault(trace, id, us))
  );
}

export function hasQuorum(trace: TraceWindow, us: number): boolean {
  const { all, working } = etcdMembersAt(trace, us);
  return working * 2 > all;
}
