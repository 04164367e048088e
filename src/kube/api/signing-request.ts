/** The CertificateSigningRequest kind. */
import { textOfBase64 } from '../../base/encoding/base64.ts';
import type { Condition, KubeObject } from '../json/value.ts';
import { type CertificateRequest, parseCertificateRequest } from './x509.ts';

export const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';
export const KUBELET_CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client-kubelet';

export interface SigningCondition extends Condition {
  readonly lastUpdateTime?: string;
}

export interface SigningRequest extends KubeObject {
  readonly spec?: {
    readonly request?: string;
    readonly signerName?: string;
    readonly expirationSeconds?: number;
    readonly usages?: readonly string[];
    readonly username?: string;
    readonly groups?: readonly string[];
  };
  readonly status?: { readonly conditions?: readonly SigningCondition[]; readonly certificate?: string };
}

export const isSigningRequest = ({ apiVersion, kind }: KubeObject): boolean =>
  kind === 'CertificateSigningRequest' && apiVersion === 'certificates.k8s.io/v1';

/** The parsed `spec.request`, or an error message. */
export const requestOf = ({ spec }: SigningRequest): CertificateRequest | string =>
  parseCertificateRequest(textOfBase64(spec?.request ?? ''));

export const conditionsOfType = ({ status }: SigningRequest, type: string): readonly SigningCondition[] =>
  status?.conditions?.filter((condition) => condition.type === type) ?? [];

/** As kubectl shows it: `Pending`, `Approved,Issued`, `Denied`. */
export function signingStateOf(csr: SigningRequest): string {
  const has = (type: string) => conditionsOfType(csr, type).length > 0;
  const verdict = ['Denied', 'Approved'].find(has) ?? 'Pending';
  return `${verdict}${has('Failed') ? ',Failed' : ''}${csr.status?.certificate ? ',Issued' : ''}`;
}
