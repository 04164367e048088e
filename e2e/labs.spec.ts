import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { currentLab, openRun, waitForLab } from '../scripts/browser/labs.ts';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { splitLabFile } from '../src/labs/format/lab-file.ts';
import { OWN_LAB } from '../src/ui/labs/assignments/testing/samples.ts';
import { expectAccessible } from './support/axe.ts';
import { startServer } from '../tests/integration/real-clients/server.ts';
import { openSection } from './support/controls.ts';
import { typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function solutionOf(page: Page): Promise<string> {
  const [step] = (await currentLab(page)).problems[0]?.solutions[0] ?? [];
  return step?.kind === 'run' ? step.line.trim() : '';
}

const endExam = (page: Page) =>
  page.evaluate(() => window.__orreryLabs?.setState({ deadlineInMs: Date.now() }));

async function expectLockedInSecondTab(page: Page): Promise<void> {
  const second = await page.context().newPage();
  await second.goto(page.url());
  await expect(second.getByRole('alert')).toContainText('This lab is open in another tab');
  await expectAccessible(second, 'a lab that is open in another tab');
  await second.close();
}

test('a student solves a lab with real kubectl, on accessible pages', async ({ page }) => {
  const server = await startServer('scripts/cli/serve.ts');
  try {
    await test.step('a hint opens in view, beside the task', async () => {
      await page.setViewportSize({ width: 1280, height: 720 });
      await page.goto(`${server.address}?lab=service-unreachable&seed=1`);
      await waitForLab(page);
      await expectAccessible(page, 'a practice lab');
      await button(page, 'Show −5 points: Where to look').click();
      await expect(page.getByText('Follow the request')).toBeInViewport();
      await expect(page.getByText('Keep two replicas')).toBeInViewport({ ratio: 1 });
    });

    await test.step('real kubectl solves the lab', async () => {
      await button(page, 'Use your own kubectl').click();
      await expect(page.getByText('Connected to this tab.')).toBeVisible();
      await page.keyboard.press('Escape');
      expect(await server.sh(await solutionOf(page)).end).toContain('patched');
      await expect(page.locator('[data-check="request"]')).toHaveAttribute('data-state', 'passing');
      await button(page, 'Submit task').click();
      await expect(page.locator('[data-verdict]')).toHaveText('Passed95 of 100 points');
      await expect(page.getByRole('region', { name: 'Debrief' })).toContainText('Fixed it');
      await expectAccessible(page, 'a solved lab with its debrief');
    });
  } finally {
    await page.goto('about:blank');
    server.stop();
  }
});

// CI checks the same with the mock exam below.
test('an exam of custom labs is locked against a second tab, and ends with its results', {
  tag: '@full',
}, async ({ page }) => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [1, 2].map((seed) => ({ id: source.id, seed, source }));
  await openRun(page, { title: 'Quiz', mode: 'exam', limitInSeconds: 1_800, labs });
  await expectAccessible(page, 'an exam');
  await expectLockedInSecondTab(page);
  await endExam(page);
  await expect(page.getByText('0 of 200 points')).toBeVisible();
  await expectAccessible(page, 'the results');
});

