import { describe, expect, test } from 'vitest';
import { inferred, observed } from '../../protocol/evidence.ts';
import { column, row } from '../diagram/box.ts';
import { type Frame, hasArrowhead } from '../diagram/frame.ts';
import { encloses, inflate, type Point, type Rect, rect, rectAround } from '../diagram/geometry.ts';
import { frameProblems, textsOf } from '../diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../diagram/wiring.ts';
import { bold, GROUND, SMALL, surface } from '../shapes/basics.ts';
import { FORM_ID, Sketch } from '../shapes/sketch.ts';
import { drawStory } from './draw-story.ts';
import type { FloorPicture, Message, PlaceContents } from './picture.ts';
import { movedPlaces } from './testing/moved-places.ts';

const WIDE = rect(0, 0, 1260, 500);
const PHONE = rect(0, 0, 380, 550);

function place(
  id: string,
  role: PlaceContents['role'] = 'used',
  cards: readonly string[] = [],
): PlaceContents {
  const paint = surface(GROUND);
  const boxes = cards.map((card) => row({ id: card, padding: 6, paint }, bold(card, 14)));
  return {
    id,
    role,
    widthInEm: 15,
    draw: () => column({ id, padding: 8, gap: 10, paint }, bold(id, 14), ...boxes.map((box) => row({}, box))),
  };
}

const pictureOf = (given: Partial<FloorPicture> = {}): FloorPicture => ({
  client: place('client'),
  etcd: place('etcd'),
  apiserver: place('apiserver'),
  controllers: place('controllers'),
  scheduler: place('scheduler', 'idle'),
  nodes: [place('node-1'), place('node-2', 'idle')],
  links: [],
  messages: [],
  ...given,
});

function framesOf(pictures: readonly FloorPicture[], area: Rect): readonly Frame[] {
  return drawStory(pictures.map((picture) => () => picture)).map((draw) => {
    const sketch = new Sketch(area, SMALL, area === PHONE);
    draw(sketch);
    const items = sketch.items.map((item) => (item.parent === FORM_ID ? { ...item, parent: '' } : item));
    return { size: area, items, wires: sketch.wires, labels: sketch.labels, cargo: [] };
  });
}

const frameOf = (picture: FloorPicture, area: Rect): Frame => framesOf([picture], area)[0] as Frame;

const rectOf = ({ items }: Frame, id: string): Rect => items.find((item) => item.id === id)?.rect as Rect;

const touches = (box: Rect, at: Point | undefined): boolean =>
  at !== undefined && encloses(inflate(box, 1), rectAround(at, 0, 0));

const WRITE: Message = {
  from: ['node-1'],
  via: ['apiserver'],
  to: ['pod', 'etcd'],
  verb: 'status',
  outcome: 'arrives',
  turn: 0,
  evidence: observed(1),
};

describe.each([
  ['a wide canvas', WIDE],
  ['a phone', PHONE],
])('on %s', (_name, area) => {
  const etcd = place('etcd', 'open', ['pod', 'lease']);

  test('places stay still while their contents and the footer change', () => {
    const footer = (width: number) => row({ width, height: 40, paint: surface(GROUND) });
    const pictures = [pictureOf(), pictureOf({ etcd }), pictureOf({ footer })];
    expect(movedPlaces(framesOf(pictures, area))).toEqual([]);
    expect(movedPlaces(pictures.map((picture) => frameOf(picture, area)))).toContain('etcd');
  });

  test('a message runs from its sender through kube-apiserver to its card, past the others', () => {
    const frame = frameOf(pictureOf({ etcd, messages: [WRITE] }), area);
    const { points = [] } = frame.wires.find(hasArrowhead) ?? {};
    expect(touches(rectOf(frame, 'node-1'), points[0])).toBe(true);
    expect(touches(rectOf(frame, 'pod'), points.at(-1))).toBe(true);
    expect(countHits(segmentsOf(points), [rectOf(frame, 'apiserver')])).toBeGreaterThan(0);
    expect(countHits(segmentsOf(points), [rectOf(frame, 'lease'), rectOf(frame, 'controllers')])).toBe(0);
    expect(textsOf(frame)).toContain('status');
    expect(frameProblems(frame, area)).toEqual([]);
  });

  test('a message to a card that is not drawn ends at its place', () => {
    const frame = frameOf(pictureOf({ messages: [WRITE] }), area);
    expect(touches(rectOf(frame, 'etcd'), frame.wires.find(hasArrowhead)?.points.at(-1))).toBe(true);
  });

  test('a faulty link that a message takes lies along that message', () => {
    const link = { a: ['node-1'], b: ['apiserver'], note: { text: 'lossy', tone: 'warning' } } as const;
    const { wires } = frameOf(pictureOf({ etcd, messages: [WRITE], links: [link] }), area);
    const [band, message] = ['link:', 'message:'].map((start) =>
      wires.find(({ id }) => id.startsWith(start)),
    );
    const pieces = segmentsOf(message?.points ?? []);
    expect(band?.points.length).toBeGreaterThan(1);
    expect(band?.points.filter((at) => !pieces.some((piece) => touches(piece, at)))).toEqual([]);
  });

  test('a lost message stops short of its receiver, and has no arrowhead', () => {
    const frame = frameOf(
      pictureOf({ messages: [{ ...WRITE, via: undefined, to: ['apiserver'], outcome: 'lost' }] }),
      area,
    );
    const solid = frame.wires.find(({ span }) => span !== undefined);
    expect(solid?.isHeadless).toBe(true);
    expect(touches(rectOf(frame, 'apiserver'), solid?.points.at(-1))).toBe(false);
  });
});

test('numbers skip an inference and a message that is not drawn', () => {
  const messages = [
    { ...WRITE, evidence: inferred('would-send', [observed(1)]) },
    { ...WRITE, turn: 1, from: ['controllers'] },
    { ...WRITE, turn: 2, from: ['absent'] },
    { ...WRITE, turn: 3, from: ['scheduler'] },
  ];
  const texts = textsOf(frameOf(pictureOf({ messages }), WIDE));
  expect(texts.filter((text) => /^\d$/.test(text))).toEqual(['1', '2']);
});

test('a phone gives an open node its own row, and leaves out idle places', () => {
  const frame = frameOf(
    pictureOf({ nodes: [place('node-1', 'open'), place('node-2'), place('node-3', 'idle')] }),
    PHONE,
  );
  expect(rectOf(frame, 'node-1').width).toBe(rectOf(frame, 'etcd').width);
  expect(rectOf(frame, 'node-2').y).toBeGreaterThan(rectOf(frame, 'node-1').y);
  expect(frame.items.map(({ id }) => id)).not.toContain('node-3');
});

test('a story that is too tall is folded until it fits', () => {
  const cards = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'];
  const [draw] = drawStory([
    ({ fold }) => pictureOf({ etcd: place('etcd', 'open', cards.slice(0, 12 - 4 * fold)) }),
  ]);
  const sketch = new Sketch(WIDE, SMALL, false);
  draw?.(sketch);
  const shown = sketch.items.filter(({ id }) => cards.includes(id));
  expect(shown.length).toBeGreaterThan(0);
  expect(shown.length).toBeLessThan(cards.length);
  expect(sketch.items.every((item) => encloses(inflate(WIDE, 0.5), item.rect))).toBe(true);
});
