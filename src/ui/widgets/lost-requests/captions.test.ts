import { expect, test } from 'vitest';
import { shortActionLabel } from './captions.ts';

test.each([
  ['kubectl -n shop scale deploy web --replicas=1', 'scale', 'kubectl scale'],
  ['helm upgrade web ./chart', 'helm', 'helm upgrade'],
])('the chip of `%s` is "%s"', (line, label, command) => {
  expect(shortActionLabel([{ atUs: 1, action: { kind: 'kubectl', session: 't1', line } }], 1, command)).toBe(
    label,
  );
});
