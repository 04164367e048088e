import { createHash, X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import {
  type Certificate,
  createRequest,
  parseCertificate,
  parseCertificateRequest,
  requestPem,
} from '../api/x509.ts';
import { embeddedCertificate } from './kubeconfig-file.ts';
import { issueBy, kubeletIdentity, pkiFilesOf, publicKeyPin, YEAR_IN_SECONDS } from './pki.ts';

/** 2026-01-05T09:00:00Z */
const NOW = 1_767_603_600;
const files = pkiFilesOf({ name: 'cp-1', address: '192.0.2.1' }, true, NOW);
const read = (name: string) => files[`/etc/kubernetes/${name}`] ?? '';

test('OpenSSL reads the certificates', () => {
  const serving = new X509Certificate(read('pki/apiserver.crt'));
  expect(serving).toMatchObject({
    subject: 'CN=kube-apiserver',
    issuer: 'CN=kubernetes',
    validTo: 'Jan  5 08:00:00 2027 GMT',
  });
  expect(serving.checkIP('192.0.2.1')).toBe('192.0.2.1');
  expect(new X509Certificate(read('pki/etcd/server.crt')).issuer).toBe('CN=etcd-ca');
  expect(new X509Certificate(embeddedCertificate(read('admin.conf'))).subject).toBe(
    'O=kubeadm:cluster-admins\nCN=kubernetes-admin',
  );
});

test("the CA's pin is the hash of its public key", () => {
  const ca = new X509Certificate(read('pki/ca.crt'));
  const hash = createHash('sha256').update(ca.publicKey.export({ type: 'spki', format: 'der' }));
  expect(ca.ca).toBe(true);
  expect(publicKeyPin(parseCertificate(read('pki/ca.crt')) as Certificate)).toBe(
    `sha256:${hash.digest('hex')}`,
  );
});

test('a certificate can be valid beyond 2049', () => {
  const request = createRequest(kubeletIdentity('node-1'), 'seed');
  const text = issueBy('ca', request, ['client auth'], NOW, 100 * YEAR_IN_SECONDS);
  expect(parseCertificate(text)?.notAfter).toBe(NOW + 100 * YEAR_IN_SECONDS);
  expect(new X509Certificate(text).validTo).toContain('2125');
  expect(parseCertificateRequest(requestPem(request))).toEqual(request);
});
