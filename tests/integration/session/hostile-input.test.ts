import { expect, test } from 'vitest';
import { testSize } from '../../../src/base/testing/test-size.ts';
import { HostileRun } from '../../../src/host/testing/hostile-run.ts';
import { planOf } from './hostile-plan.ts';

const SEEDS = testSize('HOSTILE_SEEDS', 1, 46);
const ACTIONS = testSize('HOSTILE_ACTIONS', 25, 60);
const FROM = testSize('HOSTILE_FROM', 1);

test.each(Array.from({ length: SEEDS }, (_, i) => FROM + i))(
  'hostile input with seed %i causes no exception and no runaway',
  (seed) => {
    const { preset, samples } = planOf(seed);
    const run = new HostileRun(preset, seed);
    try {
      run.play(ACTIONS, samples);
    } catch (error) {
      const actions = run.timeline.journal.map((entry) => JSON.stringify(entry).slice(0, 400));
      throw new Error(`${String(error)}\nin ${preset} after:\n${actions.join('\n')}`, { cause: error });
    }
    expect(run.timeline.journal.length).toBeGreaterThan(ACTIONS);
  },
  600_000,
);
