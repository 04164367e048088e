/** Chooses what a step shows: all of its requests, one of them, or the paths that they could take. */
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { serviceView } from '../../../trace/traffic/services.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import type { Reading } from './declaration.ts';
import { type Entrance, entranceAt } from './entrance.ts';
import { type Flow, flowsOf } from './flows.ts';
import { type Span, type TracedRequest, tracedRequestsIn } from '../outcomes.ts';

export interface Plan extends Entrance {
  /** The Service types are drawn, each inside the next. */
  readonly hasTypes: boolean;
  /** The possible paths are drawn instead of requests. */
  readonly hasAddresses: boolean;
  /** With the possible paths, the requests that took them during the step. */
  readonly taken: readonly TracedRequest[];
  readonly stream: readonly TracedRequest[];
  readonly flows: readonly Flow[];
  /** The one request that leaves a numbered trail. */
  readonly followed: TracedRequest | undefined;
}

/** A shorter step, such as a question, has too few requests of its own. */
const SPAN_MIN_IN_US = 700_000;
/** Clients that wait on a kept connection send nothing until they time out. */
const LOOK_BACKS_IN_US = [2_000_000, 12_000_000];

function requestsOf(trace: TraceWindow, { fromUs, toUs }: Span): readonly TracedRequest[] {
  const starts = LOOK_BACKS_IN_US.map((us) => toUs - us);
  for (const startUs of toUs - fromUs < SPAN_MIN_IN_US ? starts : [fromUs, ...starts]) {
    const span = { fromUs: Math.max(startUs, trace.traffic.sinceUs(toUs)), toUs };
    const requests = tracedRequestsIn(trace, span, (part) => part === CLIENTS);
    if (requests.length > 0) return requests;
  }
  return [];
}

/** A request that a proxy passes on has the outside client's path, and so no Pod as its entry. */
const callsOf = (trace: TraceWindow, span: Span, { endpoints }: Entrance): readonly TracedRequest[] =>
  tracedRequestsIn(trace, span, (part) => part.startsWith('process/')).filter(
    ({ entry, end }) => entry.pod !== '' && endpoints.some(({ pod }) => pod === end.pod),
  );

function requestToFollow(
  trace: TraceWindow,
  span: Span,
  entrance: Entrance,
  outside: readonly TracedRequest[],
): TracedRequest | undefined {
  const { service } = entrance;
  // A step that changes the type shows only that.
  const before = service && trace.objectAt(service.key, span.fromUs)?.object;
  if (!before || serviceView('', before).type !== service.type) return undefined;
  const inside = callsOf(trace, span, entrance).at(-1);
  const own = outside.filter(({ atUs }) => atUs > span.fromUs);
  // One that crosses to another node shows the most.
  return inside ?? own.findLast(({ entry, end }) => entry.node !== end.node) ?? own.at(-1);
}

export function planOf(reading: Pick<Reading, 'trace' | 'keys' | 'subjects' | 'sinceUs' | 'us'>): Plan {
  const { trace, subjects, sinceUs: fromUs, us: toUs } = reading;
  const has = (name: string) => reading.keys.includes(name);
  const hasTypes = has('types') || has('addresses');
  const isStream = !hasTypes || has('stream');
  const entrance = entranceAt(trace, toUs, subjects);
  const requests = entrance.address === '' ? [] : requestsOf(trace, { fromUs, toUs });
  const stream = isStream ? requests : [];
  const hasAddresses = isStream ? entrance.address === '' : has('addresses');
  return {
    ...entrance,
    hasTypes,
    hasAddresses,
    taken: hasAddresses ? [...requests, ...callsOf(trace, { fromUs, toUs }, entrance)] : [],
    stream,
    flows: flowsOf(stream, entrance),
    followed:
      isStream || hasAddresses ? undefined : requestToFollow(trace, { fromUs, toUs }, entrance, requests),
  };
}
