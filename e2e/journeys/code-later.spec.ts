import { waitForWorld } from '../../scripts/moments.ts';
import { PUBLISHED } from '../../src/kube/release-manifests.ts';
import { expect, test } from '../stage.ts';
import { run } from '../terminal.ts';

/** Files of the worker that hold add-ons; CoreDNS, ingress, metrics-server and the dashboard each have an `in-container.ts`. */
const ADD_ON =
  /\/engine-(prometheus|alertmanager|log-agent|logstash|elasticsearch|in-container|cluster-dns|\w+-add-on|ask-\w+|queries)-/;

test.use({ depth: 2 });

test('the code of an add-on is fetched when a cluster comes to have it, and no sooner', async ({ page }) => {
  const fetched = new Set<string>();
  page.context().on('request', (request) => {
    const name = ADD_ON.exec(request.url())?.[1];
    if (name !== undefined) fetched.add(name);
  });
  await page.goto('/');
  await waitForWorld(page);
  const firstPod = 'kubectl run web --image=nginx:1.27; kubectl wait pod/web --for=condition=Ready';
  expect(await run(page, firstPod)).toContain('condition met');
  expect([...fetched]).toEqual([]);

  await run(page, `kubectl apply -f ${PUBLISHED.find(({ addOn }) => addOn === 'metrics')?.url}`);
  await run(page, 'kubectl set image pod/web web=prom/alertmanager');
  await run(page, 'kubectl rollout status deployment/metrics-server -n kube-system');
  const works = async () => {
    // Only Alertmanager itself misses its file.
    expect(await run(page, 'kubectl top nodes; kubectl logs web')).toMatch(/node-3[^]*alertmanager\.yml/);
    expect([...fetched].sort()).toEqual(['alertmanager', 'in-container', 'metrics-add-on']);
    await expect(page.getByRole('alert')).toHaveCount(0);
  };
  await works();

  fetched.clear();
  await page.reload();
  await waitForWorld(page);
  await works();
});
