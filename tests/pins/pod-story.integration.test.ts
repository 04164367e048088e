import { afterAll, describe, expect, test } from 'vitest';
import { auditPictures, problemsOf } from '../audit/held-frames.ts';
import { stepPictures } from '../../scripts/screens/step-pictures.ts';
import type { NoteEvent } from '../../src/protocol/trace.ts';
import { frameProblems, textsOf } from '../../src/ui/diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { SCENE_EXAMPLES, type SceneExample } from '../../src/ui/scene/testing/examples.ts';
import { CANVASES, type PlayedScene, playScene } from '../../src/ui/scene/testing/scene-harness.ts';
import { layout } from '../../src/ui/pictures/replay/layout.ts';
import { motionFrames } from '../../src/ui/pictures/replay/motion-frames.ts';
import type { PodMotionKind } from '../../src/ui/story/motions/pod-motion.ts';
import { CARGO } from '../../src/ui/shapes/cargo.ts';
import { SCHEDULER_VIEW } from '../../src/ui/shapes/scheduling/scheduler-view.ts';
import type { Pose } from '../../src/ui/shapes/poses/step-pose.ts';
import { storyProblems } from '../../src/ui/scene/testing/story-problems.ts';
import { nodeId } from '../../src/ui/shapes/things/node.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import type { PodStep } from '../../src/ui/story/pod-story.ts';
import { isStageStep, type StageStep } from '../../src/ui/story/stage-step.ts';
import { expectPin, PINNED, pinnedStepOf, pinOf } from './pin-file.ts';

await loadCatalog('zh-CN');
const t = translatorFor('en');

const played = new Map<string, PlayedScene>();
// The worker goes on to other files, and would keep every trace.
afterAll(() => played.clear());

function sceneOf(name: string): PlayedScene {
  const scene =
    played.get(name) ??
    playScene(SCENE_EXAMPLES[name] as SceneExample, name === 'missing-volume' ? 50_000_000 : undefined);
  played.set(name, scene);
  return scene;
}
type Steps = readonly PodStep[];
const play = (name: string): Steps => sceneOf(name).stepsIn(t);
const kindsOf = (steps: Steps): string => steps.map(({ motion }) => motion.kind).join(' ');
const stepOf = (steps: Steps, kind: PodMotionKind) =>
  steps.find(({ motion }) => motion.kind === kind) as PodStep;
const frameOf = (pose: Pose) => layout(pose, CANVASES.laptop);
const textsAfter = (steps: Steps, kind: PodMotionKind) => textsOf(frameOf(stepOf(steps, kind).pose()));
const captionsOf = (steps: Steps): string =>
  steps.map(({ what, why }) => `${t.say(what)} ${t.say(why)}`).join('\n');

test.each(Object.keys(SCENE_EXAMPLES))('pod-paths/%s is true and legible, and matches its pin', (name) => {
  const scene = sceneOf(name);
  const [steps, chinese] = [play(name), translatorFor('zh-CN')];
  const pictures = stepPictures(scene, steps, PINNED);
  expectPin(`pod-paths/${name}`, pinOf(pictures.map(pinnedStepOf)));
  expect(problemsOf(auditPictures(scene.trace, pictures))).toEqual([]);
  expect(storyProblems(steps, t)).toEqual([]);
  expect(storyProblems(scene.stepsIn(chinese), chinese)).toEqual([]);
});

test.each(Object.entries(CANVASES))('the first page fits on a %s', (_, canvas) => {
  const steps = [t, translatorFor('zh-CN')].flatMap(sceneOf('first-pod').stepsIn);
  expect(
    steps.flatMap((step) =>
      frameProblems(layout(step.with({ guess: 'node-2' }).pose(), canvas), canvas).map(
        (problem) => `${step.motion.kind}: ${problem}`,
      ),
    ),
  ).toEqual([]);
});

test('Replay of the first page’s command draws the same frames', () => {
  const { trace } = sceneOf('first-pod');
  const replay = actionStory(
    trace,
    trace.notes.findLast(({ code }) => code === 'root.action') as NoteEvent,
    t,
  ).filter(isStageStep);
  const drawn = (step: StageStep) =>
    frameOf(step.pose()).items.map(({ id, rect, paint }) => ({ id, rect, paint }));
  for (const kind of ['store', 'filter', 'choose', 'sandbox', 'pull', 'start', 'status'] as const)
    expect(replay.map(drawn), kind).toContainEqual(drawn(stepOf(play('first-pod'), kind)));
});

