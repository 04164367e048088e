import 'reflect-metadata';
import { KeyObject, X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { AddressInfo } from 'node:net';
import { connect } from 'node:tls';
import { Pkcs10CertificateRequestGenerator } from '@peculiar/x509';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type ApiServer, openApi } from '../api-server.ts';
import type { ApiRequest } from '../api.ts';
import { Cluster } from '../cluster.ts';
import { writeKubeconfig } from '../kubeconfig.ts';
import { closeEndpoint, fetchFrom, type FetchOptions } from '../testing/endpoint.ts';
import { sendRaw } from '../testing/raw-requests.ts';
import { createCertificates } from './certificates.ts';

const ACCOUNT = 'system:serviceaccount:default:default';
const REVIEWS = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
const SECRETS = '/api/v1/namespaces/default/secrets';
/** A client that has the address and the CA, but not the kubeconfig's tls-server-name. */
const NO_NAME = { servername: 'localhost' };

let cluster: Cluster;
let api: ApiServer;
const forwarded: ApiRequest[] = [];

beforeAll(async () => {
  cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  const ask: Cluster['ask'] = (request, listener) => {
    forwarded.push(request);
    return cluster.ask(request, listener);
  };
  api = await openApi({ ask }, 0);
});

afterAll(() => {
  cluster.close();
  closeEndpoint(api);
});

/** The user's name, or the status code of the refusal. */
async function whoami(options: FetchOptions): Promise<string | number> {
  const response = await fetchFrom(api, REVIEWS, { ...options, body: {} });
  const review = (await response.json()) as { status: { userInfo: { username: string } } };
  return response.ok ? review.status.userInfo.username : response.status;
}

async function requestToken(headers = {}): Promise<string> {
  const path = '/api/v1/namespaces/default/serviceaccounts/default/token';
  const response = await fetchFrom(api, path, { body: { spec: {} }, headers });
  return ((await response.json()) as { status: { token: string } }).status.token;
}

test("the kubeconfig's token is the administrator, and never reaches the cluster", async () => {
  expect(await whoami({})).toBe('kubernetes-admin');
  expect(await whoami(NO_NAME)).toBe('kubernetes-admin');
  expect(JSON.stringify(forwarded)).not.toContain(api.access.tls?.adminToken);
});

test('a bad token gets 401', async () => {
  expect(await whoami({ token: 'nonsense' })).toBe(401);
  expect(await whoami({ token: 'nonsense', ...NO_NAME })).toBe(401);
});

test.each([undefined, 'kubernetes-admin', 'Basic YTpi', 'Bearer'])(
  'Authorization: %s is anonymous',
  async (authorization) => {
    const options: FetchOptions = {
      token: null,
      headers: authorization === undefined ? {} : { authorization },
    };
    expect(await (await fetchFrom(api, SECRETS, options)).text()).toContain('system:anonymous');
    expect((await fetchFrom(api, '/version', { ...options, ...NO_NAME })).status).toBe(401);
  },
);

test('a requested token is enough on its own, and RBAC applies to it', async () => {
  const token = await requestToken();
  expect(await whoami({ token, ...NO_NAME })).toBe(ACCOUNT);
  expect((await fetchFrom(api, SECRETS, { token })).status).toBe(403);
});

test("a client cannot choose its token's ID", async () => {
  const claims = (await requestToken({ 'token-id': 'chosen' })).split('.')[1] ?? '';
  expect(JSON.parse(Buffer.from(claims, 'base64url').toString())).toMatchObject({
    jti: expect.stringMatching(/^[\da-f-]{36}$/),
  });
});

test('a token that follows from the seed needs the secret server name', async () => {
  const metadata = { name: 'legacy', annotations: { 'kubernetes.io/service-account.name': 'default' } };
  await fetchFrom(api, SECRETS, { body: { metadata, type: 'kubernetes.io/service-account-token' } });
  cluster.advance(2_000_000);
  const { data } = (await (await fetchFrom(api, `${SECRETS}/legacy`)).json()) as { data: { token: string } };
  const token = Buffer.from(data.token, 'base64').toString();
  expect(await whoami({ token })).toBe(ACCOUNT);

  const count = forwarded.length;
  expect(await whoami({ token, servername: 'guess.kube-orrery.localhost' })).toBe(401);
  const refused = await fetchFrom(api, '/api', { token, ...NO_NAME });
  expect(refused.status).toBe(401);
  expect(refused.headers.get('warning')).toContain('tls-server-name');
  expect(forwarded).toHaveLength(count);
});

