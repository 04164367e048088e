import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

await loadCatalog('zh-CN');

const web = (name: string, container: string, label = 'web') =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
    template: {metadata: {labels: {app: ${label}}}, spec: {containers: [{name: nginx, ${container}}]}}}}`;

const FILES = {
  'web.yaml': web('web', 'image: "nginx:1.27"'),
  'next.yaml': web('web', 'image: "nginx:1.28"'),
  'typo.yaml': web('typo', 'image: nginx, ports: [{port: 80}]'),
  'type.yaml': web('type', 'image: nginx, env: [{name: A, value: a}, {name: B, value: 7}]'),
  'bare.yaml': web('bare', 'tty: true'),
  'labels.yaml': web('labels', 'image: nginx', 'www'),
  'half.yaml': `{apiVersion: v1, kind: ConfigMap, metadata: {name: half}}
---
{apiVersion: v1, kind: Service, metadata: {name: half}, spec: {ports: [{port: 80800}]}}`,
  'mesh.yaml':
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: mesh}}\n---\n{apiVersion: a.io/v1, kind: Route, metadata: {name: mesh}}',
  'first.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}',
  'plain.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: plain}, data: {a: b}}',
  'kustomization.yaml': '{resources: [first.yaml], namePrefix: dev-}',
  'crd.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: cakes.a.dev},
    spec: {group: a.dev, scope: Namespaced, names: {plural: cakes, kind: Cake}, versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, required: [size], properties: {size: {type: integer, maximum: 9}}}}}}}]}}`,
  'cake.yaml': '{apiVersion: a.dev/v1, kind: Cake, metadata: {name: plum}, spec: {size: 1}}',
  'broken.yaml': 'apiVersion: b\n  c: d\n',
};

const SETUP = [
  'kubectl apply -f web.yaml',
  'kubectl create pdb web --selector=app=web --min-available=2',
  'kubectl create secret generic login --from-literal=password=first',
  'kubectl apply -f crd.yaml',
  'kubectl create -f plain.yaml',
  'kubectl create namespace strict',
  'kubectl create quota few --hard=configmaps=1 -n strict',
  'kubectl create quota cpu --hard=cpu=1 -n kube-public',
  'kubectl label namespace strict pod-security.kubernetes.io/enforce=restricted',
  'sleep 1',
  'kubectl apply -f cake.yaml',
].join('; ');

