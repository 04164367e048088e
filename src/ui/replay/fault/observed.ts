/** The messages of a fault's story that the trace has. One that was not sent gets no arrow. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { HopEvent, ObjectEvent } from '../../../protocol/trace.ts';
import { isApiRequest, nearestCause } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { recordId } from '../../shapes/things/record.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Focus } from './incident.ts';
import './node/texts.ts';
import type { Flow } from './view.ts';

export type WriteVerb =
  | 'create'
  | 'bind'
  | 'delete'
  | 'status'
  | 'heartbeat'
  | 'taint'
  | 'untaint'
  | 'update';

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
): readonly ObservedWrite[] {
  const events = [...new Set(keys)].flatMap((key) =>
    trace
      .objectHistory(key)
      .filter(({ atUs }) => atUs > action.atUs && atUs <= untilUs)
      .flatMap(({ atUs }) => trace.eventsBetween(atUs - 1, atUs))
      .filter((event): event is ObjectEvent => event.kind === 'object' && event.key === key),
  );
  return events
    .toSorted((a, b) => a.id - b.id)
    .flatMap((event) => {
      const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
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
      events: [request.id],
    };
  });
}

/** The latest hop since the action that passes the test. */
export const latestHop = (
  { trace, action }: Pick<Focus, 'trace' | 'action'>,
  untilUs: number,
  test: (hop: HopEvent) => boolean,
): HopEvent | undefined =>
  trace
    .eventsBetween(action.atUs - 1, untilUs)
    .findLast((event): event is HopEvent => event.kind === 'hop' && test(event));

/** Keeps each flow whose first leg is in the trace. */
export const observed = (
  focus: Pick<Focus, 'trace' | 'action'>,
  untilUs: number,
  flows: readonly Flow[],
  test: (hop: HopEvent) => boolean = () => true,
): readonly Flow[] =>
  flows.flatMap((flow) => {
    const [from, to] = flow.stops;
    const hop = latestHop(focus, untilUs, (one) => one.from === from && one.to === to && test(one));
    return hop ? { ...flow, events: [hop.id] } : [];
  });

export const inTurns = (flows: readonly Flow[]): readonly Flow[] =>
  flows.map((flow, turn) => ({ ...flow, turn }));
