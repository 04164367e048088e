/** Deletes old CertificateSigningRequests. Models pkg/controller/certificates/cleaner. */
import { type SigningRequest, signingStateOf } from '../../../../kube/api/signing-request.ts';
import { virtualTimeOf } from '../../../../kube/notation/time.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { SIGNING_REQUESTS } from './signer.ts';

const HOUR_IN_US = 3_600_000_000;

/** An issued, denied or failed request is kept for an hour, and any other for a day. */
function deadlineUsOf(csr: SigningRequest, epochSeconds: number): number {
  const since = csr.status?.conditions?.at(-1)?.lastUpdateTime ?? csr.metadata.creationTimestamp;
  const hours = ['Pending', 'Approved'].includes(signingStateOf(csr)) ? 24 : 1;
  return (virtualTimeOf(since, epochSeconds) ?? 0) + hours * HOUR_IN_US;
}

function reconcile(key: string, view: View<null>): Plan {
  const csr = cacheOf<SigningRequest>(view, SIGNING_REQUESTS).get(key);
  if (csr === undefined) return NOTHING_TO_DO;
  // Upstream polls once an hour.
  const dueUs = Math.ceil(deadlineUsOf(csr, view.epochSeconds) / HOUR_IN_US) * HOUR_IN_US;
  if (view.nowUs < dueUs) return { ...NOTHING_TO_DO, requeueAfterInUs: dueUs - view.nowUs };
  const path = `/apis/certificates.k8s.io/v1/${SIGNING_REQUESTS}/${key}`;
  const subject = `${SIGNING_REQUESTS}.certificates.k8s.io/${key}`;
  return {
    batches: [{ actions: [{ method: 'DELETE', path, subject, ignore: ['NotFound'] }] }],
    saw: ['has expired'],
  };
}

export const certificateCleaner: Controller<null> = {
  name: 'csrcleaner',
  workers: 1,
  informers: [SIGNING_REQUESTS],
  looksRegularly: true,
  initial: null,
  observe: (memory, change) => ({ memory, keys: change.type === 'synced' ? [] : [change.key] }),
  reconcile,
};
