import { solveLab, waitForLab } from '../scripts/browser/labs.ts';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

test('a lab is found, solved with a hint, debriefed and recorded', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?mode=labs');
  await page.getByRole('searchbox', { name: 'Search labs' }).fill('refuses connections');
  const row = page.locator('[data-lab="service-unreachable"]');
  await row.click();
  await expectAccessible(page, 'the lab index');
  await button('Start practice').click();
  await waitForLab(page);

  await expect(button(/What to compare/)).toBeDisabled();
  await button('Show −5 points: Where to look').click();
  await expect(page.getByRole('region', { name: 'Hints' })).toContainText('Follow the request');
  await expect(page.getByText('Follow the request')).toBeInViewport();
  await expect(page.getByText('Keep two replicas')).toBeInViewport({ ratio: 1 });
  await solveLab(page);
  await button('Submit task').click();
  const debrief = page.getByRole('region', { name: 'Debrief' });
  await expect(debrief).toContainText(/Showed the cause.*Fixed it/, { timeout: 60_000 });
  await expectAccessible(page, 'the debrief');
  await expectTranslated(page, 'the debrief');

  await button('Replay what happened').click();
  await expect(page.locator('#map').getByText(/kubectl apply -f app\.yaml/)).toBeVisible();
  await expect(page.locator('[data-form="stage"]')).toBeVisible();
  await expect(button('Replaying…')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(debrief).toContainText('Fixed it');
  await page.goto('/?mode=labs');
  await expect(row.getByRole('img', { name: 'Passed, 95 points' })).toBeVisible();
});

test('a mock exam opens from its link, and its result is saved', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  await page.goto('/?mode=labs&exam=ckad-42');
  await expect(page.getByText('Exam number 42')).toBeVisible();
  await page.getByRole('radio', { name: 'Exam coverage' }).click();
  await expectAccessible(page, 'the exam coverage');
  await button('Start the exam').click();
  await waitForLab(page);
  await expect(page.locator('[data-check]')).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'Hints' })).toHaveCount(0);
  await solveLab(page);
  await button(/^Flag$/).click();
  await button('Next task').click();
  await expect(button(/^Task 2:/)).toHaveAttribute('aria-current', 'step');
  await page.reload();
  await button(/^Task 1:.*Flagged/).click();
  await waitForLab(page);
  await expectAccessible(page, 'a mock exam');
  await page.evaluate(() => window.__orreryLabs?.setState({ deadlineInMs: Date.now() }));
  await expect(page.getByRole('region', { name: 'Result by domain' })).toContainText('Not passed');
  await expect(page.getByRole('heading', { name: 'Labs to do next' })).toBeVisible();
  await expect(page.getByRole('cell', { name: 'Configuration', exact: true })).toHaveCount(4);
  await page.goto('/?mode=labs');
  await expect(button(/^CKAD mock exam/)).toContainText('Your best: 6%');
});
