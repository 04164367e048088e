/** Approves kubelet client certificates if RBAC allows the requestor. Models pkg/controller/certificates/approver. */
import {
  KUBELET_CLIENT_SIGNER,
  requestOf,
  type SigningRequest,
  signingStateOf,
} from '../../../../kube/api/signing-request.ts';
import {
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { checkKubelet, SIGNING_REQUESTS } from './signer.ts';

const group = 'certificates.k8s.io';

function reconcile(key: string, view: View<null>): Plan {
  const csr = cacheOf<SigningRequest>(view, SIGNING_REQUESTS).get(key);
  if (csr?.spec?.signerName !== KUBELET_CLIENT_SIGNER || signingStateOf(csr) !== 'Pending')
    return NOTHING_TO_DO;
  const { username: user, groups, usages = [] } = csr.spec;
  const request = requestOf(csr);
  if (typeof request === 'string' || checkKubelet('client auth')(request, usages) !== undefined)
    return NOTHING_TO_DO;
  const subresource = request.subject.CN.at(-1) === user ? 'selfnodeclient' : 'nodeclient';
  const body = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    spec: {
      user,
      groups,
      resourceAttributes: { group, resource: SIGNING_REQUESTS, verb: 'create', subresource },
    },
  };
  const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
  return {
    batches: [{ actions: [{ method: 'POST', path, body, subject: `${SIGNING_REQUESTS}.${group}/${key}` }] }],
    then: subresource,
    saw: ['requests a kubelet client certificate'],
  };
}

function proceed(key: string, view: View<null>, subresource: unknown, [review]: readonly Answer[]): Plan {
  const csr = cacheOf<SigningRequest>(view, SIGNING_REQUESTS).get(key);
  if (csr === undefined || review === undefined) return NOTHING_TO_DO;
  if (!(review.body as { readonly status?: { readonly allowed?: boolean } }).status?.allowed)
    return { batches: [], saw: ['RBAC does not allow automatic approval for the requestor'] };
  const whose = subresource === 'selfnodeclient' ? 'self kubelet' : 'kubelet';
  const message = `Auto approving ${whose} client certificate after SubjectAccessReview.`;
  const status = { conditions: [{ type: 'Approved', status: 'True', reason: 'AutoApproved', message }] };
  const path = `/apis/${group}/v1/${SIGNING_REQUESTS}/${key}/approval`;
  return {
    batches: [
      { actions: [{ method: 'PUT', path, body: { ...csr, status }, subject: review.action.subject }] },
    ],
    saw: ['RBAC allows automatic approval for the requestor'],
  };
}

export const certificateApprover: Controller<null> = {
  name: 'csrapproving',
  workers: 5,
  informers: [SIGNING_REQUESTS],
  initial: null,
  observe: (memory, change) => ({ memory, keys: change.type === 'synced' ? [] : [change.key] }),
  reconcile,
  proceed,
};
