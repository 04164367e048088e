import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createServer } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { engineFingerprint, releasePlugin } from './release-plugin.ts';

const SOURCES = { 'src/engine/sim/clock.ts': 'one\ntwo\n', 'src/kube/kinds/resources.json': '{}\n' };

function checkout(files: Readonly<Record<string, string>>): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-release-')));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

const fingerprintWith = (files: Readonly<Record<string, string>>) =>
  engineFingerprint(checkout({ ...SOURCES, ...files }));

test('the fingerprint is the same on every platform and with any line endings', () => {
  expect(fingerprintWith({})).toBe('1755952f');
  expect(fingerprintWith({ 'src/engine/sim/clock.ts': 'one\r\ntwo\r\n' })).toBe('1755952f');
});

test.each([
  'src/base/a.ts',
  'src/kube/kinds/resources.json',
  'src/protocol/a.ts',
  'src/engine/sim/clock.ts',
  'src/host/worker/a.ts',
])('a change to %s changes the fingerprint', (path) => {
  expect(fingerprintWith({ [path]: 'changed' })).not.toBe(fingerprintWith({}));
});

test.each([
  'src/engine/README.md',
  'src/engine/tsconfig.json',
  'src/engine/sim/clock.test.ts',
  'src/engine/sim/testing/fixture.ts',
  'src/kube/kinds/descriptions.json',
  'src/host/node/serve.ts',
  'src/ui/a.ts',
])('a change to %s does not', (path) => {
  expect(fingerprintWith({ [path]: 'changed' })).toBe(fingerprintWith({}));
});

test('the dev server updates the release when the engine is edited', async () => {
  const root = checkout({ ...SOURCES, 'package.json': '{"version": "1.2.3"}' });
  const server = await createServer({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [releasePlugin(root)],
    server: { middlewareMode: true, ws: false },
  });
  onTestFinished(() => server.close());
  const served = async () => (await server.transformRequest('/src/protocol/release.ts'))?.code;
  expect(await served()).toContain(`"1.2.3+${engineFingerprint(root)}"`);

  const file = join(root, 'src/engine/sim/clock.ts');
  writeFileSync(file, 'edited');
  server.watcher.emit('change', file);
  await expect.poll(served, { timeout: 10_000 }).toContain(`"1.2.3+${engineFingerprint(root)}"`);
});
