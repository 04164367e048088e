/** Decides whether a webhook gets a request, and builds its AdmissionReview. Models apiserver webhook/{generic,request}. */
import { lookupTable } from '../../../../base/lookup.ts';
import { forbidden, type Status } from '../../../../kube/api/status.ts';
import { isObject, type KubeObject, parseApiVersion } from '../../../../kube/json/value.ts';
import { type Resource, resources } from '../../../../kube/kinds/kinds.ts';
import { readCustomKinds } from '../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { type AdmissionAttributes, matches } from '../../../../kube/schema/policies/matching.ts';
import type { AdmissionReview, Webhook } from '../../../../kube/types/webhook.ts';
import { admissionRequestOf } from '../stages/admission/policies.ts';
import { CONNECTS, CREATES_ON_UPDATE } from '../stages/registry.ts';
import { applyScale, writtenScale } from '../stages/scale.ts';
import { type Call, isRefusal, type StageWorld } from '../types.ts';
import { toVersion } from '../versions.ts';

type Objects = Pick<AdmissionAttributes, 'object' | 'old'>;

/** The pipeline keeps no object for these subresources: they read the body themselves. */
export const hasOwnKind = ({ info, object }: Call): boolean =>
  object === undefined && info.verb !== 'delete' && info.verb !== 'deletecollection';

const KINDS: Readonly<Record<string, readonly [apiVersion: string, kind: string]>> = lookupTable({
  binding: ['v1', 'Binding'],
  eviction: ['policy/v1', 'Eviction'],
  token: ['authentication.k8s.io/v1', 'TokenRequest'],
});

/** Undefined if the request will fail before admission. */
function subresourceObjects(call: Call, resource: Resource): Objects | undefined {
  const { subresource } = call.info;
  const stored = call.current?.object;
  if (subresource === 'scale') {
    const next = stored && applyScale(call, stored);
    if (stored === undefined || next === undefined || isRefusal(next)) return undefined;
    return { object: writtenScale(next, resource), old: writtenScale(stored, resource) };
  }
  const [apiVersion, kind] = KINDS[subresource] ?? [];
  const { body } = call.request;
  if (apiVersion === undefined || kind === undefined || !isObject(body)) return undefined;
  return {
    object: { ...body, apiVersion, kind, metadata: isObject(body['metadata']) ? body['metadata'] : {} },
    old: null,
  };
}

/** A name is generated after mutating admission. The pipeline does it earlier, so it is hidden here. */
export const hidesName = ({ info, request, state }: Call): boolean =>
  state === 'mutating-admission' &&
  info.verb === 'create' &&
  info.subresource === '' &&
  !(request.body as KubeObject | null)?.metadata?.name;

/** The request in one version of its resource. Undefined if no webhook may see it. */
function attributesOf(call: Call, resource: Resource, world: StageWorld): AdmissionAttributes | undefined {
  const base = admissionRequestOf(call, resource, world);
  if (base.operation === 'CONNECT' || CONNECTS.has(base.subresource)) return undefined;
  if (hasOwnKind(call)) {
    const objects = subresourceObjects(call, resource);
    return objects && { ...base, ...objects };
  }
  const [object = null, old = null] = [base.object, base.old].map((one) => one && toVersion(resource, one));
  if (object !== null && hidesName(call)) {
    const { name: _name, ...metadata } = object.metadata;
    return { ...base, name: '', object: { ...object, metadata } };
  }
  if (old !== null || base.operation === 'CREATE') return { ...base, object, old };
  const creates = call.info.verb === 'patch' || CREATES_ON_UPDATE.has(resource.plural);
  return object !== null && creates ? { ...base, operation: 'CREATE', object } : undefined;
}

export interface Match {
  /** The version of the resource that the webhook's rules name. */
  readonly resource: Resource;
  readonly attributes: AdmissionAttributes;
}

export function matchOf(hook: Webhook, call: Call, world: StageWorld): Match | Status | undefined {
  const own = call.info.resource as Resource;
  const { rules: resourceRules = [], namespaceSelector, objectSelector } = hook;
  if (resourceRules.length === 0) return undefined;
  const all = own.custom === undefined ? resources : world.custom;
  const equivalents =
    hook.matchPolicy === 'Exact' ? [] : all.filter((one) => one !== own && one.etcdPrefix === own.etcdPrefix);
  for (const resource of [own, ...equivalents]) {
    const attributes = attributesOf(call, resource, world);
    if (!attributes || !matches({ resourceRules, namespaceSelector, objectSelector }, attributes)) continue;
    const met = !hook.matchConditions?.length || readCustomKinds().meetsConditions(hook, attributes);
    if (typeof met === 'string') return forbidden(own, attributes.name, met);
    return met ? { resource, attributes } : undefined;
  }
  return undefined;
}

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions', CONNECT: '' };

export function reviewOf(uid: string, hook: Webhook, call: Call, match: Match): AdmissionReview {
  const { name, namespace, operation, subresource, object, old, isDryRun } = match.attributes;
  const { name: username, ...user } = call.user;
  const kindIn = ({ group, version, kind }: Resource) =>
    object && hasOwnKind(call)
      ? { ...parseApiVersion(object.apiVersion), kind: object.kind }
      : { group, version, kind };
  const resourceIn = ({ group, version, plural }: Resource) => ({ group, version, resource: plural });
  const own = call.info.resource as Resource;
  return {
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${hook.admissionReviewVersions?.find((one) => /^v1(?:beta1)?$/.test(one))}`,
    request: {
      uid,
      kind: kindIn(match.resource),
      resource: resourceIn(match.resource),
      requestKind: kindIn(own),
      requestResource: resourceIn(own),
      ...(subresource !== '' && { subResource: subresource, requestSubResource: subresource }),
      ...(name !== '' && { name }),
      ...(namespace !== '' && { namespace }),
      operation,
      userInfo: { username, ...user },
      object,
      oldObject: old,
      dryRun: isDryRun,
      options: { kind: OPTIONS[operation], apiVersion: 'meta.k8s.io/v1' },
    },
  };
}