async function issueClientCertificate(
  name: string,
): Promise<{ readonly cert: string; readonly key: string }> {
  const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
  const keys = await crypto.subtle.generateKey(signingAlgorithm, true, ['sign', 'verify']);
  const request = await Pkcs10CertificateRequestGenerator.create({
    name: `CN=${name}`,
    keys,
    signingAlgorithm,
  });
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const spec = {
    request: btoa(request.toString('pem')),
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
  };
  const created = (await (
    await fetchFrom(api, path, { body: { metadata: { name }, spec } })
  ).json()) as object;
  const body = { ...created, status: { conditions: [{ type: 'Approved', status: 'True' }] } };
  await fetchFrom(api, `${path}/${name}/approval`, { method: 'PUT', body });
  cluster.advance(2_000_000);
  const { status } = (await (await fetchFrom(api, `${path}/${name}`)).json()) as {
    status: { certificate: string };
  };
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString();
  return { cert: atob(status.certificate), key };
}

test('a certificate from the cluster names the user, ahead of any token', async () => {
  const jane = await issueClientCertificate('jane');
  expect(await whoami({ ...jane, token: null })).toBe('jane');
  expect(await whoami(jane)).toBe('jane');
  expect(await whoami({ ...jane, token: null, ...NO_NAME })).toBe(401);
  const { cert, key } = await createCertificates([]);
  expect(await whoami({ cert, key })).toBe(401);
});

test('web pages and other host names are refused, even with the secrets', async () => {
  expect(await whoami({ headers: { host: 'cluster.example' } })).toBe(404);
  expect(await whoami({ headers: { origin: 'http://127.0.0.1:4173' } })).toBe(404);
});

test('the endpoint is on loopback, and its certificate gives away no secret', async () => {
  const { address, port } = api.server.address() as AddressInfo;
  expect(api.access.url).toBe(`https://${address}:${port}`);
  expect(address).toBe('127.0.0.1');
  const socket = connect({ host: address, port, ca: api.access.tls?.authority ?? '' });
  onTestFinished(() => void socket.destroy());
  await new Promise((resolve, reject) => socket.on('secureConnect', resolve).on('error', reject));
  expect(new X509Certificate(socket.getPeerCertificate().raw).subjectAltName).toBe(
    'IP Address:127.0.0.1, DNS:localhost, DNS:*.kube-orrery.localhost',
  );
});

test('only its owner can read the kubeconfig', () => {
  const path = writeKubeconfig(api.access);
  // Windows has no file modes. There, only its owner can read a user's temporary folder.
  if (process.platform === 'win32') expect(path.startsWith(tmpdir())).toBe(true);
  else expect(statSync(path).mode & 0o777).toBe(0o600);
  expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({
    clusters: [{ cluster: { server: api.access.url, 'tls-server-name': api.access.tls?.serverName } }],
    users: [{ user: { token: api.access.tls?.adminToken } }],
  });
});

test('with --plain-http the secret is a path prefix', async () => {
  const plain = await openApi(cluster, 0, true);
  onTestFinished(() => closeEndpoint(plain));
  const prefix = new URL(plain.access.url).pathname;
  const statusOf = (target: string, headers = {}) => sendRaw(plain.server, { target, headers });
  expect(await statusOf(prefix + SECRETS)).toBe(200);
  expect(await statusOf(prefix + SECRETS, { authorization: `Bearer ${await requestToken()}` })).toBe(403);
  expect(await statusOf(SECRETS)).toBe(404);
  expect(await statusOf(`${prefix}x${SECRETS}`)).toBe(404);
  expect(await statusOf(prefix + SECRETS, { host: 'cluster.example' })).toBe(404);
  expect(await statusOf(prefix + SECRETS, { origin: 'http://127.0.0.1:4173' })).toBe(404);
});
