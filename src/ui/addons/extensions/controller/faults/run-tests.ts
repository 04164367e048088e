/** Runs the fault tests seed by seed, and replays a failure. The results outlive the panel. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Extension } from '../../../../../protocol/addons/extensions.ts';
import {
  type FaultFailure,
  type FaultTestRequest,
  type FaultTestResult,
  type OwnedCounts,
  type Samples,
  SEEDS_PER_FAULT,
  TESTED_FAULTS,
  type TestedFault,
} from '../../../../../protocol/addons/fault-test.ts';
import type { Text } from '../../../../../protocol/text.ts';
import { branchRecord } from '../../../../session/current-moment.ts';
import { whenEngineIdle } from '../../../../session/engine-idle.ts';
import type { Session } from '../../../../session/session.ts';
import { stepThrough } from '../steps/open.ts';
import { setVerdict } from '../steps/verdict.ts';

export interface FaultTests {
  readonly extension: Extension;
  /** The preset and seed of the cluster that was tested. */
  readonly world: string;
  readonly isRunning: boolean;
  /** By seed, from 1. */
  readonly results: Readonly<Partial<Record<TestedFault, readonly FaultTestResult[]>>>;
  readonly problem?: Text;
  readonly samples?: Samples;
  readonly counts?: OwnedCounts;
  /** The object that the user chose. It also applies to later versions of the file. */
  readonly sample?: string;
}

type TestStore = StoreApi<FaultTests | null>;

const stores = new WeakMap<Session, TestStore>();
let testCount = 0;

export function testStoreOf(session: Session): TestStore {
  const store = stores.get(session) ?? createStore<FaultTests | null>(() => null);
  stores.set(session, store);
  return store;
}

function testSeed(session: Session, request: FaultTestRequest): Promise<FaultTestResult> {
  return new Promise((resolve) => {
    const id = session.ask({ kind: 'fault-test', ...request }, (update) => {
      const isOwn = 'id' in update && update.id === id;
      if (update.kind === 'fault-test' && isOwn) resolve(update.result);
      else if (isOwn || update.kind === 'broken' || (update.kind === 'started' && update.id > id))
        resolve({ outcome: 'untestable', problem: { code: 'interrupted' } });
      else return false;
      return true;
    });
  });
}

export function stopTests(session: Session): void {
  testCount += 1;
  testStoreOf(session).setState((tests) => tests && { ...tests, isRunning: false }, true);
}

/** The faults take turns, so a failure shows early. */
export async function runTests(
  session: Session,
  extension: Extension,
  { seeds = SEEDS_PER_FAULT, choice }: { readonly seeds?: number; readonly choice?: string } = {},
): Promise<void> {
  const store = testStoreOf(session);
  const before = store.getState();
  const { sample: kept, samples } =
    before?.extension.name === extension.name ? before : ({} as Partial<FaultTests>);
  const sample = choice ?? kept;
  const test = (testCount += 1);
  const atUs = Math.floor(session.playhead.us);
  const record = await branchRecord(session);
  let tests: FaultTests = {
    extension,
    world: `${record.preset} ${record.seed}`,
    isRunning: true,
    results: {},
    sample,
    samples: samples && { ...samples, chosen: sample ?? samples.chosen },
  };
  store.setState(tests, true);
  for (let seed = 1; seed <= seeds; seed += 1)
    for (const fault of TESTED_FAULTS) {
      const result = await testSeed(session, { name: extension.name, atUs, test, sample, fault, seed });
      if (test !== testCount) return;
      tests = { ...tests, samples: result.samples, counts: result.counts };
      if (result.outcome === 'untestable')
        return store.setState({ ...tests, isRunning: false, problem: result.problem }, true);
      tests = { ...tests, results: { ...tests.results, [fault]: [...(tests.results[fault] ?? []), result] } };
      store.setState(tests, true);
    }
  stopTests(session);
}

/** Repeats the failing run on a new branch, and plays it from the reconcile that the fault hit. */
export async function replayFailure(
  session: Session,
  fault: TestedFault,
  failure: FaultFailure,
  branchName: string,
): Promise<void> {
  const store = testStoreOf(session);
  stopTests(session);
  const { preset, seed, journal } = await branchRecord(session);
  const tests = store.getState();
  if (tests?.world !== `${preset} ${seed}`) return store.setState(null, true);
  // The user may have acted, undone or switched branches since the test.
  const shared = failure.journal.findIndex(
    (entry, i) => JSON.stringify(entry) !== JSON.stringify(journal[i]),
  );
  const partUs = Math.min(
    failure.journal[shared]?.atUs ?? failure.showAtUs,
    journal[shared]?.atUs ?? Infinity,
  );
  const forkUs = Math.min(partUs - 1, failure.showAtUs);
  await session.forkWith(
    branchName,
    forkUs,
    failure.journal.filter(({ atUs }) => atUs > forkUs),
  );
  await whenEngineIdle(session);
  setVerdict(session, tests.extension.name, fault, failure);
  await session.waitForFrontier(failure.endUs);
  stepThrough(session, tests.extension.name, failure.showAtUs, { playsOn: true });
}
