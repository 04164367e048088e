import type { Page } from '@playwright/test';
import type { Action } from '../src/protocol/action.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, nowUs } from './support/time.ts';

const map = (page: Page) => page.getByRole('main');
/** The one thing on the map that the caption speaks of. */
const spokenOf = (page: Page) => map(page).locator('[aria-current="step"]');

const TOO_LARGE = `apiVersion: v1
kind: Pod
metadata:
  name: giant
spec:
  containers:
  - name: web
    image: nginx:1.27
    resources:
      requests:
        cpu: "64"
`;

/** Does something, and shows the cluster some virtual seconds later. */
async function actAndWait(page: Page, action: Action, seconds: number): Promise<void> {
  const atUs = await nowUs(page);
  await page.evaluate((what) => window.__orrery.act(what), action);
  // Until the engine has taken the act, the page still holds the future without it.
  await page.waitForFunction(
    (us) =>
      window.__orrery.trace.notes.some(
        ({ code, atUs: notedAtUs }) => notedAtUs >= us && (code === 'root.action' || code === 'root.fault'),
      ),
    atUs,
  );
  await advanceBy(page, seconds * 1e6);
}

test('a Pod that fits nowhere stands near the scheduler at every depth, with the reason', {
  tag: '@full',
}, async ({ stage: page }) => {
  const files = { 'giant.yaml': TOO_LARGE };
  await actAndWait(page, { kind: 'kubectl', session: 't1', line: 'kubectl apply -f giant.yaml', files }, 3);
  const waiting = map(page).getByRole('button', { name: 'Pod giant, Pending: no node has 64 CPUs free' });
  for (const depth of [2, 3, 1] as const) {
    await page.evaluate((wanted) => window.__orrery.set({ depth: wanted }), depth);
    await expect(waiting).toBeVisible();
  }
  await waiting.click();
  await expect(waiting).toHaveAttribute('aria-pressed', 'true');
  await expect
    .poll(() => page.evaluate(() => window.__orrery.state.selection?.id))
    .toBe('pods/default/giant');
});

test('etcd is one card until a member differs; then each can be chosen and broken alone', {
  tag: '@full',
}, async ({ stage: page }) => {
  await page.evaluate(() => window.__orrery.set({ depth: 1 }));
  const one = map(page).getByRole('button', { name: /^etcd$/ });
  const members = map(page).getByRole('button', { name: /^etcd-\d, / });
  await expect(one).toBeVisible();
  await expect(members).toHaveCount(0);

  await actAndWait(page, { kind: 'fault', fault: { kind: 'crash', part: 'etcd-1' } }, 5);
  await expect(map(page).getByRole('button', { name: 'etcd, 2 of 3 up' })).toBeVisible();
  await expect(members).toHaveCount(3);
  await expect(map(page).getByRole('button', { name: /^etcd-1, crashed/ })).toBeVisible();
  await members.last().click();
  await expect.poll(() => page.evaluate(() => window.__orrery.state.selection?.id)).toBe('etcd-3');

  await actAndWait(page, { kind: 'fault', fault: { kind: 'crash', part: 'etcd-3' } }, 5);
  await expect(map(page).getByRole('button', { name: 'etcd, 1 of 3 up: writes are blocked' })).toBeVisible();

  await actAndWait(page, { kind: 'heal-all' }, 15);
  await expect(one).toBeVisible();
  await expect(members).toHaveCount(0);
});

test('what the caption speaks of is the one lit thing, and the map keeps its places from the first visit to the end', async ({
  stage: page,
}) => {
  await page.evaluate(() => window.__orrery.set({ depth: 1 }));
  const place = () =>
    map(page)
      .locator('[data-id="kube-apiserver"] rect')
      .first()
      .evaluate((one) => [one.getAttribute('x'), one.getAttribute('y')]);
  await expect(spokenOf(page)).toHaveCount(0);
  const first = await place();
  await page.evaluate(async () => {
    const session = window.__orrery;
    await session.runFirstPod();
    session.playhead.pause();
    while (session.storySteps.at(-1)?.ending !== 'done')
      await session.waitForFrontier(session.trace.frontierUs + 5e6);
  });
  const storySteps = await page.evaluate(() => window.__orrery.storySteps.map(({ standUs }) => standUs));
  expect(storySteps.length).toBeGreaterThan(5);
  for (const standUs of storySteps) {
    await page.evaluate((us) => window.__orrery.playhead.seek(us), standUs);
    await expect(spokenOf(page)).toHaveCount(1);
    expect(await place()).toEqual(first);
  }
  await expect(spokenOf(page)).toHaveAccessibleName('Pod web, Running');
});
