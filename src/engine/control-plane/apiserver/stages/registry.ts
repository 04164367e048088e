import { copyOf, withFields } from '../../../../base/collections/copy.ts';
import { withUpdatedManagedFields } from '../../../../kube/patch/server-side-apply/apply.ts';
import { emptyObject } from '../../../../kube/patch/server-side-apply/go-object.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import {
  conflict,
  methodNotAllowed,
  notFound,
  plainError,
  type Status,
  success,
} from '../../../../kube/api/status.ts';
import { jsonEqual, type KubeObject, type ObjectMeta } from '../../../../kube/json/value.ts';
import { isV1Autoscaler, toV1 } from '../autoscaler-versions.ts';
import { actorOf, isApply, shapeOf } from '../field-managers.ts';
import { listOptionsRefusal, listRevision } from '../list-options.ts';
import { withCause } from '../refusal-cause.ts';
import { preparedForUpdate } from '../strategy.ts';
import { tokenBodyRefusal } from '../token-request.ts';
import type { Call, Plan, Stage, StageWorld } from '../types.ts';
import { bindPod } from './binding.ts';
import { deleteOptionsRefusal } from './delete-options.ts';
import { planDeletion } from './deletion.ts';
import { isDryRun } from './dry-run.ts';
import { escalationRefusal } from './escalation.ts';
import { evictPod } from './eviction.ts';
import { planProxy } from './proxying.ts';
import { planReview } from './reviews.ts';
import { routingRefusal } from './routing.ts';
import { applyScale, writtenScale } from './scale.ts';
import { systemFieldsOf } from './system-fields.ts';

/** Those that are the kubelet's business. */
const RUNS: ReadonlySet<string> = new Set(['exec', 'attach', 'portforward']);
export const CONNECTS: ReadonlySet<string> = new Set(['exec', 'attach', 'portforward', 'proxy']);
export const CREATES_ON_UPDATE: ReadonlySet<string> = new Set([
  'leases',
  'leasecandidates',
  'events',
  'endpoints',
  'limitranges',
  'services',
  'runtimeclasses',
  'roles',
  'rolebindings',
  'clusterroles',
  'clusterrolebindings',
]);

/** The resource's own logic: what to read or write, or the answer at hand. Models registry/generic/registry/store.go and the strategies. */
export const registry: Stage = (call, world) => {
  const { resource, subresource, verb } = call.info;
  if (resource?.plural === 'pods' && subresource === 'eviction' && verb === 'create')
    return evictPod(call, world);
  const plan = planOf(call, world);
  return (plan as Status).kind === 'Status' ? (plan as Status) : { plan: plan as Plan };
};

function planOf(call: Call, world: StageWorld): Plan | Status {
  const { verb, resource, subresource } = call.info;
  if (resource === null) return methodNotAllowed();
  // Writes were looked at before they were decoded.
  const unrouted =
    verb === 'get' || verb === 'list' || verb === 'watch' ? routingRefusal(call, world) : undefined;
  if (unrouted !== undefined) return unrouted;
  if (CONNECTS.has(subresource)) return planConnect(call, world);
  switch (verb) {
    case 'get':
      return planGet(call);
    case 'list':
      return listOptionsRefusal(call) ?? { kind: 'list', revision: listRevision(call) };
    case 'watch':
      return listOptionsRefusal(call) ?? { kind: 'watch' };
    case 'create':
      return planCreate(call, world);
    case 'update':
    case 'patch':
      return planUpdate(call, world);
    case 'delete':
      return planDelete(call, world);
    case 'deletecollection':
      return deleteOptionsRefusal(call) ?? { kind: 'collection', rest: undefined, done: [] };
    default:
      return methodNotAllowed();
  }
}

function planGet(call: Call): Plan {
  if (call.info.subresource === 'log') return { kind: 'kubelet' };
  return { kind: 'get' };
}

/** Streams to a Pod go through its kubelet. */
function planConnect(call: Call, world: StageWorld): Plan | Status {
  if (RUNS.has(call.info.subresource)) return { kind: 'kubelet' };
  return planProxy(call.info, world);
}

function planDelete(call: Call, world: StageWorld): Plan | Status {
  const plan = planDeletion(call, world);
  return plan.kind === 'write' ? written(call, plan) : plan;
}

/** A write, or only the look whether it could be made when the client asks what would happen. */
function written(call: Call, plan: Extract<Plan, { kind: 'write' }>): Plan {
  return isDryRun(call) ? { ...plan, dryRun: true } : plan;
}

function planCreate(call: Call, world: StageWorld): Plan | Status {
  const { subresource } = call.info;
  if (subresource === 'binding') return planChange(call, bindPod(call, world), success(undefined, 201), 201);
  if (subresource === 'token') return tokenBodyRefusal(call) ?? { kind: 'token' };
  if (subresource !== '') return methodNotAllowed();
  const review = planReview(call, world);
  if (review !== undefined) return review;
  const object = call.object as KubeObject;
  const escalation = escalationRefusal(call, object, world);
  if (escalation !== undefined) return escalation;
  if (object.metadata.resourceVersion !== undefined && object.metadata.resourceVersion !== '')
    return plainError('resourceVersion should not be set on objects to be created');
  const metadata = copyOf(forNew(object.metadata));
  [metadata.uid, metadata.creationTimestamp] = systemFieldsOf(call, object, world);
  return written(call, {
    kind: 'write',
    verb: 'ADDED',
    object: withFirstRecord(call, withFields(object, { metadata }), world),
    revision: 0,
    code: 201,
  });
}

/**
 * Objects of custom kinds, and what clients outside the world create, have a record of who has set what from the beginning on. All others get one with their first apply: the
 * cluster's own work does not pay for it.
 */
