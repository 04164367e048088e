import { expect, test } from 'vitest';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;

test.each(['standard', 'nodes-40'])('a branch of %s goes on as the one it left', (preset) => {
  const main = createTimeline(createWorld(preset, 7));
  main.run(5 * SECOND);
  const branch = main.fork(4_300_000);
  branch.run(5 * SECOND);
  expect(branch.simulator.stateHash()).toBe(main.simulator.stateHash());
  expect(branch.simulator.trace.hashText()).toBe(main.simulator.trace.hashText());
  const back = branch.at(4_100_000, (simulator) => simulator.stateHash());
  expect(back).toBe(main.at(4_100_000, (simulator) => simulator.stateHash()));
});
