/** MutatingAdmissionPolicy: policies that change what is written, as soon as somebody has bound one. Models apiserver pkg/admission/plugin/policy/mutating. */
import { goRoundTrip } from '../../../../../kube/patch/server-side-apply/go-object.ts';
import { readCustomKinds } from '../../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import { applyDefaults } from '../../../../../kube/schema/defaults/defaults.ts';
import type { Resource } from '../../../../../kube/kinds/kinds.ts';
import type { MutatingPolicy, PolicyBinding } from '../../../../../kube/schema/policies/types.ts';
import { forbidden } from '../../../../../kube/api/status.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { shapeOf } from '../../field-managers.ts';
import { inRequestNamespace, namespaceRefusal } from '../object-identity.ts';
import { isReview } from '../reviews.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { admissionRequestOf, byName, MUTATING_BINDINGS, MUTATING_POLICIES, paramsIn } from './policies.ts';

const VERBS: readonly string[] = ['create', 'update', 'patch'];

export const mutatingPolicies: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  handles: ({ info: { resource, verb }, object }) =>
    object !== undefined &&
    VERBS.includes(verb) &&
    resource !== null &&
    resource.group !== 'admissionregistration.k8s.io' &&
    !isReview(resource),
  admit(object, call, world) {
    const bindings = world.objectsOf(MUTATING_BINDINGS);
    if (bindings.size === 0) return object;
    const resource = call.info.resource as Resource;
    const asked = admissionRequestOf({ ...call, object }, resource, world);
    const result = readCustomKinds().mutateObject(
      byName<MutatingPolicy>(world.objectsOf(MUTATING_POLICIES)),
      [...bindings.values()].map((binding) => binding as PolicyBinding),
      asked,
      (kind, ref) => paramsIn(world, kind, ref, call.info.namespace),
      {
        shape: shapeOf(resource),
        whole: (one: KubeObject) => (resource.custom === undefined ? applyDefaults(goRoundTrip(one)) : one),
      },
    );
    if (typeof result !== 'string')
      return namespaceRefusal(call.info, result) ?? inRequestNamespace(call.info, result);
    const status = forbidden(resource, asked.name, result, [{ message: result }]);
    return { ...status, message: result, reason: 'Invalid' };
  },
};
