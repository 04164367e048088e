import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';

const SECOND_IN_US = 1_000_000;

const run = (page: Page, line: string, seconds: number) =>
  performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, seconds * SECOND_IN_US);

async function openInside(page: Page, world: string, kind: string): Promise<void> {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate((name) => window.__orrery.changeWorld(name), world);
  await waitForWorld(page);
  await run(page, 'kubectl run shop --image=busybox -- sh -c "echo order sold; sleep 3600"', 40);
  await page.evaluate((wanted) => {
    const session = window.__orrery;
    const parts = session.trace.dynamicComponents.presentAt(session.playhead.us);
    session.set({ xray: parts.find((part) => part.kind === wanted)?.id ?? null });
  }, kind);
}

const subject = (page: Page, name: string) => page.locator(`[data-subject~="${name}"]`);

test('Prometheus shows a stopped target as down, and its alert as pending, then firing @full', async ({
  page,
}) => {
  await openInside(page, 'standard+prometheus', 'prometheus');
  const state = subject(page, 'alert').locator('[aria-current="true"]');
  await expect(state).toHaveText('inactive');
  const fault = { kind: 'stop', part: 'kubelet/node-2' } as const;
  await page.evaluate((wanted) => window.__orrery.act({ kind: 'fault', fault: wanted }), fault);
  await run(page, 'kubectl version', 45);
  const target = subject(page, 'scrape').filter({ hasText: 'node-2' });
  await expect(target.getByRole('img', { name: 'down' })).toBeVisible();
  await expect(state).toHaveText('pending');
  await run(page, 'kubectl version', 75);
  await expect(state).toHaveText('firing');
  await expect(subject(page, 'notification').last()).toContainText('1 alert');
  await page.getByRole('combobox', { name: 'Job to follow' }).selectOption('apiserver');
  await expect(state).toHaveText('inactive');
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /^Alertmanager/ })).toContainText('Sent to the receiver');
});

test('a log line is still found after its Pod and its file are gone @full', async ({ page }) => {
  await openInside(page, 'standard+dns+logs', 'logstash');
  const slip = page.locator('[data-slip]');
  await expect(slip).toContainText(/order sold.*kubernetes\.pod\.name: shop/);
  await run(page, 'kubectl delete pod shop --grace-period=1', 70);
  await expect(subject(page, 'file')).toContainText('deleted');
  await expect(subject(page, 'search')).toContainText('found');
  await expect(slip).toContainText('order sold');
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /^Log file/ })).toContainText('deleted with its container');
  await page.getByRole('radio', { name: 'Search' }).click();
  await subject(page, 'query').getByRole('textbox').fill('sold');
  await page.keyboard.press('Enter');
  await expect(subject(page, 'hit-count')).toContainText('1 hit');
});

test('a lesson step in which no time passes still carries the log line to the search @full', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#where-logs-live@1');
  for (const step of ['where-is-its-log', 'it-talks', 'log-file', 'node-agent', 'shipped']) {
    await expect(page.locator('[data-step]')).toHaveAttribute('data-step', step, { timeout: 60_000 });
    await page.waitForFunction(() => !window.__orrery.state.playing && !window.__orrery.state.searching);
    if (step !== 'shipped') await page.keyboard.press('PageDown');
  }
  await expect(page.locator('[data-slip]')).toContainText('kubernetes.pod.name');
  const distinctPlaces = await page.evaluate(async () => {
    const { playhead } = window.__orrery;
    window.__orrery.set({ reducedMotion: false });
    playhead.step(1, 'storyStep');
    const places = new Set<unknown>();
    while (!document.querySelector('[data-subject="search"]')?.textContent.includes('found')) {
      places.add(document.querySelector('[data-slip]')?.getAttribute('style'));
      await new Promise(requestAnimationFrame);
    }
    return places.size;
  });
  expect(distinctPlaces).toBeGreaterThan(14);
});
