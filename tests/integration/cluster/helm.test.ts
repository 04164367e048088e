/** helm in the terminal, against a whole cluster. `real-helm.test.ts` runs the real one beside it. */
import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const SECOND = 1_000_000;

const historyIn = (type: (line: string) => string, name: string) =>
  (JSON.parse(type(`helm history ${name} -o json`)) as { revision: number; status: string }[]).map(
    ({ revision, status }) => `${revision} ${status}`,
  );

test('install, test, upgrade, rollback and uninstall', () => {
  const { type } = terminal('standard+dns');
  const deployed = () => type(`kubectl get deploy web -o jsonpath='{.status.readyReplicas} {..image}'`);
  expect(type('helm create web && helm install web ./web --set replicaCount=2 --wait', 30)).toContain(
    'STATUS: deployed',
  );
  expect(deployed()).toBe('2 nginx:1.27.0');
  expect(type('helm install web ./web')).toMatch(
    /^level=ERROR msg="release name check failed" error="(cannot reuse a name that is still in use)"\nError: .*: \1/,
  );
  expect(type('helm test web --logs', 20)).toMatch(/Phase: +Succeeded[^]*Welcome to nginx/);
  // New values replace the old ones.
  type('helm upgrade web ./web --set image.tag=1.28 --wait', 30);
  expect(deployed()).toBe('1 nginx:1.28');
  type("echo 'replicaCount: 3' | helm upgrade -i web ./web --reuse-values -f -");
  expect(type('helm get values web -o json')).toBe('{"image":{"tag":"1.28"},"replicaCount":3}');
  type('helm rollback web 1 --wait --history-max 3', 30);
  expect(deployed()).toBe('2 nginx:1.27.0');
  expect(historyIn(type, 'web')).toEqual(['2 superseded', '3 superseded', '4 deployed']);
  expect(type('helm status web')).toMatch(/==> v1\/Deployment\nNAME.*\nweb +2\/2/);
  expect(type('helm list --kube-as-user bob')).toContain('User "bob" cannot list resource "secrets"');
  type('kubectl set image deploy/web web=nginx:1.29');
  expect(type('helm upgrade web ./web')).toContain('conflict with "kubectl-set"');
  expect(type('helm upgrade web ./web --force-conflicts')).toContain('has been upgraded');
  type('helm uninstall web');
  expect(type('kubectl get deploy,secret,sa -o name')).toBe('serviceaccount/default');
});

test.each(['--reuse-values', '--reset-then-reuse-values'])(
  'with %s, a new value overrides the old one',
  (flag) => {
    const { type } = terminal();
    type('helm install a orrery/nginx --set replicaCount=2,image.tag=1.28');
    type(`helm upgrade a orrery/nginx ${flag} --set replicaCount=3`);
    expect(type('helm get values a -o json')).toBe('{"image":{"tag":"1.28"},"replicaCount":3}');
  },
);

test('a failed wait rolls back if asked, and Ctrl-C leaves the release failed, not pending', () => {
  const { type, act } = terminal();
  type('helm install a orrery/nginx --wait', 30);
  expect(
    type('helm upgrade a orrery/nginx --set image.tag=nope --rollback-on-failure --timeout 20s', 60),
  ).toMatch(/has been rolled back.*Deployment\/default\/a-nginx not ready.*\ncontext deadline exceeded/);
  type('helm upgrade a orrery/nginx --set image.tag=nope --wait', 5);
  act({ kind: 'interrupt', session: 't1' });
  type(':');
  expect(historyIn(type, 'a')).toEqual(['1 superseded', '2 failed', '3 deployed', '4 failed']);
});

test('hooks run first and can fail a release, and lookup keeps a generated password', () => {
  const { type } = terminal();
  const password = () => type("kubectl get secret s-redis -o jsonpath='{.data.password}' | base64 -d");
  expect(type('helm install s orrery/shop --wait', 60)).toContain('STATUS: deployed');
  const first = password();
  expect(first).toMatch(/^\w{16}$/);
  expect(type(`kubectl exec s-redis-0 -- redis-cli -a ${first} ping`)).toContain('PONG');
  expect(type('kubectl get jobs')).toContain('No resources found');
  type('helm upgrade s orrery/shop', 20);
  expect(password()).toBe(first);
  expect(
    type('helm upgrade s orrery/shop --set "migration.command=exit 1,redis.enabled=false"', 20),
  ).toContain('pre-upgrade hooks failed: resource Job/default/s-migration not ready. status: Failed');
  expect(password()).toBe(first);
  expect(type('kubectl exec deploy/s-nginx -- curl -s localhost')).toBe('Welcome to the shop');
  type('helm upgrade s orrery/shop --set redis.enabled=false', 20);
  expect(type('kubectl get statefulsets')).toContain('No resources found');
});