/** The command, its picture, and texts of its frame. */
const COMMANDS: readonly (readonly [string, string, ...string[]])[] = [
  ['kubectl apply -f typo.yaml', 'rejected.unknownField', '- port: 80', 'error 400', 'nothing stored'],
  ['kubectl apply -f type.yaml', 'rejected.wrongType', 'value: 7'],
  ['kubectl apply -f bare.yaml', 'rejected.required', 'image: (not set)', 'error 422'],
  ['kubectl apply -f labels.yaml', 'rejected.selector', 'app: web', 'app: www'],
  ['kubectl apply -f half.yaml', 'rejected.invalid', '- port: 80800'],
  [
    'kubectl create secret generic login --from-literal=password=second',
    'rejected.exists',
    'password: •••••',
  ],
  [
    `kubectl patch cake plum --type=merge -p '{"spec":{"size":null}}'`,
    'rejected.required',
    'name: plum',
    'size: (not set)',
    'required: [size]',
  ],
  [
    `kubectl patch cake plum --type=json -p '[{"op":"add","path":"/spec/size","value":12}]'`,
    'rejected.invalid',
    'size: 12',
    'maximum: 9, type: integer',
  ],
  [
    `kubectl patch deploy web -p '{"spec":{"replicas":-1}}'`,
    'rejected.invalid',
    'replicas: -1',
    'your change',
    'replicas: 2',
  ],
  [
    `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"extra"}]}}}}'`,
    'rejected.required',
    'image: (not set)',
  ],
  [
    'kubectl apply -f plain.yaml',
    'unchanged.annotated',
    'get',
    'patch',
    'annotation: not set',
    '≠',
    'annotation written:',
  ],
  ['kubectl delete pod nobody', 'rejected.missing', 'nobody', 'error 404'],
  ['kubectl run db --image=redis:7 -n nowhere', 'rejected.noNamespace', 'Namespace', 'nowhere'],
  ['kubectl run db --image=redis:7 -n strict', 'rejected.podSecurity', 'enforce', 'restricted'],
  [`kubectl patch deploy web -p '{"metadata":{"resourceVersion":"1"}}'`, 'rejected.conflict', 'error 409'],
  ['kubectl create configmap extra -n strict', 'rejected.quota', 'ResourceQuota', 'configmaps', 'hard limit'],
  [
    'kubectl run db --image=redis:7 -n kube-public',
    'rejected.quota',
    'resources: {}',
    'hard limit',
    'not set',
  ],
  ['kubectl replace -f plain.yaml', 'unchanged.unannotated', 'annotation removed:'],
  ['kubectl get pods --as=bob', 'rejected.authorization', 'bob', 'RBAC in namespace default', 'list pods'],
  ['kubectl get pods --token=wrong', 'rejected.authentication', 'error 401'],
  ['kubectl apply -f web.yaml', 'unchanged.apply', 'web.yaml', 'nginx:1.27', 'equal', 'no write'],
  ['kubectl set image deploy/web nginx=nginx:1.27', 'unchanged.command', 'nginx:1.27'],
  ['kubectl scale deploy web --replicas=2', 'unchanged.server', 'replicas: 2', 'no change'],
  ['kubectl apply --server-side -f web.yaml', 'unchanged.recorded', 'nginx:1.27', 'managedFields'],
  ['kubectl diff -f next.yaml', 'dryRun.diff', '+ - image: nginx:1.28'],
  [
    'kubectl apply -f next.yaml --dry-run=server',
    'dryRun.server',
    'deployment.apps/web configured (server dry run)',
  ],
  ['kubectl apply -f mesh.yaml', 'catalog.unknownVersion', 'Route', 'not served by this cluster'],
  [
    'kubectl apply -f first.yaml -f broken.yaml',
    'local.syntax',
    'configmap/first created',
    'nothing is undone',
  ],
  ['kubectl label configmap first absent a=b', 'local.late', 'configmap/first labeled'],
  ['kubectl delete deploy web --dry-run=server', 'dryRun.server', 'skipped: dry run'],
  ['kubectl run db --image=redis:7 --dry-run=client -o yaml', 'local.dryRun', '--image=redis:7', 'kind: Pod'],
  [
    'kubectl expose deploy web --port=80 --dry-run=client -o yaml',
    'local.dryRun',
    'get',
    'no write',
    'selector',
    'app=web',
    '--dry-run=client',
  ],
  [
    'kubectl get pods --server-print=false',
    'local.unsupportedFlag',
    '--server-print',
    'These are simulated:',
  ],
  ['kubectl label deploy web a=b --bogus', 'local.flag', '--bogus', '--all', 'no request'],
  ['kubectl apply -f absent.yaml', 'local.noFile', 'absent.yaml', 'not found', 'What is there:'],
  ['helm template ./absent', 'local.noFile', './absent', 'not found'],
  [
    'helm install shop',
    'local.incomplete',
    '(missing)',
    'CHART',
    'helm install needs 2 arguments, and got 1',
  ],
  ['helm repo add one', 'local.incomplete', 'URL', '(missing)'],
  ['kubectl exec deploy/web ls', 'local.incomplete', '--', 'COMMAND', 'ls'],
  ['kubectl label deploy/web', 'local.incomplete', 'TYPE', 'KEY=VALUE'],
  ['kubectl create deployment a b --image nginx', 'local.surplus', 'b', 'not expected'],
  ['kubectl run db --image $NONE -- ls --all', 'local.emptyVariable', 'read as the value of --image'],
  ['kubectl krew install ctx', 'local.plugin', 'kubectl-krew'],
  ['kubectl version --client', 'local.version', 'not asked'],
  ['source <(kubectl completion bash)', 'local.completion'],
  ['helm search hub redis', 'local.unsupported', 'Print the result'],
  ['kubectl kustomize .', 'local.kustomize', 'kustomization.yaml', 'name: dev-first'],
  ['kubectl run db', 'local.incomplete', '--image', '(missing)'],
  ['helm create shop', 'local.chartFiles', 'Directory ~/shop/', 'values.yaml', 'templates/'],
  [
    'helm create shop',
    'local.chartFiles',
    'manifests with placeholders · overwritten',
    'WARNING: File "…" already exists. Overwriting. ×12',
  ],
  ['helm lint shop', 'local.lint', 'Chart shop'],
  ['helm dependency update shop', 'local.noDependency', 'dependencies: []'],
  ['helm show values orrery/redis', 'local.chart', 'values.yaml'],
  ['helm install db dockercoins', 'local.noFile', 'dockercoins', 'not found'],
  ['helm repo add elastic https://helm.elastic.co', 'local.repoBlocked', 'helm.elastic.co', 'would be added'],
  ['helm pull elastic/kibana', 'local.noRepo', 'https://helm.elastic.co'],
  ['helm repo add bitnami https://charts.bitnami.com/bitnami', 'local.repoAdded', 'index.yaml', '3 charts'],
  ['helm repo update', 'local.repoUpdated', 'bitnami'],
  ['helm install db bitnami/kafka', 'local.noChart', 'kafka', 'redis'],
  ['helm repo remove bitnami', 'local.repoRemoved', 'removed'],
  [
    'helm upgrade -i db db --repo https://charts.acme.io',
    'local.download',
    'charts.acme.io',
    'Render its templates',
  ],
  ['kubectl apply -f https://acme.io/app.yaml', 'local.download', 'app.yaml', 'simulation ends here'],
  ['kubectl edit deploy web', 'local.editor', 'Open it in an editor', 'Deployment'],
  ['kubectl get', 'local.incomplete', 'TYPE', 'such as pods or services'],
  ['kubectl logs $POD', 'local.incomplete', 'empty, so the shell leaves it out'],
  ['kubectl gte pods', 'local.subcommand', 'gte', 'get'],
  ['kubectl scale deploy web --replicas=N', 'local.value', '--replicas=N', '2'],
  ['kubectl proxy &', 'local.proxy', '127.0.0.1:8001', 'from your kubeconfig', 'no request yet'],
  ['kubectl help run', 'local.help', 'Usage: kubectl run [options]', '--image'],
  ['kubectl run db --image=redis:7 --dry-run=client', 'local.dryRun', 'skipped: dry run'],
  [
    'kubectl create secret generic db --from-literal=a=b --dry-run=client -o yaml > db.yaml',
    'local.saved',
    '~/db.yaml',
    '--from-literal=a=b',
    'a: Yg==',
    'base64',
  ],
  ['kubectl config set-context lab --cluster=lab', 'local.entryAdded', 'This file defines no cluster “lab”'],
  ['kubectl config set-context lab --namespace=shop', 'local.entryChanged', 'default', 'shop'],
  ['kubectl config use-context lab', 'local.switched', 'current-context:', 'kubernetes-admin@kubernetes'],
  ['kubectl config use-context kubernetes-admin@kubernetes', 'local.switched', 'lab'],
  ['kubectl config delete-context lab', 'local.entryRemoved', 'removed'],
  ['kubectl config set-credentials ann --token=abc', 'local.entryAdded', 'ann', 'token'],
  ['kubectl config set-credentials ann --token=def', 'local.entrySet', 'set: token'],
  ['kubectl get pods --context=kind', 'local.noEntry', 'kind', 'not found', 'kubernetes-admin@kubernetes'],
  ['kubectl config view --raw > copy', 'local.configSaved', '~/copy'],
  ['kubectl delete pod/one service/two', 'rejected.allMissing', 'one', 'Service', 'services "two" not found'],
  ['kubectl apply -f broken.yaml', 'local.syntax', 'broken.yaml'],
  ['kubectl expose deploy web', 'local.mismatch', 'containerPort', '(not set)', 'fails here'],
  ['kubectl logs deploy/web -c other', 'local.mismatch'],
  ['kubectl config get-contexts', 'local.config', 'kubeconfig: ~/.kube/config'],
  [
    'kubectl config view',
    'local.config',
    'kubernetes-admin@kubernetes',
    'https://127.0.0.1:6443',
    'kubernetes-admin',
    'default',
  ],
  ['helm search repo redis', 'local.search', 'https://charts.orrery.example'],
  ['helm template db orrery/redis', 'local.template', 'Templates', 'kind: Service'],
  ['kubectl get pods |', 'local.shellSyntax', 'Your computer'],
  ['helm upgrade --install db orrery/redis --dry-run', 'local.dryRun', 'Templates', 'no write'],
  ['terraform apply', 'local.unsupported'],
  ['curl http://web', 'local.error'],
  ['wget -qO- node-1:30500', 'local.error'],
  ['curl localhost:30500', 'local.error'],
  ['curl localhost:10250', 'local.unsupported'],
  ['cat > note.txt <<EOF\nhello\nEOF', 'local.files', 'note.txt', 'created', 'hello'],
  ['export APP=web', 'local.setting', '$APP:'],
  ['ssh node-1 crictl ps', 'local.peer', 'containerd', 'no request'],
  ['kubectl get pods --kubeconfig=/dev/null', 'unanswered.noConfig', 'running'],
  ['kubectl drain node-1 node-2 node-3 --pod-selector=app=web --timeout=1s', 'rejected.budget', 'error 429'],
  ['ssh node-3 systemctl stop kubelet', 'local.stopped', 'kubelet:', 'inactive'],
  ['ssh node-2 systemctl stop containerd', 'local.stopped', 'containerd:', 'inactive'],
  ['ssh node-2 systemctl restart kubelet', 'local.unitLoops', 'kubelet:', 'activating'],
  ['ssh node-2 systemctl stop kubelet', 'local.stopped', 'activating', 'inactive'],
];

