/** Handles etcd's responses: responds to the client, reads again, or retries. */
import type { Resource } from '../../../kube/kinds/kinds.ts';
import {
  alreadyExists,
  expired,
  notFound,
  plainError,
  type Status,
  timeout,
  tooLargeResourceVersion,
} from '../../../kube/api/status.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { ETCD_TIMED_OUT, type EtcdKv, type EtcdResponse } from '../../wires/etcd.ts';
import { onEtcdHealth } from './component-statuses.ts';
import { withCause } from './refusal-cause.ts';
import { refuse, respond, subjectOf, tracePhases } from './response.ts';
import { requestChart } from './apiserver.chart.ts';
import { caughtUp, EVENTS, resumeCacheFeeds } from './caches.ts';
import { afterPrerequisiteWrite } from './prerequisite-writes.ts';
import { onCollectionItemDeleted } from './delete-collection.ts';
import { endpointOf, leaveMember, otherMember, resendAll } from './etcd-client.ts';
import { noteLease } from './event-lease.ts';
import { removeInFlight } from './in-flight.ts';
import {
  leftoversOf,
  onLeftoverDeleted,
  refusalPlan,
  reservedBy,
  type CleanupPlan,
  deleteLeftovers,
} from './service-cleanup.ts';
import { onDeleted } from './kubernetes-service.ts';
import { exactListBody } from './lists.ts';
import { proxyToKubelet } from './kubelet-proxy.ts';
import { advance, executePlan, finish, releaseSeat, resumeLeased, serve } from './requests.ts';
import { queryNumber } from './route.ts';
import { cacheKeyOf } from './stages/decode.ts';
import { readScale } from './stages/scale.ts';
import { decodeKv, decodeValue, withRevision } from './stored.ts';
import { DispatchWorld } from './stages/world.ts';
import { tokenReply } from './token-request.ts';
import {
  callWith,
  type Call,
  type PrerequisiteWrite,
  type Env,
  type InFlightRequest,
  isRefusal,
  workingCallOf,
} from './types.ts';
import { managerOf } from './field-managers.ts';
import type { WritePlan } from './writes.ts';

/** How long the cache waits for a revision that it has not seen (cacher blockTimeout). */
const TOO_LARGE_WAIT_IN_US = 3_000_000;
/** How often a write that is overtaken by others is tried again before it is told so. */
const TRIES_MAX = 20;
const BUSY = 'resource quota evaluation timed out';
const RETRY_IN_SECONDS = 10;

/** The request with the object that was read or stored. */
function withObject(call: Call, object: KubeObject): Call {
  const copy = workingCallOf(call);
  copy.object = object;
  return copy;
}

/** An answer of etcd to a request of a client. */
export function onEtcdResponse(
  env: Env,
  flight: InFlightRequest,
  answer: EtcdResponse,
  member: PartId,
): void {
  const { call } = flight;
  const unavailable = answer.kind === 'error' && isUnavailable(answer.message);
  // What a member says that was left already moves nobody.
  if (unavailable && member === endpointOf(env.draft, env.config)) moveOn(env);
  // A read may be tried again, as often as there is time; a write may have taken place (clientv3 retry.go repeatable).
  if (unavailable && flight.etcd?.kind !== 'txn')
    return resendAll(env.draft, env.config, env.context, (other) => other === flight);
  removeInFlight(env, flight);
  if (call.plan.kind === 'tidy') return onGone(env, call, call.plan, answer);
  if (call.plan.kind === 'components')
    return onEtcdHealth(env, call, answer.kind === 'error' ? answer.message : '');
  if (answer.kind === 'error') {
    refuse(call, env, etcdError(call, answer.message), 0);
    releaseSeat(env, call);
  } else if (answer.kind === 'lease') {
    noteLease(env.draft, answer, env.context);
    executePlan(env, call, 0, 'etcd');
  } else onResult(env, flight, answer);
  if (flight.etcd?.kind === 'lease-grant') resumeLeased(env);
}

/** Something left over is gone. When it was the last, the request does what it had in mind. */
function onGone(env: Env, call: Call, tidying: CleanupPlan, answer: EtcdResponse): void {
  const plan = onLeftoverDeleted(env, call, tidying, answer);
  if (plan === undefined) return;
  executePlan(env, callWith(call, { plan }), 0, 'etcd');
  // A collection that has objects left goes on, and leaves by itself.
  if (plan.kind !== 'collection') releaseSeat(env, call);
}

/** Refuses a request that has been to etcd, once what was made for it is gone. */
function refuseLate(env: Env, call: Call, status: Status): void {
  const rest = reservedBy(call);
  if (rest.length > 0) return deleteLeftovers(env, call, rest, refusalPlan(status));
  refuse(call, env, status, 0);
  releaseSeat(env, call);
}

