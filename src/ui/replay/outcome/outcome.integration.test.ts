import { expect, test } from 'vitest';
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { writesOf } from '../../cluster-model/objects/writes.ts';
import type { Frame, Wire } from '../../diagram/frame.ts';
import { overlaps, type Point, rect, rightOf } from '../../diagram/geometry.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../../diagram/wiring.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { TONES } from '../../shapes/basics.ts';
import { wordCountOf } from '../../shapes/word-count.ts';
import { type DrawnStep, isStageStep } from '../../story/stage-step.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { actionStory } from '../action-story.ts';
import { outcomeStep, type StoryVerdict, verdictOfStory } from './outcome-step.ts';
import { FILES } from './testing/manifests.ts';
import { misdirectedOf } from './testing/misdirected.ts';

await loadCatalog('zh-CN');

const [en, zhCN] = [translatorFor('en'), translatorFor('zh-CN')];
const harness = openStoryHarness(42, 'standard+dns');
const { trace } = harness;

/** `key` is the first that the verdict is about, and `status` what the API says about it then. */
type Case = readonly [
  line: string,
  state: StoryVerdict['state'],
  shown: RegExp,
  key: RegExp,
  status?: RegExp,
];

const WEB = /^deployments.apps.default.web$/;

const CASES: readonly Case[] = [
  [
    'kubectl create deployment web --image=nginx:1.26 --replicas=3',
    'ok',
    /3 of 3 Pods are ready/,
    WEB,
    /^Ready 3$/,
  ],
  [
    'kubectl expose deployment web --port=80',
    'ok',
    /Pod .*10\.244.*kube-proxy 10\.96\S+ 3 Pods.*3 ready endpoints.*service.web exposed/,
    /^services/,
  ],
  [
    'kubectl expose deployment web --name=typo --port=80 --selector=app=webb',
    'waiting',
    /no ready endpoints.*app=webb/,
    /typo$/,
  ],
  [
    'kubectl expose deployment web --name=public --port=80 --type=LoadBalancer',
    'waiting',
    /external IP <pending>.*No load balancer.*10\.96\S+:80 3 Pods node IP:\d+ 3 Pods/,
    /public$/,
    /^Pending/,
  ],
  [
    'kubectl create service externalname docs --external-name=kubernetes.io',
    'ok',
    /^(?!.*selector).*CoreDNS docs.default.svc → CNAME kubernetes.io/,
    /docs$/,
  ],
  [
    'kubectl expose deployment web --name=peers --port=80 --cluster-ip=None',
    'ok',
    /CoreDNS peers.default.svc → 3 Pod IPs/,
    /peers$/,
  ],
  [
    'kubectl set image deployment/web nginx=nginx:1.27',
    'ok',
    /Pod ×3 over time deleted.*Hops 3–7 repeat.*5 start 7 stop/,
    WEB,
    /^Ready 3$/,
  ],
  [
    'kubectl create pdb web --selector=app=web --min-available=3; kubectl drain node-1 --pod-selector=app=web --timeout=3s',
    'failed',
    /request rejected.*status 429/,
    /^commands/,
    /^gone$/,
  ],
  [
    'kubectl delete pdb web; kubectl uncordon node-1',
    'ok',
    /node-1 is uncordoned/,
    /^poddisruption/,
    /^gone$/,
  ],
  [
    'kubectl drain node-2 --ignore-daemonsets',
    'ok',
    /node-2 unschedulable true.*Pods are evicted.*1 patch 2 evict/,
    /^nodes/,
    /SchedulingDisabled/,
  ],
  [
    'kubectl scale deployment web --replicas=1',
    'ok',
    /Running.*deleted.*deletes 2 Pods.*1 of 1 Pod is ready/,
    WEB,
    /^Ready 1$/,
  ],
  [
    'kubectl delete service web',
    'ok',
    /Running.*kube-proxy.*Its Pod remains.*3 remove/,
    /^services/,
    /^gone$/,
  ],
  [
    'kubectl scale deployment web --replicas=3',
    'ok',
    /(?:Pod Running \w+ node-\d ){3}.*3 of 3.*create ×2/,
    WEB,
    /^Ready 3$/,
  ],
  ['kubectl scale deployment web --replicas=1', 'ok', /1 of 1/, WEB, /^Ready 1$/],
  [
    'kubectl delete pod -l app=web',
    'ok',
    /^(?=.* 2 stop).*ReplicaSet.*web-\w+.*a new Pod has replaced it/,
    /^pods/,
    /^gone$/,
  ],
  [
    'kubectl set image deployment/web nginx=nginx:nope',
    'failed',
    /Image registry nginx:nope not found.*Rollout stuck.*ImagePullBackOff.*Diagnose.*5 pull/,
    /^pods/,
    /ImagePull/,
  ],
  [
    'kubectl annotate deployment web team=a',
    'ok',
    /^(?!.*no write).*web is updated. 1 patch/,
    WEB,
    /^Progressing/,
  ],
  ['kubectl delete deployment web', 'ok', /Garbage collector.*web is deleted, along with/, WEB, /^gone$/],
  [
    'kubectl apply -f app.yaml',
    'ok',
    /ConfigMap app-settings Service app 2 endpoints.*2 of 2 Pods are ready.*2 create 3/,
    /^configmaps/,
  ],
  [
    'kubectl apply -f coins.yaml',
    'ok',
    /Service ×5 .*Deployment ×5 .*Pod ×5 Running.*Deployment controller creates 5 ReplicaSets.*hasher +\w{5} .*2 create ×5.*6 status ×5/,
    /^deployments/,
    /^Ready 1$/,
  ],
  [
    'kubectl delete -f coins.yaml',
    'ok',
    /ReplicaSet ×5 deleted Pod ×5 deleted.*10 objects are deleted, along with 15/,
    /^deployments/,
    /^gone$/,
  ],
  [
    'kubectl apply -f logging.yaml',
    'ok',
    /ServiceAccount fluentd.*ClusterRoleBinding fluentd.*Deployment controller.*DaemonSet controller.*kube-scheduler/,
    /^serviceaccounts/,
  ],
  [
    'kubectl apply -f db.yaml',
    'ok',
    /PersistentVolumeClaim ×2 Bound.*StatefulSet controller creates 2 PVCs.*repeat/,
    /^services/,
  ],
  [
    'kubectl delete -f db.yaml',
    'ok',
    /not deleted data-db-1.*2 PersistentVolumeClaims remain/,
    /^services/,
    /^gone$/,
  ],
  ['kubectl apply -f volume.yaml', 'ok', /disk is bound to a volume/, /^persistentvolumes/, /^Bound/],
  [
    'kubectl apply -f claim.yaml',
    'waiting',
    /waiting for first consumer/,
    /^persistentvolumeclaims/,
    /^Pending/,
  ],
  [
    'kubectl apply -f access.yaml',
    'ok',
    /ClusterRoleBinding viewer.*3 objects are stored/,
    /^serviceaccounts/,
  ],
  [
    'kubectl apply -f crd.yaml',
    'ok',
    /endpoint .apis.*pizzas.example.com is stored/,
    /^customresource/,
    /^Established/,
  ],
  ['kubectl apply -f pizza.yaml', 'ok', /Pizza margherita is stored/, /^pizzas/],
  ['kubectl create ingress app --rule=/=app:80', 'waiting', /no IngressClass/, /^ingresses/],
  [
    'kubectl create cronjob tick --image=busybox:1.36 --schedule="* * * * *" -- date',
    'ok',
    /CronJob controller.*Job controller.*is complete/,
    /^cronjobs/,
    /^stored/,
  ],
  [
    'helm install site orrery/nginx -n shop --create-namespace',
    'ok',
    /Helm.*1 of 1 Pod is ready/,
    /^namespaces/,
    /^Active/,
  ],
  ['helm upgrade site orrery/nginx -n shop', 'ok', /revision 2, but has changed none/, /^secrets/],
  ['helm install blog orrery/nginx -n shop', 'ok', /1 of 1 Pod is ready/, /blog/, /./],
  ['helm uninstall blog -n shop', 'ok', /Release Secret/, /blog/, /^gone$/],
  [
    'kubectl delete namespace shop',
    'ok',
    /Namespace controller.*shop is deleted, along with/,
    /^namespaces/,
    /^gone$/,
  ],
  [
    'kubectl apply -f half.yaml',
    'failed',
    /^(?!.*Service half.*kube-apiserver).*status 422.*Service half rejected: 422/,
    /^commands/,
    /^gone$/,
  ],
  [
    'kubectl apply -f mesh.yaml | cat',
    'failed',
    /unknown kind or API version.*routes not applied/,
    /^commands/,
    /^gone$/,
  ],
  [
    'kubectl apply -f stack.yaml',
    'waiting',
    /Deployment ×3 .*Deployment .*big.*Pod ×3 Running.*3 of 4 Pods are ready.* 1 create ×8 watch 2 create 3/,
    /big/,
    /^Pending/,
  ],
  [
    'kubectl delete pod,deployment,service --all',
    'ok',
    /^(?=.*ReplicaSet ×\d+ deleted)(?=.*DaemonSet.*not deleted).*objects are deleted/,
    /^pods/,
    /^gone$/,
  ],
  ['kubectl delete all --all', 'ok', /deleted/, /^pods/, /^gone$/],
  [
    'kubectl apply -f api.yaml',
    'failed',
    /db-password not found.*no container.*refers to Secret db-password.*Diagnose/,
    /api$/,
    /^CreateContainerConfigError/,
  ],
  ['kubectl run app --image=nginx:1.27', 'ok', /app is Running/, /app$/, /^Running/],
  [
    'kubectl debug app --image=busybox:1.36 -c probe -- sleep 999',
    'ok',
    /kubelet.*Ephemeral container probe is running/,
    /app$/,
    /^Running/,
  ],
  [
    'kubectl debug app --image=nginx:nope -c typo',
    'failed',
    /Ephemeral container typo cannot start/,
    /app$/,
    /^Running/,
  ],
  [
    'kubectl create namespace blue',
    'ok',
    /in namespace blue.*Root CA publisher creates 1 ConfigMap/,
    /blue$/,
    /^Active/,
  ],
  ['kubectl apply -f huge.yaml', 'waiting', /finds no node.*huge is Pending.*Diagnose/, /huge$/, /^Pending/],
  [
    'kubectl apply -f unready.yaml',
    'waiting',
    /readinessProbe fails.*unready is not ready.*3 probe/,
    /unready$/,
    /^0\/1 Running/,
  ],
  [
    'kubectl run crash --image=busybox:1.36 -- false',
    'failed',
    /exit code 1.*crash is in a crash loop.*3 restart/,
    /crash$/,
    /^(?:Error|CrashLoop)/,
  ],
  [
    'kubectl apply -f writer.yaml',
    'waiting',
    /needs a bound claim.*writer is Pending: it has no volume/,
    /writer$/,
    /^Pending/,
  ],
  ['kubectl apply -f teams.yaml', 'ok', /(?:\w+ dev.\S+ ){2}(?:\w+ test.\S+ ){2}/, /dev$/, /^Active/],
  [
    'kubectl apply -f admin.yaml',
    'ok',
    /admin gets ClusterRole cluster-admin: all verbs.*login holds a ServiceAccount token/,
    /admin$/,
  ],
  ['kubectl run solo --image=nginx:1.27 --port=80 --expose', 'ok', /solo is Running/, /solo$/, /./],
  [
    'kubectl delete pod solo',
    'ok',
    /Service.*0 endpoints.*kubelet solo stopped.*solo has no ready endpoints left.*2 stop/,
    /solo$/,
    /^gone$/,
  ],
  // The sleep of its debug container ignores the stop signal.
  [
    'kubectl delete pod app --force',
    'ok',
    /^(?!.*Warning).*kubelet app still running.*2 stop/,
    /app$/,
    /^gone$/,
  ],
  ['kubectl create deployment kept --image=nginx:1.27', 'ok', /1 of 1/, /kept$/, /^Ready/],
  [
    'kubectl delete deployment kept --cascade=orphan',
    'ok',
    /Pod.*Running.*ReplicaSet \S+ remains, without an owner/,
    /kept$/,
    /^gone$/,
  ],
  [
    'kubectl apply -f unmounted.yaml',
    'waiting',
    /Pod ×3 ContainerCreating.*node-\d (?:Pod )?kubelet \w{5} ContainerCreating/,
    /unmounted/,
    /^ContainerCreating/,
  ],
  [
    'kubectl apply -f agent.yaml',
    'waiting',
    /runs a stand-in.*a limit of the model.*example.agent:1.0 is not simulated/,
    /agent$/,
    /^0\/1 Running/,
  ],
  [
    'kubectl -n blue create quota pods --hard=pods=1; sleep 1; kubectl -n blue create deployment many --image=nginx:1.27 --replicas=3',
    'failed',
    /Pod ×2 rejected.*cannot create more Pods.*1 of 3 Pods/,
    /many$/,
    /^ReplicaFailure/,
  ],
];

