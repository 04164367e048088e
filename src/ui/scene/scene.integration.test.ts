import { describe, expect, test } from 'vitest';
import { bottomOf, centreOf, point, type Rect } from '../diagram/geometry.ts';
import { translatorFor } from '../kit/i18n.ts';
import { slotsIn } from './frame.ts';
import { markOf } from './layers/faults.tsx';
import { kubeletBoxOf } from './layers/node-card.tsx';
import { PLACES } from './layout.ts';
import { cameraAt } from './shots.ts';
import type { Motion, MotionKind } from './story/motion.ts';
import { example, pod, SCENE_EXAMPLES, type SceneExample } from './testing/examples.ts';
import { type PlayedScene, playScene, shapesOf, textsOf } from './testing/scene-harness.ts';

const play = (name: string, spanInUs?: number): PlayedScene =>
  playScene(SCENE_EXAMPLES[name] as SceneExample, 1, spanInUs);

const kindsOf = ({ motions }: PlayedScene): string => motions.map(({ kind }) => kind).join(' ');

const textsAfter = ({ motions, frameAt }: PlayedScene, kind: MotionKind): readonly string[] =>
  textsOf(frameAt(motions.find((motion) => motion.kind === kind)?.untilUs ?? Number.NaN));

function captionsOf({ story, trace }: PlayedScene): string {
  const t = translatorFor('en');
  return story
    .storySteps(trace)
    .map(({ what, why }) => `${t.say(what)} ${t.say(why)}`)
    .join('\n');
}

describe('the path of a Pod', () => {
  const scene = play('first-pod');

  test('goes from the request to What if, one motion after the other', () => {
    expect(kindsOf(scene)).toBe(
      'submit request admission store enqueue filter score choose bind deliver sandbox pull start status summary whatIf',
    );
    const instants = scene.motions.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]);
    expect(instants).toEqual([...new Set(instants)].sort((a, b) => a - b));
    expect(
      scene.story
        .storySteps(scene.trace)
        .map(({ ending }) => ending)
        .filter(Boolean),
    ).toEqual(['done']);
  });

  test('shows nothing before it has happened', () => {
    const count = (kind: MotionKind, text: string) =>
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
    const { decision } = scene.motions.find((motion) => motion.kind === 'choose') ?? {};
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
  ['taint', ['Untolerated taint', 'gpu=true', 'NoSchedule', 'Cordoned'], 'Only node-1 is left'],
  ['selector', ['needs disk=ssd', 'disk=hdd', 'no disk label'], 'Only node-2 is left'],
  ['affinity', ['must be near a Pod with app=cache', 'must avoid Pods with app=web'], 'Only node-2 is left'],
  ['spread', ['zone=zone-1, 2 × app=web', 'one more here exceeds maxSkew: 1'], 'Only node-3 is left'],
  ['volume', ['Volume not reachable', 'has the volume'], 'Only node-2 is left'],
  ['port', ['Host port in use', 'hostPort 80', 'needs hostPort 80'], 'counts as 100m CPU'],
  ['tie', ['Fits'], '3 nodes are tied'],
  ['unschedulable', ['CPUs: 64 needed, 3.5 free'], 'web stays Pending'],
  ['funnel', ['24 nodes', '2 × Untolerated taint'], 'has the highest score'],
])('the decision shows its reason: %s', (name, texts, caption) => {
  const scene = play(name, 1_000_000);
  expect(textsAfter(scene, 'filter')).toEqual(expect.arrayContaining(texts));
  expect(captionsOf(scene)).toContain(caption);
});

test('a preemption names its victim, and the Pod is then tried again', () => {
  const scene = play('preemption');
  expect(kindsOf(scene)).toContain('enqueue filter preempt retry filter choose bind');
  expect(textsAfter(scene, 'preempt')).toEqual(
    expect.arrayContaining(['1 Pod preempted', 'priority 0; web has 1000']),
  );
  expect(textsAfter(scene, 'choose')).toContain('Skipped: the nominated node-2 fits');
});

test('a controller counts the replicas that are left, and replaces a deleted one', () => {
  const scene = play('replacement');
  expect(kindsOf(scene)).toMatch(/^submit reconcile request /);
  expect(textsAfter(scene, 'reconcile')).toEqual(
    expect.arrayContaining(['ReplicaSet', 'found 2', 'missing 1', 'desired 3']),
  );
  const { timeline } = scene.frameAt(scene.motions[1]?.untilUs ?? 0);
  expect(cameraAt(timeline, undefined).y).toBeLessThan(PLACES.apiserver.y);
});

