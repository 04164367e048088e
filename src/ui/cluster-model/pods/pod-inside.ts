/** What a Pod consists of on its node, according to the kubelet and the runtime. */
import type { Pod } from '../../../kube/types/pod.ts';
import { fullImageOf } from '../../../kube/notation/image-reference.ts';
import type { PodRow } from '../../../protocol/view-state.ts';
import { ramp } from '../../diagram/easing.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Machine } from '../components/topology.ts';
import { viewStateDetailOf } from '../components/view-state-detail.ts';

export interface InnerContainer {
  readonly name: string;
  /** `Running`, the runtime's `Created` or `Starting`, or the kubelet's reason for waiting or ending. */
  readonly state: string;
  /** The share of its image that has been pulled; null unless it is being pulled. */
  readonly pulled: number | null;
}

export interface PodInside {
  readonly sandbox: 'none' | 'creating' | 'ready' | 'stopped';
  readonly ip: string;
  /** Empty until there is a sandbox. */
  readonly containers: readonly InnerContainer[];
}

/** Undefined until the Pod's record has reached the kubelet. */
export const podRowAt = (trace: TraceWindow, us: number, kubelet: string, key: string): PodRow | undefined =>
  viewStateDetailOf(trace.viewStateAt(kubelet, us), 'kubelet')?.pods.find((pod) => `pods/${pod.key}` === key);

const SANDBOXES: Readonly<Record<string, PodInside['sandbox']>> = {
  Creating: 'creating',
  Networking: 'creating',
  Ready: 'ready',
  NotReady: 'stopped',
};

export function podInsideAt(trace: TraceWindow, us: number, machine: Machine, key: string): PodInside {
  const runtime = viewStateDetailOf(trace.viewStateAt(machine.runtime ?? '', us), 'runtime');
  const isOwn = ({ pod }: { readonly pod: string }) => `pods/${pod}` === key;
  const sandbox = runtime?.sandboxes.findLast(isOwn);
  if (runtime === undefined || sandbox === undefined) return { sandbox: 'none', ip: '', containers: [] };
  const spec = (trace.objectAt(key, us)?.object as Pod | undefined)?.spec;
  const specs = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const rows = podRowAt(trace, us, machine.kubelet, key)?.containers ?? [];
  const containers = rows.flatMap(({ name, state, isPulling }) => {
    const actual = runtime.containers.findLast((one) => isOwn(one) && one.name === name)?.state;
    const image = specs.find((one) => one.name === name)?.image ?? '';
    const pull = isPulling && runtime.pulling.find((one) => fullImageOf(one.image) === fullImageOf(image));
    const pulled = pull ? Number(ramp(us, pull.sinceUs, Math.max(pull.untilUs, us + 1)).toFixed(2)) : null;
    // The runtime knows first. Why a container has ended, only the kubelet says.
    const isAlive = actual !== undefined && actual !== 'Exited' && actual !== 'Removed';
    const known = isAlive || (actual === 'Exited' && state === 'Running') ? actual : state;
    return [{ name, state: known, pulled: pull && pull.untilUs <= pull.sinceUs ? 0 : pulled }];
  });
  return { sandbox: SANDBOXES[sandbox.state] ?? 'none', ip: sandbox.ip, containers };
}