const harness = openStoryHarness();
perform(harness, SETUP, FILES);

function checkPicture(line: string, picture: string, ...facts: readonly string[]): void {
  const action = perform(harness, line, FILES);
  const [english = []] = (['en', 'zh-CN'] as const).map(translatorFor).map((t) => {
    const steps = actionStory(harness.trace, action, t).filter(isDrawnStep);
    expect(storyProblems(steps, t)).toEqual([]);
    return steps.filter(({ title }) => title?.code !== 'replay.outcome.chapter');
  });
  expect(english.map(({ what }) => what.code)).toEqual([`replay.${picture}.what`]);
  const texts = english.flatMap(({ draw }) => textsOf(drawingFrameOf(draw, AREAS.wide, true)));
  expect(texts.map((text) => text.replace(/ …$/, ''))).toEqual(expect.arrayContaining([...facts]));
}

test.each(COMMANDS)('%s is drawn as %s', (line, picture, ...facts) => checkPicture(line, picture, ...facts));

test.each([
  ['standard', 'ssh cp-1 "cd /var/lib; sudo rm -rf etcd" 2>/dev/null', true],
  ['standard', 'ssh cp-2 sudo mv /var/lib/etcd /tmp/old', true],
  ['standard', 'ssh cp-1 sudo rm -f /var/lib/etcd/backup.db', false],
  ['standard', 'ssh node-1 sudo rm -rf /var/lib/etcd', false],
  ['kubeadm', 'ssh cp-1 sudo rm -rf /var/lib/etcd/member', false],
])('in %s, %s gets a notice about etcd’s data: %s', (preset, line, isGap) => {
  const fresh = openStoryHarness(42, preset);
  const [step] = actionStory(fresh.trace, perform(fresh, line), translatorFor('en'));
  const printed = fresh.trace.logsOf('t1', fresh.trace.frontierUs).map(({ text }) => text);
  expect(printed.some((text) => text.includes('"kubeadm" preset'))).toBe(isGap);
  expect(step?.what.code === 'replay.local.etcdData.what').toBe(isGap);
});