// The test stays in one document, because every load of Labs also boots the hidden Playground.
test('a teacher makes a lab, assigns a mock exam and grades it, on accessible pages', async ({ page }) => {
  await test.step('the lab maker', async () => {
    await page.goto('/?mode=playground&exam=ckad-42');
    await waitForWorld(page);
    for (const line of [
      'kubectl create deployment web --image=nginx:lates',
      'kubectl set image deployment/web nginx=nginx:1.27',
    ])
      await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 15_000_000);
    await page.evaluate(() => window.__orrery.set({ overlay: 'lab-maker' }));
    await page.getByRole('textbox', { name: 'Title' }).fill('No Pods');
    await page.getByRole('textbox', { name: /^Task/ }).fill('Make `web` ready.');
    await button(page, 'Test lab').click();
    await expect(page.getByText('The lab works')).toBeVisible();
    await expectAccessible(page, 'the lab maker');
  });

  await test.step('the exam coverage and the lab index', async () => {
    await page.evaluate(() => window.__orrery.set({ overlay: null }));
    await openSection(page, 'Labs');
    await page.getByRole('radio', { name: 'Exam coverage' }).click();
    await expect(page.getByText('Exam number 42')).toBeVisible();
    await expectAccessible(page, 'the exam coverage');
    await page.getByRole('radio', { name: 'All labs' }).click();
    await page.getByRole('searchbox', { name: 'Search labs' }).fill('refuses connections');
    await page.locator('[data-lab="service-unreachable"]').click();
    await expectAccessible(page, 'the lab index');
  });

  const link = await test.step('the assignment form', async () => {
    await button(page, 'Create assignment').click();
    await page.getByRole('textbox', { name: 'Title' }).fill('Rehearsal');
    const field = page.getByRole('textbox', { name: 'Link to the assignment' });
    await page
      .locator('main input[type="file"]')
      .setInputFiles({ name: 'answer.lab', mimeType: 'text/plain', buffer: Buffer.from(OWN_LAB) });
    await expect(field).toHaveValue(/#assignment=/);
    await expectAccessible(page, 'the assignment form');
    await page.getByRole('radio', { name: 'CKA mock exam' }).click();
    await page.getByRole('textbox', { name: 'Exam number' }).fill('36393');
    await expect(page.getByText('Allow traffic from one namespace')).toBeVisible();
    await expect(field).toHaveValue(/#assignment=/);
    return field.inputValue();
  });

  const handIn = await test.step('a student’s failed task is in view on the results page', async () => {
    await page.evaluate((hash) => location.assign(hash), new URL(link).hash);
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
    await expectAccessible(page, 'the start of an assignment');
    await button(page, 'Start').click();
    await waitForLab(page);
    await typeLine(page, 'kubectl create configmap attempt');
    await page.getByText('configmap/attempt created').first().waitFor({ state: 'attached' });
    await button(page, 'Flag').click();
    await expectAccessible(page, 'a mock exam');
    await expectLockedInSecondTab(page);
    await endExam(page);
    await page.getByRole('region', { name: 'Result by domain' }).waitFor();
    const first = page.getByRole('row').nth(1);
    await expect(first).toContainText('Failed: ');
    await expect(first).toBeInViewport();
    await expectAccessible(page, 'the results of a mock exam');
    const download = page.waitForEvent('download');
    await button(page, 'Save as file').click();
    return readFileSync(await (await download).path(), 'utf8');
  });

  await test.step('the table of hand-ins, with a copy and a damaged file', async () => {
    await button(page, 'All labs').first().click();
    await button(page, 'Grade hand-ins').click();
    const texts = { ada: handIn, copy: handIn.replace('"Ada"', '"Bob"'), cut: handIn.slice(0, 300) };
    await page.locator('main input[type="file"]').setInputFiles(
      Object.entries(texts).map(([name, text]) => ({
        name: `${name}.json`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await expect(page.getByText('Grading finished')).toBeAttached();
    await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('Not passed');
    await expectAccessible(page, 'the table of hand-ins');
    const field = page.getByRole('textbox', { name: 'Paste links' });
    await field.fill(link);
    await field.press('Enter');
    await expect(field).toHaveValue('');
    await expect(page.getByText('Also add your assignment')).toBeHidden();
  });
});

test.describe('on a tablet', () => {
  test.use({ viewport: { width: 768, height: 1024 }, hasTouch: true, isMobile: true });

  test('the Evidence panel opens in view, and the branch menu leaves Back uncovered', async ({ page }) => {
    await page.goto('/?lab=service-unreachable&seed=1');
    await waitForLab(page);
    await button(page, 'kube-scheduler').tap();
    const close = page.locator('[data-evidence-panel]').getByRole('button', { name: 'Close' });
    await expect(close).toBeInViewport({ ratio: 1 });
    await close.tap();

    await page.setViewportSize({ width: 1024, height: 768 });
    await typeLine(page, 'kubectl get pods');
    await expect(button(page, 'Replay: kubectl get pods')).toBeVisible();
    await button(page, 'Pause').tap();
    await page.evaluate(() => window.__orreryLabs?.getState().session?.playhead.home());
    await typeLine(page, 'kubectl get nodes');
    await expect(button(page, /^Branch: /)).toBeVisible();
    const speed = await button(page, /^Speed: /).evaluate((element) => element.getBoundingClientRect().right);
    expect((await button(page, 'Back').boundingBox())?.x).toBeGreaterThanOrEqual(speed);
  });
});
