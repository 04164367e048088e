import { expect, test } from 'vitest';
import { setInside } from '../../src/ui/session/change-canvas.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld, openTab } from './support/controls.ts';
import { openPaused } from './support/paused.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { advanceBy, performAndAdvance, runAndAdvance } from './support/time.ts';

test('the Dashboard lets a viewer try a deletion, and shows the API server’s refusal', async () => {
  const page = await openPaused();
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog', { name: 'Search and run' });
  await search.getByRole('combobox').fill('headlamp');
  await search.getByRole('option', { name: /^Open a cluster with Dashboard/ }).click();
  await openTab(page, 'Dashboard');
  // Headlamp cannot answer until its Pod is running.
  await advanceBy(page, 20_000_000);

  const dashboard = page.getByRole('region', { name: 'Dashboard', exact: true });
  const choose = async (name: string | RegExp) => {
    await dashboard.getByRole('button', { name, exact: true }).click();
    await advanceBy(page, 1_000_000);
  };
  await choose(/View only/);
  await choose(/^headlamp-/);
  await choose('Delete');
  await expect(dashboard).toContainText('$ kubectl delete pod headlamp-');
  await choose('Try it anyway');
  const refusal = dashboard.getByRole('alert');
  await expect(refusal).toContainText('kube-apiserver: 403');
  await expect(refusal).toContainText(
    'User "system:serviceaccount:headlamp:viewer" cannot delete resource "pods"',
  );
  await expect(refusal).toContainText('verbs: ["delete"]');
});

async function openInsideView(preset: string, componentKind: string): Promise<TestPage> {
  const page = await openPage('/?mode=playground');
  await changeWorld(page, preset);
  const line = 'kubectl run shop --image=busybox -- sh -c "echo order sold; sleep 3600"';
  await runAndAdvance(page, line, 40_000_000);
  const { session } = page;
  const components = session.trace.dynamicComponents.presentAt(session.playhead.us);
  setInside(session, { part: components.find(({ kind }) => kind === componentKind)?.id ?? '' });
  return page;
}

test('Prometheus shows the alert for a stopped target as pending, and then as firing', async () => {
  const page = await openInsideView('standard+prometheus', 'prometheus');
  const alert = page.locator('[data-subject^="alert:"]');
  await expect(alert).toContainText('inactive');
  await performAndAdvance(
    page,
    { kind: 'fault', fault: { kind: 'stop', part: 'kubelet/node-2' } },
    45_000_000,
  );
  await expect(alert).toContainText(/node-2.*pending/);
  await advanceBy(page, 75_000_000);
  await expect(alert).toContainText('firing');
  await page.getByRole('radio', { name: 'Details' }).click();
  await expect(page.getByRole('row', { name: /^Alertmanager/ })).toContainText('Sent to the receiver');
});

test('a log line is still found after its Pod and its file are deleted', async () => {
  const page = await openInsideView('standard+dns+logs', 'logstash');
  const logLine = page.locator('[data-subject^="log:"]');
  await expect(logLine).toContainText(/order sold.*kubernetes\.pod\.name/);
  await runAndAdvance(page, 'kubectl delete pod shop --grace-period=1', 70_000_000);
  await expect(logLine).toContainText(/deleted.*found/);
  await page.getByRole('radio', { name: 'Search' }).click();
  await page.locator('[data-subject~="query"]').getByRole('textbox').fill('sold');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-subject~="hit-count"]')).toContainText('1 hit');
});

test('the browser pane shows the responses of a forwarded port, until forwarding stops', async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, 'kubectl run web --image=nginx:1.27', 20_000_000);
  await typeLine(page, 'kubectl port-forward pod/web 8080:80');
  await expect(terminalOf(page)).toContainText('Forwarding from 127.0.0.1:8080 -> 80');

  await page.getByRole('tab', { name: /^Browser/ }).click();
  const pane = page.locator('[data-browser]');
  await pane.getByRole('button', { name: 'http://localhost:8080/' }).click();
  await expect(pane).toContainText('200 OK');
  await expect(pane.locator('iframe')).toHaveAttribute('srcdoc', /Welcome to nginx!/);
  await pane.getByRole('textbox', { name: 'Address' }).fill('localhost:8080/missing');
  await page.keyboard.press('Enter');
  await expect(pane).toContainText('404 Not Found');
  await page.finish(page.session.act({ kind: 'interrupt', session: 't1' }));
  await pane.getByRole('button', { name: 'Reload' }).click();
  await expect(pane).toContainText('Failed to connect to localhost port 8080');
});