test('the record travels through the gates, and each turns green only as it passes', () => {
  const frameAt = motionFrames(stepOf(play('first-pod'), 'admission'), frameOf);
  const frames = [0.3, 0.55, 0.65, 1].map(frameAt);
  const places = frames.map(({ labels }) => labels.find(({ id }) => id === CARGO.draft)?.rect.x ?? 0);
  expect(places).toEqual([...new Set(places)].sort((a, b) => a - b));
  expect(
    frames.map((frame) => textsOf(frame).filter((text) => /verified|may create|within/.test(text)).length),
  ).toEqual([0, 1, 2, 3]);
});

test('a replica comes from the controller, and its decision counts the replicas that are still being bound', () => {
  const steps = play('deployment');
  expect(captionsOf(steps)).toContain('The ReplicaSet controller is about to create it.');
  const blocks =
    stepOf(steps, 'filter')
      .pose()
      .closeUp?.decision?.candidates.flatMap(({ track }) => track.blocks) ?? [];
  expect(
    blocks
      .filter(({ name }) => name === 'web-storefront')
      .reduce((sum, { note }) => sum + (Number(note.slice(1)) || 1), 0),
  ).toBe(4);
});

describe('the path of a Pod', () => {
  const scene = play('first-pod');

  test('goes from the request to What if, one motion after the other', () => {
    expect(kindsOf(scene)).toBe(
      'submit request admission store enqueue filter score choose bind deliver sandbox pull start status summary whatIf',
    );
    const instants = scene.flatMap(({ atUs, standUs }) => [atUs, standUs]);
    expect(instants).toEqual([...new Set(instants)].sort((a, b) => a - b));
    expect(scene.map(({ ending }) => ending).filter(Boolean)).toEqual(['done']);
  });

  test('shows nothing before it has happened', () => {
    const count = (kind: PodMotionKind, text: string) =>
      textsAfter(scene, kind).filter((one) => one === text).length;
    expect(count('enqueue', 'Insufficient cpu')).toBe(0);
    expect(count('filter', 'Insufficient cpu')).toBe(1);
    expect(count('filter', 'Free capacity')).toBe(0);
    expect(count('score', 'Free capacity')).toBe(1);
    // The node's title, and then also the tag.
    expect([count('score', 'node-3'), count('choose', 'node-3')]).toEqual([1, 2]);
    expect([count('start', 'Pending'), count('start', 'Running')]).toEqual([1, 0]);
    expect([count('status', 'Pending'), count('status', 'Running')]).toEqual([0, 1]);
  });

  test('draws the scheduler’s totals, less what every node got', () => {
    const { decision } = stepOf(scene, 'choose').motion.attempt ?? {};
    const texts = textsAfter(scene, 'choose');
    const folded = Number(/\+(\d+) each/.exec(texts.join())?.[1]);
    const totals = decision?.nodes
      .filter(({ total }) => total > 0)
      .map(({ total }) => String(total - folded));
    expect(totals).toHaveLength(2);
    expect(texts).toEqual(expect.arrayContaining(totals ?? []));
  });
});

test.each([
  ['memory', ['Insufficient memory', 'needs 3.4 GiB, 2.9 GiB free'], 'Only node-3 is left'],
  ['taint', ['Untolerated taint', 'gpu=true:NoSchedule', 'Cordoned'], 'Only node-1 is left'],
  ['selector', ['needs disk=ssd', 'disk=hdd', 'no disk label'], 'Only node-2 is left'],
  ['affinity', ['must be near a Pod with app=cache', 'must avoid Pods with app=web'], 'Only node-2 is left'],
  ['spread', ['zone=zone-1, 2 × app=web', 'one more here exceeds maxSkew: 1'], 'Only node-3 is left'],
  ['volume', ['Volume not reachable', 'has the volume'], 'Only node-2 is left'],
  ['port', ['Host port in use', 'hostPort 80', 'needs hostPort 80'], 'counts as 100m CPU'],
  ['tie', ['Fits'], '3 nodes are tied'],
  ['unschedulable', ['CPUs: 64 needed, 3.5 free'], 'web stays Pending'],
  ['funnel', ['24', '2 × Untolerated taint'], 'has the highest score'],
])('the decision shows its reason: %s', (name, texts, caption) => {
  const scene = play(name);
  expect(textsAfter(scene, 'filter')).toEqual(expect.arrayContaining(texts));
  expect(captionsOf(scene)).toContain(caption);
});

