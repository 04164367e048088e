/** The messages of a fault's story that the trace has. One that was not sent gets no arrow. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Node } from '../../../kube/types/node.ts';
import { type Cited, observed } from '../../../protocol/evidence.ts';
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import { isApiRequest, nearestCause } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { recordId } from '../../shapes/things/record.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import type { Focus } from './incident.ts';
import './node/texts.ts';
import { podKeyOf, roleOf } from '../parts/roles.ts';
import { type Uids, versionAt } from './versions.ts';
import type { Flow } from './view.ts';

export type WriteVerb =
  'create' | 'bind' | 'delete' | 'status' | 'heartbeat' | 'taint' | 'untaint' | 'update';

export interface ObservedWrite {
  readonly key: string;
  readonly atUs: number;
  readonly verb: WriteVerb;
  readonly request: HopEvent;
}

const taintCountAt = (trace: TraceWindow, key: string, us: number): number =>
  (trace.objectAt(key, us)?.object as Node | undefined)?.spec?.taints?.length ?? 0;

function verbOf(trace: TraceWindow, { key, verb, atUs }: ObjectEvent, request: HopEvent): WriteVerb {
  if (key.startsWith('leases.')) return 'heartbeat';
  if (verb === 'ADDED') return 'create';
  if (request.verb === 'POST') return 'bind';
  if (request.verb === 'DELETE') return 'delete';
  if (subresourceOfLabel(request.label) === 'status') return 'status';
  const added = taintCountAt(trace, key, atUs) - taintCountAt(trace, key, atUs - 1);
  return added === 0 ? 'update' : added > 0 ? 'taint' : 'untaint';
}

/** The writes to these objects since the action, in order. */
export function writesOf(
  { trace, action }: Pick<Focus, 'trace' | 'action'>,
  keys: readonly string[],
  untilUs: number,
  uids?: Uids,
): readonly ObservedWrite[] {
  const isMeant = (key: string, us: number) =>
    !uids?.has(key) || versionAt(trace, key, us, undefined)?.object.metadata.uid === uids.get(key);
  const events = [...new Set(keys)].flatMap((key) =>
    trace
      .objectHistory(key)
      .filter(({ atUs }) => atUs > action.atUs && atUs <= untilUs && isMeant(key, atUs))
      .flatMap(({ atUs }) => trace.eventsBetween(atUs - 1, atUs))
      .filter((event): event is ObjectEvent => event.kind === 'object' && event.key === key),
  );
  return events
    .toSorted((a, b) => a.id - b.id)
    .flatMap((event) => {
      const request = apiRequestOf(trace, event);
      return request
        ? { key: event.key, atUs: event.atUs, verb: verbOf(trace, event, request), request }
        : [];
    });
}

/** One flow for each verb and resource. It ends at the first of `keys` that was written, and a binding at the last. */
export function writeFlows(
  writes: readonly ObservedWrite[],
  keys: readonly string[],
  t: Translate,
): readonly Flow[] {
  const groups = groupBy(writes, ({ verb, key }) => `${verb} ${key.split('/', 1)[0]}`);
  return [...groups.values()].map((group) => {
    const written = keys.filter((one) => group.some((write) => write.key === one));
    // The last row is nearest to kube-apiserver.
    const key = written.at(-1);
    const { verb, request } = group.findLast((write) => write.key === key) as ObservedWrite;
    return {
      stops: [request.from, request.to, recordId(key ?? '')],
      verb: t(`replay.node.${verb}.verb`),
      evidence: observed(request),
    };
  });
}

/** The hops since the action, in order. */
export const hopsOf = (
  { trace, action }: Pick<Focus, 'trace' | 'action'>,
  untilUs: number,
): readonly HopEvent[] =>
  trace.eventsBetween(action.atUs - 1, untilUs).filter((event) => event.kind === 'hop');

/** No flow without a hop. */
export const hopFlows = (
  hop: HopEvent | undefined,
  flow: Omit<Flow, 'stops' | 'evidence'>,
): readonly Flow[] => (hop ? [{ ...flow, stops: [hop.from, hop.to], evidence: observed(hop) }] : []);

/** The request to kube-apiserver that an event follows from. */
export const apiRequestOf = (trace: TraceWindow, event: TraceEvent): HopEvent | undefined =>
  nearestCause(trace, event, isApiRequest) as HopEvent | undefined;

export const isUnanswered = (trace: TraceWindow, request: HopEvent, us: number): boolean =>
  request.role === 'request' &&
  trace.byExchange(request.id).every((hop) => hop === request || hop.dueAtUs > us);

/** The requests of outside users that have reached a Pod since the action, with that Pod's key. */
export const userRequestsOf = (
  focus: Pick<Focus, 'trace' | 'action'>,
  untilUs: number,
): readonly (Cited & { readonly key: string })[] =>
  hopsOf(focus, untilUs).flatMap((hop) => {
    const key = isHandshake(hop) ? undefined : podKeyOf(hop.to);
    const isForwarded = (event: TraceEvent) => event.kind === 'hop' && roleOf(event.from) === 'network';
    const sent = key && nearestCause(focus.trace, hop, (event) => !isForwarded(event));
    return key && sent && sent.kind === 'hop' && sent.from === CLIENTS
      ? { key, evidence: observed(sent, hop) }
      : [];
  });

export const inTurns = (flows: readonly Flow[]): readonly Flow[] =>
  flows.map((flow, turn) => ({ ...flow, turn }));
