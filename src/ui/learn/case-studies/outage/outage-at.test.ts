import { expect, test } from 'vitest';
import type { ActiveFault } from '../../../../protocol/fault.ts';
import { machineOfFault, outageAt } from './outage-at.ts';

const fault = (id: number, sinceUs: number, machine: string): ActiveFault => ({
  id,
  fault: { kind: 'power-off', machine },
  sinceUs,
  lost: 0,
});
const [first, second] = [fault(1, 10, 'node-1'), fault(2, 20, 'node-2')];
const trace = {
  faultHistory: [
    { atUs: 0, faults: [] },
    { atUs: 10, faults: [first] },
    { atUs: 20, faults: [first, second] },
    { atUs: 30, faults: [first] },
    { atUs: 40, faults: [] },
  ],
};

test('the outage is the newest fault that is on, and it stays one when all is healed', () => {
  expect(outageAt(trace, 9)).toBeNull();
  expect(outageAt(trace, 15)).toMatchObject({ id: 1, sinceUs: 10, untilUs: Number.POSITIVE_INFINITY });
  expect(outageAt(trace, 25)).toMatchObject({ id: 2, untilUs: Number.POSITIVE_INFINITY });
  expect(outageAt(trace, 99)).toMatchObject({ id: 1, sinceUs: 10, untilUs: 40 });
});

test('a fault names the machine that it takes away', () => {
  expect(machineOfFault({ kind: 'power-off', machine: 'node-2' })).toBe('node-2');
  expect(machineOfFault({ kind: 'stop', part: 'kubelet/node-1' })).toBe('node-1');
  expect(machineOfFault({ kind: 'cut', a: 'etcd-1', b: 'etcd-2' })).toBe('');
});
