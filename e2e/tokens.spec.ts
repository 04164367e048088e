import { expect, test } from './support/test-fixture.ts';
import { runInTerminal } from './support/terminal.ts';
import { playAtMaxSpeed } from './support/time.ts';

test.use({ depth: 2 });

test('the terminal uses a ServiceAccount token, and a bad token is rejected', async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'kubectl get secrets --token=$(kubectl create token default)')).toContain(
    'User "system:serviceaccount:default:default" cannot list resource "secrets"',
  );
  expect(await runInTerminal(page, 'kubectl get pods --token=nonsense')).toContain(
    'You must be logged in to the server (Unauthorized)',
  );
});
