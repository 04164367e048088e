import { expect, test } from 'vitest';
import { parseAction } from './action-schema.ts';

const act = (fault: object) => ({ kind: 'fault', fault });

test('a link carries a full disk and a wrong clock, the clock by whole seconds and a day at most', () => {
  const clock = { kind: 'clock-skew', machine: 'cp-1' };
  for (const fault of [
    { kind: 'disk-full', machine: 'node-1' },
    { ...clock, offsetInSeconds: -300 },
  ])
    expect(parseAction(act(fault), 'act')).toEqual(act(fault));
  for (const offsetInSeconds of [0.5, 86_401, '5m', undefined])
    expect(() => parseAction(act({ ...clock, offsetInSeconds }), 'act')).toThrow(/./);
});
