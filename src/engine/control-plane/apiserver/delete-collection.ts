/**
 * deletecollection: deletes objects one by one, each by the rules of a single delete. Models registry
 * Store.DeleteCollection.
 */
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { Status } from '../../../kube/api/status.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { WebhookPhase } from '../../../kube/types/webhook.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import { listObjectOf, refuse, respond, subjectOf, tracePhases } from './response.ts';
import { cacheFor } from './caches.ts';
import { selectedIn } from './lists.ts';
import { sendToEtcd, addInFlight } from './in-flight.ts';
import { leftoversOf, deleteLeftovers } from './service-cleanup.ts';
import { selectionOf } from './selection.ts';
import { LOOPBACK_USER } from './loopback.ts';
import { admissionPolicies } from './stages/admission/policies.ts';
import { webhookPlanOf } from './stages/admission/webhooks.ts';
import { planDeletion } from './stages/deletion.ts';
import { decodeKv, withRevision } from './stored.ts';
import { DispatchWorld } from './stages/world.ts';
import { callWith, type Call, type Env, isRefusal, type Plan, type WebhookPlan } from './types.ts';
import { callWebhooks } from './webhooks/dispatch.ts';
import { managerOf } from './field-managers.ts';
import { type WritePlan, writeTxnOf } from './writes.ts';

type CollectionPlan = Extract<Plan, { readonly kind: 'collection' }>;

/** The request as if it were about one object of the collection. */
function single(call: Call, object: KubeObject, fresh: boolean): Call {
  const { name = '', namespace } = object.metadata;
  const info = { ...call.info, verb: 'delete' as const, name, namespace: namespace ?? call.info.namespace };
  return callWith(call, {
    info,
    current: { object, revision: Number(object.metadata.resourceVersion), fresh },
  });
}

const PHASES: readonly WebhookPhase[] = ['mutating', 'validating'];

/**
 * Runs the policies and webhooks for `call.current`. Returns the warnings so far, or undefined if the request has to
 * wait. Models rest.AdmissionToValidateObjectDeleteFunc.
 */
function admitItem(
  env: Env,
  call: Call,
  phases: readonly WebhookPhase[],
  afterInUs: number,
  fromState: string,
): Pick<Call, 'warnings'> | Status | undefined {
  const world = new DispatchWorld(env);
  let { warnings } = call;
  // Upstream deletes the objects of a CustomResourceDefinition without admission.
  for (const phase of call.user.name === LOOPBACK_USER ? [] : phases) {
    const checked = phase === 'validating' ? admissionPolicies(call, world) : {};
    if (world.missing !== '') {
      addInFlight(env, { id: 0, call, waitsFor: 'cache', cache: cacheFor(env, world.missing).prefix });
      return undefined;
    }
    if (isRefusal(checked)) return checked;
    warnings = [...new Set([...warnings, ...(checked.warnings ?? [])])];
    const webhooks = webhookPlanOf(phase, call, world);
    if (webhooks === undefined) continue;
    const plan = { ...webhooks, collection: call.plan as CollectionPlan };
    const waiting = callWith(call, { state: `${phase}-admission`, warnings, plan });
    // A webhook matches, so the request comes back at once only if a match condition has failed.
    return (callWebhooks(env, waiting, afterInUs, fromState)?.plan as WebhookPlan | undefined)?.refusal;
  }
  return { warnings };
}

/** Continues after the webhooks of one phase. The first denial ends the request. */
export function onCollectionItemReviewed(env: Env, call: Call): void {
  const { phase, refusal, collection } = call.plan as WebhookPlan;
  if (refusal !== undefined) return refuse(call, env, refusal, 0);
  const rest = PHASES.slice(PHASES.indexOf(phase) + 1);
  deleteNext(env, callWith(call, { state: 'etcd' }), collection as CollectionPlan, 0, call.state, rest);
}

