import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { findKubectl } from '../../scripts/check/kubectl.ts';
import { waitForWorld } from '../../scripts/browser/moments.ts';
import { podsTable } from './support/pods.ts';
import { expect, test } from './support/test-fixture.ts';
import { goToInstant, playAtMaxSpeed, nowUs } from './support/time.ts';

const ROOT = join(import.meta.dirname, '../..');

test.use({ depth: 2 });

/** kubectl keeps what it has discovered at home. */
const home = mkdtempSync(join(tmpdir(), 'orrery-home-'));
let server: ChildProcess;
let address = '';
let line = '';

/** What a person types: `npm start`. */
test.beforeAll(async () => {
  const words = [
    join(ROOT, 'node_modules/tsx/dist/cli.mjs'),
    join(ROOT, 'scripts/cli/serve.ts'),
    '--port',
    '0',
  ];
  server = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  let said = '';
  for await (const piece of server.stdout ?? []) {
    said += String(piece);
    line = /^export KUBECONFIG=.+$/m.exec(said)?.[0] ?? '';
    if (line !== '') break;
  }
  address = /http:\S+/.exec(said)?.[0] ?? '';
});

test.afterAll(() => {
  server.kill();
  rmSync(home, { recursive: true, force: true });
});

interface Started {
  /** Everything that it printed, when it has ended. */
  readonly end: Promise<string>;
  readonly hasEnded: () => boolean;
}

/** A shell in which the line was pasted. */
function kubectl(words: string): Started {
  const shell = spawn('sh', ['-c', `${line}\n"${findKubectl()}" ${words} 2>&1`], {
    env: { ...process.env, HOME: home },
  });
  let printed = '';
  let hasEnded = false;
  shell.stdout.on('data', (piece: Buffer) => {
    printed += String(piece);
  });
  const end = new Promise<string>((done) => {
    shell.on('close', () => {
      hasEnded = true;
      done(printed);
    });
  });
  return { end, hasEnded: () => hasEnded };
}

const pause = (page: Page) => page.getByRole('button', { name: 'Pause', exact: true }).click();
const waits = (page: Page, command: string) =>
  page.getByText(`${command} in your terminal is waiting. It continues when you resume playback.`);

test('without an open page kubectl is told which one to open', async () => {
  expect(await kubectl('get nodes').end).toBe(
    `Error from server (ServiceUnavailable): no page of Kube Orrery is open. Open ${address} and try again\n`,
  );
});

test('real kubectl talks to the open page, waits while a class watches, and is not confused by going back', async ({
  page,
}) => {
  await page.goto(address);
  await waitForWorld(page);
  await page.getByRole('button', { name: 'Connect your terminal' }).click();
  await expect(page.getByRole('textbox', { name: 'Command for your terminal' })).toHaveValue(line);
  await expect(page.getByText('Connected to this tab.')).toBeVisible();
  await page.keyboard.press('Escape');

  await pause(page);
  const askedUs = await nowUs(page);
  const created = kubectl('create deployment shop --image=nginx:1.27');
  await expect(waits(page, 'kubectl create deployment')).toBeVisible();
  const post = page
    .getByRole('group', { name: 'Messages in flight' })
    .getByRole('button', { name: /^POST .* from kubectl/ });
  await expect(async () => {
    await page.keyboard.press('ArrowRight');
    await expect(post).toBeVisible({ timeout: 500 });
  }).toPass();
  expect(created.hasEnded()).toBe(false);

  await playAtMaxSpeed(page);
  await page.getByRole('button', { name: 'Play', exact: true }).first().click();
  expect(await created.end).toBe('deployment.apps/shop created\n');
  expect(await kubectl('rollout status deployment/shop').end).toContain('successfully rolled out');
  await expect(podsTable(page)).toContainText('Running');

  await pause(page);
  // At that very instant it was asked for: a moment earlier it was not.
  await goToInstant(page, askedUs - 1_000);
  const empty = kubectl('get deployments');
  await expect(waits(page, 'kubectl get')).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).first().click();
  expect(await empty.end).toBe('No resources found in default namespace.\n');
  expect(await kubectl('create deployment shop --image=nginx:1.27').end).toBe(
    'deployment.apps/shop created\n',
  );
});
