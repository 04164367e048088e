import { execFile, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { waitForWorld } from '../../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

const ROOT = join(import.meta.dirname, '../..');
const SCENARIO = join(ROOT, 'src/engine/world/scenarios/first-pod.yaml');
const run = promisify(execFile);

/** Outside the checkout, so that nothing of it can be found by walking up. */
const place = mkdtempSync(join(tmpdir(), 'orrery-installed-'));
test.afterAll(() => rmSync(place, { recursive: true, force: true }));

async function tarball(): Promise<string> {
  await run('npm', ['pack', '--pack-destination', place], { cwd: ROOT });
  return join(place, readdirSync(place).find((name) => name.endsWith('.tgz')) ?? '');
}

/** A repository of the checkout as it is now, committed or not; the checkout's own is not touched. */
async function repository(): Promise<string> {
  const folder = join(place, 'repository');
  const git = (...words: readonly string[]) =>
    run('git', [
      '--git-dir',
      folder,
      '--work-tree',
      ROOT,
      '-c',
      'user.name=t',
      '-c',
      'user.email=t@localhost',
      ...words,
    ]);
  await run('git', ['init', '--quiet', '--bare', folder]);
  await git('add', '--all');
  await git('commit', '--quiet', '--no-verify', '-m', 'as it is');
  return `git+file://${folder}`;
}

/** Installs it into an empty folder and answers the path of the command. What npm has in its cache is not fetched again. */
async function install(name: string, source: string): Promise<string> {
  const folder = join(place, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{"private": true}\n');
  await run('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', source], { cwd: folder });
  expect(readdirSync(join(folder, 'node_modules')).filter((entry) => !entry.startsWith('.'))).toEqual([
    'kube-orrery',
  ]);
  return join(folder, 'node_modules/.bin/kube-orrery');
}

function hashOf(command: string, ...words: readonly string[]): string {
  const printed = execFileSync(command, [...words, SCENARIO, '--seed', '42'], {
    cwd: place,
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  return printed.trimEnd().split('\n').at(-1) ?? '';
}

for (const [name, source] of [
  ['a packed package', tarball],
  ['a git address', repository],
] as const) {
  test(`installed from ${name} it serves the page and runs scenarios`, async ({ page }) => {
    test.setTimeout(240_000);
    const command = await install(name.replaceAll(' ', '-'), await source());
    const here = hashOf(
      process.execPath,
      join(ROOT, 'node_modules/tsx/dist/cli.mjs'),
      join(ROOT, 'src/host/node/sim.ts'),
    );
    expect(here).toMatch(/^hash [0-9a-f]{16}$/);
    expect(hashOf(command, 'sim')).toBe(here);

    const server = spawn(command, ['--port', '0'], { cwd: place, stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      const [said] = (await server.stdout.take(1).toArray()) as Buffer[];
      await page.goto(/http:\S+/.exec(String(said))?.[0] ?? '');
      await waitForWorld(page);
      await expect(page.getByRole('button', { name: 'Run your first Pod' }).first()).toBeVisible();
    } finally {
      server.kill();
    }
  });
}
