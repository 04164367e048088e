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

/** The integration tests in `npm test`, by area. They may need no program but Node. */
export const QUICK_TESTS: Readonly<Record<string, string>> = {
  'scenario transcripts': 'tests/integration/cluster/transcripts.test.ts',
  'caption transcripts': 'src/ui/narration/story/transcripts.integration.test.ts',
  'recorded cases': 'tests/vectors/vectors.integration.test.ts',
  'replay pins and transcripts': 'tests/pins/replays.integration.test.ts',
  'form pins': 'tests/pins/forms.integration.test.ts',
  'unused pins': 'tests/pins/inventory.integration.test.ts',
  'first page': 'tests/page/first-page.integration.test.ts',
  'API server': 'tests/integration/cluster/several-apiservers.test.ts',
  causes: 'tests/integration/cluster/causes.test.ts',
  controllers: 'tests/integration/cluster/garbage-collection.test.ts',
  extensions: 'tests/integration/cluster/scheduler-plugins.test.ts',
  kubelet: 'src/engine/node/kubelet/volumes.integration.test.ts',
  storage: 'tests/integration/cluster/storage.test.ts',
  network: 'tests/integration/cluster/network-policy.test.ts',
  'add-ons': 'tests/integration/cluster/ingress-tls.test.ts',
  faults: 'tests/integration/cluster/kubectl-under-faults.test.ts',
  shell: 'tests/integration/cluster/terminal-files.test.ts',
  Helm: 'tests/integration/cluster/charts.test.ts',
  kubeadm: 'src/engine/cli/machine-shell/kubeadm/join.integration.test.ts',
  diagnosis: 'src/diagnosis/rules/network/services.integration.test.ts',
  'real clients': 'src/host/node/api-server.integration.test.ts',
  'time travel': 'tests/integration/session/whole-session.test.ts',
  releases: 'tests/integration/releases/sessions.test.ts',
  scene: 'src/ui/scene/cluster/model/steps.integration.test.ts',
  'replay frames': 'src/ui/scene/stage/random-commands.integration.test.ts',
  'Objects view': 'src/ui/objects/objects.integration.test.ts',
  'inside views': 'src/ui/xray/etcd/write-path/write-path-model.integration.test.ts',
  lessons: 'src/ui/learn/player/alternative-solution.integration.test.ts',
  labs: 'src/host/grader/grader.integration.test.ts',
};

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map(
    (name) => `${folder}/${name.replaceAll('\\', '/')}`,
  );

export function testFiles(scope: 'quick' | 'rest'): string[] {
  const isQuick = (path: string): boolean =>
    !isIntegrationTest(path) || Object.values(QUICK_TESTS).includes(path);
  return ['src', 'scripts', 'tests']
    .flatMap(filesIn)
    .filter((path) => /\.test\.tsx?$/.test(path) && isQuick(path) === (scope === 'quick'))
    .sort();
}