/** What etcd holds now, or held when it was asked. */
function onResult(env: Env, flight: InFlightRequest, answer: EtcdResponse): void {
  const { call } = flight;
  if (call.plan.kind === 'collection') {
    if (onCollectionItemDeleted(env, call, call.plan, answer)) releaseSeat(env, call);
    return;
  }
  if (call.plan.kind === 'write' && answer.kind === 'txn') return onWritten(env, flight, call.plan, answer);
  if (answer.kind !== 'range') return releaseSeat(env, call);
  if (call.plan.kind === 'write') return onDryRun(env, call, call.plan, answer.kvs[0]);
  if (call.plan.kind === 'current') return reconsider(env, call, answer.kvs[0], 'found');
  onRead(env, call, answer);
}

/** Another object was charged, or somebody else was sooner. */
function onCharged(
  env: Env,
  call: Call,
  charge: PrerequisiteWrite,
  answer: Extract<EtcdResponse, { kind: 'txn' }>,
): void {
  const next = afterPrerequisiteWrite(env, call, charge, answer);
  if (next.plan.kind === 'write') return executePlan(env, next, 0, 'etcd');
  if (next.tries > TRIES_MAX) return refuseLate(env, next, timeout(BUSY, RETRY_IN_SECONDS));
  const before = env.draft.flights;
  advance(env, next);
  // Not asked again: it was answered or refused, and its seat is free.
  if (env.draft.flights === before) releaseSeat(env, call);
}

/** Whether the member cannot serve anyone now, while another may. */
function isUnavailable(message: string): boolean {
  return message.startsWith(ETCD_TIMED_OUT) || message.includes('leader changed');
}

/** The next requests go to another member, as the client's balancer would have it, if one can be reached; this one has its answer. */
function moveOn(env: Env): void {
  const { draft, config, context } = env;
  if (otherMember(draft, config, context.nowUs) === undefined) return;
  if (leaveMember(draft, config, context, false)) resumeCacheFeeds(env);
}

/** What an error of etcd becomes. Models storage/etcd3 interpretGetError and the plain 500 of what is no API error. */
function etcdError(call: Call, message: string): Status {
  if (message.startsWith(ETCD_TIMED_OUT)) return withCause(plainError(message), { kind: 'timeout' });
  if (!message.includes('compacted') && !message.includes('future revision')) return plainError(message);
  if (
    message.includes('future revision') &&
    call.plan.kind === 'list' &&
    typeof call.plan.revision === 'object'
  )
    return tooLargeResourceVersion(call.plan.revision.exactly, 0);
  return expired('The resourceVersion for the provided list is too old.');
}

function onRead(env: Env, call: Call, answer: Extract<EtcdResponse, { kind: 'range' }>): void {
  const { plan } = call;
  const resource = call.info.resource as Resource;
  if (plan.kind === 'list' || plan.kind === 'watch') {
    onListRead(env, call, resource, answer);
    return releaseSeat(env, call);
  }
  const atLeast = plan.kind === 'get' ? (queryNumber(call.request, 'resourceVersion') ?? 0) : 0;
  if (atLeast > answer.revision) {
    const status = tooLargeResourceVersion(atLeast, answer.revision);
    refuse(call, env, status, TOO_LARGE_WAIT_IN_US);
    return releaseSeat(env, call);
  }
  const kv = answer.kvs[0];
  if (kv === undefined) {
    const absent =
      plan.kind === 'token'
        ? { group: '', plural: 'serviceaccounts' }
        : { group: resource.group, plural: resource.plural };
    refuse(call, env, notFound(absent, call.info.name), 0);
    return releaseSeat(env, call);
  }
  const object = decodeKv(kv);
  if (plan.kind === 'kubelet') {
    // A log may be followed for hours, and a command run as long: neither takes a seat meanwhile.
    proxyToKubelet(env, call, object);
    return releaseSeat(env, call);
  }
  const found = withObject(call, object);
  if (plan.kind === 'token') {
    const reply = tokenReply(call, object, new DispatchWorld(env));
    if (isRefusal(reply)) refuse(call, env, reply, 0);
    else finish(env, found, 201, reply, 0, 'etcd');
  } else {
    const body = call.info.subresource === 'scale' ? readScale(object, resource) : object;
    if (isRefusal(body)) refuse(call, env, body, 0);
    else finish(env, found, 200, body, 0, 'etcd');
  }
  releaseSeat(env, call);
}

