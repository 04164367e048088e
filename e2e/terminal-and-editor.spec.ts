import { waitForWorld } from '../scripts/browser/moments.ts';
import { phaseOf } from './support/pods.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

test.beforeEach(async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
});

test('a line typed in the terminal runs a Pod, which survives a reload', { tag: '@quick' }, async ({
  page,
}) => {
  expect(await runInTerminal(page, 'kubectl run web --image=nginx:1.27')).toBe('pod/web created');
  await advanceBy(page, 8_000_000);
  expect(await phaseOf(page, 'web')).toBe('Running');

  await page.reload();
  await expect(terminalOf(page)).toContainText('pod/web created');
  await expect.poll(() => phaseOf(page, 'web')).toBe('Running');
});

test('the terminal loses no input from an input method or while an editor loads', async ({ page }) => {
  await test.step('text without key events is typed once', async () => {
    await typeLine(page, 'echo old > a');
    await page.keyboard.insertText('echo ü');
    await page.keyboard.type('A b');
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Input.imeSetComposition', { text: 'e', selectionStart: 1, selectionEnd: 1 });
    await page.keyboard.insertText('é');
    await expect(terminalOf(page)).toContainText('é');
    await page.keyboard.type('.\n');
    await expect(terminalOf(page)).toContainText(/echo üA bé\..*üA bé\./);
  });

  await test.step('keys typed before the editor has loaded go to the editor', async () => {
    let release = (): void => undefined;
    const typed = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route(/vim-editor/, (route) => typed.then(() => route.continue()));
    await typeLine(page, 'vi a');
    await page.keyboard.type('A 1\n2');
    await page.keyboard.press('Escape');
    await page.keyboard.type(':1s/o/b/\n:wq\nnano a\n0');
    await page.keyboard.press('Control+x');
    await page.keyboard.type('yxargs<a\n');
    await expect(terminalOf(page)).toContainText('A 1^M2^[');
    release();
    await expect(terminalOf(page)).toContainText('0bld 1 2');
  });

  await test.step('the choices after Tab wrap, so that all are visible', async () => {
    await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'false');
    await page.getByRole('textbox', { name: 'Type a kubectl command.' }).focus();
    await page.keyboard.type('helm ');
    await page.keyboard.press('Tab');
    const choices = page.getByRole('group', { name: /^\d+ choices$/ });
    await expect(choices).toBeVisible();
    expect(await choices.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0);
    await expect(choices.getByRole('button', { name: 'upgrade' })).toBeInViewport();
  });
});
