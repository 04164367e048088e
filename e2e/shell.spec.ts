import { expect, test } from './support/test-fixture.ts';
import { advanceBy, playAtMaxSpeed } from './support/time.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';

test.use({ depth: 2 });

test('lines of teaching material work in the terminal', { tag: '@full' }, async ({ stage: page }) => {
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=2')).toBe(
    'deployment.apps/shop created',
  );
  await advanceBy(page, 12_000_000);
  expect(await runInTerminal(page, 'kubectl get pods --no-headers | grep -i RUNNING | wc -l')).toBe('2');
  expect(await runInTerminal(page, `kubectl get deploy shop -o jsonpath='{.spec.replicas}'`)).toBe('2');
  expect(await runInTerminal(page, 'kubectl label deployment shop tier=web')).toBe(
    'deployment.apps/shop labeled',
  );
  expect(await runInTerminal(page, 'kubectl set image deployment/shop nginx=nginx:1.29')).toBe(
    'deployment.apps/shop image updated',
  );
  expect(await runInTerminal(page, 'kubectl rollout status deployment shop')).toMatch(
    /deployment "shop" successfully rolled out$/,
  );
  expect(await runInTerminal(page, 'kubectl rollout undo deployment shop')).toBe(
    'deployment.apps/shop rolled back',
  );
  expect(await runInTerminal(page, 'kubectl get pods > pods.txt; grep -c NAME pods.txt')).toBe('1');
  expect(await runInTerminal(page, 'kubectl plugin list')).toContain('not simulated yet');
  await expect(page.getByRole('button', { name: /^Nearest lesson: / })).toBeVisible();
});

test('kubectl edit opens the manifest editor with the object in it', { tag: '@full' }, async ({
  stage: page,
}) => {
  await playAtMaxSpeed(page);
  expect(await runInTerminal(page, 'kubectl create configmap words --from-literal=greeting=hello')).toBe(
    'configmap/words created',
  );
  await typeLine(page, 'kubectl edit configmap words');
  await expect(page.getByRole('textbox', { name: /manifest/i })).toContainText('greeting: hello');
  await expect(terminalOf(page)).toBeHidden();
});