/** Etcd said how new it is, or what it held at the revision that was asked for. */
function onListRead(
  env: Env,
  call: Call,
  resource: Resource,
  answer: Extract<EtcdResponse, { kind: 'range' }>,
): void {
  const { context } = env;
  const asked = call.plan.kind === 'list' ? call.plan.revision : 0;
  const atLeast = typeof asked === 'object' ? asked.exactly : typeof asked === 'number' ? asked : 0;
  if (atLeast > answer.revision) {
    const status = tooLargeResourceVersion(atLeast, answer.revision);
    refuse(call, env, status, TOO_LARGE_WAIT_IN_US);
    return;
  }
  if (typeof asked !== 'object') {
    caughtUp(env.draft, resource.etcdPrefix, answer.revision);
    const cache = env.draft.caches.get(resource.etcdPrefix);
    return cache === undefined ? undefined : serve(env, call, cache, 0, 'etcd');
  }
  const cause = tracePhases(call, context, 'etcd', 'answered');
  const body = exactListBody(call, answer.kvs, asked.exactly, context) as Status;
  respond(call, env, body.kind === 'Status' ? body.code : 200, body, 0, 'application/json', cause);
}

/** Goes back to decoding with what etcd really holds. */
function reconsider(env: Env, call: Call, kv: EtcdKv | undefined, event: 'found' | 'overtaken'): void {
  const current = { object: kv && decodeKv(kv), revision: kv?.modRevision ?? 0, fresh: true };
  const state = requestChart.step('etcd', event).to;
  const before = env.draft.flights;
  advance(env, callWith(call, { state, current, plan: { kind: 'none' }, tries: call.tries + 1 }));
  // Not asked again: it was answered or refused, and its seat is free.
  if (env.draft.flights === before) releaseSeat(env, call);
}

/** The refusal of a create; who waits for an old object to go is told that it is on its way. */
function existsAlready(env: Env, resource: Resource, { metadata }: KubeObject): Status {
  const { name = '', namespace = '' } = metadata;
  const status = alreadyExists({ group: resource.group, plural: resource.plural }, name);
  const there = env.draft.caches.get(resource.etcdPrefix)?.objects.get(cacheKeyOf(resource, namespace, name));
  return there?.metadata.deletionTimestamp
    ? { ...status, message: `object is being deleted: ${status.message}` }
    : status;
}

/** Records a write that etcd has committed, and returns the stored object. */
export function traceWrite(
  env: Env,
  { call, etcd }: InFlightRequest,
  plan: WritePlan,
  revision: number,
): KubeObject {
  const resource = call.info.resource as Resource;
  const written = etcd?.kind === 'txn' ? etcd.success[0] : undefined;
  const stored = decodeValue(written?.op === 'put' ? written.value : plan.object, revision);
  // Both groups' Events are the same objects.
  const kept = resource.etcdPrefix === EVENTS.etcdPrefix ? EVENTS : resource;
  const { namespace, name = call.info.name } = plan.object.metadata;
  env.context.object(plan.verb, subjectOf(kept, namespace, name), revision, managerOf(call), stored);
  return stored;
}

function onWritten(
  env: Env,
  flight: InFlightRequest,
  plan: WritePlan,
  answer: Extract<EtcdResponse, { kind: 'txn' }>,
): void {
  const { call } = flight;
  const charge = call.charges[0];
  if (charge !== undefined) return onCharged(env, call, charge, answer);
  const resource = call.info.resource as Resource;
  if (!answer.succeeded) {
    const found = answer.responses[0];
    const kv = found?.op === 'range' ? found.kvs[0] : undefined;
    if (plan.revision === 0) return refuseLate(env, call, existsAlready(env, resource, plan.object));
    if (call.tries < TRIES_MAX) return reconsider(env, call, kv, 'overtaken');
  }
  const stored = traceWrite(env, flight, plan, answer.revision);
  if (plan.verb === 'DELETED') onDeleted(env, stored);
  const body = plan.reply === undefined ? stored : replyOf(plan.reply, answer.revision);
  const rest = leftoversOf(call, plan.verb, stored);
  if (rest.length > 0)
    return deleteLeftovers(env, withObject(call, stored), rest, { kind: 'answer', code: plan.code, body });
  finish(env, withObject(call, stored), plan.code, body, 0, 'etcd');
  releaseSeat(env, call);
}

/** What a write would have come to. */
function onDryRun(env: Env, call: Call, plan: WritePlan, kv: EtcdKv | undefined): void {
  const resource = call.info.resource as Resource;
  if (plan.verb === 'ADDED' && kv !== undefined) {
    refuse(call, env, existsAlready(env, resource, plan.object), 0);
  } else finish(env, call, plan.code, plan.reply ?? plan.object, 0, 'etcd');
  releaseSeat(env, call);
}

/** A Scale carries the revision of the workload it was written to. */
function replyOf(reply: unknown, revision: number): unknown {
  const object = reply as KubeObject;
  return object.kind === 'Scale' ? withRevision(object, revision) : reply;
}
