import { expect, test } from 'vitest';
import { readPicture } from './read-picture.ts';
import { lessonCards } from '../catalog.ts';

test('reads shapes with the attribute names that React expects', () => {
  const svg = '<svg viewBox="0 0 44 44">\n<!-- a <Pod> -->\n<rect x="1"\n stroke-width="2" />\n</svg>';
  expect(readPicture('x/picture.svg', svg)).toEqual({
    shapes: [['rect', { x: 1, strokeWidth: 2 }]],
    problems: [],
  });
});

test('reports an unsupported element with its line', () => {
  expect(readPicture('x/picture.svg', '<svg>\n<text x="1" />\n</svg>').problems).toEqual([
    {
      file: 'x/picture.svg',
      line: 2,
      text: '<text x="1" /> is not supported; use self-closing rect, circle, path elements',
    },
  ]);
});

test("a card has the picture from the lesson's folder", () => {
  const card = lessonCards.find(({ id }) => id === 'first-pod');
  expect(card?.picture?.map(([tag]) => tag)).toEqual(['rect', 'rect', 'path']);
});
