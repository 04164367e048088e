import { expect, test } from 'vitest';
import { openPage } from './driver/test-browser.ts';
import { buttonOf } from './support/regions.ts';
import { runAndAdvance } from './support/time.ts';

test('a missing component takes the problem bar’s place until it is dismissed', async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, 'kubectl create ingress shop --rule=shop.example.com/=shop:80', 20_000_000);
  const notice = page.getByRole('region', { name: 'Missing component' });
  await expect(notice.getByRole('button', { name: /^\d problems?$/ })).toBeVisible();
  await expect(buttonOf(page, /Diagnose/)).toHaveCount(0);
  await notice.getByRole('button', { name: 'Close' }).click();
  await expect(buttonOf(page, /^\d problem.*Diagnose/)).toBeVisible();
});
