import { beforeAll, expect, test } from 'vitest';
import type { Chain } from '../../chain.ts';
import { diagnose } from '../../diagnose.ts';
import { formatChains } from '../../report.ts';
import { contextNamespaceIn } from '../../snapshot.ts';
import { startCluster, type TestCluster } from '../../testing/breakage.ts';
import { DNS, NETWORKING } from '../../testing/network.ts';
import { inEnglish } from '../../texts.ts';

let base: TestCluster;

beforeAll(() => {
  base = startCluster(DNS, 1);
  for (const line of [
    'create namespace dev',
    'create deployment web --image=nginx:1.27',
    'create service nodeport web --tcp=8080:80 --node-port=30500',
    'create service clusterip direct --clusterip=None --tcp=8080:80',
    'set selector service direct app=web',
    'run tool --image=busybox:1.36 -- sleep 900',
    'run cache --image=redis:7 -n dev',
  ])
    base.type(`kubectl ${line}`);
  base.wait(25);
});

function chainsAfter(input: string | object): readonly Chain[] {
  const cluster = base.fork();
  if (typeof input === 'string') cluster.type(input);
  else cluster.apply([input]);
  cluster.wait(3);
  return diagnose(cluster.snapshot());
}

const causesAfter = (input: string | object): readonly string[] =>
  chainsAfter(input).map(({ rootCause }) => inEnglish(rootCause.text));

const object = (apiVersion: string, kind: string, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'sample' },
  ...fields,
});
const piped = (yaml: string) => `printf '${yaml}' | kubectl apply -f -`;
const policyFor = (matchLabels: object) =>
  object(NETWORKING, 'NetworkPolicy', { spec: { podSelector: { matchLabels } } });

test.each<[string | object, string]>([
  ['kubectl logs cache', 'Add `-n dev`'],
  ['kubectl logs web', '`deployment/web`'],
  ['kubectl create configmap sample -n prod', 'create namespace prod'],
  ['kubectl exec tool -- wget -qO- webb:8080', '`kubectl exec` uses the host name `webb`'],
  ['kubectl exec tool -- bash', 'Try `sh`'],
  ['kubectl exec tool -- curl web', 'no program `curl`'],
  ['kubectl exec tool -- "ls /tmp"', 'runs no shell'],
  ['kubectl port-forward service/web 9000:80', 'only `8080`'],
  ['kubectl top pods', 'metrics-server'],
  ['kubectl run a --image=nginx：1.27', '`：` in `--image=nginx：1.27` is a full-width'],
  ['kubectl create deployment a --image=nginx：1.27', 'is a full-width'],
  ['kubectl set image deployment/web nginx=nginx：1.27', '`：` is a full-width'],
  ['docker build -t x：1 .', '`：` in `x：1` is a full-width'],
  ['docker build -t x：1', '`：` in `x：1` is a full-width'],
  ['docker build -t x:1 。', '`。` in `。` is a full-width'],
  ['docker pull nginx：1.27', '`：` in `nginx：1.27` is a full-width'],
  ['docker push x：1', '`：` in `x：1` is a full-width'],
  ['minikube image load x：1', '`：` in `x：1` is a full-width'],
  ['kubectl get pods －o wide', '`－` in `－o` is a full-width'],
  ['kubectl get pods ——all-namespaces', '`—` in `——all-namespaces` only looks like `-`'],
  ['kubectl get pods –o wide', '`–` in `–o` only looks like `-`'],
  ['kubectl run a --image=“nginx”', '`“` in `--image=“nginx”` only looks like `"`'],
  ['kubectl get pod ‘tool’', "only looks like `'`"],
  ['curl http://web:8080', 'only Pods can resolve'],
  ['curl localhost:30500', 'open on the nodes'],
  ['kubectl exec tool -- wget -qO- direct:8080', 'is headless'],
  ['kubectl exec tool -- nc -z web:8080 8080', 'Write only `web`'],
  [object('extensions/v1beta1', 'Deployment'), '`apiVersion: apps/v1`'],
  [object('example.com/v1', 'Widget'), 'CustomResourceDefinition'],
  [object('v1', 'Service', { ports: [] }), '`spec.ports`'],
  [object('v1', 'Service', { spec: { Ports: [] } }), 'Did you mean `ports`'],
  [object('v1', 'Service', { spec: { colour: 'red' } }), '`kubectl explain`'],
  [piped('kind: Pod\\nspec:\\n  containers:\\n- name: web\\n    image: nginx'), 'wrong indentation'],
  [piped('kind: Pod\\nspec:\\n\\tcontainers: []'), 'not tabs'],
  ['kubectl logs tool-pod', 'Pod `tool`'],
  ['kubectl get --raw /api/v1/namespaces/dev/pods/cache/proxy/', '`pods/cache:6379/proxy/`'],
  [object('v1', 'Service', { spec: { ports: { port: 80 } } }), 'missing or extra `-`'],
  [object('v1', 'ConfigMap', { data: { port: 80 } }), 'in quotes'],
  [object('v1', 'Secret', { data: { password: 'not base64!' } }), '`stringData`'],
  [policyFor({ app: 'wbe' }), '`app=web`'],
  [policyFor({ name: 'web' }), '`app=web`'],
])('%j is explained with %s', (input, expected) =>
  expect(causesAfter(input)).toEqual([expect.stringContaining(expected)]),
);

