import { expect, test } from 'vitest';
import { isReleaseBefore, markEarlierRelease } from './earlier-release.ts';

test.each([
  ['0.3.0+c48b4743', '0.4.0', true],
  ['0.9.0', '0.10.0', true],
  ['1.0.0', '0.10.0', false],
  ['0.4.0+77fe7600', '0.4.0+00000000', false],
  ['', '0.4.0', false],
  [undefined, '0.4.0', false],
])('%s is before %s: %s', (release, other, isBefore) => {
  expect(isReleaseBefore(release, other)).toBe(isBefore);
});

test('an action keeps the first release that it was marked with', () => {
  const steps = [{ action: { release: '0.3.0' } }, { action: {} }, { kind: 'undo' }];
  expect(markEarlierRelease(steps, '0.4.0+77fe7600', '0.5.0')).toEqual([
    { action: { release: '0.3.0' } },
    { action: { release: '0.4.0' } },
    { kind: 'undo' },
  ]);
  expect(markEarlierRelease(steps, '0.5.0+77fe7600', '0.5.0')).toBe(steps);
});
