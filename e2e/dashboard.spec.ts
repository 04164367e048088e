import { openTab } from './support/controls.ts';
import { expect, test } from './support/test-fixture.ts';
import { playAtMaxSpeed } from './support/time.ts';

test.use({ depth: 2 });

test('who may only look is refused a deletion, by the API server and not by the page', async ({
  stage: page,
}) => {
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog', { name: 'Search and run' });
  await search.getByRole('combobox').fill('headlamp');
  await search.getByRole('option', { name: /^Open a cluster with Dashboard/ }).click();
  await openTab(page, 'Dashboard');
  await playAtMaxSpeed(page);
  const dashboard = page.getByRole('region', { name: 'Dashboard', exact: true });
  // Headlamp cannot answer until its Pod is running.
  await page.getByRole('button', { name: '+2 system Pods' }).click();
  await expect(page.getByRole('button', { name: /headlamp-.*Running/ })).toBeVisible();
  await dashboard.getByRole('button', { name: 'View only' }).click();
  await dashboard.getByRole('button', { name: /^headlamp-/ }).click();
  await dashboard.getByRole('button', { name: 'Delete', exact: true }).click();
  await expect(dashboard).toContainText('$ kubectl delete pod headlamp-');
  await dashboard.getByRole('button', { name: 'Try it anyway' }).click();
  const refusal = dashboard.getByRole('alert');
  await expect(refusal).toContainText('kube-apiserver: 403');
  await expect(refusal).toContainText(
    'User "system:serviceaccount:headlamp:viewer" cannot delete resource "pods"',
  );
  await expect(refusal).toContainText('verbs: ["delete"]');
});
