/** How a joining node learns to trust the API server. Models kubeadm discovery/token. */
import { SIGNATURE_PREFIX, signatureFor } from '../../../../kube/api/bootstrap-token.ts';
import { parseCertificate } from '../../../../kube/api/x509.ts';
import { caOfKubeconfig } from '../../../../kube/kubeadm/kubeconfig-file.ts';
import { publicKeyPin } from '../../../../kube/kubeadm/pki.ts';
import { print, ProgramError, type Subroutine } from '../program.ts';
import { attempt, type Client, type ConfigMap, poll, request } from './api.ts';
import { wrapped } from './command.ts';

/** Long enough for a new token to be signed. */
const PATIENCE_IN_SECONDS = 10;

function pinError(pin: string): string | undefined {
  const [format = '', hex, extra] = pin.split(':');
  if (hex === undefined || extra !== undefined)
    return 'invalid hash, expected "format:hex-value". Known format(s) are: sha256';
  if (format.toLowerCase() !== 'sha256')
    return `unknown hash format "${format}". Known format(s) are: sha256`;
  const bytes = Math.floor(hex.length / 2);
  if (bytes !== 32) return `invalid hash "${pin}", expected a 32 byte SHA-256 hash, found ${bytes} bytes`;
  return /^[\da-f]{64}$/i.test(hex) ? undefined : `invalid hash "${pin}", could not decode SHA-256 from hex`;
}

function* signedClusterInfo(
  client: Client,
  id: string,
): Subroutine<readonly [kubeconfig: string, signature: string]> {
  const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
  const { data = {} } = yield* wrapped(
    'failed to request the cluster-info ConfigMap',
    request<ConfigMap>(client, 'GET', path),
  );
  const signature = data[SIGNATURE_PREFIX + id];
  if (signature === undefined)
    throw new ProgramError(
      `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`,
    );
  return [data['kubeconfig'] ?? '', signature];
}

/** Returns the cluster's CA certificate. Without pins, any CA is accepted. */
export function* discoverCa(client: Client, token: string, pins: readonly string[]): Subroutine<string> {
  const [invalid] = pins.flatMap((pin) => pinError(pin) ?? []);
  if (invalid !== undefined)
    throw new ProgramError(`invalid discovery token CA certificate hash: ${invalid}`);
  const anonymous = { ...client, credential: '' };
  const info = yield* attempt(
    poll(PATIENCE_IN_SECONDS, () => signedClusterInfo(anonymous, token.slice(0, 6))),
  );
  if (info instanceof ProgramError) {
    yield* print(
      `kube-orrery: giving up after ${PATIENCE_IN_SECONDS} s. The real kubeadm retries for five minutes.`,
      'stderr',
    );
    throw info;
  }
  const [kubeconfig, signature] = info;
  if (signature !== signatureFor(kubeconfig, token))
    throw new ProgramError(
      "failed to verify JWS signature of received cluster info object, can't trust this API Server",
    );
  const ca = caOfKubeconfig(kubeconfig);
  const certificate = parseCertificate(ca);
  if (certificate === undefined)
    throw new ProgramError('failed to parse cluster CA from the cluster-info ConfigMap');
  const pin = publicKeyPin(certificate);
  if (pins.length > 0 && !pins.some((one) => one.toLowerCase() === pin))
    throw new ProgramError(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pin}" are pinned`,
    );
  return ca;
}