test('CRDs are installed before the templates and stay, and foreign objects are not adopted', () => {
  const { type } = terminal();
  const files = {
    'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
    'c/crds/foo.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: foos.x.io}
spec:
  group: x.io
  scope: Namespaced
  names: {kind: Foo, plural: foos}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`,
    'c/templates/foo.yaml': `{{ if .Capabilities.APIVersions.Has "x.io/v1/Foo" }}
apiVersion: x.io/v1
kind: Foo
metadata: {name: kept, annotations: {helm.sh/resource-policy: keep}}
{{ end }}`,
  };
  expect(type('helm install a c --dry-run=server', 1, files)).toMatch(/^level=WARN .* contains CRDs/);
  type('helm install a c -n new --create-namespace', 5);
  expect(type('helm uninstall a -n new')).toContain('[Foo] kept');
  expect(type('helm install b c -n new')).toContain(
    '"meta.helm.sh/release-name" must equal "b": current value is "a"',
  );
  expect(type('helm install b c -n new --take-ownership')).toContain('STATUS: deployed');
});

test('a Secret that holds no release is skipped', () => {
  const { type } = terminal();
  for (const [name, text] of [
    ['a', 'junk'],
    ['b', btoa('{"name":"b","version":1,"info":[],"hooks":[7]}')],
  ])
    type(
      `kubectl create secret generic ${name} --from-literal=release=${text}; kubectl label secret ${name} owner=helm name=${name}`,
    );
  expect(type('helm list -q')).toBe('b');
  expect(type('helm get all b')).toContain('STATUS: unknown');
});

test('a rewind into the middle of an install gives the same run', () => {
  const { type, timeline } = terminal();
  const fromUs = timeline.frontierUs;
  type('helm install r orrery/redis --wait', 30);
  const [untilUs, hash] = [timeline.frontierUs, timeline.simulator.trace.hashText()];
  for (const afterInUs of [2 * SECOND, 70_000]) {
    timeline.rewind(fromUs + afterInUs);
    timeline.run(untilUs);
    expect(timeline.simulator.trace.hashText()).toBe(hash);
  }
});

test("Bitnami's nginx image starts as its chart runs it", () => {
  const { type, apply, wait } = terminal();
  const container = `image: docker.io/bitnami/nginx:1.29.1-debian-12-r0
    securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}`;
  apply(`apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: dir, emptyDir: {}}]
  initContainers:
  - name: logs
    ${container}
    command: [bash, -ec, '. /opt/bitnami/scripts/libfs.sh; is_dir_empty /opt/bitnami/nginx/logs || cp -r /opt/bitnami/nginx/logs /dir/logs']
    volumeMounts: [{name: dir, mountPath: /dir}]
  containers:
  - name: nginx
    ${container}
    env: [{name: NGINX_HTTP_PORT_NUMBER, value: "8081"}]
    volumeMounts:
    - {name: dir, mountPath: /tmp, subPath: tmp}
    - {name: dir, mountPath: /opt/bitnami/nginx/conf, subPath: conf}
    - {name: dir, mountPath: /opt/bitnami/nginx/logs, subPath: logs}`);
  wait(30);
  expect(type('kubectl port-forward web 8081 & sleep 1; curl -s localhost:8081', 3)).toContain(
    'Welcome to nginx',
  );
});

const CONFIG_CHART = {
  'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0',
  'c/templates/cm.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Values.name }}\ndata: {k: v}',
};

test('a rollback logs an object that the last revision lacks, and its own failure', () => {
  const { type } = terminal();
  type('helm install r c --set name=a; helm upgrade r c --set name=b', 2, CONFIG_CHART);
  type('kubectl create cm a --from-literal=k=other');
  expect(type('helm rollback r').split('\n').slice(0, 2)).toEqual([
    'level=WARN msg="resource exists on cluster but not in original release, using cluster state as baseline" namespace=default name=a kind=ConfigMap',
    expect.stringMatching(/^level=WARN msg="Rollback \\"r\\" failed: conflict occurred/),
  ]);
});

test('a name that YAML reads as a boolean is refused before a release exists', () => {
  const { type } = terminal();
  expect(type('helm install r c --set name=n', 1, CONFIG_CHART)).toContain(
    'from release manifest: unable to decode "": json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.name of type string',
  );
  expect(type('helm list -q')).toBe('');
});

test('a supplied file that does not fit on the disk is reported, and its chart is not installed', () => {
  const { type } = terminal();
  const files = { ...CONFIG_CHART, 'c/templates/big.yaml': '#'.repeat(2 ** 20 + 1) };
  expect(type('helm install r c --set name=a', 1, files).split('\n')).toEqual([
    expect.stringMatching(/^kube-orrery: could not save \/root\/c\/templates\/big.yaml: .*limit/),
    expect.stringContaining('kube-orrery: the chart is incomplete without templates/big.yaml'),
  ]);
  expect(type('helm list -q')).toBe('');
});
