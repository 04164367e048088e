import { waitForLab } from '../scripts/browser/labs.ts';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

test('a teacher makes a lab in the Playground, and it is solved with kubectl edit', async ({
  stage: page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await button('Skip to the Playground').click();
  await runInTerminal(page, 'kubectl create deployment web --image=nginx:lates');
  await advanceBy(page, 15_000_000);
  await runInTerminal(page, 'kubectl set image deployment/web nginx=nginx:1.27');
  await page.evaluate(() => window.__orrery.set({ overlay: 'lab-maker' }));
  await expect(page.getByRole('checkbox', { name: 'Deployment `web` is ready' })).toBeChecked();
  await page.getByRole('textbox', { name: 'Title' }).fill('No <b>Pods</b>');
  await page.getByRole('textbox', { name: /^Task/ }).fill('Make `web` ready.');
  await button('Test lab').click();
  await expect(page.getByText('The lab works')).toBeVisible();
  await expectAccessible(page, 'the lab maker');
  await expectTranslated(page, 'the lab maker');
  const download = page.waitForEvent('download');
  await button('Save file').click();
  expect((await download).suggestedFilename()).toBe('no-b-pods-b.lab');

  await button('Try as a student').click();
  await waitForLab(page);
  await expect(page.getByRole('heading', { name: 'No <b>Pods</b>' })).toBeVisible();
  await typeLine(page, 'kubectl edit deployment web');
  await expect(page.getByRole('textbox', { name: /^Editor: .*kubectl-edit/ })).toBeFocused();
  await page.keyboard.type(':%s/lates/1.27/\n:wq\n');
  await expect(terminalOf(page)).toContainText('deployment.apps/web edited');
  await button('Submit task').click();
  await expect(page.locator('[data-verdict]')).toContainText('Passed');
});
