/** What the readers of the tour's pictures share to cite the trace. */
import { type Evidence, observed, type Observed, observedAll } from '../../../protocol/evidence.ts';
import type { RequestFacts } from '../../../protocol/request-facts.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { etcdCallOf, requestBehind } from '../../cluster-model/objects/write-messages.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Undefined if the trace lacks one of the events. The tour then stays on the map. */
export function arrowsOf<Name extends string>(
  events: Readonly<Record<Name, Pick<TraceEvent, 'id'> | undefined>>,
): Readonly<Record<Name, Observed>> | undefined {
  const entries = Object.entries<Pick<TraceEvent, 'id'> | undefined>(events);
  const cited = entries.flatMap(([name, event]) => (event ? [[name, observed(event)]] : []));
  return cited.length === entries.length ? Object.fromEntries(cited) : undefined;
}

/** The call to etcd that stored an object's version at `us`. */
export function storingOf(trace: TraceWindow, key: string, us: number): Evidence | undefined {
  const version = trace.objectAt(key, us);
  return version && observedAll([etcdCallOf(trace, requestBehind(trace, key, version.atUs))]);
}

/** kube-apiserver's checks of a request, and what the request asks for, such as `create pods`. */
export function checksOf(trace: TraceWindow, request: HopEvent | undefined) {
  const phase = request && trace.effectsOf(request.id).find((event) => event.kind === 'phase');
  const { facts } = (phase?.data ?? {}) as { readonly facts?: RequestFacts };
  return phase && facts && { phase, access: `${facts.attributes.verb} ${facts.attributes.resource}` };
}
