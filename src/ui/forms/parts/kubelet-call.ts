/** The messages of `kubectl logs` or `kubectl exec`, which kube-apiserver relays to a kubelet. */
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { lastHop, nextHop, responseTo } from '../../trace/hop-search.ts';
import type { FormReading } from '../form.ts';

interface Leg {
  readonly request: HopEvent | undefined;
  readonly response: HopEvent | undefined;
}

/** By the component that each request goes to. */
export type KubeletCall = Readonly<Record<'apiserver' | 'kubelet' | 'runtime', Leg>>;

/** The latest call about a Pod in the last `seconds`. */
export function kubeletCallOf({ trace, us }: FormReading, pod: string, seconds: number): KubeletCall {
  const legOf = (request: HopEvent | undefined): Leg => ({
    request,
    response: request && responseTo(trace, request, us),
  });
  const request = lastHop(
    trace,
    us,
    seconds,
    ({ from, subject, label }) =>
      from === KUBECTL && subject === pod && ['log', 'exec'].includes(subresourceOfLabel(label)),
  );
  const relayed = nextHop(
    trace,
    request,
    us,
    ({ to, subject, role }) => to.startsWith('kubelet/') && subject === pod && role === 'request',
  );
  const passed = nextHop(trace, relayed, us, ({ cause, wire }) => cause === relayed?.id && wire === 'cri');
  return { apiserver: legOf(request), kubelet: legOf(relayed), runtime: legOf(passed) };
}
