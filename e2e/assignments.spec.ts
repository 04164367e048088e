/** From a teacher's form to a student's hand-in, and back to the teacher's table. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { currentLab, runInLab, waitForLab } from '../scripts/browser/labs.ts';
import { OWN_LAB } from '../src/ui/labs/assignments/testing/samples.ts';
import { expectAccessible } from './support/axe.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

const fileOf = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

async function download(page: Page, button: string): Promise<string> {
  const started = page.waitForEvent('download');
  await page.getByRole('button', { name: button }).click();
  return readFileSync(await (await started).path(), 'utf8');
}

test('a teacher creates an assignment, a student hands it in, and the teacher grades it', async ({
  page,
}) => {
  await page.goto('/?mode=labs&page=assignments');
  await page.getByRole('textbox', { name: 'Title' }).fill('Week 1');
  await page.locator('main input[type="file"]').setInputFiles(fileOf('answer.lab', OWN_LAB));
  const linkField = page.getByRole('textbox', { name: 'Link to the assignment' });
  await expect(linkField).toHaveValue(/#assignment=/);
  const link = await linkField.inputValue();
  await expectAccessible(page, 'the assignment form');

  await page.goto(link);
  await page.getByRole('textbox', { name: 'Your name' }).fill('张三');
  await expectAccessible(page, 'the start of an assignment');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  const code = await page.getByText(/^code=\d+$/).textContent();
  await typeLine(page, `kubectl create configmap answer --from-literal=${code}`);
  await expect(terminalOf(page)).toContainText('configmap/answer created');
  await page.getByRole('button', { name: 'Submit task' }).click();
  await page.getByRole('button', { name: 'Show results' }).click();
  const handIn = await download(page, 'Save as file');

  await page.goto('/?mode=labs&page=grading');
  await page.getByRole('textbox', { name: 'Paste links' }).fill(link);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await page
    .locator('main input[type="file"]')
    .setInputFiles([
      fileOf('zhang.json', handIn),
      fileOf('copy.json', handIn.replace('张三', '=1+1')),
      fileOf('cut.json', handIn.slice(0, 300)),
    ]);
  await expect(page.getByText('Grading finished')).toBeAttached();
  await expect(page.getByRole('listitem').filter({ hasText: 'cut.json' })).toContainText(
    'incomplete or damaged',
  );
  await expect(page.getByRole('row', { name: '=1+1' })).toContainText('Wrong variant · Identical actions');
  await expectAccessible(page, 'the table of hand-ins');

  const score = page.getByRole('button', { name: '100 points. Open the run of 张三' });
  await score.click();
  await expect(terminalOf(page)).toContainText('configmap/answer created');
  await page.getByRole('button', { name: 'Back to the hand-ins' }).click();
  await expect(score).toBeFocused();
  expect(await download(page, 'Export CSV')).toMatch(
    /^\ufeff"Name".*\r\n"'=1\+1",50,50,.*\r\n"张三",100,100,/s,
  );
});

test('a teacher assigns a mock exam and collects it, and the student learns why a check failed', async ({
  page,
}) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  await page.goto('/?mode=labs&page=assignments');
  await page.getByRole('radio', { name: 'CKA mock exam' }).click();
  const number = page.getByRole('textbox', { name: 'Exam number' });
  await expect(number).toHaveValue(/^1\d{9}$/);
  await number.fill('36393');
  await page.getByRole('textbox', { name: 'Title' }).fill('Rehearsal');
  const linkField = page.getByRole('textbox', { name: 'Link to the assignment' });
  await expect(linkField).toHaveValue(/#assignment=/);
  await expect(page.getByText('Allow traffic from one namespace')).toBeVisible();

  await page.goto(await linkField.inputValue());
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await expect(page.getByText('Allow traffic from one namespace')).toHaveCount(0);
  await button('Start').click();
  await button(/^Task 9:/).click();
  await waitForLab(page);
  await expect(page.getByText('and its own shell')).toBeVisible();
  for (const step of (await currentLab(page)).problems[0]?.cheats[1] ?? [])
    if (step.kind === 'run') await runInLab(page, step.line);
  await button('More actions').click();
  await page.getByRole('menuitem', { name: 'End exam' }).click();
  await button('End exam').click();

  const first = page.getByRole('row').nth(1);
  await expect(first).toContainText(/^9 Allow traffic.*Failed: Only \w+ reaches port 80/);
  await expect(first).toBeInViewport();
  const handIn = await download(page, 'Save as file');
  await first.getByRole('button').click();
  await expect(page.locator('[data-check="namespace"]')).toContainText(
    /worth 66 points.*from a new Pod.*The connection is blocked.*connected/,
  );
  await expect(page.getByRole('region', { name: 'Debrief' })).toContainText('Still failing: Only');

  await page.goto('/?mode=labs&page=grading');
  await page.locator('main input[type="file"]').setInputFiles(fileOf('ada.json', handIn));
  await expect(page.getByRole('row', { name: 'Ada' })).toContainText('Not passed · 1%');
  await expectAccessible(page, 'the results of a mock exam');
  expect(await download(page, 'Export CSV')).toMatch(/"Percent".*\r\n"Ada",(0,){8}33,(0,){8}33,1,/);
});
