/** Prepares a trace event for the page. */
import { isObject, keyOf, type KubeObject } from '../../kube/json/value.ts';
import type { PhaseEvent, TraceEvent } from '../../protocol/trace.ts';
import type { SceneFacts } from '../../protocol/request-facts.ts';
import type { HttpRequest, HttpResponse } from '../../engine/wires/http.ts';
import {
  accessFactsOf,
  requestFactsOf,
  reviewFactsOf,
  type PipelineData,
} from '../../engine/inspect/request-facts.ts';
import type { Simulator } from '../../engine/world/world.ts';
import { sizeOnWire } from './wire-size.ts';

/** Sizes are computed here and not in the engine, so that only a page pays for them. */
export function eventForPage(trace: Simulator['trace'], event: TraceEvent): TraceEvent {
  const [prepared, reasons] = [withFacts(trace, event), trace.reasonsOf(event.id)];
  return reasons === undefined ? prepared : { ...prepared, reasons };
}

function withFacts(trace: Simulator['trace'], event: TraceEvent): TraceEvent {
  if (event.kind === 'phase') return withoutBodies(trace, event);
  if (event.kind !== 'hop') return event;
  const body = trace.payloadOf(event.id);
  if (typeof body !== 'object' || body === null) return event;
  if (event.wire === 'http' && event.role === 'request' && 'reason' in body) {
    const { reason, ...request } = body as HttpRequest;
    return Object.assign(event, { sizeInBytes: sizeOnWire(request), reason });
  }
  if (event.from === 'kubectl' && 'programs' in body) {
    const { programs, ...request } = body as HttpRequest;
    return Object.assign(event, { sizeInBytes: sizeOnWire(request), programs });
  }
  if ('failure' in body && (event.wire === 'cri' || event.wire === 'http')) {
    const { failure, ...response } = body as HttpResponse;
    return Object.assign(event, { sizeInBytes: sizeOnWire(response), failure });
  }
  // The trace creates a new object each time that it hands out a hop.
  const items = event.to === 'kubectl' && event.role === 'answer' ? itemsOf(body as HttpResponse) : undefined;
  return Object.assign(event, { sizeInBytes: sizeOnWire(body) }, items && { items });
}

interface Listing {
  readonly kind?: string;
  readonly items?: readonly Partial<KubeObject>[];
  readonly rows?: readonly { readonly object?: Partial<KubeObject> }[];
}

function itemsOf({ body }: HttpResponse): readonly string[] | undefined {
  const { kind = '', items, rows } = (body ?? {}) as Listing;
  // A custom resource may have fields of these names.
  if (!/(?:List|^Table)$/.test(kind)) return undefined;
  return (rows?.map(({ object }) => object) ?? items)?.flatMap((one) =>
    one?.metadata ? keyOf(one as KubeObject) : [],
  );
}

/** Their requests are too many to compare the bodies of each. */
const SYSTEM_USER = /^system:(?:kube-|node:|apiserver|serviceaccount:kube-system:)/;

/** A user can act as a component, with `--as` or its token. */
const isFromComponent = (request: HttpRequest, { user }: PipelineData): boolean =>
  SYSTEM_USER.test(user) && request.kubectlCommand === '' && !('programs' in request);

/** A deletion and an eviction have their options in the body. */
function isDryRun({ query, method, body }: HttpRequest): boolean {
  const options = method === 'DELETE' || !isObject(body) ? body : body['deleteOptions'];
  return query.some(([name]) => name === 'dryRun') || (isObject(options) && 'dryRun' in options);
}

function sceneFactsOf(trace: Simulator['trace'], event: PhaseEvent): SceneFacts | undefined {
  const data = event.data as PipelineData;
  if (event.chart !== 'request-pipeline' || event.background) return undefined;
  const request = trace.payloadOf(Number(event.subject.slice('req '.length))) as HttpRequest | undefined;
  if (request === undefined || isFromComponent(request, data)) return undefined;
  const mayStoreNothing =
    (request.kubectlCommand !== '' && /^P(?:UT|ATCH)$/.test(request.method)) ||
    data.info.resource?.kind === 'SelfSubjectRulesReview';
  return {
    ...requestFactsOf(request, data),
    kind: data.info.resource?.kind,
    program: request.kubectlCommand || (request.userAgent.split('/')[0] ?? '').toLowerCase(),
    ...((event.to === 'refused' || isDryRun(request) || mayStoreNothing) && { sent: request.body }),
  };
}

/** Bodies stay in the worker until the inspector asks. Numbers, strings, stage marks and a refusal's cause are sent. */
function withoutBodies(trace: Simulator['trace'], event: PhaseEvent): TraceEvent {
  if (typeof event.data !== 'object' || event.data === null) return event;
  const data: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(event.data))
    if (value !== undefined && (typeof value !== 'object' || name === 'stages' || name === 'refusal'))
      data[name] = value;
  // The scene explains a refusal or an access review without asking the worker.
  if (event.chart === 'request-pipeline' && data['code'] === 403)
    data['access'] = accessFactsOf(event.data as PipelineData);
  const review =
    event.chart === 'request-pipeline' && data['code'] === 201 && reviewFactsOf(event.data as PipelineData);
  if (review) data['review'] = review;
  const facts = sceneFactsOf(trace, event);
  if (facts) data['facts'] = facts;
  return { ...event, data };
}
