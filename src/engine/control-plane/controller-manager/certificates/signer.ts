/** Issues certificates for approved requests to the built-in signers. Models pkg/controller/certificates/signer. */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import {
  CLIENT_SIGNER,
  KUBELET_CLIENT_SIGNER,
  requestOf,
  type SigningRequest,
  signingStateOf,
} from '../../../../kube/api/signing-request.ts';
import { type CertificateRequest, issueCertificate, signingKeyOfCa } from '../../../../kube/api/x509.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { missingReason } from '../../../client-go/reasons.ts';

export const SIGNING_REQUESTS = 'certificatesigningrequests';
/** --cluster-signing-duration. */
const LIFE_MAX_IN_SECONDS = 365 * 24 * 3600;
const BACKDATE_IN_SECONDS = 300;
/** A certificate that lives at least this long is backdated at both ends. */
const SHORT_IN_SECONDS = 8 * 3600;

type Check = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

const checkClient: Check = (_request, usages) => {
  const invalid = usages.find(
    (usage) => !['client auth', 'digital signature', 'key encipherment'].includes(usage),
  );
  if (invalid !== undefined) return `invalid usage for client certificate: ${invalid}`;
  return usages.includes('client auth')
    ? undefined
    : 'missing required usage for client certificate: client auth';
};

export function checkKubelet(purpose: 'client auth' | 'server auth'): Check {
  return ({ subject, altNames }, usages) => {
    const isServer = purpose === 'server auth';
    if (subject.O.join() !== 'system:nodes') return 'subject organization is not system:nodes';
    if (isServer && altNames.DNS.length + altNames.IP.length === 0)
      return 'DNS or IP subjectAltName is required';
    const banned = isServer ? (['Email', 'URI'] as const) : (['DNS', 'Email', 'IP', 'URI'] as const);
    const kind = banned.find((one) => altNames[one].length > 0);
    if (kind !== undefined) return `${kind} subjectAltNames are not allowed`;
    if (!subject.CN.at(-1)?.startsWith('system:node:'))
      return 'subject common name does not begin with system:node:';
    const required = [purpose, 'digital signature'].sort();
    return usages
      .filter((usage) => usage !== 'key encipherment')
      .sort()
      .join() === required.join()
      ? undefined
      : `usages did not match [${[...required, 'key encipherment'].sort().join(' ')}]`;
  };
}

const SIGNERS: ReadonlyMap<string, Check> = new Map([
  [CLIENT_SIGNER, checkClient],
  [KUBELET_CLIENT_SIGNER, checkKubelet('client auth')],
  ['kubernetes.io/kubelet-serving', checkKubelet('server auth')],
]);

function certificateFor({ spec }: SigningRequest, request: CertificateRequest, view: View<null>): string {
  const now = view.epochSeconds + Math.floor(view.nowUs / 1_000_000);
  const life = Math.min(spec?.expirationSeconds ?? LIFE_MAX_IN_SECONDS, LIFE_MAX_IN_SECONDS);
  const notBefore = now - BACKDATE_IN_SECONDS;
  const notAfter = (life < SHORT_IN_SECONDS ? now : notBefore) + life;
  // kubeadm gives the signer the key of ca.crt. Any other cluster has a key of its own.
  const key = cacheOf(view, 'configmaps').has('kube-system/kubeadm-config')
    ? signingKeyOfCa('kubernetes')
    : (cacheOf(view, 'namespaces').get('kube-system')?.metadata.uid ?? '');
  return encodeBase64(issueCertificate(request, spec?.usages ?? [], [notBefore, notAfter], key));
}

function reconcile(key: string, view: View<null>): Plan {
  const csr = cacheOf<SigningRequest>(view, SIGNING_REQUESTS).get(key);
  const check = SIGNERS.get(csr?.spec?.signerName ?? '');
  if (csr === undefined || check === undefined || signingStateOf(csr) !== 'Approved') return NOTHING_TO_DO;
  const request = requestOf(csr);
  if (typeof request === 'string') return NOTHING_TO_DO;
  const message = check(request, csr.spec?.usages ?? []);
  const conditions = csr.status?.conditions ?? [];
  const status =
    message === undefined
      ? { conditions, certificate: certificateFor(csr, request, view) }
      : {
          conditions: [
            ...conditions,
            { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message },
          ],
        };
  const path = `/apis/certificates.k8s.io/v1/${SIGNING_REQUESTS}/${key}/status`;
  const subject = `${SIGNING_REQUESTS}.certificates.k8s.io/${key}`;
  return {
    batches: [{ actions: [{ method: 'PUT', path, body: { ...csr, status }, subject }] }],
    saw: [message ?? 'approved, but has no certificate'],
    reason: missingReason(csr, 'status.certificate'),
  };
}

export const certificateSigner: Controller<null> = {
  name: 'csrsigning',
  workers: 5,
  informers: [SIGNING_REQUESTS],
  initial: null,
  observe: (memory, change) => ({ memory, keys: change.type === 'synced' ? [] : [change.key] }),
  reconcile,
};