function statusAt(key: string, us: number): string {
  const object = trace.objectAt(key, us)?.object as KubeObject | undefined;
  const { word = 'stored', ready = '' } = (object && objectStatus(object)) ?? {};
  return object ? `${word} ${ready}` : 'gone';
}

/**
 * Pairs of numbered lines that touch. The branches of one line, and the client's lines, share a trunk.
 * The reports of the lower nodes have to cross the watch.
 */
function crossingsOf({ wires }: Frame): readonly string[] {
  const all = wires.filter(({ id }) => id.startsWith('hop:'));
  const lines = all.filter(
    ({ points }, i) => !all.slice(0, i).some((one) => jsonEqual(one.points.at(-1), points.at(-1))),
  );
  const isBranch = (a: Wire, b: Wire) => [0, -1].some((end) => jsonEqual(a.points.at(end), b.points.at(end)));
  return lines.flatMap((line, i) =>
    lines
      .slice(i + 1)
      .filter((other) => !isBranch(line, other))
      .filter(({ points }) => countHits(segmentsOf(points), segmentsOf(line.points)) > 0)
      .map(({ id }) => `${line.id} ${id}`),
  );
}

/** Lines that run around the nodes, and a kubelet's arrows that end on the wrong Pod. */
function straysOf({ wires, items, labels }: Frame): readonly string[] {
  const rectOf = (name: string) => items.find(({ id }) => id === name)?.rect;
  const nodes = rectOf('nodes');
  return wires
    .filter(({ id, points }) => {
      const { x, y } = points.at(-1) as Point;
      const verb = labels.find((label) => label.parent.startsWith(id) && /"(?:start|stop)"$/.test(label.id));
      const pod = items.find(
        (item) => /^pod:\S+$/.test(item.id) && overlaps(item.rect, rect(x, y + 2, 1, 1)),
      );
      return (
        (nodes && points.some((one) => one.x > rightOf(nodes) - 5)) ||
        (verb && (pod === undefined || verb.id.endsWith('"stop"') !== (pod.target === undefined)))
      );
    })
    .map(({ id }) => id);
}

