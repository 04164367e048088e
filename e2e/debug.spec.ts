import { runInTerminal } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

test.use({ depth: 2 });

test('kubectl debug runs an ephemeral container, which the inspector lists', async ({ stage: page }) => {
  await runInTerminal(page, 'kubectl run web --image=nginx:1.27');
  await runInTerminal(page, 'kubectl wait pod web --for=condition=Ready');
  const line = 'kubectl debug web --image=busybox:1.36 -c probe --attach -q -- hostname';
  expect(await runInTerminal(page, line)).toBe('web');
  await page.evaluate(() => window.__orrery.select({ kind: 'pod', id: 'pods/default/web' }));
  await expect(page.getByText('ephemeral: added for debugging')).toBeVisible();
});
