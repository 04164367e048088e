import { describe, expect, test } from 'vitest';
import { frameProblems } from '../../../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../../../kit/i18n.ts';
import { type StoryStep, storyStepAt } from '../../../../narration/story-step.ts';
import { openStoryHarness } from '../../../../narration/story/testing/story-harness.ts';
import { FLIGHT_IN_US, FlightPlan } from '../../../../cluster-model/messages/flights.ts';
import { topologyOf } from '../../../../cluster-model/components/topology.ts';
import { clusterReader } from '../../../../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../../../../pictures/cluster/pose/moment.ts';
import { drawCluster } from '../../../../scene/testing/cluster-frames.ts';
import { AREAS } from '../../../../scene/testing/story-problems.ts';
import { controllerDetailAt, controllerPartAt, controllerStateOf } from '../../../../trace/js-controller.ts';
import { annotationsOf } from '../annotations.ts';
import { examples } from '../api.ts';
import { lessonInstantOf, liveInstantOf, loopFrameOf, loopOfStep } from '../xray/frame.ts';
import { lastChangeUs } from './open.ts';
import { type ControllerStep, controllerSteps } from './steps.ts';
import blog from '../examples/blog.yaml?raw';
import crd from '../examples/website-crd.yaml?raw';

const t = translatorFor('en');
const replicaSet = examples.find(({ name }) => name === 'my-replicaset')?.source ?? '';
const SECOND = 1_000_000;

const SOURCE = `export function reconcile({ namespace, name }, api) {
  const site = api.get('Website', namespace, name)
  const deploy = api.get('Deployment', namespace, name)
  console.log('wants', site.spec.replicas)
  if (site.spec.replicas === 7) site.spec.nothing.here
  if (site.spec.replicas === 8) api.delete(deploy)
  if (!deploy) return void api.create(deploymentFor(site, api))
  if (deploy.spec.replicas === site.spec.replicas) return
  api.update({ ...deploy, spec: { ...deploy.spec, replicas: site.spec.replicas } })
}
function deploymentFor(site, api) {
  const labels = { app: 'blog' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } }
  const metadata = { namespace: 'default', name: 'blog', ownerReferences: [api.ownerReference(site)] }
  return { kind: 'Deployment', metadata, spec: { replicas: site.spec.replicas, selector: { matchLabels: labels }, template } }
}
export const reconciles = 'Website'
export const owns = ['Deployment']
export const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['list', 'watch', 'create', 'update'] }]
`;

function open() {
  const harness = openStoryHarness();
  const { trace, act, runTo } = harness;
  const files = { 'sites.js': SOURCE, 'crd.yaml': crd, 'blog.yaml': blog, 'mine.js': replicaSet };
  const actionOf = (line: string) => ({ kind: 'kubectl', session: 't1', line, files }) as const;
  const wait = (seconds: number) => runTo(trace.frontierUs + seconds * SECOND);
  const stepsFrom = (us: number) => controllerSteps(trace, 'sites').filter(({ standUs }) => standUs >= us);
  /** Returns the controller's steps from then on. */
  const run = (line: string, seconds = 3) => {
    const fromUs = trace.frontierUs;
    act(actionOf(line));
    wait(seconds);
    return stepsFrom(fromUs);
  };
  const detailAt = (us = trace.frontierUs) => controllerDetailAt(trace, 'sites', us);
  const stateAt = (us?: number) => controllerStateOf(trace, detailAt(us));
  return { ...harness, actionOf, wait, run, stepsFrom, detailAt, stateAt };
}

const scale = (replicas: number) =>
  `kubectl patch website blog --type=merge -p '{"spec":{"replicas":${replicas}}}'`;
const said = (steps: readonly StoryStep[]) =>
  steps.map(({ what, why }) => `${t.say(what)} ${t.say(why)}`).join('\n');

