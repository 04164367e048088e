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
  await expect(subject(page, 'scrape')).toContainText(/node-2\s*down/);
  await expect(state).toHaveText('pending');
  await run(page, 'kubectl version', 75);
  await expect(state).toHaveText('firing');
  await expect(subject(page, 'notification')).toContainText('Sent to the receiver');
});

test('a log line is still found after its Pod and its file are gone @full', async ({ page }) => {
  await openInside(page, 'standard+dns+logs', 'logstash');
  await expect(subject(page, 'file')).toContainText('stdout F order sold');
  await run(page, 'kubectl delete pod shop --grace-period=1', 70);
  await expect(subject(page, 'file')).toContainText('deleted with its container');
  await expect(subject(page, 'search')).toContainText('order sold');
  await page.getByRole('radio', { name: 'Search' }).click();
  await subject(page, 'query').getByRole('textbox').fill('sold');
  await page.keyboard.press('Enter');
  await expect(subject(page, 'hit-count')).toContainText('1 hit');
});
