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
  'src/app/',
  'src/engine/',
  'src/host/worker/',
  'src/ui/learn/player/',
  'src/ui/lesson-state/',
  'src/ui/narration/story/transcripts.',
  'src/ui/objects/',
  'src/ui/playback/',
  'src/ui/scene/',
  'tests/integration/cluster/',
  'tests/integration/session/branch-book.',
  'tests/integration/session/whole-session.',
  'tests/pins/forms.',
  'tests/pins/inventory.',
  'tests/pins/replays.',
  'tests/vectors/',
];

/** Exceptions, each of which takes more than about three seconds on a slow core. */
export const SLOW_PATHS: readonly string[] = [
  'src/app/share/replay-links.',
  'src/engine/cli/machine-shell/kubeadm/upgrade.',
  'src/engine/world/booted-cluster.',
  'src/engine/world/presets.',
  'src/host/worker/action-target.',
  'src/host/worker/event-sampler.',
  'src/host/worker/session-host.',
  'src/ui/learn/player/leave-lesson.',
  'src/ui/learn/player/looking-around.',
  'src/ui/learn/player/next-step.',
  'src/ui/learn/player/player.',
  'src/ui/scene/stage/forms/network/entrance/',
  'src/ui/scene/stage/forms/network/packet/',
  'src/ui/scene/stage/forms/control-plane/raft/',
  'src/ui/scene/stage/random-commands.',
  'src/ui/scene/stage/story/action-story.',
  'src/ui/scene/stage/time/',
  ...[
    'branches',
    'causes',
    'dashboard-addon',
    'encoded-checkpoints',
    'etcd-operations',
    'fault-impact',
    'federation',
    'gateway',
    'js-controller',
    'karmada',
    'kubectl-under-faults',
    'limits',
    'log-line-view',
    'log-shipping',
    'model-limits',
    'programs',
    'real-helm',
    'real-programs',
    'runtime-chains',
    'scheduler-profiles',
    'systemd',
    'webhooks',
  ].map((name) => `tests/integration/cluster/${name}.`),
];

const isQuick = (path: string): boolean => {
  const isIn = (starts: readonly string[]): boolean => starts.some((start) => path.startsWith(start));
  return !isIntegrationTest(path) || (isIn(QUICK_PATHS) && !isIn(SLOW_PATHS));
};

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  );

export function testFiles(scope: 'quick' | 'rest'): string[] {
  return ['src', 'scripts', 'tests']
    .flatMap(filesIn)
    .filter((path) => /\.test\.tsx?$/.test(path) && isQuick(path) === (scope === 'quick'))
    .sort();
}
