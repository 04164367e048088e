import { expect, test } from 'vitest';
import { LIST_COSTS } from './list-costs.ts';
import { measureCost } from './testing/measure-cost.ts';
import { measureSyncDuration } from './testing/measure-sync.ts';

/** Ten thousand take the most of a minute to write: they are told as measured once, and must lie on the line through the others. */
const MEASURED_MAX = 1_000;
const MODES = ['iptables', 'ipvs', 'nftables'] as const;

const told = LIST_COSTS.filter(({ services }) => services <= MEASURED_MAX);
const [few, many] = told;
if (few === undefined || many === undefined) throw new Error('two sizes make a line');

/** What the two that are measured say of another size. */
const onTheLine = (services: number, one: number, other: number): number =>
  one + ((services - few.services) * (other - one)) / (many.services - few.services);

test('what a list costs a packet is what it costs in the model', () => {
  for (const cost of told) expect(cost).toMatchObject(measureCost(cost.services));
  for (const { services, read, rules } of LIST_COSTS) {
    expect(rules).toBeCloseTo(onTheLine(services, few.rules, many.rules));
    for (const mode of MODES) {
      const expected = onTheLine(services, few.read[mode], many.read[mode]);
      expect(Math.abs(read[mode] / expected - 1)).toBeLessThan(0.02);
    }
  }
});

test.each(MODES)('a change keeps kube-proxy in %s mode busy as long as the model says', (mode) => {
  for (const { services, writingInUs } of told)
    expect(writingInUs[mode]).toBe(measureSyncDuration(services, mode));
  for (const { services, writingInUs } of LIST_COSTS)
    expect(writingInUs[mode]).toBe(onTheLine(services, few.writingInUs[mode], many.writingInUs[mode]));
});
