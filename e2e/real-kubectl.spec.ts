import type { Page } from '@playwright/test';
import { pauseWorld } from '../scripts/browser/moments.ts';
import { checkPortForward, checkTokens, startPod } from '../tests/integration/real-clients/checks.ts';
import { chooseInPanelMenu } from './support/controls.ts';
import { podsTable } from './support/pods.ts';
import { type KubectlServer, startServer } from '../tests/integration/real-clients/server.ts';
import { expect, test } from './support/test-fixture.ts';
import { goToInstant, playAtMaxSpeed, nowUs } from './support/time.ts';

test.use({ showsPods: true });

let server: KubectlServer;
const kubectl = (words: string) => server.kubectl(words);

test.beforeAll(async () => {
  server = await startServer('scripts/cli/serve.ts');
});
test.afterAll(() => server.stop());

const pause = (page: Page) => page.getByRole('button', { name: 'Pause', exact: true }).click();
const waits = (page: Page, command: string) =>
  page.getByText(`${command} in your terminal is waiting. It continues when you resume playback.`);
const play = (page: Page) => page.getByRole('button', { name: 'Play', exact: true }).first().click();

test('the real kubectl works with the open page', async ({ page }) => {
  await test.step('without an open page, kubectl is told which one to open', async () => {
    expect(await kubectl('get nodes').end).toBe(
      `Error from server (ServiceUnavailable): no page of Kube Orrery is open. Open ${server.address} and try again\n`,
    );
  });

  await page.goto(server.address);
  await pauseWorld(page);
  await chooseInPanelMenu(page, 'Connect your terminal');
  await expect(page.getByRole('textbox', { name: 'Command for your terminal' })).toHaveValue(server.line);
  await expect(page.getByText('Connected to this tab.')).toBeVisible();
  await page.keyboard.press('Escape');
  const askedUs = await nowUs(page);

  await test.step('a command waits while the page is paused', async () => {
    const created = kubectl('create deployment shop --image=nginx:1.27');
    await expect(waits(page, 'kubectl create deployment')).toBeVisible();
    const post = page
      .getByRole('complementary', { name: 'Evidence' })
      .getByText(/^POST /)
      .first();
    await expect(async () => {
      await page.keyboard.press('ArrowRight');
      await expect(post).toBeVisible({ timeout: 500 });
    }).toPass();
    expect(created.hasEnded()).toBe(false);

    await playAtMaxSpeed(page);
    await play(page);
    expect(await created.end).toBe('deployment.apps/shop created\n');
    expect(await kubectl('rollout status deployment/shop').end).toContain('successfully rolled out');
    await expect(podsTable(page)).toContainText('Running');
  });

  await test.step('after a rewind, kubectl sees the earlier cluster', async () => {
    await pause(page);
    await goToInstant(page, askedUs - 1_000);
    const empty = kubectl('get deployments');
    await expect(waits(page, 'kubectl get')).toBeVisible();
    await play(page);
    expect(await empty.end).toBe('No resources found in default namespace.\n');
    expect(await kubectl('create deployment shop --image=nginx:1.27').end).toBe(
      'deployment.apps/shop created\n',
    );
  });

  await test.step('tokens and port-forward work', async () => {
    await startPod(server);
    await page.evaluate(() => window.__orrery.playhead.setSpeed(1));
    await checkTokens(server);
    await checkPortForward(server, 'WebSocket');
  });
});
