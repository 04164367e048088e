/** Random clusters: the picture never cuts, and nothing overlaps or loses its name. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { inflate, overlaps, type Rect, rightOf, type Size } from '../diagram/geometry.ts';
import { cameraOf } from './close-ups.ts';
import { slotsIn, trackIn } from './frame.ts';
import { binOf } from './layers/funnel.tsx';
import { nodePlacesOf, PLACES } from './layout.ts';
import { Timeline } from './timeline.ts';
import { app, example, pod, SCENE_EXAMPLES, type SceneExample } from './testing/examples.ts';
import { CANVASES, shapesOf, type PlayedScene, playScene, textsOf } from './testing/scene-harness.ts';

const SEEDS = Array.from({ length: testSize('SCENE_SEEDS', 4, 60) }, (_, i) => i + 1);
const NAMES = ['db', 'api', 'cache', 'checkout', 'recommendation-service', 'x'];
/** Frames in a motion of one second, the shortest. */
const FRAMES = 60;

function randomExample(seed: number): SceneExample {
  const random = new WordStream(new Int32Array(streamSeed(seed, 'scene')), 0);
  const pick = <T>(options: readonly T[]): T => options[Math.floor(random.next() * options.length)] as T;
  const nodes = pick([1, 2, 3, 3, 3, 5, 12]);
  const anyNode = () => 1 + Math.floor(random.next() * nodes);
  const apps = Array.from({ length: pick([0, 3, 8]) }, (_, i) =>
    app(`${pick(NAMES)}${i}`, anyNode(), pick([0, 0.1, 0.5]), 0.5),
  );
  const web = pod(
    pick(['web', 'web-storefront-canary']),
    pick([{}, { cpu: 0.1 }, { cpu: 2, memory: '1Gi' }, { cpu: 9 }]),
  );
  const command = pick([
    '',
    `kubectl cordon node-${anyNode()}`,
    `kubectl taint node node-${anyNode()} a=b:PreferNoSchedule`,
  ]);
  return example(apps, web, command, `nodes-${nodes}`);
}

const overlapping = (boxes: readonly Rect[]): readonly Rect[] =>
  boxes.filter((box, i) => boxes.slice(0, i).some((other) => overlaps(inflate(box, -0.01), other)));

function expectNoCutsOn(canvas: Size, { motions, frameAt }: PlayedScene): void {
  for (const [i, { kind, fromUs, untilUs }] of motions.entries()) {
    const previous = motions[i - 1];
    if (previous === undefined) continue;
    // Other Pods change without a motion, so both frames get the same ones.
    const [last, first] = [frameAt(previous.untilUs, 'en', canvas), frameAt(fromUs, 'en', canvas)];
    const [before, after] = [
      shapesOf(last),
      shapesOf({ ...first, nodes: last.nodes, ownNode: last.ownNode }),
    ];
    const changed = [
      ...before.filter((shape) => !after.includes(shape)),
      ...after.filter((shape) => !before.includes(shape)),
    ];
    expect.soft(changed, `${previous.kind} to ${kind} at ${canvas.width} px`).toEqual([]);
    expect.soft(cameraOf(first), `camera at the start of ${kind}`).toEqual(cameraOf(last));
    const cameras = Array.from({ length: FRAMES + 1 }, (_, n) =>
      cameraOf({ ...last, timeline: new Timeline(motions, fromUs + ((untilUs - fromUs) * n) / FRAMES) }),
    );
    const jumps = cameras
      .slice(1)
      .map((to, n) => Math.hypot(to.x - (cameras[n]?.x ?? 0), to.y - (cameras[n]?.y ?? 0)) / to.width);
    expect.soft(Math.max(...jumps), `camera in ${kind} at ${canvas.width} px`).toBeLessThan(0.25);
  }
}

function expectNoCuts(scene: PlayedScene): void {
  for (const canvas of [CANVASES.laptop, CANVASES.smallPhone]) expectNoCutsOn(canvas, scene);
}

test.each(SEEDS)('a random cluster is drawn without cuts or overlaps, seed %i', (seed) => {
  const scene = playScene(randomExample(seed), seed);
  expectNoCuts(scene);
  const frame = scene.frameAt(scene.motions[0]?.untilUs ?? 0);
  for (const node of frame.nodes) {
    const { others, subject } = slotsIn(frame, node);
    expect(overlapping([...others.map(({ box }) => box), subject])).toEqual([]);
    expect(others.filter(({ box }) => rightOf(box) > rightOf(trackIn(frame, node)))).toEqual([]);
  }
  for (const locale of ['en', 'zh-CN'] as const) {
    const texts = scene.motions.flatMap(({ untilUs }) =>
      [CANVASES.laptop, CANVASES.smallPhone].flatMap((canvas) =>
        textsOf(scene.frameAt(untilUs, locale, canvas)),
      ),
    );
    // Only names that users chose may be shortened, and no text may be a bare translation code.
    const isUsers = (text: string) => [...NAMES, 'web-'].some((name) => text.startsWith(name.slice(0, 3)));
    expect(
      texts.filter((text) => (text.includes('…') && !isUsers(text)) || /scene\.|NaN|undefined/.test(text)),
    ).toEqual([]);
  }
});

test.each([
  'preemption',
  'bad-image',
  'deployment',
  'replacement',
  'readiness',
  'liveness',
  'delete',
  'delete-pending',
  'stopped-scheduler',
  'paused-kubelet',
])('the picture never cuts: %s', (name) => {
  expectNoCuts(playScene(SCENE_EXAMPLES[name] as SceneExample));
});

test('1 to 100 nodes overlap neither each other nor the control plane', () => {
  for (let count = 1; count <= 100; count += 1) {
    expect(overlapping([PLACES.controlPlane, ...nodePlacesOf(count).map(({ box }) => box)])).toEqual([]);
    for (const isNarrow of [false, true])
      expect(overlapping(Array.from({ length: count }, (_, i) => binOf({ isNarrow }, i, count)))).toEqual([]);
  }
});
