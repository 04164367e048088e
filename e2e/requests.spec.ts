import { expectAccessible, expectTranslated } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { runInTerminal } from './support/terminal.ts';
import { advanceBy, goToInstant, playAtMaxSpeed, nowUs } from './support/time.ts';

test.use({ depth: 2 });

test('external requests reach a Service once it has a node port, and every Pod serves some', async ({
  stage: page,
}) => {
  await playAtMaxSpeed(page);
  await expect(page.getByRole('button', { name: 'Send requests' })).toHaveCount(0);
  expect(await runInTerminal(page, 'create deployment web --image=nginx:1.27 --replicas=3')).toBe(
    'deployment.apps/web created',
  );
  await advanceBy(page, 15_000_000);
  expect(await runInTerminal(page, 'expose deployment web --port=80')).toContain('service/web exposed');

  await page.getByRole('button', { name: 'Send requests' }).click();
  const panel = page.getByRole('dialog', { name: 'External requests' });
  await expect(panel).toContainText('Service web is not reachable from outside the cluster.');
  await panel.getByRole('button', { name: 'Expose as NodePort' }).click();
  await expect(panel).toContainText('To Service web');
  const before = await nowUs(page);
  await panel.getByRole('button', { name: 'Send requests' }).click();

  const clients = page.getByRole('button', { name: /^Clients, 10 requests\/s/ });
  await expect(clients).toBeVisible();
  await advanceBy(page, 10_000_000);
  await expect(clients).toHaveAccessibleName(/, Requests succeed$/);
  await expect(page.getByRole('button', { name: /^Service web, .*3 of 3 endpoints ready/ })).toBeVisible();
  await expect(page.locator('[data-pod^="web-"]', { hasText: /[1-9]\d* responses?/ })).toHaveCount(3);
  await expect(
    page.getByRole('button', { name: /^kube-apiserver, gets 0 of \d+ app requests/ }),
  ).toBeVisible();
  await expect(panel.getByRole('row', { name: /^200 \d+$/ })).toBeVisible();

  await expectAccessible(page, 'requests on the map');
  await expectTranslated(page, 'requests on the map');

  const later = await nowUs(page);
  // Where time stood still the act is of that very instant.
  await goToInstant(page, before - 1_000);
  await expect(clients).toHaveCount(0);
  await goToInstant(page, later);
  await expect(clients).toBeVisible();

  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(clients).toHaveCount(0);
  await expect(panel.getByRole('row', { name: /^200 \d+$/ })).toBeVisible();
});

test('failing requests are marked on the map and lead to their diagnosis', async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  await runInTerminal(page, 'create deployment web --image=nginx:1.27');
  await advanceBy(page, 15_000_000);
  await runInTerminal(page, 'expose deployment web --name=other --port=80');
  await runInTerminal(page, 'expose deployment web --port=80 --target-port=8080 --type=NodePort');

  await page.getByRole('button', { name: 'Send requests' }).click();
  const panel = page.getByRole('dialog', { name: 'External requests' });
  await panel.getByLabel('Target').selectOption({ label: 'Service other' });
  await expect(panel).toContainText('Service other is not reachable');
  await panel.getByLabel('Target').selectOption({ label: 'Service web' });
  await panel.getByRole('button', { name: 'Send requests' }).click();
  await expect(page.getByRole('button', { name: /^Clients, / })).toBeVisible();
  await advanceBy(page, 5_000_000);

  await expect(page.getByRole('button', { name: /^Clients, .*All requests fail/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /^Service web, .*listens on port 8080/ })).toBeVisible();
  await expectAccessible(page, 'failing requests');
  await panel.getByRole('button', { name: 'Show diagnosis' }).click();
  await expect(page.getByRole('tabpanel', { name: /^Diagnosis/ })).toContainText('spec.ports[0].targetPort');
});