/** Deletes the next object, or answers when none is left; true when the request is over. */
export function deleteNext(
  env: Env,
  call: Call,
  plan: CollectionPlan,
  afterInUs: number,
  fromState: string,
  phases = PHASES,
): boolean {
  const { context } = env;
  if (plan.rest === undefined) return list(env, call, afterInUs, fromState);
  const object = plan.rest[0];
  if (object === undefined) {
    const resource = call.info.resource as Resource;
    const revision = env.draft.caches.get(resource.etcdPrefix)?.revision ?? 0;
    const cause = tracePhases(call, context, fromState, 'answered', 200);
    respond(
      call,
      env,
      200,
      listObjectOf(resource, plan.done, { resourceVersion: String(revision) }),
      afterInUs,
      'application/json',
      cause,
    );
    return true;
  }
  const one = single(call, object, false);
  const item = callWith(call, { current: one.current, object: undefined, plan });
  const admitted = admitItem(env, item, phases, afterInUs, fromState);
  if (admitted === undefined) return false;
  if (isRefusal(admitted)) {
    refuse(call, env, admitted, afterInUs);
    return true;
  }
  const deletion = planDeletion(one, new DispatchWorld(env));
  const isDry = call.request.query.some(([key]) => key === 'dryRun');
  if (deletion.kind !== 'write' || isDry) {
    const next: CollectionPlan = {
      kind: 'collection',
      rest: plan.rest.slice(1),
      done: [...plan.done, object],
    };
    return deleteNext(env, callWith(call, { ...admitted, plan: next }), next, afterInUs, fromState);
  }
  sendToEtcd(
    env,
    callWith(call, { ...admitted, object: deletion.object, plan }),
    writeTxnOf(one, deletion),
    afterInUs,
    fromState,
  );
  return false;
}

function list(env: Env, call: Call, afterInUs: number, fromState: string): boolean {
  const resource = call.info.resource as Resource;
  const selection = selectionOf(call);
  if ('status' in selection) {
    refuse(call, env, selection satisfies Status, afterInUs);
    return true;
  }
  const cache = cacheFor(env, resource.etcdPrefix);
  if (cache.phase !== 'ready') {
    addInFlight(env, { id: 0, call, waitsFor: 'cache', cache: cache.prefix });
    return false;
  }
  const plan: CollectionPlan = { kind: 'collection', rest: selectedIn(cache, selection), done: [] };
  return deleteNext(env, callWith(call, { plan }), plan, afterInUs, fromState);
}

/** Etcd's answer to the deletion of one object. One that was changed meanwhile is looked at again. True when the request is over. */
export function onCollectionItemDeleted(
  env: Env,
  call: Call,
  plan: CollectionPlan,
  answer: EtcdResponse,
): boolean {
  const object = plan.rest?.[0];
  if (object === undefined || answer.kind !== 'txn') return true;
  const resource = call.info.resource as Resource;
  const rest = plan.rest?.slice(1) ?? [];
  if (!answer.succeeded) {
    const found = answer.responses[0];
    const kv = found?.op === 'range' ? found.kvs[0] : undefined;
    const next: CollectionPlan = { ...plan, rest: kv === undefined ? rest : [decodeKv(kv), ...rest] };
    return deleteNext(env, callWith(call, { plan: next }), next, 0, 'etcd');
  }
  const deletion = planDeletion(single(call, object, true), new DispatchWorld(env)) as WritePlan;
  const stored = withRevision(call.object ?? object, answer.revision);
  env.context.object(
    deletion.verb,
    subjectOf(resource, object.metadata.namespace, object.metadata.name ?? ''),
    answer.revision,
    managerOf(call),
    stored,
  );
  const next: CollectionPlan = { ...plan, rest, done: [...plan.done, stored] };
  const leftovers = leftoversOf(call, deletion.verb, stored);
  if (leftovers.length > 0) {
    deleteLeftovers(env, call, leftovers, next);
    return false;
  }
  return deleteNext(env, callWith(call, { plan: next }), next, 0, 'etcd');
}
