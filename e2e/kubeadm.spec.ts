import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test('kubeadm is loaded on demand, and takes its confirmation from the terminal', async ({ page }) => {
  await page.goto('/?lab=join-node');
  await expect(page.getByText('is Ready and has its own certificate')).toBeVisible();
  await typeLine(page, 'ssh node-1 kubeadm reset');
  await expect(terminalOf(page)).toContainText('Are you sure you want to proceed?');
  await typeLine(page, 'y');
  await expect(terminalOf(page)).toContainText('The reset process does not perform cleanup');
});
