import type { Page } from '@playwright/test';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { expectActionCount, advanceBy, nowUs } from './support/time.ts';

const pod = (cpu: string): string => `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: c
    image: nginx:1.27
    resources:
      requests:
        cpu: "${cpu}"
`;

/** Has a Pod scheduled and opens the table of its decision at the first step. */
async function lookInside(page: Page, cpu: string): Promise<void> {
  await page.evaluate(
    (file) => window.__orrery.kubectl('kubectl apply -f web.yaml', 't1', { 'web.yaml': file }),
    pod(cpu),
  );
  await expectActionCount(page, 1);
  await advanceBy(page, 1_000_000);
  await page.evaluate(() => window.__orrery.set({ inside: 'pods/default/web' }));
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByRole('region', { name: 'Which node for Pod web?' }).waitFor();
  await page.evaluate(() => {
    const session = window.__orrery;
    session.playhead.seek(
      session.storySteps.find(({ what }) => what.code === 'decision.ask.what')?.standUs ?? 0,
    );
  });
}

/** The step that is told at the playhead. */
const told = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const { storySteps, playhead } = window.__orrery;
    return storySteps.find((storyStep) => storyStep.standUs === playhead.us)?.what.code ?? '';
  });

/** Presses a key until a step is told; answers every step on the way. */
async function walk(page: Page, key: string, until: string): Promise<readonly string[]> {
  const steps = [await told(page)];
  while (steps.at(-1) !== until && steps.length < 60) {
    const fromUs = await nowUs(page);
    await page.keyboard.press(key);
    // A step that is not computed yet comes a moment later.
    await expect.poll(() => nowUs(page)).not.toBe(fromUs);
    steps.push(await told(page));
  }
  expect(steps.at(-1)).toBe(until);
  return steps;
}

test('a decision is guessed, walked to the binding and back, and made again with a node full', async ({
  stage: page,
}) => {
  await lookInside(page, '2');
  const inside = page.getByRole('region', { name: 'Which node for Pod web?' });
  const row = (node: string) => inside.getByRole('row', { name: new RegExp(`^${node}`) });
  await inside.getByRole('button', { name: 'I guess node-2' }).click();
  await expect(row('node-2')).toContainText('your guess');
  await expectAccessible(page, 'a decision from inside');

  const forth = await walk(page, 'PageDown', 'decision.bound.what');
  expect(forth.length).toBeGreaterThan(25);
  await expect(inside.getByRole('row', { name: /chosen/ })).toHaveCount(1);
  await expect(inside.getByRole('status')).toContainText(/Your guess was right|picked at random/);
  const back = await walk(page, 'PageUp', 'decision.ask.what');
  expect(back).toEqual([...forth].reverse());
  await expect(inside.getByText('chosen')).toHaveCount(0);

  await inside.getByRole('button', { name: 'The command and its API calls' }).click();
  await expect(page.getByRole('dialog', { name: 'The command and its API calls' })).toContainText(
    /What if node-1 were full\?\$ kubectl apply -f fill-node-1\.yaml.*kubectl taint nodes node-3/s,
  );
  await page.keyboard.press('Escape');
  await inside.getByRole('button', { name: 'What if node-1 were full?' }).click();
  await expect(inside.getByRole('button', { name: 'node-1 is full' })).toHaveAttribute(
    'aria-current',
    'true',
  );
  // The branch has its name before the decision is made again on it: a key until then would be lost.
  await expect.poll(() => told(page)).toBe('decision.ask.what');
  await walk(page, 'PageDown', 'decision.out.NodeResourcesFit.cpu');
  await expect(row('node-1')).toContainText('0 free, needs 2');
  await inside.getByRole('button', { name: 'First decision' }).click();
  await expect(row('node-1')).toContainText('3.9 free, needs 2');
});

test('a Pod that fits nowhere has no scores, but the sentence of its Event and what it waits for', {
  tag: '@full',
}, async ({ stage: page }) => {
  await lookInside(page, '5');
  const steps = await walk(page, 'PageDown', 'decision.waits.what');
  expect(steps.filter((step) => step.startsWith('decision.score'))).toEqual([]);
  const inside = page.getByRole('region', { name: 'Which node for Pod web?' });
  await expect(inside).toContainText('FailedScheduling 0/3 nodes are available: 3 Insufficient cpu.');
  await expect(inside).toContainText('Waits for: Pod deleted, node added or changed.');
});
