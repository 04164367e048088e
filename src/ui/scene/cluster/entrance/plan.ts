/** What a step shows of the entrance. It depends only on the step and on the trace up to its hold. */
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { type Entrance, entranceAt, loadedRulesAt } from './entrance.ts';
import { type Flow, flowsOf } from './flows.ts';
import type { Widths } from './geometry.ts';
import { type Span, type TracedRequest, tracedRequestsIn } from './outcomes.ts';
import { type Pile, pilesOf } from './piles.ts';

export type Form = 'stream' | 'types' | 'layer-7';

export interface Plan {
  readonly form: Form;
  readonly entrance: Entrance;
  readonly span: Span;
  /** The requests that travel as dots. */
  readonly stream: readonly TracedRequest[];
  readonly flows: readonly Flow[];
  /** When the controller got its present rules, if that was during the span. The piles count from then on. */
  readonly reloadedAtUs: number;
  readonly piles: ReadonlyMap<string, readonly Pile[]>;
  /** The one request that leaves a numbered trail. */
  readonly followed: TracedRequest | undefined;
}

const isClients = (part: string): boolean => part === CLIENTS;

const INSTANT_IN_US = 1000;
/** A shorter step has too few requests of its own, so it shows those of the last two seconds. */
const SPAN_IN_US = { min: 700_000, short: 2_000_000 } as const;

/** A step that takes no time, such as a question, repeats the requests of the step before it. */
function startOf(trace: TraceWindow, holdsUs: readonly number[]): number {
  const last = holdsUs.findLastIndex((us, i) => us - (holdsUs[i - 1] ?? 0) > INSTANT_IN_US);
  const [fromUs = 0, toUs = 0] = [holdsUs[last - 1], holdsUs[last]];
  if (last < 0 || toUs - fromUs >= SPAN_IN_US.min) return fromUs;
  const recent = { fromUs: toUs - SPAN_IN_US.short, toUs };
  // Clients that wait on a kept connection send nothing for longer than that.
  return tracedRequestsIn(trace, recent, isClients).length > 0
    ? recent.fromUs
    : startOf(trace, holdsUs.slice(0, last));
}

export function formOf(subjects: readonly string[]): Form {
  if (subjects.includes('entrance:types') || subjects.includes('entrance:addresses')) return 'types';
  return subjects.includes('entrance:layer-7') ? 'layer-7' : 'stream';
}

/** Beside the control plane, the piles get less room. */
export function widthsOf(form: Form, { controller, balancer }: Entrance, isCompact: boolean): Widths {
  if (form === 'types') return { kernel: 220, lane: 110, outside: 372 };
  const outside = balancer !== '' ? 372 : isCompact ? 230 : controller ? 320 : 400;
  return { kernel: controller ? 330 : 56, lane: 28, outside };
}

/** Prefers one that crosses to another node, because it shows the most. */
const requestToFollow = (requests: readonly TracedRequest[]): TracedRequest | undefined =>
  requests.findLast(({ entry, end }) => entry.node !== end.node) ?? requests.at(-1);

function typesRequestOf(
  trace: TraceWindow,
  span: Span,
  { service }: Entrance,
  outside: readonly TracedRequest[],
) {
  // A step that changes the type shows only that.
  const before = trace.objectAt(service?.key ?? '', span.fromUs)?.object as
    | { spec: { type?: string } }
    | undefined;
  if (service === undefined || (before?.spec.type ?? '') !== service.type) return undefined;
  const inside = tracedRequestsIn(trace, span, (part) => part.startsWith('process/')).filter(({ end }) =>
    service.endpoints.some(({ pod }) => pod === end.pod),
  );
  return inside.at(-1) ?? requestToFollow(outside.filter(({ atUs }) => atUs > span.fromUs));
}

/** Piles are compared with the weights, so they leave out the requests that other rules routed. */
function sinceReload(
  trace: TraceWindow,
  us: number,
  { controller }: Entrance,
  all: readonly TracedRequest[],
) {
  if (controller === undefined) return all;
  const rules = loadedRulesAt(trace, us, controller);
  return all.slice(all.findLastIndex(({ atUs }) => loadedRulesAt(trace, atUs, controller) !== rules) + 1);
}

/** `holdsUs` are the instants at which the steps hold, up to and including this one. */
export function planOf(trace: TraceWindow, subjects: readonly string[], holdsUs: readonly number[]): Plan {
  const form = formOf(subjects);
  const toUs = holdsUs.at(-1) ?? 0;
  const entrance = entranceAt(trace, toUs, subjects);
  const span = { fromUs: Math.max(startOf(trace, holdsUs), trace.traffic.sinceUs(toUs)), toUs };
  const requests = entrance.address === '' ? [] : tracedRequestsIn(trace, span, isClients);
  const isStream = form === 'stream' || subjects.includes('entrance:stream');
  const stream = isStream ? requests : [];
  const own = { fromUs: holdsUs.at(-2) ?? 0, toUs };
  const followedOf = () =>
    form === 'types' ? typesRequestOf(trace, own, entrance, requests) : requestToFollow(requests);
  const counted = sinceReload(trace, toUs, entrance, stream);
  return {
    form,
    entrance,
    span,
    stream,
    flows: flowsOf(stream, entrance),
    reloadedAtUs: counted.length < stream.length ? (counted[0]?.atUs ?? toUs) : 0,
    piles: form === 'stream' && requests.length > 0 ? pilesOf(trace, toUs, entrance, counted) : new Map(),
    followed: isStream || subjects.includes('entrance:addresses') ? undefined : followedOf(),
  };
}