describe('a controller for Websites', () => {
  const { trace, act, actionOf, run, wait, stepsFrom, detailAt, stateAt, tell, read } = open();

  /** Scales the Website, and goes back to hold up one message of the controller's write. */
  function scaleWithDelay(replicas: number, kind: 'request' | 'response', delayInUs: number) {
    const hop = trace.hopById(run(scale(replicas), 1).find((step) => step.move.kind === kind)?.event ?? 0);
    act({ kind: 'fault', fault: { kind: 'delay-message', hop: hop?.id ?? 0, delayInUs } }, hop?.atUs);
    return hop?.atUs ?? 0;
  }

  test('waits for its CRD, and is then idle', () => {
    run('orrery load sites.js', 8);
    expect(stateAt()).toEqual({ state: 'noCrd', subject: 'Website' });
    run('kubectl apply -f crd.yaml');
    expect(stateAt().state).toBe('idle');
  });

  test('has one step for the event, the key, each call and the result', () => {
    const fromUs = trace.frontierUs;
    const story = tell(actionOf('kubectl apply -f blog.yaml'), 1).map((step) => read(step));
    expect(story.join('\n')).toMatch(/Your controller sites asks to create a new Deployment\. .* line 7 /);
    wait(15);
    const steps = stepsFrom(fromUs);
    expect(steps.slice(0, 6).map(({ what }) => t.say(what))).toEqual([
      'A watch event brings Website blog to the informer.',
      'The key default/blog enters the work queue.',
      'The worker takes default/blog and calls reconcile.',
      'Line 2 reads Website blog from the cache.',
      'Line 3 does not find Deployment blog in the cache.',
      'Line 7 creates Deployment blog.',
    ]);
    expect(steps.slice(0, 6).some(({ move }) => move.isStale)).toBe(false);
    expect(said(steps)).toContain('It is the key of the owner of Deployment blog');
    expect(steps.at(-1)).toMatchObject({ move: { kind: 'done' }, ending: 'done' });
    expect(stepsFrom(lastChangeUs(trace, 'sites', trace.frontierUs))).toEqual(steps);
  });

  test('shows a key in the queue and then in the worker, and the line that waits', () => {
    const steps = run(scale(3), 10);
    const heldAt = (kind: string) => steps.find((step) => step.move.kind === kind)?.standUs ?? 0;
    const stepAt = (us: number) => storyStepAt(steps, us) as ControllerStep | undefined;
    const loopAt = (us: number) => loopOfStep(trace, 'sites', stepAt(us));
    const shownAt = (us: number) => loopAt(us).detail;
    expect(shownAt(heldAt('watch'))).toMatchObject({
      queue: [],
      caches: [{ entries: [{ summary: 'replicas: 3' }] }, {}],
    });
    expect(shownAt(heldAt('queue'))).toMatchObject({ queue: ['default/blog'], running: null });
    expect(shownAt(heldAt('take'))).toMatchObject({ queue: [], running: { key: 'default/blog' } });
    expect(said(steps)).toContain('Line 9 updates the Deployment from 2 replicas to 3.');
    expect(annotationsOf(t, detailAt(heldAt('request')))).toEqual([
      { line: 2, note: 'default/blog, from cache', tone: 'plain' },
      { line: 3, note: 'default/blog, from cache', tone: 'plain' },
      { line: 9, note: 'Waiting for response', tone: 'current' },
      { line: 4, note: 'wants 3', tone: 'own' },
    ]);
    // The echo of the write arrives while the worker still has the key, or just after.
    for (const { standUs } of steps.filter((step) => step.move.kind === 'queue')) {
      const { queueLength = 0, isQueuedAgain } = shownAt(standUs) ?? {};
      expect(queueLength > 0 || isQueuedAgain).toBe(true);
    }
    const response = steps.find(({ move }) => move.kind === 'response');
    expect(loopAt(heldAt('response')).kinds[1]?.stored).toMatchObject([
      { metadata: { resourceVersion: response?.move.call?.resourceVersion } },
    ]);
    const liveKindAt = (afterInUs: number) =>
      stepAt(liveInstantOf(steps, heldAt('watch') + afterInUs) ?? 0)?.move.kind;
    expect([100_000, 400_000, 700_000, 60 * SECOND].map(liveKindAt)).toEqual([
      'watch',
      'queue',
      'take',
      undefined,
    ]);
    const lesson = { ...steps[0], atUs: heldAt('watch') - SECOND, standUs: heldAt('request') } as StoryStep;
    expect(lessonInstantOf(steps, lesson, 'watch queue', lesson.atUs)).toBe(steps[0]?.atUs);
    expect(lessonInstantOf(steps, lesson, 'watch queue', lesson.standUs)).toBe(heldAt('queue'));
  });

  test('explains a conflict', () => {
    const fromUs = scaleWithDelay(2, 'request', 900_000);
    run('kubectl label deployment blog touched=yes', 40);
    expect(said(stepsFrom(fromUs))).toContain(
      'rejects the request of line 9 with 409 Conflict. Deployment blog changed',
    );
  });

  test('says that a write succeeded although its response was lost', () => {
    const fromUs = scaleWithDelay(3, 'response', 6 * SECOND);
    wait(10);
    expect(said(stepsFrom(fromUs))).toContain('Line 9 gets no response within 5 s. The write succeeded');
  });

  test('calls a read stale while its watch event is late', () => {
    const event = trace.hopById(run('kubectl label deployment blog late=yes', 1)[0]?.event ?? 0);
    act(
      { kind: 'fault', fault: { kind: 'delay-message', hop: event?.id ?? 0, delayInUs: SECOND } },
      event?.atUs,
    );
    wait(0.2);
    const reads = run('kubectl label website blog touched=yes').filter(({ move }) => move.kind === 'read');
    expect(reads.map(({ move }) => move.isStale)).toEqual([false, true, false, false]);
    expect(said(reads)).toContain('it has not yet seen the latest write to Deployment blog');
  });

  test('doubles the back-off after each exception', () => {
    const steps = run(scale(7), 1);
    const failures = steps.filter(({ move }) => move.kind === 'backoff');
    expect(failures.slice(0, 3).map(({ why }) => /in (.+?),/.exec(t.say(why))?.[1])).toEqual([
      '5 ms',
      '10 ms',
      '20 ms',
    ]);
    expect(said(steps)).toMatch(/Line 5 throws: TypeError[^]*The back-off ends[^]*This is attempt 2/);
    expect(annotationsOf(t, detailAt()).at(-1)).toMatchObject({ line: 5, tone: 'failed' });
    expect(stateAt()).toMatchObject({ state: 'failing', subject: 'default/blog' });
  });

  test('reports a missing permission', () => {
    expect(said(run(scale(8), 1))).toMatch(
      /line 6 with 403 Forbidden\. cannot delete resource "deployments"/,
    );
    expect(stateAt().state).toBe('forbidden');
  });

  test('starts again from a list after a crash', () => {
    run(scale(3));
    const fromUs = trace.frontierUs;
    act({ kind: 'fault', fault: { kind: 'crash', part: controllerPartAt(trace, 'sites', fromUs) ?? '' } });
    wait(15);
    const steps = stepsFrom(fromUs);
    expect(steps.slice(0, 4).map(({ move }) => move.kind)).toEqual(['stop', 'start', 'watch', 'queue']);
    expect(stateAt(steps[0]?.standUs).state).toBe('down');
  });

  test('draws each kind of step beside the Code tab and on a phone', () => {
    const samples = new Map(
      stepsFrom(0).map((step) => [
        [step.move.kind, step.move.label, step.move.isStale, step.move.call?.verb].join(),
        step,
      ]),
    );
    const problems = [...samples].flatMap(([id, step]) =>
      [t, translatorFor('zh-CN')].flatMap((translate) =>
        [{ width: 644, height: 462 }, AREAS.phone].flatMap((size) => {
          const view = { loop: loopOfStep(trace, 'sites', step), t: translate, subjects: [] };
          return frameProblems(loopFrameOf(view, size), size).map((one) => `${id} ${size.width}: ${one}`);
        }),
      ),
    );
    expect(problems).toEqual([]);
  });

  test('keeps all steps in order, with complete captions in both languages', () => {
    const steps = stepsFrom(0);
    expect(
      steps.filter((step, i) => step.atUs >= step.standUs || step.atUs <= (steps[i - 1]?.standUs ?? 0)),
    ).toEqual([]);
    for (const { say } of [t, translatorFor('zh-CN')])
      expect(
        steps
          .flatMap(({ what, why }) => [say(what), say(why)])
          .filter((text) => /\{\w+\}|reconcile\.\w/.test(text)),
      ).toEqual([]);
  });
});

