/** Admission webhooks. The error texts were compared with a real kube-apiserver and `--enable-aggregator-routing`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';

const example = (name: string) =>
  readFileSync(`src/ui/addons/extensions/webhook/examples/${name}.js`, 'utf8');
const CONFIG_MAPS = "export const rules = [{ resources: ['configmaps'] }];\n";
const IN_EXTENSIONS = '-n orrery-extensions';

function cluster(preset?: string) {
  const session = terminal(preset);
  const load = (name: string, source = example(name)) =>
    session.type(`orrery load ${name}.js`, 6, { [`${name}.js`]: source });
  const configure = (webhook: object, kind = 'Validating') =>
    session.apply(
      JSON.stringify({
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: `${kind}WebhookConfiguration`,
        metadata: { name: 'hook' },
        webhooks: [
          {
            name: 'hook.example.com',
            admissionReviewVersions: ['v1'],
            sideEffects: 'None',
            rules: [
              { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
            ],
            ...webhook,
          },
        ],
      }),
    );
  const probe = (seconds = 1) => session.type('kubectl create configmap probe --dry-run=server', seconds);
  return { ...session, load, configure, probe };
}

const service = (name: string, port = 443) => ({
  clientConfig: { service: { namespace: 'default', name, port } },
});

test('the sidecar injector patches Pods, and the built-in plugins run again', () => {
  const { load, type, list } = cluster();
  expect(load('sidecar-injector')).toMatch(/service.*created\nmutatingwebhook.*created\n.*is running/);
  type(
    'kubectl create deployment web --image=nginx:1.27; kubectl run plain --image=nginx:1.27 -l sidecar=off',
    20,
  );
  const [plain, web] = list<Pod>('pods');
  expect(plain?.spec.containers).toHaveLength(1);
  expect(web?.spec.containers[1]).toMatchObject({
    name: 'proxy',
    imagePullPolicy: 'IfNotPresent',
    volumeMounts: [{ name: web?.spec.volumes?.[0]?.name }],
  });
  expect(type('kubectl get pods -l app=web')).toMatch(/web-\w+-\w+ +2\/2 +Running/);
  expect(type(`kubectl exec plain -- curl -s ${web?.status?.podIP}`, 2)).toContain('Welcome to nginx');
  expect(type(`kubectl logs deploy/sidecar-injector ${IN_EXTENSIONS}`)).toMatch(
    /CREATE Pod default\/web-\w+-: patched: \[\{"op":"add","path":"\/spec\/containers\/1"/,
  );
});

test('the image policy denies and warns', () => {
  const { load, type } = cluster();
  load('image-policy');
  expect(type('kubectl run a --image=nginx')).toBe(
    'Error from server: admission webhook "image-policy.kube-orrery.example" denied the request: image nginx needs a version tag',
  );
  expect(type('kubectl run b --image=nginx:1.27')).toBe('Warning: b has no resource limits\npod/b created');
  expect(type('kubectl set image pod/b b=nginx:latest')).toContain('denied the request');
  expect(type('kubectl run c --image=nginx -n kube-system')).toBe('pod/c created');
});

test('a webhook that cannot be called rejects the request, unless its policy is Ignore', () => {
  const { configure, probe, type } = cluster();
  const failure = (name: string, port: number, cause: string) =>
    `failed calling webhook "hook.example.com": failed to call webhook: Post "https://${name}.default.svc:${port}/?timeout=10s": ${cause}`;
  expect(configure(service('web'))).toMatch(/^validatingwebhook\S+ created$/);
  expect(probe()).toContain(`Internal error occurred: ${failure('web', 443, 'service "web" not found')}`);
  type('kubectl create service clusterip web --tcp=443:80 --tcp=444:81');
  expect(probe()).toContain(failure('web', 443, 'no endpoints available for service "web"'));
  type('kubectl run web --image=nginx:1.27 -l app=web', 15);
  expect(probe()).toContain(failure('web', 443, 'http: server gave HTTP response to HTTPS client'));
  configure(service('web', 444));
  expect(probe()).toMatch(/dial tcp [\d.]+:81: connect: connection refused/);
  configure(service('web', 445));
  expect(probe()).toContain(failure('web', 445, 'no service port 445 found for service "web"'));
  configure({ ...service('web', 445), failurePolicy: 'Ignore' });
  expect(probe()).toBe('configmap/probe created (server dry run)');
});

test('what the model cannot call is skipped with a warning', () => {
  const { configure, probe, type } = cluster();
  type('kubectl run hook --image=quay.io/jetstack/cert-manager-webhook:v1.16.0 --port=443 --expose', 20);
  configure(service('hook'));
  expect(probe()).toMatch(
    /^Warning: Kube Orrery: .*program in Pod hook is not simulated.*\nconfigmap\/probe created/,
  );
  expect(configure({ clientConfig: { url: 'https://hook.example.com/x' } })).toContain('url is never called');
  expect(probe()).toMatch(/^Warning: Kube Orrery: .*is never called.*\nconfigmap\/probe created/);
});

test('the webhook of an add-on that is modelled without one is skipped with a warning', () => {
  const { configure, probe, wait } = cluster('standard+dns');
  wait(20);
  configure({ clientConfig: { service: { namespace: 'kube-system', name: 'kube-dns', port: 53 } } });
  expect(probe()).toMatch(/^Warning: .*Pod coredns\S+ is not simulated.*\nconfigmap\/probe created/);
});

test('a webhook for every request leaves the cluster working', () => {
  const { load, type, apply, get } = cluster();
  load(
    'all',
    `export const rules = [{ operations: ['*'], resources: ['*/*'] }];
    export function mutate({ object, subResource }) { if (object && !subResource) (object.metadata.labels ??= {}).seen = 'yes'; }
    export function validate() {}`,
  );
  type(
    'kubectl create quota pods --hard=pods=2; kubectl create deployment web --image=nginx:1.27 --replicas=3',
    15,
  );
  expect(type('kubectl expose deployment web --port=80 --type=NodePort')).toBe('service/web exposed');
  expect(type('kubectl get pods -l seen=yes').match(/Running/g)).toHaveLength(2);
  expect(type('kubectl create token default')).toMatch(/^ey/);
  expect(apply('{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }')).toBe('configmap/a created');
  expect(get('configmap a').metadata.labels).toEqual({ seen: 'yes' });
  type('kubectl delete deployment web', 10);
  expect(type('kubectl get pods')).toContain('No resources found');
});

test('configurations are validated, and matched by selectors and conditions', () => {
  const { configure, probe, type } = cluster();
  expect(configure({ name: 'a.b', timeoutSeconds: 31, clientConfig: {} })).toMatch(
    /at least three segments.*between 1 and 30 seconds.*exactly one of url or service/s,
  );
  const isCalled = (more: object) => {
    type('kubectl delete validatingwebhookconfigurations --all');
    configure({ ...service('gone'), ...more });
    return probe().includes('failed calling webhook');
  };
  const rule = { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] };
  const condition = (expression: string) => ({ matchConditions: [{ name: 'one', expression }] });
  expect(isCalled({ rules: [] })).toBe(false);
  expect(isCalled({ rules: [rule] })).toBe(true);
  expect(isCalled({ rules: [{ ...rule, scope: 'Cluster' }] })).toBe(false);
  expect(isCalled({ objectSelector: { matchLabels: { a: 'b' } } })).toBe(false);
  expect(isCalled({ namespaceSelector: { matchLabels: { a: 'b' } } })).toBe(false);
  expect(isCalled(condition('request.dryRun'))).toBe(true);
  expect(isCalled(condition('object.metadata.name != "probe"'))).toBe(false);
  expect(isCalled(condition('object.nope == 1'))).toBe(false);
  expect(probe()).toContain(
    "is forbidden: expression 'object.nope == 1' resulted in error: no such key: nope",
  );
});

test('deletions and subresources are reviewed', () => {
  const { load, type, get } = cluster();
  type('kubectl create deployment web --image=nginx:1.27');
  load(
    'guard',
    `export const rules = [{ operations: ['UPDATE'], resources: ['deployments/scale'] }, { operations: ['DELETE'], resources: ['deployments'] }];
    export function mutate({ object }) { if (object) object.spec.replicas = Math.min(2, object.spec.replicas); }
    export const validate = ({ operation, oldObject }) => operation !== 'DELETE' || 'keep ' + oldObject.metadata.name;`,
  );
  type('kubectl scale deployment web --replicas=9');
  expect(get('deployment web')).toMatchObject({ spec: { replicas: 2 } });
  expect(type('kubectl delete deployment web')).toContain('denied the request: keep web');
});

test('mutating webhooks run in order, and again if they ask for it', () => {
  const { load, type } = cluster();
  const append = (letter: string) =>
    `${CONFIG_MAPS}export function mutate({ object }) { object.data.order += '${letter}'; }`;
  const order = () =>
    type('kubectl create cm a --from-literal=order= --dry-run=server -o jsonpath={.data.order}');
  load('b', append('b'));
  load('a', append('a'));
  expect(order()).toBe('ab');
  load('a', `${append('A')}\nexport const reinvocationPolicy = 'IfNeeded';`);
  expect(order()).toBe('AbA');
});

test('validating webhooks run in parallel, and time out together', () => {
  const { load, act, probe, list, timeline, wait } = cluster();
  for (const name of ['a', 'b'])
    load(name, `${CONFIG_MAPS}export const timeoutSeconds = 3; export function validate() {}`);
  for (const { spec } of list<Pod>(`pods ${IN_EXTENSIONS}`))
    act({ kind: 'fault', fault: { kind: 'power-off', machine: spec.nodeName ?? '' } });
  expect(probe(2)).toBe('');
  const from = timeline.simulator.trace.size;
  wait(2);
  expect(JSON.stringify(timeline.simulator.trace.events(from))).toMatch(
    /validate\?timeout=3s\\+": context deadline exceeded/,
  );
});

test('a mistake in the code fails one call, with its cause', () => {
  const { load, probe, type } = cluster();
  expect(load('a', 'export const timeoutSeconds = 99; export function validate() {}')).toContain(
    'a.js: export const timeoutSeconds: Invalid value: 99',
  );
  expect(load('a', "export const rules = ['pods']; export function validate() {}")).toContain(
    'export const rules.0: Invalid type',
  );
  load(
    'a',
    `${CONFIG_MAPS}export function mutate({ object, name }) {
      if (name === 'probe') return object.nope.deeper;
      if (name === 'loop') for (;;);
      if (name === 'type') object.data = { a: 1 };
      if (name === 'moved') object.metadata.namespace = 'kube-system';
      if (name === 'odd') return { allowed: false };
      if (name === 'bare') object.metadata = null;
    }`,
  );
  expect(probe()).toMatch(
    /an error on the server \("a\.js:3:\d+: TypeError: .*"\) has prevented the request from succeeding/,
  );
  expect(type(`kubectl logs deploy/a ${IN_EXTENSIONS}`)).toMatch(/probe: a\.js:3:\d+: TypeError/);
  expect(type('kubectl create cm loop', 2)).toContain('endless loop');
  expect(type('kubectl create cm type')).toContain('Internal error occurred: json: cannot unmarshal number');
  expect(type('kubectl create cm moved')).toContain('does not match the namespace');
  expect(type('kubectl create cm odd')).toContain('mutate must edit request.object');
  expect(type('kubectl create cm bare')).toContain('name or generateName is required');
  expect(type('kubectl create cm fine')).toBe('configmap/fine created');
});

test('the server is called again after its container restarts', () => {
  const { load, act, probe, list, wait } = cluster();
  load('a', `${CONFIG_MAPS}export const validate = () => 'no';`);
  const [{ metadata, spec }] = list<Pod>(`pods ${IN_EXTENSIONS}`) as [Pod];
  const part = `process/${spec.nodeName}/${metadata.namespace}/${metadata.name}/webhook`;
  act({ kind: 'fault', fault: { kind: 'crash', part } });
  wait(20);
  expect(list<Pod>(`pods ${IN_EXTENSIONS}`)[0]?.status?.containerStatuses?.[0]?.restartCount).toBe(1);
  expect(probe()).toContain('denied the request: no');
});

test('a webhook for all namespaces blocks its own replacement, and unload frees the cluster', () => {
  const { load, type } = cluster();
  load(
    'all',
    "export const namespaceSelector = {}; export const rules = [{ operations: ['*'], resources: ['pods', 'configmaps'] }]; export function validate() {}",
  );
  for (const replicas of [0, 1]) type(`kubectl scale deploy/all --replicas=${replicas} ${IN_EXTENSIONS}`, 3);
  expect(type(`kubectl get events ${IN_EXTENSIONS}`)).toMatch(
    /FailedCreate.*no endpoints available for service "all"/,
  );
  expect(type('orrery unload all', 2)).toContain('configmap "all" deleted');
  expect(type('kubectl run web --image=nginx:1.27')).toBe('pod/web created');
});

test('new code is loaded even if the old code rejects its Pod', () => {
  const { load, type } = cluster();
  load('a', 'export const namespaceSelector = {}; export const validate = () => false;');
  expect(type('orrery load a.js', 15, { 'a.js': "export const validate = () => 'new';" })).toMatch(
    /rejects its own new Pod.*is running/s,
  );
  expect(type('kubectl run web --image=nginx:1.27')).toContain('denied the request: new');
});

test.each(['mutate', 'validate'])('%s reviews each object of a namespace that is being deleted', (entry) => {
  const { load, type } = cluster();
  type('kubectl create ns team; for n in a b c; do kubectl -n team create cm $n; done');
  type('kubectl -n team create secret generic s; kubectl -n team label cm b keep=yes');
  load(
    'keep',
    `export const rules = [{ operations: ['DELETE'], resources: ['configmaps'] }];
    export const ${entry} = ({ name, oldObject }) => !oldObject.metadata.labels?.keep || 'protected, name ' + name;`,
  );
  type('kubectl delete ns team --wait=false', 7);
  expect(type('kubectl -n team get cm,secret -o name')).toBe(
    'configmap/b\nconfigmap/c\nconfigmap/kube-root-ca.crt',
  );
  expect(type(`kubectl get ns team -o jsonpath='{.status.conditions[?(@.status=="True")].message}'`)).toBe(
    'Failed to delete all resource types, 1 remaining: admission webhook "keep.kube-orrery.example" denied the request: protected, name undefined',
  );
  type('kubectl -n team label cm b keep-', 15);
  expect(type('kubectl get ns team')).toContain('NotFound');
});

test('an admission policy reviews each object of a collection too', () => {
  const { apply, type } = cluster();
  apply(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: keep}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [secrets]}]
  validations:
  - expression: "request.operation == 'CREATE' ? has(object.metadata.uid) : oldObject.metadata.name != 'b'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: keep}
spec: {policyName: keep, validationActions: [Deny]}`);
  type('kubectl create ns team; for n in a b; do kubectl -n team create secret generic $n; done');
  type('kubectl delete ns team --wait=false', 6);
  expect(type('kubectl -n team get secrets -o name')).toBe('secret/b');
});

test('only a validating webhook sees the UID and creation time of a new object', () => {
  const { load, type, get } = cluster();
  load(
    'show',
    `${CONFIG_MAPS}export const mutate = ({ object: { metadata } }, { warn }) => warn(metadata.uid + ' ' + metadata.creationTimestamp);
    export const validate = mutate;`,
  );
  const printed = type('kubectl create cm a');
  const { uid, creationTimestamp } = get('cm a').metadata;
  expect(printed).toBe(
    `Warning: undefined undefined\nWarning: ${uid} ${creationTimestamp}\nconfigmap/a created`,
  );
});
