import { expect, test } from 'vitest';
import { type RandomStream, streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { CANVAS_VIEWS, MAP_LAYERS } from '../../protocol/step-view.ts';
import {
  type Canvas,
  findOverlay,
  layerOf,
  type Overlay,
  tourOf,
  viewOf,
  withArchitecture,
  withInside,
  without,
  withOverlay,
  withView,
} from './canvas.ts';
import { architectureCanvas, CLUSTER_CANVAS, insideCanvas } from './testing/canvases.ts';

/** From top to bottom. */
const OVERLAYS: readonly Overlay[] = [
  { kind: 'decision', pod: 'pods/default/web' },
  { kind: 'inside', part: 'etcd-1', view: '', about: '', picture: null },
  { kind: 'exhibit', exhibits: [{ kind: 'yaml', of: 'pods/default/web', marks: [], context: [] }] },
  { kind: 'composer' },
  { kind: 'pending', pod: 'pods/default/db' },
  { kind: 'form', direction: { subjects: [] } },
];

const overlayKindsOf = (canvas: Canvas): readonly string[] =>
  'under' in canvas ? [canvas.kind, ...overlayKindsOf(canvas.under)] : [];

/** The same state as independent values. */
interface Model {
  view: (typeof CANVAS_VIEWS)[number];
  layer: (typeof MAP_LAYERS)[number];
  readonly open: Set<string>;
}

function applyRandomTransition(canvas: Canvas, model: Model, random: RandomStream): Canvas {
  const overlay = random.pick(OVERLAYS);
  switch (random.pick(['open', 'close', 'view', 'layer'] as const)) {
    case 'open':
      model.open.add(overlay.kind);
      if (overlay.kind === 'form') model.view = 'cluster';
      if (overlay.kind === 'pending') model.open.delete('composer');
      return withOverlay(canvas, overlay);
    case 'close':
      model.open.delete(overlay.kind);
      return without(canvas, overlay.kind);
    case 'view':
      model.view = random.pick(CANVAS_VIEWS);
      if (model.view !== 'cluster') model.open.delete('form');
      return withView(canvas, model.view);
    case 'layer':
      model.layer = random.pick(MAP_LAYERS);
      return withArchitecture(canvas, { layer: model.layer });
  }
}

test.each([1, 2, 3])('random transitions keep the overlays in order and lose nothing (seed %i)', (seed) => {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'canvas')), 0);
  const model: Model = { view: 'cluster', layer: 'overview', open: new Set() };
  let canvas = CLUSTER_CANVAS;
  for (let step = 0; step < 300; step += 1) {
    canvas = applyRandomTransition(canvas, model, random);
    const open = OVERLAYS.filter(({ kind }) => model.open.has(kind));
    expect(overlayKindsOf(canvas)).toEqual(open.map(({ kind }) => kind));
    expect(open.map(({ kind }) => findOverlay(canvas, kind))).toMatchObject(open);
    expect([viewOf({ canvas }), layerOf({ canvas })]).toEqual([model.view, model.layer]);
    const closed = OVERLAYS.map(({ kind }) => kind).filter((kind) => !model.open.has(kind));
    expect(without(withView(canvas, model.view), ...closed)).toBe(canvas);
  }
});

test('the tour resumes when the Architecture view returns', () => {
  const canvas = withView(architectureCanvas('control', 3), 'objects');
  expect(tourOf({ canvas })).toBeNull();
  expect(withView(canvas, 'architecture')).toEqual(architectureCanvas('control', 3));
});

test('a change to the inside view keeps its other settings, and needs a part to open one', () => {
  expect(withInside(insideCanvas('etcd-1', 'stores'), { part: 'etcd-2' })).toEqual(
    insideCanvas('etcd-2', 'stores'),
  );
  expect(withInside(CLUSTER_CANVAS, { picture: null })).toBe(CLUSTER_CANVAS);
});

test('a step without exhibits opens none', () => {
  expect(withOverlay(CLUSTER_CANVAS, { kind: 'exhibit', exhibits: [] })).toBe(CLUSTER_CANVAS);
});
