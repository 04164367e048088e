/** Writes into each ValidatingAdmissionPolicy whether its expressions fit the kinds that it is about. Models pkg/controller/validatingadmissionpolicystatus. */
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import { readCustomKinds } from '../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import type { Policy } from '../../../../kube/schema/policies/types.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { DEFINITIONS } from '../custom-kinds.ts';

const POLICIES = 'validatingadmissionpolicies';
const MANAGER = 'validatingadmissionpolicy-status';

function reconcile(key: string, view: View<null>): Plan {
  const policy = cacheOf<Policy>(view, POLICIES).get(key);
  const { generation = 0 } = policy?.metadata ?? {};
  if (policy === undefined || generation <= (policy.status?.observedGeneration ?? 0)) return NOTHING_TO_DO;
  const definitions = [...cacheOf<Definition>(view, DEFINITIONS).values()];
  const expressionWarnings = readCustomKinds().policyWarnings(policy, definitions);
  const { apiVersion, kind, metadata } = policy;
  const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings };
  const apply: Action = {
    method: 'PATCH',
    path: `/apis/${apiVersion}/${POLICIES}/${key}/status`,
    query: [
      ['fieldManager', MANAGER],
      ['force', 'true'],
    ],
    contentType: 'application/apply-patch+yaml',
    body: {
      apiVersion,
      kind,
      metadata: { name: metadata.name },
      status: { observedGeneration: generation, typeChecking },
    },
    subject: `${POLICIES}.admissionregistration.k8s.io/${key}`,
  };
  const saw = expressionWarnings.map(({ fieldRef }) => `${fieldRef} does not fit`);
  return { batches: [{ actions: [apply] }], saw: saw.length === 0 ? ['fits its kinds'] : saw };
}

export const policyStatusController: Controller<null> = {
  name: 'validatingadmissionpolicy-status',
  workers: 5,
  informers: [POLICIES],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys: change.type === 'add' || change.type === 'update' ? [change.key] : [],
  }),
  reconcile,
};