test.each(CASES.map((one) => [one[0], one] as const))(
  '%s ends in an Outcome that agrees with the API',
  (line, [, state, shown, key, status = /^stored/]) => {
    const action = perform(harness, line, FILES);
    const steps = actionStory(trace, action, en);
    const outcome = steps.at(-1) as DrawnStep;
    const frame = drawingFrameOf(outcome.draw, AREAS.wide, true);
    const [verdict, texts] = [verdictOfStory(steps), textsOf(frame).join(' ')];
    const [subject = ''] = verdict?.keys ?? [];
    expect([verdict?.state, subject]).toEqual([state, expect.stringMatching(key)]);
    expect(statusAt(subject, outcome.standUs)).toMatch(status);
    expect(steps.flatMap(({ ending }) => (ending ? ending === 'done' : []))).toEqual([state === 'ok']);
    expect(texts).toMatch(shown);
    // A changed Node is drawn before and after, without the path.
    expect(texts.match(/kubectl|Helm(?! has|ing)/g) ?? []).toHaveLength(line.includes('uncordon') ? 0 : 1);
    const numbers = frame.labels.filter(({ paint }) => paint?.kind === 'text' && /^\d+$/.test(paint.text));
    expect(numbers.length).toBeLessThanOrEqual(8);
    // No step has shown a problem's diagnosis, or the facts about a stored record.
    const isWhole = state !== 'ok' || !frame.wires.some(({ id }) => id.startsWith('hop:'));
    const bar = frame.items.filter(({ parent }) => parent === 'verdict' && isWhole);
    expect(wordCountOf(frame) - wordCountOf({ items: bar, labels: [] })).toBeLessThanOrEqual(65);
    expect(outcome.motionInSeconds).toBeLessThanOrEqual(3);
    expect(frame.items.some(({ paint }) => paint?.kind === 'text' && paint.size === 20)).toBe(true);
    const button = frame.items.find(({ target }) => target?.kind === 'diagnosis');
    expect(button?.target?.id).toBe(texts.includes('Diagnose') ? subject : undefined);
    expect(
      frame.items.filter(
        ({ id, paint }) => /^node:\S+$/.test(id) && JSON.stringify(paint).includes(TONES.bad),
      ),
    ).toEqual([]);
    expect([...crossingsOf(frame), ...straysOf(frame), ...misdirectedOf(frame, trace)]).toEqual([]);
    expect(
      frame.labels.filter(({ id, parent }) => parent === '' && id.startsWith('hop:0:')).length,
    ).toBeLessThan(2);
    const [nodes, footer] = ['nodes', 'verdict'].map(
      (name) => frame.items.find(({ id }) => id === name)?.rect,
    );
    expect(nodes && footer && overlaps(nodes, footer)).toBeFalsy();
    expect(storyProblems([outcome], en)).toEqual([]);
    expect(storyProblems(actionStory(trace, action, zhCN).slice(-1), zhCN)).toEqual([]);
  },
);