function withFirstRecord(call: Call, object: KubeObject, world: StageWorld): KubeObject {
  const { info, request } = call;
  const resource = info.resource as Resource;
  const isKept = resource.custom !== undefined || request.headers !== undefined;
  if (!isKept || isApply(request)) return object;
  // What admission adds is nobody's.
  const defaulted = call.defaulted ?? object;
  const sent = isV1Autoscaler(resource) ? toV1(defaulted) : defaulted;
  const { metadata } = withUpdatedManagedFields(
    emptyObject(sent.apiVersion, sent.kind),
    sent,
    actorOf(call, world),
    shapeOf(resource),
  );
  return { ...object, metadata: { ...object.metadata, managedFields: metadata.managedFields } };
}

/** Metadata without what only the server writes. */
function forNew(metadata: ObjectMeta): ObjectMeta {
  if (
    metadata.selfLink === undefined &&
    metadata.deletionTimestamp === undefined &&
    metadata.deletionGracePeriodSeconds === undefined &&
    metadata.resourceVersion === undefined
  )
    return metadata;
  const {
    selfLink: _s,
    deletionTimestamp: _d,
    deletionGracePeriodSeconds: _g,
    resourceVersion: _r,
    ...kept
  } = metadata;
  return kept;
}

/** A write of a changed object with a fixed answer, as of pods/binding. */
function planChange(call: Call, next: KubeObject | Status, reply: unknown, code: number): Plan | Status {
  if (next.kind === 'Status') return next as Status;
  return written(call, {
    kind: 'write',
    verb: 'MODIFIED',
    object: next as KubeObject,
    revision: call.current?.revision ?? 0,
    code,
    reply,
  });
}

function planUpdate(call: Call, world: StageWorld): Plan | Status {
  const resource = call.info.resource as Resource;
  const old = call.current?.object;
  if (call.info.subresource === 'scale') return planScale(call, world);
  if (old === undefined) {
    if (call.info.verb === 'update' && CREATES_ON_UPDATE.has(resource.plural) && call.info.subresource === '')
      return planCreate(call, world);
    return notFound({ group: resource.group, plural: resource.plural }, call.info.name);
  }
  const next = withRecord(call, call.object as KubeObject, old, world);
  const refusal = preconditionRefusal(call, next, old) ?? escalationRefusal(call, next, world);
  if (refusal !== undefined) return refusal;
  const revision = call.current?.revision ?? 0;
  if (next.metadata.deletionTimestamp && isFree(resource, next))
    return written(call, { kind: 'write', verb: 'DELETED', object: next, revision, code: 200 });
  if (jsonEqual(next, old)) return { kind: 'answer', code: 200, body: old };
  return written(call, { kind: 'write', verb: 'MODIFIED', object: next, revision, code: 200 });
}

/** Of objects that were applied the server keeps who has set what; others have no record, and cost nothing. */
function withRecord(call: Call, next: KubeObject, old: KubeObject, world: StageWorld): KubeObject {
  const hasRecord = old.metadata.managedFields !== undefined || next.metadata.managedFields !== undefined;
  if (!hasRecord || isApply(call.request)) return next;
  const resource = call.info.resource as Resource;
  const actor = actorOf(call, world);
  if (!isV1Autoscaler(resource)) return withUpdatedManagedFields(old, next, actor, shapeOf(resource));
  // A manager's fields are those of the version that it wrote.
  const { metadata } = withUpdatedManagedFields(toV1(old), toV1(next), actor, shapeOf(resource));
  return { ...next, metadata };
}

/** An update that was made of another object, or from another state, than the stored one. */
function preconditionRefusal(call: Call, next: KubeObject, old: KubeObject): Status | undefined {
  const { group, plural } = call.info.resource as Resource;
  const { resourceVersion, uid } = next.metadata;
  if (uid && uid !== old.metadata.uid) {
    const status = conflict(
      { group, plural },
      call.info.name,
      `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${old.metadata.uid ?? ''}`,
    );
    return withCause(status, { kind: 'replaced' });
  }
  if (!resourceVersion) return undefined;
  if (!isRevision(resourceVersion))
    return plainError(`strconv.ParseUint: parsing "${resourceVersion}": invalid syntax`);
  return resourceVersion === old.metadata.resourceVersion
    ? undefined
    : withCause(conflict({ group, plural }, call.info.name), { kind: 'conflict' });
}

function isRevision(text: string): boolean {
  const value = Number(text);
  return Number.isSafeInteger(value) && value >= 0;
}

/** Whether nothing holds an object any more that was marked for deletion. Pods go when their kubelet says so. */
function isFree(resource: Resource, object: KubeObject): boolean {
  if ((object.metadata.finalizers?.length ?? 0) > 0 || (object.metadata.deletionGracePeriodSeconds ?? 0) > 0)
    return false;
  if (resource.plural !== 'namespaces') return true;
  return ((object['spec'] as { finalizers?: readonly string[] } | undefined)?.finalizers?.length ?? 0) === 0;
}

function planScale(call: Call, world: StageWorld): Plan | Status {
  const resource = call.info.resource as Resource;
  const old = call.current?.object;
  if (old === undefined) return notFound({ group: resource.group, plural: resource.plural }, call.info.name);
  const next = applyScale(call, old);
  if ((next as Status).kind === 'Status') return next as Status;
  const object =
    resource.custom === undefined
      ? preparedForUpdate('', old, next as KubeObject, world)
      : (next as KubeObject);
  if (jsonEqual(object, old)) return { kind: 'answer', code: 200, body: writtenScale(old, resource) };
  return written(call, {
    kind: 'write',
    verb: 'MODIFIED',
    object,
    revision: call.current?.revision ?? 0,
    code: 200,
    reply: writtenScale(object, resource),
  });
}