test('a write times out while etcd has no majority', () => {
  for (const member of ['etcd-1', 'etcd-2']) perform(harness, `stop ${member}`);
  checkPicture('kubectl create configmap late', 'rejected.timeout', 'etcd-1', 'result unknown');
});

test('no credential gets from the kubeconfig into the fact', () => {
  const fresh = openStoryHarness();
  for (const line of [
    'kubectl config set-credentials ann --token=hunter2',
    'kubectl config view --raw > copy',
    'grep token ~/.kube/config > token',
    'kubectl create configmap all --from-file=copy --dry-run=client -o yaml > all.yaml',
    'kubectl apply -f copy',
  ])
    perform(fresh, line);
  const facts = fresh.trace.logsOf('t1', fresh.trace.frontierUs).flatMap(({ local }) => local ?? []);
  expect(facts).toHaveLength(5);
  expect(JSON.stringify(facts)).not.toMatch(/hunter2|LS0t/);
});

test('reading the kubeconfig does not create it', () => {
  const fresh = openStoryHarness();
  const [step] = actionStory(fresh.trace, perform(fresh, 'kubectl config view'), translatorFor('en')).filter(
    isDrawnStep,
  );
  expect(textsOf(drawingFrameOf(step?.draw ?? expect.unreachable(), AREAS.wide, true))).not.toContain(
    'created',
  );
});

test('a read that only prepares a write is not drawn', () => {
  const { trace, act, runTo } = openStoryHarness();
  act({ kind: 'kubectl', session: 't1', line: 'minikube addons enable metrics-server' });
  runTo(trace.frontierUs + 500_000);
  const action = trace.notes.findLast(({ code }) => code === 'root.action') ?? expect.unreachable();
  expect(actionStory(trace, action, translatorFor('en'))[0]?.what.code).toBe('stage.create.what');
});

test.each([
  ['kubectl delete pod absent --ignore-not-found', 'tolerated'],
  ['kubectl delete pod absent 2>/dev/null', 'missing'],
  ['kubectl delete pod absent', 'missing'],
])('the 404 of %s is explained as %s', (line, why) => {
  const fresh = openStoryHarness();
  const steps = actionStory(fresh.trace, perform(fresh, line), translatorFor('en'));
  expect(steps.map((step) => step.why.code)).toEqual([`replay.rejected.${why}.why`]);
  expect(storyProblems(steps, translatorFor('en'))).toEqual([]);
});

test('a stopped kube-apiserver refuses the connection', () => {
  perform(harness, 'stop kube-apiserver');
  checkPicture('kubectl get pods', 'unanswered.refused', 'down', 'server: 127.0.0.1:6443');
});
