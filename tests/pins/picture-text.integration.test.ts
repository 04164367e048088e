import { expect, test } from 'vitest';
import { observed } from '../../src/protocol/evidence.ts';
import { arrange, column, row, text } from '../../src/ui/diagram/box.ts';
import type { Frame, Item, Wire } from '../../src/ui/diagram/frame.ts';
import { point, rect } from '../../src/ui/diagram/geometry.ts';
import { printOutlines } from './outline.ts';
import { outlineOf } from './picture-text.ts';

const INK = { size: 16, colour: 'var(--t1)' };

const card = (id: string, x: number, words: readonly string[], fill = 'var(--s1)'): readonly Item[] =>
  arrange(
    column({ id, padding: 10, paint: { kind: 'rect', fill } }, ...words.map((word) => text(word, INK))),
    rect(x, 0, 200, 200),
  );

const arrow = (fromX: number, toX: number, id = 'call'): Wire => ({
  id,
  points: [point(fromX, 100), point(toX, 100)],
  colour: 'var(--w-http)',
  width: 2,
  evidence: observed(1),
});

const [CLIENT, SERVER, STORE] = [
  card('client', 0, ['kubectl']),
  card('server', 300, ['API server']),
  card('store', 600, []),
];

const frameOf = (items: readonly Item[], ...wires: readonly Wire[]): Frame => ({
  size: { width: 900, height: 200 },
  items,
  wires,
  labels: [],
});

const printed = (frame: Frame, ...earlier: readonly Frame[]) =>
  printOutlines([...earlier, frame].map((one) => outlineOf(one))).at(-1) ?? [];

const ITEMS = [...CLIENT, ...SERVER, ...STORE];
const FRAME = frameOf(ITEMS, arrow(200, 300));

test('a picture is printed with its shapes, words and the ends of its wires', () => {
  expect(printed(FRAME)).toEqual([
    '#client rect s1',
    '  "kubectl" t1',
    '#server rect s1',
    '  "API server" t1',
    '#store rect s1',
    '~call client ==> server w-http width=2',
  ]);
});

test('moving cards and wrapping a text change nothing', () => {
  const items = [...CLIENT, ...card('server', 350, ['API', 'server']), ...STORE];
  expect(printed(frameOf(items, arrow(200, 344)))).toEqual(printed(FRAME));
});

test.each([
  ['a swapped arrow', frameOf(ITEMS, arrow(300, 200)), '~call server ==> client w-http width=2'],
  ['a wrong end', frameOf(ITEMS, arrow(200, 600)), '~call client ==> store w-http width=2'],
  ['a wrong colour', frameOf(card('store', 600, [], 'var(--st-failed)')), '#store rect st-failed'],
  ['a wrong word', frameOf(card('client', 0, ['kubelet'])), '  "kubelet" t1'],
  ['a missing shape', frameOf([...CLIENT, ...SERVER], arrow(200, 300)), 'gone: #store'],
  [
    'a new property',
    frameOf(ITEMS, Object.assign(arrow(200, 300), { isLost: true })),
    '~call client ==> server w-http lost width=2',
  ],
])('%s shows among the changes', (_, frame, line) => {
  expect(printed(frame, FRAME)).toContain(line);
});

test('an unchanged picture is one line', () => {
  expect(printed(FRAME, FRAME)).toEqual(['… 4']);
});

test('a change of order shows', () => {
  expect(printed(frameOf([...SERVER, ...CLIENT]), frameOf([...CLIENT, ...SERVER]))).toEqual([
    '#server as in 1',
    '… 1',
    'gone: #server',
  ]);
});

test('a shape that is placed on another is inside it', () => {
  const podAt = (x: number) =>
    arrange(row({ id: 'pod', paint: { kind: 'rect', fill: 'var(--app-1)' } }), rect(x, 150, 30, 30));
  expect(printed(frameOf([...ITEMS, ...podAt(650)]), frameOf([...ITEMS, ...podAt(350)]))).toEqual([
    '… 1',
    '#server …',
    '  … 1',
    '  gone: #pod',
    '#store …',
    '  #pod as in 1',
  ]);
});

test('an arrow within one shape has a heading', () => {
  expect([arrow(650, 750), arrow(750, 650)].map((wire) => printed(frameOf(STORE, wire)).at(-1))).toEqual([
    '~call store ==> store (heading right) w-http width=2',
    '~call store ==> store (heading left) w-http width=2',
  ]);
});

test('the number of an event is left out of an ID, but a port is not', () => {
  const frame = frameOf(card('port:8080', 0, ['8080']), arrow(200, 300, 'trail:2733'));
  expect(printed(frame).at(-1)).toMatch(/^~trail:e1 port:8080 ==> /);
});
