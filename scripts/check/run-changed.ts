/** Runs only the tests that have not yet passed with their present inputs, and records those that pass. */
import { readCheckout } from './checkout.ts';
import { type Environment, type InputHash, inputHasher, type Unit } from './input-hash.ts';
import { sumOf, type Tally } from './tally.ts';
import { pruneRecords, recordedPasses, recordPasses } from './test-cache.ts';

/** The units in which every test ran and passed → their number of tests. */
export type Passes = Readonly<Record<string, number>>;

export interface UnitResults {
  readonly tally: Tally;
  readonly passes: Passes;
}

export interface Workspace {
  readonly root: string;
  readonly cache: string;
  readonly env: Environment;
}

function hashesOf({ root, env }: Workspace, units: readonly Unit[]): ReadonlyMap<string, InputHash> {
  try {
    const hashInputs = inputHasher(readCheckout(root), env);
    return new Map(units.map((unit) => [unit.name, hashInputs(unit)]));
  } catch (error) {
    console.log(`The test cache is not used, because the inputs could not be read. ${String(error)}`);
    return new Map();
  }
}

export async function runChanged(
  workspace: Workspace,
  units: readonly Unit[],
  run: (names: readonly string[]) => Promise<UnitResults>,
): Promise<Tally> {
  const { cache } = workspace;
  pruneRecords(cache);
  const before = hashesOf(workspace, units);
  const recorded = new Map([...before].map(([name, { hash }]) => [name, recordedPasses(cache, hash)]));
  const changed = units.filter(({ name }) => recorded.get(name) === undefined);
  const unchanged = [...recorded.values()].reduce((sum: number, count = 0) => sum + count, 0);
  const skipped: Tally = { passed: 0, failed: 0, unchanged };
  if (changed.length === 0) return skipped;

  const { tally, passes } = await run(changed.map(({ name }) => name));
  for (const [name, { hash, changedAtMs }] of hashesOf(workspace, changed)) {
    const [count, atStart] = [passes[name], before.get(name)];
    // After an edit during the run, nobody knows which version was tested.
    const isUntouched = atStart?.hash === hash && atStart.changedAtMs === changedAtMs;
    if (count !== undefined && isUntouched) recordPasses(cache, hash, count);
  }
  return sumOf([tally, skipped]);
}
