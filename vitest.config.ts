import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { writeDescriptions } from './scripts/generate/descriptions.ts';
import { lessonPlugin } from './scripts/build/lesson-files.ts';

writeDescriptions();

/** The longest files, longest first. */
const LONG = [
  'demos/demos.test.ts',
  'host/shared-moments.test.ts',
  'host/monkey.test.ts',
  'host/decision.test.ts',
  'story/transcripts.test.ts',
  'host/tries.test.ts',
];

/** A long file that is begun last keeps one processor busy while the other has nothing to do. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const placeOf = ({ moduleId }: TestSpecification) =>
      (LONG.findIndex((name) => moduleId.endsWith(name)) + LONG.length + 1) % (LONG.length + 1);
    return (await super.sort(files)).sort((a, b) => placeOf(a) - placeOf(b));
  }
}

export default defineConfig({
  plugins: [lessonPlugin],
  test: {
    include: ['src/**/*.test.ts', 'src/**/*.test.tsx', 'scripts/**/*.test.ts', 'tests/**/*.test.ts'],
    environment: 'node',
    // Nothing that a test loads keeps state that could tell: one load of the modules serves a worker's whole share of the files.
    isolate: false,
    // Node itself loads the rooms that know no browser: two thousand files, which vitest would take one by one through its main process.
    execArgv: ['--enable-source-maps', '--import', './scripts/check/strip-types.mjs'],
    server: {
      deps: { external: [/\/src\/(base|kube|protocol|engine|host)\/(?!.*(\.test\.ts$|testing\/)).*\.ts$/] },
    },
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    // Generous: the whole run shares two cores with compiler and linter.
    testTimeout: 120_000,
  },
});
