/** etcdctl's certificates, and the TLS handshake with a member. Models client/pkg/transport and Go's crypto/tls. */
import { parseCertificate, signingKeyOfCa, verifyCertificate } from '../../../../kube/api/x509.ts';
import { AUTHORITIES, PKI_DIRECTORY } from '../../../../kube/kubeadm/pki.ts';
import { orUndefined } from '../../../os/files/open.ts';
import { absolute, isWithin } from '../../../os/files/paths.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import type { ProgramContext } from '../program.ts';

/** Paths are empty if they were not given. */
export interface TlsOptions {
  readonly cacert: string;
  readonly cert: string;
  readonly key: string;
  readonly skipsVerify: boolean;
}

const ETCD_CA = AUTHORITIES['etcd-ca'].commonName;

const read = ({ disk, cwd }: ProgramContext, path: string): string | undefined =>
  path === '' ? undefined : orUndefined(() => readOnlyView(disk).read(absolute(path, cwd)));

/** Private keys are not simulated, so a key from kubeadm's directory is recognized by its file name. */
function isKeyOfOtherCertificate({ cert, key }: TlsOptions, { cwd }: ProgramContext): boolean {
  const stems = [cert, key].map((path) => absolute(path, cwd).replace(/\.\w+$/, ''));
  return stems.every((stem) => isWithin(stem, PKI_DIRECTORY)) && stems[0] !== stems[1];
}

/** Why the files cannot be loaded. */
export function tlsFileErrorOf(options: TlsOptions, run: ProgramContext): string | undefined {
  const { cacert, cert, key } = options;
  if ((cert === '') !== (key === ''))
    return `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`;
  const missing = [cert, key, cacert].find((path) => path !== '' && read(run, path) === undefined);
  if (missing !== undefined) return `open ${missing}: no such file or directory`;
  if (cert === '') return undefined;
  if (parseCertificate(read(run, cert) ?? '') === undefined)
    return 'tls: failed to find certificate PEM data in certificate input';
  if (!read(run, key)?.includes('PRIVATE KEY')) return 'tls: failed to find any PEM data in key input';
  return isKeyOfOtherCertificate(options, run) ? 'tls: private key does not match public key' : undefined;
}

/** Why a member that requires client certificates drops the connection. */
export function handshakeErrorOf(url: string, options: TlsOptions, run: ProgramContext): string | undefined {
  const { cacert, cert, skipsVerify } = options;
  const hasCredentials = cacert !== '' || cert !== '' || skipsVerify;
  const preface = 'error reading server preface:';
  if (!url.startsWith('https://') && (url.startsWith('http://') || !hasCredentials)) return `${preface} EOF`;
  const issued = (path: string) => verifyCertificate(read(run, path) ?? '', signingKeyOfCa(ETCD_CA));
  if (!skipsVerify && issued(cacert)?.isCa !== true)
    return 'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
  if (cert === '') return `${preface} remote error: tls: certificate required`;
  const own = issued(cert);
  if (own === undefined) return `${preface} remote error: tls: unknown certificate authority`;
  const isExpired = own.notAfter < run.epochSeconds + run.startedAtUs / 1_000_000;
  return isExpired ? `${preface} remote error: tls: expired certificate` : undefined;
}