test.each([
  [
    'kubectl get pod gone',
    'kube-apiserver refused the request: `Error from server (NotFound): pods "gone" not',
  ],
  [
    'kubectl scale deployment web --replica=2',
    'The command line was refused: `error: unknown flag: --replica',
  ],
  ['kubectl exec tool -- cat /none', 'Cause unknown. The command exited with code 1'],
  ['ssh cp-1 KUBECONFIG=/none kubectl get nodes', '`KUBECONFIG` names `/none`'],
  ['kubectl get nodes --kubeconfig=/dev/null', 'names no server'],
  [
    'kubectl config set-cluster kubernetes --server=https://127.0.0.1:6553; kubectl get nodes',
    'tried `127.0.0.1:6553`',
  ],
  ['docker run nginx', 'Kube Orrery does not simulate'],
])('%s starts a chain that stays out of the problem bar', (line, expected) => {
  const chains = chainsAfter(line);
  expect(chains.map(({ rootCause }) => inEnglish(rootCause.text))).toEqual([
    expect.stringContaining(expected),
  ]);
  expect(chains[0]?.rank).toBeUndefined();
});

test("a failed `kubectl run -it` quotes the container's error, and not kubectl's banner", () => {
  const cluster = base.fork();
  cluster.type('kubectl run box --image=busybox:1.36 -it --rm --restart=Never -- sh wget');
  cluster.wait(8);
  expect(formatChains(diagnose(cluster.snapshot()))).toContain("Error: sh: can't open 'wget'");
});

test('a failed command does not repeat the values of a Secret', () => {
  const report = formatChains(chainsAfter('kubectl create secret generic Bad_Name --from-literal=key=pear'));
  expect(report).toContain('--from-literal=key=***');
  expect(report).not.toContain('pear');
});

test.each(['echo web | grep db', 'kubectl auth can-i get pods --as=nobody', policyFor({ app: 'web2' })])(
  '%j is no problem',
  (input) => expect(causesAfter(input)).toEqual([]),
);

test.each([
  ['kubectl get pods', 1],
  ['kubectl delete pod tool --now', 0],
  ['kubectl run other --image=nginx:1.27', 0],
])('after %s, a refused `kubectl run` has %i chains', (later, count) => {
  const cluster = base.fork();
  cluster.type('kubectl run tool --image=nginx:1.27');
  cluster.type(later);
  cluster.wait(8);
  expect(diagnose(cluster.snapshot())).toHaveLength(count);
});