test('a preemption names its victim, and the Pod is then tried again', () => {
  const scene = play('preemption');
  expect(kindsOf(scene)).toContain('enqueue filter preempt retry filter choose bind');
  expect(textsAfter(scene, 'preempt')).toEqual(
    expect.arrayContaining(['1 Pod preempted', 'priority 0; web has 1000']),
  );
  expect(textsAfter(scene, 'choose')).toContain('the nominated node-2 fits');
});

test('a controller counts the replicas that are left, and replaces a deleted one', () => {
  const scene = play('replacement');
  expect(kindsOf(scene)).toMatch(/^submit reconcile request /);
  expect(textsAfter(scene, 'reconcile')).toEqual(
    expect.arrayContaining(['ReplicaSet', '3', '≠', '2', 'no Pod']),
  );
});

test.each([
  ['bad-image', 'sandbox pull status', 'containerd cannot pull ngnix:1.27.'],
  ['missing-volume', 'bind deliver stall', 'web has made no progress'],
])('a Pod that does not start ends at its problem: %s', (name, kinds, caption) => {
  const scene = play(name);
  expect(kindsOf(scene).endsWith(kinds)).toBe(true);
  expect(captionsOf(scene)).toContain(caption);
  expect(scene.at(-1)).toMatchObject({
    ending: 'waits',
    concerns: ['pods/default/web'],
  });
});

test('a terminating replica says so, because the spread score does not count it', () => {
  expect(textsAfter(play('replacement'), 'score')).toContain('Terminating');
});

test('the picture says that no node fits', () => {
  expect(textsAfter(play('unschedulable'), 'unschedulable')).toContain('No node fits');
});

test.each([
  [
    'readiness',
    'start status probe probe status summary whatIf',
    'probe',
    ['readinessProbe: failed', 'Running, not Ready'],
    'web is Ready',
    'done',
  ],
  [
    'startup',
    'start status probe probe status summary whatIf',
    'probe',
    ['startupProbe: failed 1 of 9'],
    'The startup probe of web passes',
    'done',
  ],
  [
    'liveness',
    'whatIf probe stop start status',
    'probe',
    ['livenessProbe: failed 3 of 3'],
    'killed with SIGKILL',
    'done',
  ],
  [
    'delete',
    'whatIf delete terminate stop remove',
    'delete',
    ['delete', 'deletionTimestamp', 'Terminating'],
    'exits within its grace period',
    'done',
  ],
  [
    'delete-pending',
    'unschedulable whatIf remove',
    'remove',
    ['delete', 'deleted'],
    'There is no grace period',
    'done',
  ],
  [
    'stopped-scheduler',
    'store fault heal enqueue filter',
    'fault',
    ['Stopped'],
    'kube-scheduler is stopped',
    'done',
  ],
  [
    'paused-kubelet',
    'bind fault heal deliver sandbox',
    'fault',
    ['Paused'],
    'The kubelet on node-2 catches up',
    'done',
  ],
  ['cut-link', 'choose bind fault', 'fault', ['Link cut'], 'kubelet is cut off from kube-apiserver', 'waits'],
] as const)(
  'probes, deletion and faults are read from the trace: %s',
  (name, kinds, kind, texts, caption, ending) => {
    const scene = play(name);
    expect(kindsOf(scene)).toContain(kinds);
    expect(textsAfter(scene, kind)).toEqual(expect.arrayContaining([...texts]));
    expect(captionsOf(scene)).toContain(caption);
    expect(captionsOf(scene)).not.toMatch(/scene\.|[{}]/);
    expect(scene.at(-1)?.ending).toBe(ending);
  },
);

test('a fault that the Pod does not depend on is not marked', () => {
  const readiness = SCENE_EXAMPLES['readiness'] as SceneExample;
  expect(
    kindsOf(playScene({ ...readiness, fault: { kind: 'stop', part: 'etcd-3' } }).stepsIn(t)),
  ).not.toContain('fault');
});

test('the end of a fault is marked for one step', () => {
  const scene = play('stopped-scheduler');
  expect(textsAfter(scene, 'heal')).toContain('Recovered');
  expect(textsAfter(scene, 'enqueue')).not.toContain('Recovered');
});

test('while the layout changes, the record keeps its old value and the closing view covers no node', () => {
  const steps = play('first-pod');
  expect(textsOf(motionFrames(stepOf(steps, 'status'), frameOf)(0.6))).toContain('Pending');
  const ids = motionFrames(stepOf(steps, 'bind'), frameOf)(0.01).items.map(({ id }) => id);
  expect(ids.filter((id) => id === SCHEDULER_VIEW || id === nodeId('node-1'))).toEqual([
    SCHEDULER_VIEW,
    nodeId('node-1'),
  ]);
});