/** The Outcome of a story that lasts until now. */
function outcomeUntilNow(action: NoteEvent): DrawnStep {
  const untilUs = trace.frontierUs;
  const episode = { trace, action, untilUs, writes: writesOf(trace, action, untilUs) };
  return outcomeStep(episode, undefined, actionStory(trace, action, en)[0] as DrawnStep, en);
}

test('a Deployment takes six numbered hops, and a later command does not change its verdict', () => {
  const action = perform(harness, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  perform(harness, 'kubectl delete deployment shop');
  const outcome = outcomeUntilNow(action);
  const reports = drawingFrameOf(outcome.draw, AREAS.wide, true).wires.filter(({ id }) =>
    id.startsWith('hop:9:'),
  );
  expect(reports.map(({ id }) => id.split(':').at(-1))).toEqual(['node-1', 'node-3']);
  expect(en.say(outcome.what)).toBe('kubectl creates Deployment shop, and 3 Pods are running.');
  expect(en.say(outcome.why)).toMatch(
    /^The Deployment controller creates 1 ReplicaSet\..* start the Pods\.$/,
  );
  const verbs = drawingFrameOf(outcome.draw, AREAS.phone, true).labels.flatMap(({ paint }) =>
    paint?.kind === 'text' ? paint.text : [],
  );
  expect(verbs.join(' ')).toBe('1 create watch 2 create 3 create ×3 4 bind ×3 6 status ×3');
});

test('a rollout reports from the node of its new Pod', () => {
  perform(harness, 'kubectl create deployment moved --image=nginx:1.27');
  for (const node of ['node-1', 'node-3']) {
    const patch = JSON.stringify({
      spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': node } } } },
    });
    const outcome = outcomeUntilNow(perform(harness, `kubectl patch deployment moved -p '${patch}'`));
    const { wires } = drawingFrameOf(outcome.draw, AREAS.wide, true);
    expect(wires.flatMap(({ id }) => (id.startsWith('hop:9:') ? id.split(':').at(-1) : []))).toEqual([node]);
  }
});

test('a Pod that is not ready is explained by its probe, and by the Services that list it', () => {
  const outcome = actionStory(trace, perform(harness, 'kubectl apply -f peer.yaml', FILES), en).at(
    -1,
  ) as DrawnStep;
  const texts = textsOf(drawingFrameOf(outcome.draw, AREAS.wide, true)).join(' ');
  expect(texts).toMatch(/^(?!.*tune).*1 endpoint.*waits for readinessProbe/);
  expect(en.say(outcome.why)).toContain('publishNotReadyAddresses');
  expect(storyProblems([outcome], en)).toEqual([]);
});

test('an object that a webhook rejects leaves from a red admission gate, outside etcd', () => {
  const outcome = actionStory(trace, perform(harness, 'kubectl apply -f hooked.yaml', FILES), en).at(
    -1,
  ) as DrawnStep;
  const { items, labels } = drawingFrameOf(outcome.draw, AREAS.wide, true);
  const red = labels.filter(
    ({ id, paint }) => /^gate:\w+$/.test(id) && JSON.stringify(paint).includes(TONES.bad),
  );
  expect(red.map(({ id }) => id)).toEqual(['gate:admission']);
  expect(JSON.stringify(items)).not.toContain('LimitRange');
  expect(JSON.stringify(labels)).toContain('LimitRange');
  expect(storyProblems([outcome], en)).toEqual([]);
});

test('a Pod that is Ready again after a restart is no success', () => {
  const action = perform(harness, 'kubectl apply -f live.yaml', FILES);
  harness.runTo(action.atUs + 17_000_000);
  const outcome = outcomeUntilNow(action);
  expect(statusAt('pods/default/live', outcome.standUs)).toMatch(/^Running/);
  expect([outcome.ending, outcome.what.code]).toEqual(['waits', 'replay.outcome.cause.probe.what']);
  expect(storyProblems([outcome], en)).toEqual([]);
});

test('a success on a stand-in is green and has a tag, in both languages', () => {
  const action = perform(harness, 'kubectl create deployment own --image=ghcr.io/acme-school/api:1.0');
  for (const [t, tag] of [
    [en, 'stand-in image'],
    [zhCN, '替身镜像'],
  ] as const) {
    const outcome = actionStory(trace, action, t).at(-1) as DrawnStep;
    for (const area of Object.values(AREAS)) {
      const frame = drawingFrameOf(outcome.draw, area, true);
      expect(textsOf(frame)).toContain(tag);
      expect(textsOf(frame).join(' ')).not.toMatch(/orrery\s+images|was not run/);
      expect(frame.items.find(({ id }) => id === 'verdict')?.paint).toMatchObject({ stroke: TONES.good });
    }
    expect(storyProblems([outcome], t)).toEqual([]);
  }
});

/** The words of a command's last picture, which must have no layout problems in either language. */
function lastPictureOf(line: string): string {
  const action = perform(harness, line);
  const lastIn = (t: typeof en) => actionStory(trace, action, t).at(-1) as DrawnStep;
  for (const t of [en, zhCN]) expect(storyProblems([lastIn(t)], t)).toEqual([]);
  return textsOf(drawingFrameOf(lastIn(en).draw, AREAS.wide, true)).join(' ');
}

test.each([
  'kubectl create job migrate --image=ghcr.io/acme-school/api:1.0 -- /app/migrate',
  'kubectl create deployment served --image=ghcr.io/acme-school/api:1.0 -- /app/serve',
])('a success says that a command was not run: %s', (line) => {
  expect(lastPictureOf(line)).toMatch(/A command in container \w+ was not run/);
});

test('a finished watch is closed, and shows a warning without its advice', () => {
  const words = lastPictureOf('kubectl rollout status deployment own');
  expect(words).toMatch(/is\s+not\s+simulated.*1 watch.*2 current state 3 close/);
  expect(words).not.toMatch(/orrery images/);
});

test('the dependents of several deleted apps are counted by app', () => {
  perform(harness, 'kubectl create deployment back --image=nginx:1.26 --replicas=3');
  perform(harness, 'kubectl create deployment front --image=nginx:1.26');
  expect(lastPictureOf('kubectl delete deployment back front')).toMatch(
    /Pod ×4 deleted back ×3 front .*delete ×4.*remove ×4/,
  );
});

test('deleting a Node leaves its machine in every step', () => {
  const steps = actionStory(trace, perform(harness, 'kubectl delete node node-3'), en);
  const frame = drawingFrameOf((steps.at(-1) as DrawnStep).draw, AREAS.wide, true);
  expect(textsOf(frame).join(' ')).toMatch(/node-3 kubelet The machine remains/);
  expect(textsOf(frame).join(' ')).not.toMatch(/updates? \d+ Pod/);
  expect(
    steps
      .find(isStageStep)
      ?.pose()
      .nodes.map(({ name }) => name),
  ).toContain('node-3');
  expect(storyProblems(steps, en)).toEqual([]);
});

test('a resumed rollout has a row for each revision, and a stuck one shows the old ReplicaSet', () => {
  const wordsOf = (line: string) => {
    const outcome = outcomeUntilNow(perform(harness, line));
    const { items } = drawingFrameOf(outcome.draw, AREAS.wide, true);
    const words = items.flatMap(({ paint }) => (paint?.kind === 'text' ? paint.text : []));
    return `${en.say(outcome.what)} ${words.join(' ')}`;
  };
  perform(harness, 'kubectl create deployment held --image=nginx:1.26 --replicas=2');
  expect(wordsOf('kubectl set image deployment/held nginx=nginx:nope')).toMatch(
    /old ReplicaSet .*nginx:1.26 .*new ReplicaSet .*nginx:nope .*Pod ×2 Running/,
  );
  expect(wordsOf('kubectl rollout pause deployment/held')).toMatch(/^kubectl pauses the rollout/);
  perform(harness, 'kubectl set image deployment/held nginx=nginx:1.27');
  expect(wordsOf('kubectl rollout resume deployment/held')).toMatch(
    /^kubectl resumes the rollout(?:.* old ReplicaSet){2}.* new ReplicaSet .*nginx:1.27.* Pod ×2 over time Running/,
  );
  perform(harness, 'kubectl delete deployment held');
});

test('an Outcome that is laid out ahead takes four parts, and is drawn the same', () => {
  const action = perform(harness, 'kubectl create deployment ahead --image=nginx:1.26 --replicas=12');
  const ahead = outcomeUntilNow(action);
  const isLeft = Array.from({ length: 5 }, () => ahead.layOutAhead?.());
  expect(isLeft).toEqual([true, true, true, false, false]);
  expect(drawingFrameOf(ahead.draw, AREAS.wide, true)).toEqual(
    drawingFrameOf(outcomeUntilNow(action).draw, AREAS.wide, true),
  );
});
