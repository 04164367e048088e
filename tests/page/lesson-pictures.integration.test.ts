/** What the scene says in lessons about networking. */
import { expect, test } from 'vitest';
import { subjectSelector } from '../../src/ui/kit/subject.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { builtInLesson, stepLessonTo } from './support/lessons.ts';
import { performAndAdvance } from './support/time.ts';

const PROJECTOR = { width: 1280, height: 720, media: ['prefers-reduced-motion: reduce'] };

const requestCounts = (page: TestPage): readonly number[] =>
  page
    .locator('#map text')
    .filter({ hasText: /^\d+ requests?$/ })
    .elements()
    .map(({ textContent }) => Number.parseInt(textContent, 10));

test('the Service types lesson adds one address after another, and counts the requests that survive a node', async () => {
  const page = await openPage('/#service-types@1', PROJECTOR);
  const form = page.getByRole('region', { name: 'Paths to a Service' });
  await stepLessonTo(page, 'cluster-ip');
  await expect(form.getByText(/^10\.96\./)).toHaveCount(3);
  await stepLessonTo(page, 'any-node');
  await expect(form.getByText(':30080', { exact: true })).toHaveCount(3);
  await stepLessonTo(page, 'still-reachable');
  await expect(form.getByRole('button', { name: 'node-1, no power' })).toBeVisible();
  await expect(form.locator('[data-subject="clients"]')).toHaveText(/^Clients5\dsucceeded$/);
});

test('the Gateway API lesson attaches a route, and counts the requests that each version served', async () => {
  const page = await openPage('/#gateway-api@1', PROJECTOR);
  const lesson = builtInLesson('gateway-api');
  const map = page.locator('#map');
  const shown = new Map<string, { readonly text: string; readonly requests: readonly number[] }>();
  for (const { text: step } of lesson.steps) {
    await stepLessonTo(page, step);
    await expect(map).not.toContainText('Ingress controller');
    shown.set(step, { text: await map.text(), requests: requestCounts(page) });
  }
  expect(shown.get('not-accepted')?.text).toContain('NotAllowedByListeners');
  expect(shown.get('header-match')?.text).toContain('X-Beta: true');
  const [stable = 0, canary = 0] = shown.get('split')?.requests ?? [];
  expect(stable + canary).toBe(100);
  expect(canary).toBeGreaterThan(0);
  expect(canary).toBeLessThan(30);
  expect(shown.get('most-specific')?.requests.map((count) => count > 0)).toEqual([false, true]);
});

test('the scene leaves kube-proxy out until it stops, and then marks it on its node', async () => {
  const page = await openPage();
  const line = 'kubectl run web --image=nginx:1.27';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
  const node = page.getByRole('region', { name: /^node-1,/ });
  await expect(node).toBeVisible();
  await expect(page.locator(subjectSelector('kube-proxy/node-1'))).toHaveCount(0);
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'stop', part: 'kube-proxy/node-1' } },
    1_000_000,
  );
  await expect(node).toContainText('kube-proxy stopped');
});
