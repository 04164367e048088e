import { expect, test } from 'vitest';
import { lessonPicture } from './pictures.ts';
import { readPicture } from './read-picture.ts';

test('reads shapes with the attribute names that React expects', () => {
  const svg = '<svg viewBox="0 0 44 44">\n<!-- a <Pod> -->\n<rect x="1"\n stroke-width="2" />\n</svg>';
  expect(readPicture('x/picture.svg', svg)).toEqual({
    shapes: [['rect', { x: '1', strokeWidth: '2' }]],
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

test("the page gets the picture from the lesson's folder, if there is one", () => {
  expect(lessonPicture('first-pod')?.map(([tag]) => tag)).toEqual(['rect', 'rect', 'path']);
  expect(lessonPicture('no-such-lesson')).toBeUndefined();
});