test("a request from a node to a port that the Pod lacks names the Pod's port", () => {
  const address = "$(kubectl get pods -l app=web -o jsonpath='{.items[0].status.podIP}')";
  expect(chainsAfter(`ssh node-1 curl ${address}:30500`)).toMatchObject([
    { rootCause: { conflict: { kind: 'pod-port', has: '30500', wants: '80' } } },
  ]);
});

test.each([
  ['all good', 'command terminated with exit code 3'],
  ['fatal: no index', 'fatal: no index'],
])('a failed `kubectl exec` that prints "%s" quotes "%s" as its error', (output, error) => {
  const chains = chainsAfter(`kubectl exec tool -- sh -c 'echo ${output}; exit 3'`);
  expect(formatChains(chains)).toContain(`Error: ${error}`);
});

test('a host that only begins with the name of a Service is not taken for that Service', () => {
  expect(causesAfter('curl http://web.default.svc:8080').join()).toContain('only Pods can resolve');
  expect(causesAfter('curl http://web.test').join()).toContain('Cause unknown');
});

test('a missing program is blamed on the image of the chosen container alone', () => {
  const cluster = base.fork();
  const containers = [
    { name: 'server', image: 'nginx:1.27' },
    { name: 'helper', image: 'busybox:1.36', command: ['sleep', '900'] },
  ];
  cluster.apply([object('v1', 'Pod', { spec: { containers } })]);
  cluster.wait(15);
  cluster.type('kubectl exec sample -c helper -- bash');
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('The image (`busybox:1.36`) has no `bash`');
  cluster.type('C=helper; kubectl exec sample -ic $C -- ksh');
  expect(formatChains(diagnose(cluster.snapshot()))).toMatch(/`busybox:1.36`.*`ksh`/);
});

function inDevContext(): TestCluster {
  const cluster = base.fork();
  cluster.type('kubectl config set-context --current --namespace=dev');
  return cluster;
}

test("a command without -n is explained in the context's namespace, and is repeated as it was typed", () => {
  const cluster = inDevContext();
  cluster.type('kubectl logs tool');
  const [chain] = diagnose(cluster.snapshot());
  expect(chain?.rootCause.conflict).toEqual({ kind: 'namespace', has: 'dev', wants: 'default' });
  expect(chain?.links[0]?.command).toBe('kubectl logs tool');
});

test("a chain's commands and fix reach the default namespace from another context", () => {
  const cluster = inDevContext();
  cluster.type('kubectl set selector service web app=wbe -n default');
  cluster.wait(5);
  const chain = diagnose(cluster.snapshot())[0] as Chain;
  expect(chain.links[0]?.command).toBe('kubectl describe service web -n default');
  for (const action of chain.fix?.actions ?? []) cluster.act(action);
  cluster.wait(5);
  expect(diagnose(cluster.snapshot())).toEqual([]);
});

test('a refused connection is still explained once the API server is back', () => {
  const cluster = base.fork();
  cluster.act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-apiserver/cp-1' } });
  cluster.type('ssh cp-1 kubectl get nodes');
  cluster.wait(2);
  cluster.act({ kind: 'heal-all' });
  cluster.wait(3);
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('Nothing was listening on');
});

test('only the current context says which namespace a command means', () => {
  const cluster = base.fork();
  cluster.type('kubectl config set-context other --namespace=dev');
  expect(contextNamespaceIn(cluster.snapshot())).toBeUndefined();
  cluster.type('kubectl config use-context other');
  expect(contextNamespaceIn(cluster.snapshot())).toBe('dev');
});

test("a refused object is named in the context's namespace", () => {
  const cluster = inDevContext();
  cluster.type('kubectl create configmap Words');
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('ConfigMap `dev/Words`');
  cluster.type('kubectl create namespace Team');
  expect(formatChains(diagnose(cluster.snapshot()))).toContain('Namespace `Team`');
});
