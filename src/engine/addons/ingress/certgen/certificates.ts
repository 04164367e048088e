/** A CA and a serving certificate, both valid for a hundred years. Models pkg/certs/certs.go. */
import { createPrivateKey } from '../../../../kube/api/private-key.ts';
import { attribute, createRequest, issueCertificate } from '../../../../kube/api/x509.ts';

const VALIDITY_IN_SECONDS = 100 * 365 * 24 * 3600;

/** PEM texts. The keys are derived from `seed`. */
export function generateCertificates(hosts: readonly string[], seed: string, nowInSeconds: number) {
  const notBefore = nowInSeconds - 300;
  const caKey = `${seed}/ca`;
  const issue = (
    organization: string,
    key: string,
    usages: readonly string[],
    altNames?: readonly string[],
  ) => {
    const raw = {
      ...createRequest({ commonName: '', altNames }, key).raw,
      subject: attribute('O', organization),
    };
    return issueCertificate(
      { raw },
      usages,
      [notBefore, notBefore + VALIDITY_IN_SECONDS],
      caKey,
      attribute('O', 'nil1'),
    );
  };
  return {
    ca: issue('nil1', caKey, ['cert sign', 'server auth']),
    cert: issue('nil2', seed, ['server auth'], hosts),
    key: createPrivateKey(seed, 'pkcs1'),
  };
}
