/** Stories in which a name, an order or a policy can mislead. */
import { expect, test } from 'vitest';
import type { Frame } from '../../diagram/frame.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard+dns');
const { trace } = harness;

const CRASHING = 'name: job, image: "busybox:1.36", command: [sh, -c, "sleep 2; exit 1"]';
const pod = (name: string, containers: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {restartPolicy: Never, containers: [${containers}]}}`;

const FILES = {
  'pair.yaml': pod('pair', `{${CRASHING}}, {name: web, image: "nginx:1.27"}`),
  'brief.yaml': pod(
    'brief',
    `{${CRASHING}, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20}}`,
  ),
};

const storyOf = (line: string): readonly ReplayStep[] => actionStory(trace, perform(harness, line, FILES), t);
const frameOf = (step: ReplayStep | undefined): Frame =>
  drawingFrameOf((step as DrawnStep).draw, AREAS.wide, true);
const captionsOf = (steps: readonly ReplayStep[]): string =>
  steps.flatMap(({ what, why }) => [t.say(what), t.say(why)]).join(' ');

/** The numbered labels, in their order. */
function hopsOf({ labels }: Frame): readonly string[] {
  const words = labels.flatMap(({ paint }) => (paint?.kind === 'text' ? paint.text : []));
  return words.flatMap((word, i) => (/^\d+$/.test(word) ? `${word} ${words[i + 1]}` : [])).toSorted();
}

/** Of the messages that the arrows cite. */
const verbsIn = ({ wires }: Frame): readonly (string | undefined)[] =>
  wires.flatMap(({ evidence }) =>
    evidence?.kind === 'observed' ? evidence.events.map((id) => trace.hopById(id)?.verb) : [],
  );

test('a stop has a number of its own, after the write that led to it', () => {
  perform(harness, 'kubectl create deployment web --image=nginx:1.27');
  expect(hopsOf(frameOf(storyOf('kubectl delete pod -l app=web').at(-1)))).toEqual([
    '1 delete',
    '2 stop',
    '3 create',
    '4 bind',
    '5 start',
    '6 status',
  ]);
});

test('kube-proxy’s rules and CoreDNS’s watch cite their messages', () => {
  expect(verbsIn(frameOf(storyOf('kubectl expose deployment web --port=80').at(-1)))).toContain(
    'iptables-restore',
  );
  const { wires } = frameOf(
    storyOf('kubectl expose deployment web --name=peers --port=80 --cluster-ip=None').at(-1),
  );
  const { evidence } = wires.findLast(({ id }) => id.startsWith('hop:')) ?? {};
  const [id = 0] = evidence?.kind === 'observed' ? evidence.events : [];
  expect(trace.hopById(id)?.to).toContain('coredns');
});

test('two Pods with one name are told apart', () => {
  perform(harness, 'kubectl run demo --image=nginx:1.26');
  const outcome = storyOf('kubectl delete pod demo && kubectl run demo --image=nginx:1.27').slice(-1);
  const frame = frameOf(outcome[0]);
  expect(captionsOf(outcome)).toMatch(/^kubectl deletes and recreates Pod demo/);
  expect(textsOf(frame).join(' ')).toContain(
    'Pod demo is Running and Ready. The previous Pod named demo is deleted.',
  );
  expect(hopsOf(frame)).toEqual(['1 write ×2', '2 stop', '3 bind', '4 start', '5 status']);
  expect(storyProblems(outcome, t)).toEqual([]);
});

test('a rollback that also changes the replica count names the ReplicaSet that is scaled', () => {
  perform(harness, 'helm install site orrery/nginx --set replicaCount=2');
  perform(harness, 'helm upgrade site orrery/nginx --set replicaCount=1 --set image.tag=1.26');
  expect(captionsOf(storyOf('helm rollback site'))).toContain('scales the replaced ReplicaSet up to 2');
  perform(harness, 'helm upgrade site orrery/nginx --set replicaCount=3 --set image.tag=nope');
  expect(captionsOf(storyOf('helm rollback site'))).toContain('with the current template down to 2');
});

test('a container that its policy leaves stopped is not said to be tried again', () => {
  const steps = storyOf('kubectl apply -f pair.yaml');
  expect(captionsOf(steps)).not.toMatch(/keeps? trying|cannot keep/);
  const reason = steps.filter(({ what }) => what.code === 'reason.containers.final.what');
  expect(textsOf(frameOf(reason[0]))).toContain('do not restart');
  expect(storyProblems(reason, t)).toEqual([]);
});

test.each([
  ['kubectl certificate deny ann', 'ann', 'request ann is denied.'],
  ['kubectl certificate deny bob; kubectl run other --image=nginx:1.27', 'bob', 'request bob is denied.'],
  ['kubectl certificate approve eve; kubectl delete pod other', 'eve', 'request eve is approved.'],
])('%s ends with the decision', (line, name, words) => {
  const request = `$(openssl req -new -newkey rsa:2048 -nodes -keyout key.pem -subj /CN=${name} | base64 -w0)`;
  const spec = `{request: ${request}, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}`;
  const manifest = `{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ${name}}, spec: ${spec}}`;
  perform(harness, `echo "${manifest}" | kubectl apply -f -`);
  const last = storyOf(line).slice(-1);
  expect([captionsOf(last), ...textsOf(frameOf(last[0]))].join(' ')).toContain(words);
  expect(storyProblems(last, t)).toEqual([]);
});

test('a probe that was never sent has no arrow', () => {
  const steps = storyOf('kubectl apply -f brief.yaml');
  const waiting = frameOf(steps.find(({ what }) => what.code === 'reason.containers.unprobed.what'));
  expect(waiting.wires.filter(({ evidence }) => evidence)).toEqual([]);
  expect(hopsOf(frameOf(steps.at(-1)))).toContain('3 start');
});
