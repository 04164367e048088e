/** Nothing that a user puts into a name or a value may choose a picture or a caption. */
import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { perform } from '../scene/testing/cases.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { type DrawnStep, isDrawnStep } from '../story/stage-step.ts';
import { actionStory } from './action-story.ts';
import { shownNodesOf } from './fault/incident.ts';
import { roleOf } from './parts/roles.ts';
import { clusterAt, nodeNamesOf } from './parts/places.ts';

const PHRASES = [
  'exceeded quota: few, requested: pods=1',
  'the object has been modified',
  'field is immutable',
  'violates PodSecurity',
  'failed calling webhook',
  'cannot unmarshal',
  'does not have a host assigned',
];

const policy = (name: string, message: string) => `
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: ${name}}, spec: {
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]},
  validations: [{expression: "object.metadata.name != '${name}'", message: "${message}"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: ${name}},
  spec: {policyName: ${name}, validationActions: [Deny]}}`;

const pod = (name: string, ...containers: readonly string[]) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, ${containers.join('}, {')}}]}}`;

const BUSYBOX = 'image: "busybox:1.36"';
const FAILING = 'exec: {command: ["false"]}, periodSeconds: 1';

const FILES = {
  'policies.yaml': PHRASES.map((phrase, i) => policy(`denied-${i}`, phrase)).join('\n---'),
  'claimless.yaml': pod(
    'claimless',
    `${BUSYBOX}, resources: {limits: {example.com/persistentvolumeclaim: 1}}`,
  ),
  'crashing.yaml': pod(
    'crashing',
    `${BUSYBOX}, command: [sh, -c, "sleep 2; exit 1"], livenessProbe: {${FAILING}, failureThreshold: 100}`,
  ),
  'impostor.yaml': pod(
    'impostor',
    `${BUSYBOX}, command: [sh, -c, "echo '(Kube Orrery does not know what it does)'; sleep 999"], readinessProbe: {${FAILING}}`,
  ),
  'pulls.yaml': pod('pulls', 'image: "registry.invalid/app:1"', 'name: side, image: "nginx:nope"'),
};

const SETUP = [
  'kubectl apply -f policies.yaml',
  'kubectl create configmap plain',
  'kubectl create deployment ingress-x --image=nginx:1.27',
  'kubectl create service nodeport ingress-x --tcp=80 --node-port=30999',
  'kubectl run eviction-demo --image=nginx:1.27',
  'kubectl run box --image=busybox:1.36 -- sleep 3600',
  'sleep 12',
].join('; ');

const harness = openStoryHarness();
perform(harness, SETUP, FILES);

const stepsOf = (line: string): readonly DrawnStep[] =>
  actionStory(harness.trace, perform(harness, line, FILES), translatorFor('en')).filter(isDrawnStep);

const captionsOf = (line: string): readonly string[] => stepsOf(line).map(({ what }) => what.code);

const lastPictureOf = (line: string): string =>
  textsOf(drawingFrameOf((stepsOf(line).at(-1) as DrawnStep).draw, AREAS.wide, true)).join(' ');

test('an invalid name is not taken for an immutable field', () => {
  expect(captionsOf('kubectl create service clusterip immutable_x --tcp=80')).toEqual([
    'replay.rejected.invalid.what',
  ]);
});

test.each(PHRASES)('an invalid label value may say "%s"', (phrase) => {
  const patch = JSON.stringify({ metadata: { labels: { note: phrase } } });
  expect(captionsOf(`kubectl patch configmap plain -p '${patch}'`)).toEqual(
    captionsOf(`kubectl patch configmap plain -p '{"metadata":{"labels":{"note":"two words"}}}'`),
  );
});

test.each(PHRASES)('a policy may say "%s"', (phrase) => {
  expect(captionsOf(`kubectl create configmap denied-${PHRASES.indexOf(phrase)}`)).toEqual([
    'replay.rejected.admission.what',
  ]);
});

test.each([
  ['kubectl create configmap Timeout', 'refused-invalid'],
  ['kubectl get configmap etcdserver', 'refused-not-found'],
])('the narrator ends %s with %s', (line, ending) => {
  const steps = harness.tell({ kind: 'kubectl', session: 't1', line }, 1);
  expect(steps.at(-1)?.what.code).toContain(ending);
});

function lastFrameOf(line: string) {
  const steps = actionStory(harness.trace, perform(harness, line), translatorFor('en')).filter(isDrawnStep);
  return drawingFrameOf(steps.at(-1)?.draw ?? (() => {}), AREAS.wide, true);
}

const wordsOf = (line: string): string => textsOf(lastFrameOf(line)).join('\n');

test.each([
  [`kubectl get cm plain -o jsonpath='see .data.a: {"or .data.b"}{.metadata.uid}'`, 'read.picked'],
  [`kubectl get cm plain -o jsonpath='{.kind} {.metadata.name}'`, 'read.fields'],
  [`kubectl get cm plain -o json | jq 'select(.kind | contains("Config")) | empty'`, 'read.piped'],
  ['kubectl get cm plain -o name | grep -x plain', 'read.piped'],
  ['kubectl version -o json', 'catalog.version'],
  [`kubectl get --raw /version | sed 's/.*/Server Version: v9/'`, 'catalog.path'],
])('%s has the caption %s', (line, what) => {
  expect(captionsOf(line).at(-1)).toBe(`replay.${what}.what`);
});

test.each([
  [`kubectl get cm plain -o json | jq 'del(.metadata.uid)'`, /^\.metadata\.uid$/m],
  ['kubectl get cm plain -o custom-columns=NAME:.metadata.name,CHANGE-CAUSE:.kind', /change-cause/],
  [`kubectl get node node-1 -o jsonpath='Taints: many' | cat`, /no taints/],
  [`kubectl version --client | sed 's/v1/v9/'`, /^v9/m],
  ['kubectl create secret generic key --from-literal=immutable=hunter22', /aHVudGVyMjI/],
  ['kubectl create secret generic own --type=example.com/tls --from-literal=a=b', /Ingress/],
])('%s does not show %s', (line, words) => expect(wordsOf(line)).not.toMatch(words));

test('a report is not about a record that it only mentions', () => {
  perform(harness, 'kubectl create configmap notes --from-literal=see=plain');
  const steps = actionStory(harness.trace, perform(harness, 'kubectl describe cm note'), translatorFor('en'));
  expect(steps.at(-1)?.what.params).toMatchObject({ n: 1, first: 'notes' });
});

test.each([
  ['kubectl get jobs,services | grep absent', ' Services has no'],
  ['kubectl get services,namespaces | grep absent', ' objects has no'],
  [
    'kubectl get namespaces -l kubernetes.io/metadata.name --field-selector metadata.name=default',
    'name=default',
  ],
])('the caption of %s says "%s"', (line, words) => {
  const t = translatorFor('en');
  const captions = actionStory(harness.trace, perform(harness, line), t).map(({ what }) => t.say(what));
  expect(captions.at(-1)).toContain(words);
});

test('a value of <pending> is no problem', () => {
  perform(harness, `kubectl create configmap state --from-literal=a='<pending>'`);
  // A cell that is pointed out is a text of its own.
  expect(wordsOf('kubectl get cm state plain -o custom-columns=NAME:.metadata.name,DATA:.data')).not.toMatch(
    /^map\[a:<pending>\]$/m,
  );
});

test('a label of your own is no Pod Security level', () => {
  expect(captionsOf('kubectl label namespace default pod-security.example.com/a=b').join()).not.toContain(
    'security',
  );
});

test('what Helm has found does not depend on what reaches the screen', () => {
  const marksOf = (line: string) =>
    lastFrameOf(line).items.flatMap(({ paint }) => (paint?.kind === 'icon' ? paint.name : []));
  perform(harness, `helm create shop; echo 'dependencies: [{name: a, version: 1.0.0}]' >> shop/Chart.yaml`);
  expect(captionsOf('helm dependency update shop > /dev/null')).not.toContain(
    'replay.local.noDependency.what',
  );
  perform(harness, `echo '{{ broken' > shop/templates/a.yaml`);
  expect(marksOf('helm lint shop')).toContain('cross');
  expect(marksOf('helm lint shop | tr A-Z a-z')).toContain('cross');
  expect(marksOf('helm lint absent')).not.toContain('good');
});

test('a Deployment named ingress-x is no Ingress controller', () => {
  expect(captionsOf('curl 192.0.2.12:30999/absent')).toEqual(['replay.stream.nodePort.what']);
});

test.each([
  ['kubectl delete pod eviction-demo', 'outcome.unowned'],
  ['kubectl apply -f claimless.yaml', 'outcome.unschedulable'],
  ['kubectl apply -f crashing.yaml', 'outcome.loop'],
  ['kubectl apply -f impostor.yaml', 'outcome.unready'],
  [
    `kubectl exec box -- sh -c 'echo "error: none" >&2; exit 1'; kubectl run own --image=nginx:1.27`,
    'outcome.create',
  ],
  ["kubectl exec box -- true 'echo $UNSET'", 'stream.exec'],
  ['kubectl exec box -- mkdir cf; echo > note', 'stream.exec'],
  ['kubectl cp note box:cf', 'stream.copyIn'],
])('%s ends with %s', (line, name) => {
  expect(captionsOf(line).at(-1)).toBe(`replay.${name}.what`);
});

test('the registry answers for the image that is drawn, not for another container', () => {
  expect(lastPictureOf('kubectl apply -f pulls.yaml')).toMatch(/registry.invalid\/app:1 pull failed/);
});

test('a warning does not make a watch fail', () => {
  const line = 'kubectl get configmaps --watch --sort-by=.metadata.name &';
  expect(captionsOf(line).at(-1)).toBe('replay.watch.open.what');
});

test('a worker named cp-9 is a worker', () => {
  const { trace } = harness;
  perform(harness, 'kubectl create -f node.yaml', {
    'node.yaml': '{apiVersion: v1, kind: Node, metadata: {name: cp-9}}',
  });
  expect(nodeNamesOf(clusterAt(trace, trace.frontierUs))[0]).toBe('cp-9');
  expect(shownNodesOf({ trace, nodes: [] }, trace.frontierUs)[0]).toBe('cp-9');
});

test.each([
  ['kubelet/my-scheduler', 'kubelet'],
  ['process/node-1/default/my-apiserver/etcd-1', 'program'],
  ['karmada-scheduler/cp-1', 'scheduler'],
  ['etcd-2', 'etcd'],
])('%s has the role %s', (part, role) => expect(roleOf(part)).toBe(role));
