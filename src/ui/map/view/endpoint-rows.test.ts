import { expect, test } from 'vitest';
import { foldEndpoints } from './endpoint-rows.ts';

function shown(answers: readonly number[], captionFocus = ''): string {
  const rows = answers.map((count, i) => ({ pod: 'abcd'.charAt(i), isReady: true, answers: count }));
  return foldEndpoints(rows, 3, captionFocus)
    .shown.map(({ pod }) => pod)
    .join('');
}

test('the busy Pod and the subject of the caption keep their rows; an even load moves nothing', () => {
  expect(shown([0, 0, 0, 112])).toBe('ad');
  expect(shown([0, 0, 0, 112], 'c')).toBe('cd');
  expect(shown([24, 25, 27, 26])).toBe('ab');
});