test('a replica comes from the controller, and its decision counts the replicas that are still being bound', () => {
  const scene = play('deployment');
  expect(captionsOf(scene)).toContain('The ReplicaSet controller is about to create it.');
  const { nodes, subject } = scene.frameAt(scene.motions.find(({ kind }) => kind === 'filter')?.untilUs ?? 0);
  expect(nodes.flatMap(({ pods }) => pods).filter(({ app }) => app.id === subject.app.id)).toHaveLength(4);
});

test.each([
  ['bad-image', 10_000_000, 'sandbox pull status', 'containerd cannot pull ngnix:1.27.'],
  ['missing-volume', 50_000_000, 'bind deliver stall', 'web has made no progress'],
])('a Pod that does not start ends at its problem: %s', (name, spanInUs, kinds, caption) => {
  const scene = play(name, spanInUs);
  expect(kindsOf(scene).endsWith(kinds)).toBe(true);
  expect(captionsOf(scene)).toContain(caption);
  expect(scene.story.storySteps(scene.trace).at(-1)).toMatchObject({
    ending: 'waits',
    concerns: ['pods/default/web'],
  });
});

test('a terminating replica says so, because the spread score does not count it', () => {
  expect(textsAfter(play('replacement', 1_000_000), 'score')).toContain('Terminating');
});

test('tiles fill their card in the scheduler’s view', () => {
  const { motions, frameAt } = play('selector', 1_000_000);
  const frame = frameAt(motions.find(({ kind }) => kind === 'filter')?.untilUs ?? 0);
  for (const node of frame.nodes)
    expect(bottomOf(node.box) - bottomOf(slotsIn(frame, node).subject)).toBeLessThan(20);
});

test('the picture says that no node fits', () => {
  expect(textsAfter(play('unschedulable', 1_000_000), 'unschedulable')).toContain('No node fits');
});

test.each([
  [
    'readiness',
    'start status probe probe status summary whatIf',
    'probe',
    ['readinessProbe', 'failed', 'Running, not Ready'],
    'web is Ready',
    'done',
  ],
  [
    'startup',
    'start status probe probe status summary whatIf',
    'probe',
    ['startupProbe', 'failed 1 of 9'],
    'The startup probe of web passes',
    'done',
  ],
  [
    'liveness',
    'whatIf probe stop start status',
    'probe',
    ['livenessProbe', 'failed 3 of 3'],
    'killed with SIGKILL',
    'done',
  ],
  [
    'delete',
    'whatIf delete terminate stop remove',
    'delete',
    ['DELETE', 'deletionTimestamp', 'Terminating'],
    'exits within its grace period',
    'done',
  ],
  [
    'delete-pending',
    'unschedulable whatIf remove',
    'remove',
    ['DELETE', 'removed'],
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
    expect(scene.story.storySteps(scene.trace).at(-1)?.ending).toBe(ending);
  },
);

test('a fault that the Pod does not depend on is not marked', () => {
  const readiness = SCENE_EXAMPLES['readiness'] as SceneExample;
  expect(kindsOf(playScene({ ...readiness, fault: { kind: 'stop', part: 'etcd-3' } }))).not.toContain(
    'fault',
  );
});

test('a DELETE passes under the gates, like every request', () => {
  const { motions, frameAt } = play('delete');
  const shapes = shapesOf(frameAt(motions.find(({ kind }) => kind === 'delete')?.untilUs ?? 0));
  const trail = shapes.indexOf('g stroke="var(--st-terminating)">');
  expect(trail).toBeGreaterThan(0);
  expect(trail).toBeLessThan(shapes.findIndex((shape) => shape.includes('lucide-id-card')));
});

test.each(['paused-kubelet', 'cut-link'])('a fault on a kubelet is named right below it: %s', (name) => {
  const { motions, frameAt } = play(name);
  const fault = motions.find((motion) => motion.kind === 'fault') as Motion<'fault'>;
  const frame = frameAt(fault.untilUs);
  const kubelet = kubeletBoxOf(frame.ownNode?.box as Rect);
  expect(markOf(frame, fault)?.label).toEqual(point(centreOf(kubelet).x, bottomOf(kubelet) + 16));
});

test('the end of a fault is marked for one step', () => {
  const scene = play('stopped-scheduler');
  expect(textsAfter(scene, 'heal')).toContain('Recovered');
  expect(textsAfter(scene, 'enqueue')).not.toContain('Recovered');
});

test('from afar, dimmed nodes show only their names', () => {
  const scene = playScene(example([], pod('web', {}, { nodeName: 'node-24' }), '', 'nodes-24'));
  const texts = textsAfter(scene, 'summary');
  expect(texts).toContain('node-12');
  expect(texts.filter((text) => text === 'kubelet')).toHaveLength(1);
});