test('in the scene, an object flies to the controller, and its write comes from it', () => {
  const { trace, roster, run } = open();
  run('kubectl apply -f crd.yaml && orrery load sites.js', 8);
  const fromUs = trace.frontierUs;
  run('kubectl apply -f blog.yaml', 4);
  const part = controllerPartAt(trace, 'sites', fromUs) ?? '';
  const topology = topologyOf([...roster, ...trace.dynamicComponents.presentAt(fromUs)], []);
  const pose = clusterReader(trace, topology, translatorFor('en'))(fromUs, DEFAULT_VIEWING);
  expect(drawCluster(pose, topology, AREAS.beside).routes.cards.has(part)).toBe(true);
  const flights = new FlightPlan(trace, topology.cardOf).at(fromUs + 300_000).slice(0, 4);
  expect(flights.map(({ objectKind, from, to }) => [objectKind, from, to])).toEqual([
    ['Website', 'kubectl', 'etcd'],
    ['Website', 'etcd', part],
    ['Deployment', part, 'etcd'],
    ['Deployment', 'etcd', 'kube-controller-manager'],
  ]);
  expect(flights.map(({ startUs }) => startUs - (flights[0]?.startUs ?? 0))).toEqual(
    [0, 1, 2, 3].map((i) => i * FLIGHT_IN_US),
  );
});

test('the story credits a controller that replaces the ReplicaSet controller', () => {
  const { run, tell, read, actionOf } = open();
  run('orrery load mine.js', 8);
  const story = (line: string) =>
    tell(actionOf(line), 1)
      .map((step) => read(step))
      .join('\n');
  const created = story('kubectl create deployment web --image=nginx:1.27 --replicas=2');
  expect(created).toMatch(/needs 2 Pods and has 0\. Your controller mine creates a Pod\.[^]*\[done\]$/);
  const scaled = story('kubectl scale deployment web --replicas=1');
  expect(scaled).toContain('Your controller mine deletes a Pod.');
  expect(created + scaled).not.toContain('The ReplicaSet controller');
});
