/** One stray import or path could make the slowest tests run after every change, or let a change go untested. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCheckout } from './checkout.ts';
import { STAGE_ENTRIES } from './stages.ts';
import { inputFinder } from './test-inputs.ts';

const inputsOf = inputFinder(readCheckout(join(import.meta.dirname, '../..')));

test.each([
  ['the labs', STAGE_ENTRIES.labs, 'src/labs/content/configmap-and-secret/lab.yaml'],
  ['conformance', STAGE_ENTRIES.conformance, 'tests/conformance/recordings/drain.json'],
  [
    'a cluster test',
    ['tests/integration/cluster/gateway.test.ts'],
    'src/engine/world/scenarios/canary-by-route.yaml',
  ],
])('the inputs of %s include the engine and the fixtures, but not the page', (_, entries, fixture) => {
  const inputs = inputsOf(entries);
  expect(inputs).toEqual(
    expect.arrayContaining(['src/engine/sim/simulator.ts', 'package-lock.json', fixture]),
  );
  const page = /^(src\/(ui|app)|tests\/(pins|page)|e2e|docs)\/(?!tsconfig)/;
  expect(inputs.filter((path) => page.test(path))).toEqual([]);
});

test('an edit to one test does not rerun another', () => {
  const inputs = inputsOf(['tests/integration/cluster/gateway.test.ts']);
  expect(inputs.filter((path) => path.endsWith('.test.ts'))).toEqual([
    'tests/integration/cluster/gateway.test.ts',
  ]);
});
