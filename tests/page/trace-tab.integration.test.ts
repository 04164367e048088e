import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import { openTab } from './support/controls.ts';
import { RUN_WEB } from './support/first-pod.ts';
import { buttonOf, inspectorOf } from './support/regions.ts';
import { typeLine } from './support/terminal.ts';
import { runAndAdvance } from './support/time.ts';

test('the Trace tab lists requests with their whole paths', async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, RUN_WEB, 1_000_000);
  await openTab(page, 'Trace');
  await page.getByRole('radio', { name: 'Requests' }).click();
  const requests = page.getByRole('region', { name: 'Requests', exact: true });
  await requests.getByRole('combobox', { name: 'Verbs' }).selectOption('POST');
  await requests.getByRole('button', { name: '/api/v1/namespaces/default/pods/web/binding' }).click();
  await expect(inspectorOf(page)).toContainText('binding');
});

test('a pause condition is chosen in the Trace tab', async () => {
  const page = await openPage('/?mode=playground');
  await openTab(page, 'Trace');
  await buttonOf(page, 'Pause when').click();
  await page.getByRole('checkbox', { name: 'a Pod becomes Running' }).click();
  await page.keyboard.press('Escape');
  await expect(buttonOf(page, 'Pause when 1')).toBeVisible();
  await page.getByRole('tab', { name: 'Terminal' }).click();
  await typeLine(page, RUN_WEB);
  await page.eventually(() => page.session.state.banners.map(({ id }) => id)).toContain('pause');
  expect(page.session.state.playing).toBe(false);
});
