import { expect, test } from 'vitest';
import type { Policy } from '../../../../kube/schema/policies/types.ts';
import { viewOf } from '../testing/view.ts';
import { policyStatusController as controller } from './policy-status.ts';

const policy: Policy = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name: 'p', generation: 2 },
  spec: {
    matchConstraints: { resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }] },
    validations: [{ expression: 'object.nothing' }],
  },
};

/** The status that it writes for a policy as it is now, if any. */
function written(object: Policy): unknown {
  const view = viewOf(controller, { validatingadmissionpolicies: [object], customresourcedefinitions: [] });
  expect(view.keys).toEqual(['p']);
  const body = controller.reconcile('p', view).batches[0]?.actions[0]?.body;
  return (body as Policy | undefined)?.status;
}

test('a policy is looked at once for each of its generations', () => {
  expect(written({ ...policy, status: { observedGeneration: 1 } })).toMatchObject({
    observedGeneration: 2,
    typeChecking: { expressionWarnings: [{ fieldRef: 'spec.validations[0].expression' }] },
  });
  expect(written({ ...policy, status: { observedGeneration: 2 } })).toBeUndefined();
});
