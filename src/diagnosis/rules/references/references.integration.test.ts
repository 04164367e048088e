import { expect, test } from 'vitest';
import { terminal } from '../../../engine/world/testing/terminal.ts';
import { createWorld } from '../../../engine/world/world.ts';
import { reportOn } from '../../../host/node/diagnose-scenario.ts';

const PRESET = 'nodes-1+single-cp';
const WORLD = createWorld(PRESET, 42);

function start() {
  const cluster = terminal(PRESET);
  const report = () => {
    cluster.wait(20);
    return reportOn(WORLD, cluster.timeline);
  };
  return { ...cluster, report };
}

function withOperator(rule: string, image = 'acme/operator') {
  const cluster = start();
  cluster.apply(
    `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: operator}, rules: [${rule}]}`,
  );
  cluster.type('kubectl create rolebinding operator --role=operator --serviceaccount=default:default');
  return { ...cluster, output: cluster.type(`kubectl create deployment operator --image=${image}`) };
}

const secretsRule = (verb: string) => `{apiGroups: [""], resources: [secrets], verbs: [${verb}]}`;

const podWithSecret = (
  annotations = '',
) => `{apiVersion: v1, kind: Pod, metadata: {name: agent, annotations: {${annotations}}},
  spec: {containers: [{name: agent, image: nginx, envFrom: [{secretRef: {name: members}}]}]}}`;

test('a Secret that a stand-in might have written is not blamed on the user', () => {
  const { apply, output, report } = withOperator(secretsRule('create'));
  expect(output).toMatch(/^Warning: acme\/operator is not simulated.*will not create or update any objects/);
  apply(podWithSecret());
  expect(report()).toMatch(/^Root cause: Secret `members`.*Deployment `operator` may create it.*stand-in/m);
});

test.each([
  ['get', 'acme/operator'],
  ['create', 'nginx'],
  ['create', 'acme/tools -- sleep 3600'],
])('with the verb %s, %s does not explain a missing Secret', (verb, image) => {
  const { apply, output, report } = withOperator(secretsRule(verb), image);
  expect(output).toMatch(/deployment.apps\/operator created$/);
  expect(output).not.toContain('will not create');
  apply(podWithSecret());
  expect(report()).toContain('Create it, or correct the name');
});

test('a custom resource says that its controller is a stand-in', () => {
  const { apply, report } = withOperator(
    '{apiGroups: [acme.io], resources: [backups/status], verbs: [update]}',
  );
  apply(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: backups.acme.io},
    spec: {group: acme.io, scope: Namespaced, names: {plural: backups, kind: Backup},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`);
  expect(report()).toContain('No problems found');
  expect(apply('{apiVersion: acme.io/v1, kind: Backup, metadata: {name: daily}}')).toContain(
    'will not reconcile this Backup',
  );
  expect(report()).toMatch(/Backup `daily` has no status[^]*does not simulate `acme\/operator`/);
});

test('a namespace waits for an API that a stand-in does not serve', () => {
  const { apply, type, report } = start();
  type('kubectl create namespace old; kubectl run adapter --image=acme/adapter --port=443 --expose', 15);
  apply(`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.acme.io}, spec: {group: acme.io, version: v1,
    groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true, service: {namespace: default, name: adapter}}}`);
  type('kubectl delete namespace old --wait=false');
  expect(report()).toMatch(
    /1 of 1\n.*`old` is stuck[^]*kubectl delete apiservice v1.acme.io\n.*does not simulate `acme\/adapter`/,
  );
});

test('a Helm hook runs before the objects of its chart exist', () => {
  const { apply, report } = start();
  apply(podWithSecret('helm.sh/hook: pre-install'));
  expect(report()).toMatch(/^Root cause: .*`members`.*hook-weight/m);
});

test('no selector is suggested if none can exclude a stray Pod', () => {
  const { type, report } = start();
  type('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80');
  type('kubectl run batch -l app=web --image=busybox -- sleep 999', 15);
  const text = report();
  expect(text).toMatch(/^Root cause: .*Pod `batch`.*change its labels/m);
  expect(text).not.toContain('Suggested fix');
});

test('a ConfigMap that is deleted after it was mounted is not why a Pod cannot start', () => {
  const { apply, type, wait, report } = start();
  const pod = (name: string, container: string, spec = '') => `{apiVersion: v1, kind: Pod,
    metadata: {name: ${name}}, spec: {volumes: [{name: theme, configMap: {name: theme}}], ${spec}
    containers: [{name: web, image: nginx, volumeMounts: [{name: theme, mountPath: /theme}], ${container}}]}}`;
  type('kubectl create configmap theme --from-literal=colour=blue');
  apply(pod('ready', ''));
  apply(pod('unready', 'readinessProbe: {tcpSocket: {port: 81}}'));
  apply(pod('initializing', '', 'initContainers: [{name: wait, image: busybox, command: [sleep, 1h]}],'));
  wait(15);
  type('kubectl delete configmap theme; kubectl label pods --all sync=1');
  expect(report()).not.toMatch(/cannot start|ConfigMap `theme`/);
  apply(pod('late', ''));
  expect(report()).toMatch(/`late` cannot start[^]*ConfigMap `theme`/);
});
