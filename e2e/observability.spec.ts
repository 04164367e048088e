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
  const picture = page.locator('[data-subject^="alert:"]');
  await expect(picture).toContainText('inactive');
  const fault = { kind: 'stop', part: 'kubelet/node-2' } as const;
  await page.evaluate((wanted) => window.__orrery.act({ kind: 'fault', fault: wanted }), fault);
  await run(page, 'kubectl version', 45);
  await expect(picture).toContainText(/node-2.*pending/);
  await run(page, 'kubectl version', 75);
  await expect(picture).toContainText('firing');
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /^Alertmanager/ })).toContainText('Sent to the receiver');
});

test('a log line is still found after its Pod and its file are gone @full', async ({ page }) => {
  await openInside(page, 'standard+dns+logs', 'logstash');
  const picture = page.locator('[data-subject^="log:"]');
  await expect(picture).toContainText(/order sold.*kubernetes\.pod\.name/);
  await run(page, 'kubectl delete pod shop --grace-period=1', 70);
  await expect(picture).toContainText(/deleted.*found/);
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /^Log file/ })).toContainText('deleted with its container');
  await page.getByRole('radio', { name: 'Search' }).click();
  await subject(page, 'query').getByRole('textbox').fill('sold');
  await page.keyboard.press('Enter');
  await expect(subject(page, 'hit-count')).toContainText('1 hit');
});
