/** Divides the test files between `npm test` and `npm run test:rest`. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../..');

/** Tests that boot a whole cluster or start a process. */
export const INTEGRATION_TESTS = [
  'tests/integration/**/*.test.ts',
  '{src,scripts,tests}/**/*.integration.test.ts',
];

const isIntegrationTest = (path: string): boolean =>
  path.startsWith('tests/integration/') || path.endsWith('.integration.test.ts');

/** The integration tests in `npm test`, by the start of their paths. They may need no program but Node. */
export const QUICK_PATHS: readonly string[] = [
  'src/engine/control-plane/controller-manager/',
  'src/engine/node/',
  'src/ui/cluster-model/steps/steps.',
  'src/ui/narration/story/transcripts.',
  'src/ui/pictures/cluster/',
  'tests/audit/commands-',
  'tests/integration/cluster/garbage-collection.',
  'tests/integration/cluster/network-policy.',
  'tests/integration/cluster/several-apiservers.',
  'tests/integration/cluster/storage.',
  'tests/integration/cluster/transcripts.',
  'tests/integration/session/branch-book.',
  'tests/integration/session/whole-session.',
  'tests/pins/inventory.',
  'tests/pins/live.',
  'tests/vectors/',
];

const isQuick = (path: string): boolean =>
  !isIntegrationTest(path) || QUICK_PATHS.some((start) => path.startsWith(start));

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  );

export const endToEndFiles = (): readonly string[] =>
  filesIn('e2e').filter((path) => path.endsWith('.spec.ts'));

export function testFiles(scope: 'quick' | 'rest'): string[] {
  return ['src', 'scripts', 'tests']
    .flatMap(filesIn)
    .filter((path) => /\.test\.tsx?$/.test(path) && isQuick(path) === (scope === 'quick'))
    .sort();
}
