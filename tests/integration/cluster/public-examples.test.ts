/** Steps that public tutorials and charts rely on. */
import { describe, expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const SMALL = 'nodes-1+single-cp';

describe('piped input', () => {
  const RUN = 'kubectl run once -i -q --rm --restart=Never';
  test.each([
    [`echo 'echo sum=$((2+3))' | ${RUN} --image=busybox -- sh`, /^sum=5\ncode=0$/],
    [`echo false | ${RUN} --image=busybox`, /^pod default\/once terminated \(Error\)\ncode=1$/],
    [`echo 'if' | ${RUN} --image=busybox`, /syntax error[^]*code=2$/],
    [`printf 'b\\na\\n' | ${RUN} --image=busybox -- sort`, /^a\nb\ncode=0$/],
    [`echo unused | ${RUN} --image=busybox -- echo hi`, /^hi\ncode=0$/],
    [`${RUN} --image=busybox -- cat </dev/null`, /^code=0$/],
    [`echo hi | kubectl run once -i -q --rm --image=busybox -- cat`, /^hi\ncode=0$/],
    [`echo 1 | ${RUN} --image=python:3.12-alpine`, /piped input .* is not simulated.*\ncode=1$/],
  ])('%s', (line, output) => {
    const { type, list } = terminal(SMALL);
    expect(type(`${line}; echo code=$?`, 20)).toMatch(output);
    expect(list('pods').filter(({ metadata }) => !metadata.deletionTimestamp)).toEqual([]);
  });
});

test('MySQL reads a here-document, and its probe fails while the client is renamed', () => {
  const { apply, type, wait } = terminal(SMALL);
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {containers: [{name: db, image: "mysql:5.7",
    env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1"}],
    readinessProbe: {periodSeconds: 2, exec: {command: [sh, -c, "mysql -h 127.0.0.1 -e 'SELECT 1'"]}}}]}}`);
  wait(30);
  const address = type('kubectl get pod db -o jsonpath={.status.podIP}');
  const client = `kubectl run client --image=mysql:5.7 -i --rm --restart=Never -- mysql -h ${address}`;
  expect(type(`${client} <<EOF\nSELECT 1;\nEOF`, 10)).toMatch(/\n1\npod "client" deleted/);
  type('kubectl exec db -- mv /usr/bin/mysql /usr/bin/mysql.off', 10);
  expect(type('kubectl get pod db')).toContain('0/1');
  type('kubectl exec db -- mv /usr/bin/mysql.off /usr/bin/mysql', 5);
  expect(type('kubectl get pod db')).toContain('1/1');
});

test.each([0, 999])('PostgreSQL starts as user %i with an empty volume at /var/run', (user) => {
  const { apply, type, wait } = terminal(SMALL);
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {volumes: [{name: run, emptyDir: {}}],
    containers: [{name: db, image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: demo}],
    securityContext: {runAsUser: ${user}}, volumeMounts: [{name: run, mountPath: /var/run}]}]}}`);
  wait(25);
  expect(type('kubectl logs db')).toContain('ready to accept connections');
});

test("the terminal's /etc/hosts leads to nginx from a mirror", () => {
  const { type } = terminal(SMALL);
  type('kubectl create deployment web --image=docker.m.daocloud.io/library/nginx:1.27');
  type('kubectl create service nodeport web --tcp=80:80 --node-port=30001', 15);
  type('echo "192.0.2.10 shop.test" | sudo tee -a /etc/hosts');
  expect(type('curl -sS shop.test:30001')).toContain('Welcome to nginx');
});

test('hostNetwork sets hostPort in a Pod, but not in its template', () => {
  const { apply, type } = terminal(SMALL);
  apply(`{apiVersion: batch/v1, kind: Job, metadata: {name: edge}, spec: {template: {spec: {hostNetwork: true,
    restartPolicy: Never, containers: [{name: web, image: nginx, ports: [{containerPort: 80}]}]}}}}`);
  expect(type('kubectl get job edge -o jsonpath={..ports}')).toBe('[{"containerPort":80,"protocol":"TCP"}]');
  expect(type('kubectl get pods -o jsonpath={..hostPort}')).toBe('80');
});

test('an extended resource is allocatable only while it is in the capacity', () => {
  const { type } = terminal(SMALL);
  const allocatableWith = (amount: string) => {
    type(
      `kubectl patch node node-1 --subresource=status -p '{"status":{"capacity":{"example.com/widget":${amount}}}}'`,
      12,
    );
    return type('kubectl get node node-1 -o jsonpath={.status.allocatable}');
  };
  expect(allocatableWith('"2"')).toContain('widget');
  expect(allocatableWith('null')).not.toContain('widget');
});

test('a new kubeadm cluster has no warnings', () => {
  const { type, wait } = terminal('kubeadm-2+single-cp');
  wait(8);
  expect(type('kubectl get events --field-selector type=Warning')).toContain('No resources found');
});

test('the ingress add-on denies what the real webhook denies', () => {
  const { type } = terminal(`${SMALL}+ingress`);
  const create = (name: string, path: string, flags = '') =>
    type(`kubectl create ingress ${name} --class=nginx --rule='shop.test${path}*=web:80' ${flags}`);
  const annotation = '--annotation=nginx.ingress.kubernetes.io';
  expect(create('first', '/')).toContain('created');
  expect(type('kubectl label ingress first team=shop')).toContain('labeled');
  expect(create('second', '/')).toContain(
    'host "shop.test" and path "/" is already defined in ingress default/first',
  );
  expect(create('canary', '/', `${annotation}/canary=true`)).toContain('created');
  expect(create('buffer', '/', `${annotation}/client-body-buffer-size=1Mi`)).toContain(
    'annotation nginx.ingress.kubernetes.io/client-body-buffer-size contains invalid value',
  );
  expect(create('other', '/', '--class=traefik')).toContain('created');
  expect(type(`kubectl patch ingress other -p '{"spec":{"ingressClassName":"nginx"}}'`)).toContain(
    '(BadRequest): admission webhook "validate.nginx.ingress.kubernetes.io" denied the request',
  );
  expect(create('snippet', '/a', `${annotation}/server-snippet=a`)).toContain(
    'Snippet directives are disabled',
  );
  expect(create('api', '/api(/|$)(.*)')).toContain('path /api(/|$)(.*) cannot be used with pathType Prefix');
  const configure = (key: string, value: string) =>
    type(`kubectl -n ingress-nginx patch cm ingress-nginx-controller -p '{"data":{"${key}":"${value}"}}'`);
  configure('strict-validate-path-type', 'false');
  expect(create('api', '/api(/|$)(.*)')).toContain('created');
  configure('allow-snippet-annotations', 'true');
  expect(create('snippet', '/a', `${annotation}/server-snippet=a`)).toContain(
    'annotation group ServerSnippet contains risky annotation',
  );
  configure('annotations-risk-level', 'Critical');
  expect(create('snippet', '/a', `${annotation}/server-snippet=a`)).toContain('created');
});
