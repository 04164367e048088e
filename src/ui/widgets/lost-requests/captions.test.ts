import { expect, test } from 'vitest';
import { shortActionLabel } from './captions.ts';

test.each([
  ['kubectl -n shop scale deploy web --replicas=1', 'scale'],
  ['helm upgrade web ./chart', 'helm'],
])('the chip of `%s` is "%s"', (line, label) => {
  expect(shortActionLabel([{ atUs: 1, action: { kind: 'kubectl', session: 't1', line } }], 1)).toBe(label);
});
