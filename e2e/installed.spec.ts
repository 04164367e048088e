/** Installs the package in each documented way, always into a temporary folder, and uses its command. */
import { execFile, spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import manifest from '../package.json' with { type: 'json' };
import { NOTICES_FILE } from '../scripts/build/license-notices.ts';
import { NODE_FLAGS } from '../scripts/check/node-flags.ts';
import { playFirstPageIntoPlayground } from './support/first-page.ts';
import { expectCurrentRelease, shareLink } from './support/share.ts';
import { expect, test } from './support/test-fixture.ts';

const ROOT = join(import.meta.dirname, '..');
const SIM_ARGS = [join(ROOT, 'src/engine/world/scenarios/first-pod.yaml'), '--seed', '42'];

// One worker runs these tests in order, so that they share the tarball and only one of them writes to bin/.
test.describe.configure({ mode: 'default', timeout: 900_000 });
test.use({ hasFirstPage: true });

/** Outside the checkout, so that Node cannot find the checkout's packages in a parent folder. */
let temp = '';
test.beforeAll(() => {
  temp = mkdtempSync(join(tmpdir(), 'orrery-installed-'));
});
test.afterAll(() => rmSync(temp, { recursive: true, force: true }));

async function run(program: string, args: readonly string[], cwd = temp): Promise<string> {
  const { stdout } = await promisify(execFile)(program, args, { cwd, maxBuffer: 1e8 });
  return stdout.trimEnd();
}

function once<T>(compute: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => (result ??= compute());
}

const tarball = once(async () => {
  const output = await run('npm', ['pack', '--json', '--pack-destination', temp], ROOT);
  const [{ filename }] = JSON.parse(output) as [{ filename: string }];
  return join(temp, filename);
});

/** A new repository with the working tree as it is, including uncommitted changes. */
const gitUrl = once(async () => {
  const folder = join(temp, 'repository');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
  const git = (...args: string[]) =>
    run('git', ['--git-dir', folder, '--work-tree', ROOT, ...author, ...args]);
  await run('git', ['init', '--quiet', '--bare', folder]);
  await git('add', '--all');
  await git('commit', '--quiet', '--no-verify', '--no-gpg-sign', '-m', 'snapshot');
  return `git+${pathToFileURL(folder).href}`;
});

const lastLine = (text: string) => text.split('\n').at(-1);
const expectedHash = once(async () =>
  lastLine(await run(process.execPath, [...NODE_FLAGS, 'src/host/node/sim.ts', ...SIM_ARGS], ROOT)),
);

async function install(source: string, scope: 'local' | 'global') {
  const folder = mkdtempSync(join(temp, `${scope}-`));
  // npm 12 needs --allow-git, and older versions accept it.
  const args = ['install', '--prefer-offline', '--no-audit', '--no-fund', '--allow-git=all', source];
  if (scope === 'global') {
    await run('npm', [...args, '--global', '--prefix', folder]);
    return { modules: join(folder, 'lib/node_modules'), command: join(folder, 'bin/kube-orrery') };
  }
  writeFileSync(join(folder, 'package.json'), '{"private": true}\n');
  await run('npm', args, folder);
  return { modules: join(folder, 'node_modules'), command: join(folder, 'node_modules/.bin/kube-orrery') };
}

async function checkInstall(page: Page, source: string, scope: 'local' | 'global'): Promise<void> {
  const { modules, command } = await install(source, scope);
  expect(readdirSync(modules).filter((entry) => !entry.startsWith('.'))).toEqual(['kube-orrery']);
  const notices = (folder: string) =>
    readFileSync(join(modules, 'kube-orrery', folder, NOTICES_FILE), 'utf8');
  expect(notices('bin/cli')).toMatch(/^ws \d/m);
  // One package each from the page, the worker and the fonts.
  for (const bundled of ['react', 're2js', '@fontsource-variable/inter'])
    expect(notices('dist')).toMatch(new RegExp(`^${bundled} \\d`, 'm'));

  expect(await run(command, ['--version'])).toBe(manifest.version);
  const hash = lastLine(await run(command, ['sim', ...SIM_ARGS]));
  expect(hash).toMatch(/^hash [0-9a-f]{16}$/);
  expect(hash).toBe(await expectedHash());

  const figure = join(modules, 'web.svg');
  const markdown = await run(command, ['figure', 'kubectl run web --image=nginx', '-o', figure]);
  expect(markdown).toContain('#run=kubectl+run+web+--image=nginx');
  expect(readFileSync(figure, 'utf8')).toContain('Pod web is Running and Ready.');

  const server = spawn(command, ['--port', '0'], { cwd: temp, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const [output] = (await server.stdout.take(1).toArray()) as Buffer[];
    await page.goto(/http:\S+/.exec(String(output))?.[0] ?? '');
    await playFirstPageIntoPlayground(page);
    // An install from Git does not build the manual.
    await expect(page.getByRole('link', { name: 'Manual' })).toHaveCount(source.startsWith('git+') ? 0 : 1);
    await expectCurrentRelease(await shareLink(page));
    // An open page would log an error when its server stops.
    await page.goto('about:blank');
  } finally {
    server.kill();
  }
}

test('a local install from a tarball runs the first Pod on its page and as a scenario', async ({ page }) => {
  await checkInstall(page, await tarball(), 'local');
});

// An install from Git downloads the build tools and builds the page.
test('a global install and installs from a Git URL do the same', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await test.step('global, from a tarball', async () => checkInstall(page, await tarball(), 'global'));
  await test.step('local, from a Git URL', async () => checkInstall(page, await gitUrl(), 'local'));
  await test.step('global, from a Git URL', async () => checkInstall(page, await gitUrl(), 'global'));
});
