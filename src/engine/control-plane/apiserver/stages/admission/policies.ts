/** ValidatingAdmissionPolicy: what policies say of a write, as soon as somebody has bound one. Models apiserver pkg/admission/plugin/policy. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { readCustomKinds } from '../../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { kindOf, type Resource } from '../../../../../kube/kinds/kinds.ts';
import { matchesLabelSelector } from '../../../../../kube/notation/labels.ts';
import type { AdmissionAttributes } from '../../../../../kube/schema/policies/matching.ts';
import type { ParamRef, Policy, PolicyBinding } from '../../../../../kube/schema/policies/types.ts';
import { forbidden, type Status, type StatusReason } from '../../../../../kube/api/status.ts';
import { apiVersionOf, type KubeObject } from '../../../../../kube/json/value.ts';
import { type Call, NO_STAGE_OUTPUT, type Stage, type StageWorld } from '../../types.ts';
import { isDryRun } from '../dry-run.ts';
import { isReview } from '../reviews.ts';
import { withSystemFields } from '../system-fields.ts';

const POLICIES = 'validatingadmissionpolicies';
const POLICY_BINDINGS = 'validatingadmissionpolicybindings';
export const MUTATING_POLICIES = 'mutatingadmissionpolicies';
export const MUTATING_BINDINGS = 'mutatingadmissionpolicybindings';
/** Where etcd keeps policies, each kind before what binds it. */
export const POLICY_KINDS: readonly string[] = [
  POLICIES,
  POLICY_BINDINGS,
  MUTATING_POLICIES,
  MUTATING_BINDINGS,
];

const OPERATIONS: Readonly<Record<string, AdmissionAttributes['operation']>> = lookupTable({
  create: 'CREATE',
  update: 'UPDATE',
  patch: 'UPDATE',
  delete: 'DELETE',
  deletecollection: 'DELETE',
});

export function admissionRequestOf(call: Call, resource: Resource, world: StageWorld): AdmissionAttributes {
  const { info, user, current } = call;
  const { group, version, kind, plural, namespaced } = resource;
  const operation = OPERATIONS[info.verb] ?? 'CONNECT';
  return {
    group,
    version,
    kind,
    plural,
    namespaced,
    subresource: info.subresource,
    operation,
    name: info.name || (call.object?.metadata.name ?? ''),
    namespace: info.namespace,
    object: operation === 'DELETE' ? null : (call.object ?? null),
    old: operation === 'CREATE' ? null : (current?.object ?? null),
    home: info.namespace === '' ? undefined : world.cached('namespaces', info.namespace),
    isDryRun: isDryRun(call),
    user,
  };
}

/** Parameters are looked for where the binding says, or in the namespace of the request. */
export function paramsIn(
  world: StageWorld,
  { apiVersion = '', kind = '' }: NonNullable<Policy['spec']['paramKind']>,
  { name, namespace, selector }: ParamRef,
  home: string,
): readonly KubeObject[] | undefined {
  const resource =
    kindOf(apiVersion, kind) ??
    world.custom.find((one) => one.kind === kind && apiVersionOf(one.group, one.version) === apiVersion);
  if (resource === undefined) return undefined;
  const place = resource.namespaced ? namespace || home : '';
  return [...world.classes(resource.etcdPrefix).values()].filter(
    ({ metadata }) =>
      (metadata.namespace ?? '') === place &&
      (name ? metadata.name === name : matchesLabelSelector(selector, metadata.labels)),
  );
}

const CODES: Readonly<Record<string, number>> = lookupTable({
  Forbidden: 403,
  RequestEntityTooLarge: 413,
  Unauthorized: 401,
});

function refusalOf(resource: Resource, name: string, message: string, reason: string): Status {
  const status = forbidden(resource, name, message, [{ message }]);
  return { ...status, reason: reason as StatusReason, code: CODES[reason] ?? 422 };
}

/** Policies by name; a cache's objects stay the same thing until one of them changes. */
export const byName = <T extends KubeObject>(objects: SortedMap<KubeObject>): ReadonlyMap<string, T> =>
  new Map([...objects.values()].map((policy) => [policy.metadata.name ?? '', policy as T] as const));

export const admissionPolicies: Stage = (call, world) => {
  const { resource } = call.info;
  if (resource === null || isReview(resource)) return NO_STAGE_OUTPUT;
  if (resource.group === 'admissionregistration.k8s.io') return NO_STAGE_OUTPUT;
  const bindings = world.objectsOf(POLICY_BINDINGS);
  if (bindings.size === 0) return NO_STAGE_OUTPUT;
  // A collection is reviewed later, one object at a time.
  if (call.info.verb === 'deletecollection' && call.current === undefined) return NO_STAGE_OUTPUT;
  const asked = admissionRequestOf(withSystemFields(call, world), resource, world);
  const { refusal, warnings } = readCustomKinds().evaluatePolicies(
    byName<Policy>(world.objectsOf(POLICIES)),
    [...bindings.values()].map((binding) => binding as PolicyBinding),
    asked,
    (kind, ref) => paramsIn(world, kind, ref, call.info.namespace),
  );
  if (refusal !== undefined)
    return refusalOf(resource, asked.name || 'Unknown', refusal.message, refusal.reason);
  return warnings.length === 0 ? NO_STAGE_OUTPUT : { warnings };
};
