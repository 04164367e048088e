import { expect, test } from 'vitest';
import { observed } from '../../protocol/evidence.ts';
import { arrange, type Box, column, row, SPACER, text, wrapped } from './box.ts';
import type { Frame } from './frame.ts';
import { point, rect } from './geometry.ts';
import { elide, measureText, wrapText } from './measure-text.ts';
import { frameProblems, textsOf } from './testing/frame-problems.ts';
import { tween } from './tween.ts';

const AREA = { width: 200, height: 100 };
const label = (content: string, size = 20) => text(content, { size, colour: 'black', isMono: true });
const frameOf = (box: Box): Frame => ({
  size: AREA,
  items: arrange(box, { x: 0, y: 0, ...AREA }),
  wires: [],
  labels: [],
});

test('a row gives its free space to the children that grow', () => {
  const { items } = frameOf(row({ padding: 10, gap: 5 }, label('ab'), SPACER, label('c')));
  expect(items.map((item) => item.rect)).toEqual([rect(10, 37.5, 24, 25), rect(178, 37.5, 12, 25)]);
});

test('a box is at least as large as its content, and wraps only where it is asked to', () => {
  const cells = ['aa', 'bb', 'cc'].map((content) => label(content));
  expect(row({ width: 10, gap: 2 }, ...cells)).toMatchObject({ width: 76, height: 25 });
  expect(wrapped(50, 2, cells)).toMatchObject({ width: 50, height: 52 });
});

test('long text keeps its end or wraps, also in Chinese', () => {
  expect(elide('recommendation-x7k2p', 11)).toBe('recom…x7k2p');
  expect(measureText('节点', { size: 16 })).toBe(32);
  expect(wrapText('调度器选择节点', { size: 10 }, 45, 2)).toEqual(['调度器', '选择节…']);
});

test('the check finds cut, small, covered and crossed text', () => {
  const frame = frameOf(column({}, label('x'.repeat(17)), label('tiny', 12)));
  const wires = [
    { id: 'wire', points: [point(100, 0), point(100, 90)], colour: '', width: 1, evidence: observed(1) },
  ];
  const labels = arrange(row({ id: 'badge' }), rect(0, 30, 10, 10));
  expect(
    frameProblems({ ...frame, wires, labels }, AREA).map((problem) =>
      problem.replaceAll(/ ".*"/g, '').trim(),
    ),
  ).toEqual(['is cut', 'is too small', 'badge covers', 'wire crosses']);
});

test('a card moves first, and its value changes at its cue', () => {
  const card = (value: string) => row({ id: 'card', cue: 0.8 }, label(value));
  const [from, to] = [frameOf(row({}, card('old'))), frameOf(row({}, SPACER, card('new')))];
  const frameAt = tween(from, to);
  expect([frameAt(0), frameAt(1)]).toEqual([from, to]);
  expect(frameAt(0.5).items.map((item) => item.rect.x)).toEqual([164, 164]);
  expect([0.5, 0.95].map((progress) => textsOf(frameAt(progress)))).toEqual([['old'], ['new']]);
});
