import { expect, test } from 'vitest';
import { testSize } from '../../../src/base/testing/test-size.ts';
import { LineGenerator } from './generator.ts';
import { Sandbox } from './sandbox.ts';

const SEEDS = testSize('ODD_LINE_SEEDS', 1, 6);
const LINES = testSize('ODD_LINES', 1000, 4000);
const FROM = testSize('ODD_LINES_FROM', 1);

/** Between them, these have every program of a machine. */
const PLACES = [
  ['standard+dns+docker+ipvs', 'node-1'],
  ['kubeadm-1+single-cp+dns', 'cp-1'],
  ['standard+dns+nftables+metrics', 'cp-1'],
] as const;

test.each(Array.from({ length: SEEDS }, (_, i) => FROM + i))(
  'no line with an empty, missing or odd argument causes an exception (seed %i)',
  (seed) => {
    const [preset, machine] = PLACES[seed % PLACES.length] as (typeof PLACES)[number];
    const sandbox = new Sandbox(preset, machine);
    const generator = new LineGenerator(seed, sandbox.placeholders);
    const failures: string[] = [];
    for (let n = 0; n < LINES; n += 1) {
      const line = generator.next(machine);
      try {
        sandbox.run(line);
      } catch (error) {
        failures.push(
          `${JSON.stringify(line)} in ${preset}\n${(error as Error).stack?.split('\n', 3).join('\n')}`,
        );
      }
    }
    expect(failures).toEqual([]);
  },
  600_000,
);
