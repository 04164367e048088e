import type { Page } from '@playwright/test';
import { currentLab, openLab, openRun, solveLab, waitForLab } from '../scripts/browser/labs.ts';
import { waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { startServer } from './support/real-kubectl.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const LAB = 'service-unreachable';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const check = (page: Page, id: string) => page.locator(`[data-check="${id}"]`);

async function solutionOf(page: Page): Promise<string> {
  const [step] = (await currentLab(page)).problems[0]?.solutions[0] ?? [];
  return step?.kind === 'run' ? step.line.trim() : '';
}

/** Tries to go back as far as possible. Returns how far the playhead is from the lab's start. */
const rewind = (page: Page) =>
  page.evaluate(() => {
    const state = window.__orreryLabs?.getState();
    state?.session?.playhead.home();
    return (state?.session?.playhead.us ?? 0) - (state?.tasks[state.current]?.lab.startUs ?? Infinity);
  });

test('a lab is solved in the terminal and survives a reload', { tag: '@quick' }, async ({ page }) => {
  await openLab(page, LAB);
  await expect(check(page, 'request')).toContainText('Not passing yet: curl: (7)');
  await expect(check(page, 'survives')).toContainText('Tested on Submit');
  await expectAccessible(page, 'a practice lab');
  await expectTranslated(page, 'a practice lab');
  expect(await rewind(page)).toBe(0);
  await typeLine(page, 'undo');
  await typeLine(page, 'reset');
  await expect(page.getByText('That is not available in a lab.')).toBeVisible();

  await button(page, 'Submit task').click();
  await expect(page.getByText('Not solved yet: 2 of 5 checks failed.')).toBeVisible();
  await expect(check(page, 'request')).toContainText(/Ran kubectl.*Shown when the task ends.*curl: \(7\)/);
  await typeLine(page, await solutionOf(page));
  await expect(page.getByText('1 more check passed')).toBeVisible();
  await page.reload();
  await expect(terminalOf(page)).toContainText('patched');
  await button(page, 'Submit task').click();
  await expect(page.locator('[data-verdict]')).toHaveText('Passed100 of 100 points');
  await expectAccessible(page, 'a solved lab');
  await expect.poll(() => rewind(page)).toBeLessThan(0);
});

test('an exam hides the scene, keeps its clock over a reload, and is submitted at zero', async ({ page }) => {
  const labs = [1, 2, 3].map((seed) => ({ id: LAB, seed }));
  await openRun(page, { title: 'Quiz', mode: 'exam', limitInSeconds: 1_800, labs });
  await expect(page.getByText('Exam mode:')).toBeVisible();
  await expect(page.getByRole('radio', { name: 'Objects' })).toHaveCount(0);
  await solveLab(page);
  await expect(page.getByRole('button', { name: /^Replay/ })).toHaveCount(0);
  expect(await rewind(page)).toBeGreaterThan(0);
  await expectAccessible(page, 'an exam');
  await button(page, 'Skip').click();
  await waitForLab(page);

  await page.clock.setFixedTime(Date.now() + 600_000);
  await page.reload();
  await expect(page.getByRole('timer')).toHaveText(/^1\d:/);
  await expect(page.getByRole('button', { name: /^Task 2/ })).toHaveAttribute('aria-current', 'step');
  await page.clock.setFixedTime(Date.now() + 1_800_000);
  await expect(page.getByText('100 of 300 points')).toBeVisible();
  await expectAccessible(page, 'the results');
});

test('a lab file opens from a drop, and the Playground keeps its work', { tag: '@full' }, async ({
  page,
}) => {
  const drop = (text: string) =>
    page.evaluate((content) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], 'my.lab'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, text);
  const file = (field: string) =>
    `checks:\n  made: { ${field}: { object: namespaces/demo } }\nsolutions: [kubectl create ns demo]\n--- en\n# Add a namespace\n## task\nCreate it.\n## check.made\nIt exists\n`;
  await page.goto('/?lab=nope');
  await expect(page.getByRole('dialog')).toContainText('There is no lab with the ID nope.');
  await button(page, 'OK').click();
  await page.getByRole('radio', { name: 'Playground' }).click();
  await waitForWorld(page);
  await typeLine(page, 'kubectl create namespace mine');
  await expect(terminalOf(page)).toContainText('namespace/mine created');

  await drop(file('expct'));
  await expect(page.getByRole('dialog')).toContainText('my.lab:2');
  await button(page, 'OK').click();
  await drop(file('expect'));
  await waitForLab(page);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Add a namespace' })).toBeVisible();
  await page.getByRole('radio', { name: 'Playground' }).click();
  await expect(terminalOf(page)).toContainText('namespace/mine created');
  await expect(page).toHaveURL(/\/\?mode=playground$/);
});

test('a lab is solved with real kubectl', async ({ page }) => {
  const server = await startServer('scripts/cli/serve.ts');
  try {
    await page.goto(`${server.address}?lab=${LAB}&seed=1`);
    await waitForLab(page);
    await button(page, 'Use your own kubectl').click();
    await expect(page.getByText('Connected to this tab.')).toBeVisible();
    await page.keyboard.press('Escape');
    expect(await server.sh(await solutionOf(page)).end).toContain('patched');
    await expect(check(page, 'request')).toHaveAttribute('data-state', 'passing');
    await button(page, 'Submit task').click();
    await expect(page.locator('[data-verdict]')).toHaveText('Passed100 of 100 points');
  } finally {
    await page.goto('about:blank');
    server.stop();
  }
});
