/** Requests on their way in: the walk through the stages, and what is done with the plan it ends in. */
import { BUG_NOTICE } from '../../../base/bug.ts';
import { appended } from '../../../base/collections/appended.ts';
import { type Resource, resourceOf } from '../../../kube/kinds/kinds.ts';
import { plainError, type Status, tooManyRequests } from '../../../kube/api/status.ts';
import type { Delivery } from '../../sim/part.ts';
import { type HttpRequest, queryValue } from '../../wires/http.ts';
import { proxyToPod } from './pod-proxy.ts';
import { proxyToAggregatedApi } from './aggregation.ts';
import { refuse, renderResponseObject, respond, tracePhases } from './response.ts';
import { requestChart } from './apiserver.chart.ts';
import { withBodyRead } from './body-text.ts';
import { cacheFor, knowsRoles } from './caches.ts';
import { prerequisiteWriteTxn } from './prerequisite-writes.ts';
import { deleteNext } from './delete-collection.ts';
import { withCustomResource } from './custom-resources/resolving.ts';
import { checkComponents, isComponentStatusRequest } from './component-statuses.ts';
import { type EtcdRequestWithoutId, rangeOf } from './etcd-client.ts';
import { isGranting, isLeased, LEASE_GRANT, takeLease } from './event-lease.ts';
import { sendToEtcd, removeInFlight, addInFlight, armTimeoutSweep } from './in-flight.ts';
import { refusalPlan, reservedBy, deleteLeftovers } from './service-cleanup.ts';
import { listBody } from './lists.ts';
import { recoverFromPanic } from './panic.ts';
import { runPipeline } from './pipeline.ts';
import { routeOf } from './route.ts';
import { admitQueued, enqueue, freeSeat, isQueueFull, noSeat } from './seats.ts';
import { storeKeyOf } from './stages/decode.ts';
import { UNREACHABLE } from './stages/routing.ts';
import { DispatchWorld } from './stages/world.ts';
import { callWith, type Cache, type Call, type Env, type RequestInfo, workingCallOf } from './types.ts';
import { openWatch, watchWantsLatest } from './watches.ts';
import { callWebhooks } from './webhooks/dispatch.ts';
import { writeTxnOf, type WritePlan } from './writes.ts';
import { recordDenial } from './denied-requests.ts';

const NOBODY = { name: '', groups: [] };

/** A request arrives. */
export function receive(
  env: Env,
  delivery: Extract<Delivery, { kind: 'message' }>,
  arrived: HttpRequest,
): void {
  const request = arrived.text === undefined ? arrived : withBodyRead(arrived);
  const call: Call = {
    client: delivery.from,
    exchange: delivery.exchange,
    request,
    info: bindingTarget(routeOf(request), request),
    user: NOBODY,
    level: '',
    receivedAtUs: env.context.nowUs,
    state: requestChart.initial.to,
    stages: [],
    current: undefined,
    object: undefined,
    defaulted: undefined,
    mutated: undefined,
    warnings:
      request.headers === undefined && request.kubectlCommand === '' ? [] : deprecationsOf(request.path),
    plan: { kind: 'none' },
    charges: [],
    charged: false,
    newer: [],
    reserved: [],
    tries: 0,
    seated: false,
  };
  advance(env, call);
}

