import { beforeAll, describe, expect, test } from 'vitest';
import { credentialOfHeader } from '../../wires/http.ts';
import { terminal } from '../../world/testing/terminal.ts';

const UNAUTHORIZED = 'error: You must be logged in to the server (Unauthorized)';
const MOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

const tokenSecret = (name: string, account: string) => `apiVersion: v1
kind: Secret
metadata: {name: ${name}, annotations: {kubernetes.io/service-account.name: ${account}}}
type: kubernetes.io/service-account-token`;

test.each([
  ['Bearer abc', 'Bearer abc'],
  [' bearer abc more', 'Bearer abc'],
  ['Bearer', ''],
  ['Basic YTpi', ''],
  ['kubernetes-admin', ''],
])('the header "%s" is the credential "%s"', (header, credential) => {
  expect(credentialOfHeader(header)).toBe(credential);
});

describe('ServiceAccount tokens', () => {
  let cluster: ReturnType<typeof terminal>;
  const userOf = (token: string) =>
    cluster
      .type(`kubectl auth whoami --token=${token} -o jsonpath={.status.userInfo.username}`)
      .split('\n')[1];
  const reviewOf = (token: string) =>
    cluster.type('kubectl create -f r.yaml -o jsonpath={.status.error}', 1, {
      'r.yaml': `{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: ${token}}}`,
    });
  beforeAll(() => {
    cluster = terminal();
    cluster.type('kubectl create serviceaccount ci');
  });

  test('a context with a token is limited by RBAC', () => {
    const { type } = cluster;
    type('kubectl create rolebinding ci --clusterrole=view --serviceaccount=default:ci');
    expect(type('kubectl config set-credentials ci --token=$(kubectl create token ci)')).toBe(
      'User "ci" set.',
    );
    type('kubectl config set-context ci --cluster=kubernetes --user=ci');
    expect(type('kubectl --context ci get configmaps -o name')).toBe('configmap/kube-root-ca.crt');
    expect(type('kubectl --user ci get secrets')).toContain(
      'User "system:serviceaccount:default:ci" cannot list',
    );
    expect(type('kubectl config view')).toContain('token: REDACTED');
    type('kubectl config delete-user ci');
    expect(type('kubectl --user ci get pods')).toBe('error: auth info "ci" does not exist');
    expect(type('kubectl --context ci get pods')).toBe('Please enter Username: error: EOF');
  });

  test('a malformed token and one for another audience get 401', () => {
    expect(userOf('nonsense')).toBe(UNAUTHORIZED);
    const token = cluster.type('kubectl create token ci --audience=vault');
    expect(userOf(token)).toBe(UNAUTHORIZED);
    expect(reviewOf(token)).toContain('token audiences ["vault"] is invalid');
  });

  test('a mounted token is valid until its Pod is deleted', () => {
    const { type } = cluster;
    type('kubectl run client --image=busybox:1.36 -- sleep 3600', 10);
    expect(type(`kubectl exec client -- cat ${MOUNT}/namespace`)).toBe('default');
    const token = type(`kubectl exec client -- cat ${MOUNT}/token`);
    expect(userOf(token)).toBe('system:serviceaccount:default:default');
    type('kubectl delete pod client --force');
    expect(userOf(token)).toBe(UNAUTHORIZED);
    expect(reviewOf(token)).toContain('has been invalidated');
  });

  test('a projected token has its own audience, and is refreshed before it expires', () => {
    const { apply, type, wait } = cluster;
    apply(`apiVersion: v1
kind: Pod
metadata: {name: vault-client}
spec:
  containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: vault, mountPath: /vault}]}]
  volumes: [{name: vault, projected: {sources: [{serviceAccountToken: {audience: vault, expirationSeconds: 600, path: token}}]}}]`);
    wait(10);
    const read = (directory: string) => type(`kubectl exec vault-client -- cat ${directory}/token`);
    const first = read('/vault');
    expect(reviewOf(first)).toContain('token audiences ["vault"] is invalid');
    expect(userOf(read(MOUNT))).toBe('system:serviceaccount:default:default');
    wait(480);
    expect(read('/vault')).not.toBe(first);
  });

  test('a token Secret is filled, and its token ends with the Secret', () => {
    const { apply, type } = cluster;
    apply(tokenSecret('ci-token', 'ci'));
    expect(type('kubectl get secret ci-token')).toMatch(/service-account-token +3/);
    const token = atob(type('kubectl get secret ci-token -o jsonpath={.data.token}'));
    const bound = type('kubectl create token ci --bound-object-kind=Secret --bound-object-name=ci-token');
    expect([token, bound].map(userOf)).toEqual(new Array(2).fill('system:serviceaccount:default:ci'));
    type('kubectl delete secret ci-token');
    expect([token, bound].map(userOf)).toEqual([UNAUTHORIZED, UNAUTHORIZED]);
  });

  test('a token Secret without a ServiceAccount is deleted', () => {
    const { apply, type } = cluster;
    type('kubectl create serviceaccount old');
    apply(`${tokenSecret('old-token', 'old')}\n---\n${tokenSecret('stray-token', 'nobody')}`);
    expect(type('kubectl get secrets -o name')).toBe('secret/old-token');
    type('kubectl delete serviceaccount old');
    expect(type('kubectl get secrets -o name')).toBe('');
  });

  test('a token expires a minute after its lifetime', () => {
    const token = cluster.type('kubectl create token ci --duration=10m', 650);
    expect(userOf(token)).toBe('system:serviceaccount:default:ci');
    cluster.wait(15);
    expect(userOf(token)).toBe(UNAUTHORIZED);
  });
});
