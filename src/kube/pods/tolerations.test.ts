import { expect, test } from 'vitest';
import { mergeTolerations } from './tolerations.ts';

const a = { key: 'a', operator: 'Equal', value: '1', effect: 'NoSchedule' };

test('of two lists stays what no other toleration covers', () => {
  const anyA = { key: 'a', operator: 'Exists' };
  const b = { key: 'b', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 60 };
  const longerB = { ...b, tolerationSeconds: 300 };
  expect(mergeTolerations([a, b], [anyA, a])).toEqual([b, anyA]);
  expect(mergeTolerations([b], [longerB])).toEqual([longerB]);
  expect(mergeTolerations([longerB], [b])).toEqual([longerB]);
  expect(mergeTolerations([a, b], [{ operator: 'Exists' }])).toEqual([{ operator: 'Exists' }]);
});

test('of equals the first stays', () => {
  expect(mergeTolerations([a], [{ ...a }])[0]).toBe(a);
});