/** What clients are told who still use an old API. Models endpoints/installer.go and the prerelease lifecycle of types. */
const DEPRECATED: readonly (readonly [RegExp, string])[] = [
  [
    /^\/api\/v1\/(namespaces\/[^/]+\/)?endpoints(\/|$)/,
    'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  ],
  [/^\/api\/v1\/componentstatuses(\/|$)/, 'v1 ComponentStatus is deprecated in v1.19+'],
];

function deprecationsOf(path: string): readonly string[] {
  return DEPRECATED.filter(([form]) => form.test(path)).map(([, text]) => text);
}

const PODS = resourceOf('', 'v1', 'pods') as Resource;

/** A Binding that is posted to the namespace names its Pod in the body; it is the same as one posted to the Pod. */
function bindingTarget(info: RequestInfo, request: HttpRequest): RequestInfo {
  if (info.resource?.plural !== 'bindings' || info.verb !== 'create') return info;
  const name =
    (request.body as { readonly metadata?: { readonly name?: string } } | null)?.metadata?.name ?? '';
  return { ...info, resource: PODS, name, subresource: 'binding' };
}

/** Walks on from the call's state and does what comes of it. */
export function advance(env: Env, call: Call): void {
  try {
    runStages(env, call);
  } catch (error) {
    recoverFromPanic(env, call, error);
  }
}

function runStages(env: Env, given: Call): void {
  const { draft, context } = env;
  const from = withCustomResource(env, given);
  if (from === undefined) return waitForCaches(env, given);
  const world = new DispatchWorld(env);
  const { call, spentInUs, end, refusal } = runPipeline(from, world);
  if (world.missing !== '') {
    cacheFor(env, world.missing);
    return waitForCaches(env, from);
  }
  if (end === 'queued') {
    if (isQueueFull(draft, call.level)) return refuse(call, env, noSeat(), spentInUs);
    tracePhases(call, context, from.state, call.state);
    return enqueue(draft, call);
  }
  if (end === 'refused') {
    // A role may allow it: that is known as soon as the caches are filled.
    if (refusal?.code === 403 && !knowsRoles(draft)) return waitForCaches(env, from);
    if (refusal?.code === 403) recordDenial(env, call, refusal);
    // What the cache holds may be old: a refusal because of it counts only after a look into etcd.
    if (isStale(call))
      return sendToEtcd(
        env,
        callWith(call, { state: 'etcd', current: undefined, plan: { kind: 'current' } }),
        rangeOf(storeKeyOf(call)),
        spentInUs,
        from.state,
      );
    const rest = reservedBy(call);
    if (rest.length > 0) return deleteLeftovers(env, call, rest, refusalPlan(refusal as Status), spentInUs);
    if (refusal === UNREACHABLE) {
      const passed = proxyToAggregatedApi(env, call, spentInUs);
      if (passed === 'wait') return waitForCaches(env, from);
      if (passed) return;
    }
    refuse(call, env, refusal as Status, spentInUs);
    return;
  }
  executePlan(env, call, spentInUs, from.state);
}

/** A request that came too early is looked at again when the next cache is filled. */
function waitForCaches(env: Env, call: Call): void {
  env.draft.early = appended(env.draft.early, call);
  armTimeoutSweep(env);
}

function isStale({ info, current, state, plan }: Call): boolean {
  // A second look would call the webhooks again.
  if (plan.kind === 'webhooks') return false;
  return current !== undefined && !current.fresh && info.verb !== 'create' && state === 'refused';
}

/** Does what the registry planned. */
export function executePlan(env: Env, call: Call, afterInUs: number, fromState: string): void {
  const { plan } = call;
  if (isComponentStatusRequest(call)) return checkComponents(env, call, [], afterInUs, fromState);
  switch (plan.kind) {
    case 'answer': {
      const rest = reservedBy(call);
      if (rest.length > 0) return deleteLeftovers(env, call, rest, plan, afterInUs);
      return finish(env, call, plan.code, plan.body, afterInUs, fromState, plan.contentType);
    }
    case 'refusal':
      return refuse(call, env, plan.status, afterInUs);
    case 'proxy':
      // It is a long-running request, which takes no seat.
      proxyToPod(env, call, plan, afterInUs, fromState);
      return releaseSeat(env, call);
    case 'list':
    case 'watch':
      return serveFromCache(env, call, afterInUs, fromState);
    case 'write': {
      const charge = plan.dryRun ? undefined : call.charges[0];
      if (charge === undefined && isLeased(call, plan))
        return writeLeased(env, call, plan, afterInUs, fromState);
      const question = charge === undefined ? writeTxnOf(call, plan) : prerequisiteWriteTxn(charge);
      return sendToEtcd(env, call, question, afterInUs, fromState);
    }
    case 'collection':
      if (deleteNext(env, call, plan, afterInUs, fromState)) releaseSeat(env, call);
      return;
    case 'webhooks': {
      const admitted = callWebhooks(env, call, afterInUs, fromState);
      return admitted && advance(env, admitted);
    }
    case 'none':
      return refuse(call, env, plainError(`Kube Orrery: ${BUG_NOTICE}`), afterInUs);
    default:
      return sendToEtcd(env, call, rangeOf(storeKeyOf(call)), afterInUs, fromState);
  }
}

/** Writes an Event with the lease that there is; without one the first who needs it asks for it, and the others wait. */
function writeLeased(env: Env, call: Call, plan: WritePlan, afterInUs: number, fromState: string): void {
  const lease = takeLease(env.draft, env.context);
  if (lease > 0) return sendToEtcd(env, call, writeTxnOf(call, plan, lease), afterInUs, fromState);
  if (isGranting(env.draft)) return addInFlight(env, { id: 0, call, waitsFor: 'lease' });
  sendToEtcd(env, call, LEASE_GRANT, afterInUs, fromState);
}

/** Who waits for a lease writes with the one that there is by now, or asks for it. */
export function resumeLeased(env: Env): void {
  for (const flight of env.draft.flights) {
    if (flight.waitsFor !== 'lease') continue;
    removeInFlight(env, flight);
    env.context.withCause(flight.call.exchange, () => executePlan(env, flight.call, 0, flight.call.state));
  }
}

/** A list or watch: at once, after asking etcd how new it must be, or when the cache is filled. */
function serveFromCache(env: Env, call: Call, afterInUs: number, fromState: string): void {
  const resource = call.info.resource as Resource;
  const exact =
    call.plan.kind === 'list' && typeof call.plan.revision === 'object' ? call.plan.revision.exactly : 0;
  if (exact > 0) return sendToEtcd(env, call, listQuestion(resource, exact, false), afterInUs, fromState);
  const cache = cacheFor(env, resource.etcdPrefix);
  if (cache.phase !== 'ready') {
    if (cache.revision > 0 && !isPlainPage(call))
      return refuse(call, env, tooManyRequests('storage is (re)initializing', 1), afterInUs);
    addInFlight(env, { id: 0, call, waitsFor: 'cache', cache: cache.prefix });
    return;
  }
  if (wantsLatest(call, cache.revision)) {
    return sendToEtcd(env, call, listQuestion(resource, 0, true), afterInUs, fromState);
  }
  serve(env, call, cache, afterInUs, fromState);
}

/** A list with a limit and without selectors is the only one that is served while a cache is filled again. */
function isPlainPage({ plan, request }: Call): boolean {
  const has = (name: string) => queryValue(request, name) !== '';
  return plan.kind === 'list' && has('limit') && !has('labelSelector') && !has('fieldSelector');
}

/** Answers a list, or opens a watch, from a cache that knows enough. */
export function serve(env: Env, call: Call, cache: Cache, afterInUs: number, fromState: string): void {
  const { draft, context } = env;
  const cause = tracePhases(call, context, fromState, 'answered');
  if (call.plan.kind === 'watch') return openWatch(draft, call, cache, context, afterInUs, cause);
  const body = listBody(call, cache, context) as Status;
  respond(call, env, body.kind === 'Status' ? body.code : 200, body, afterInUs, undefined, cause);
}

function listQuestion(resource: Resource, revision: number, countOnly: boolean): EtcdRequestWithoutId {
  const key = `/registry/${resource.etcdPrefix}/`;
  return {
    kind: 'range',
    key,
    end: `${key.slice(0, -1)}0`,
    limit: 0,
    revision,
    serializable: false,
    countOnly,
  };
}

function wantsLatest(call: Call, cachedRevision: number): boolean {
  if (call.plan.kind === 'watch') return watchWantsLatest(call);
  if (call.plan.kind !== 'list') return false;
  const { revision } = call.plan;
  return revision === 'latest' || (typeof revision === 'number' && revision > cachedRevision);
}

/** Answers a request that has all it needs. */
export function finish(
  env: Env,
  call: Call,
  code: number,
  body: unknown,
  afterInUs: number,
  fromState: string,
  contentType?: string,
): void {
  const cause = tracePhases(call, env.context, fromState, 'answered', code);
  respond(call, env, code, renderResponseObject(call, body, env.context), afterInUs, contentType, cause);
}

/** The request is over: its seat goes to the next in the queue of its level. */
export function releaseSeat(env: Env, call: Call): void {
  if (!call.seated) return;
  freeSeat(env.draft, call.level);
  const next = admitQueued(env.draft, call.level);
  if (next === undefined) return;
  const seated = workingCallOf(next);
  seated.state = requestChart.step(next.state, 'seat').to;
  env.context.withCause(next.exchange, () => advance(env, seated));
}
