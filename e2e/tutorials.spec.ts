import type { BrowserContext, Page, Request } from '@playwright/test';
import { waitForWorld } from '../scripts/browser/moments.ts';
import {
  HELLO_MINIKUBE,
  KUBERNETES_BASICS,
  type TutorialStep,
} from '../tests/integration/tutorials/steps.ts';
import { openTab } from './support/controls.ts';
import { shareLink } from './support/share.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy } from './support/time.ts';

test.use({ depth: 2 });

async function startServer(page: Page, { line, shows }: TutorialStep): Promise<void> {
  await openTab(page, 'Terminal 2');
  await page.locator('[data-session="t2"]').getByRole('textbox').focus();
  await page.keyboard.type(`${line}\n`);
  const rows = page.locator('[data-session="t2"] .xterm-accessibility-tree > *');
  await expect(rows.filter({ hasText: new RegExp(shows.source.slice(0, -1)) })).toHaveCount(1);
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click();
}

for (const [name, steps] of [
  ['Kubernetes Basics', KUBERNETES_BASICS],
  ['Hello Minikube', HELLO_MINIKUBE],
] as const)
  test(`${name} can be followed word for word`, { tag: '@full' }, async ({ stage: page }) => {
    test.slow();
    await page.getByRole('radio', { name: 'Playground' }).click();
    for (const step of steps) {
      if (step.isServer) await startServer(page, step);
      else expect.soft(await runInTerminal(page, step.line), step.line).toMatch(step.shows);
      if (step.pauseInSeconds) await advanceBy(page, step.pauseInSeconds * 1_000_000);
    }
  });

/** Answers every HTTPS request here, so that none leaves this computer. */
async function serveFiles(context: BrowserContext): Promise<readonly Request[]> {
  const requests: Request[] = [];
  await context.route(/^https:/, (route) => {
    requests.push(route.request());
    const name = /(\w+)\.yaml$/.exec(route.request().url())?.[1];
    const headers = { 'access-control-allow-origin': '*' };
    const body =
      name === 'huge'
        ? '#'.repeat(2 ** 20 + 1)
        : `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`;
    return route.fulfill({ headers, body });
  });
  return requests;
}

test('a typed address is downloaded after consent, and a link replays it without a request', async ({
  stage: page,
  context,
}) => {
  const requests = await serveFiles(context);
  await context.addCookies([
    { name: 'id', value: '1', url: 'https://raw.githubusercontent.com', sameSite: 'None', secure: true },
  ]);
  const question = page.getByRole('group', { name: 'Permission to download' });
  await typeLine(page, 'kubectl apply -f https://k8s.io/examples/first.yaml');
  await question.getByRole('button', { name: 'Decline' }).click();
  await expect(terminalOf(page)).toContainText('declined');
  expect(requests).toEqual([]);

  await typeLine(page, 'URL=https://k8s.io/examples; kubectl apply -f $URL/first.yaml');
  await expect(question).toContainText('raw.githubusercontent.com');
  await typeLine(page, 'y');
  await expect(terminalOf(page)).toContainText('configmap/first created');
  const headers = await requests[0]?.allHeaders();
  expect([headers?.['cookie'], headers?.['referer']]).toEqual([undefined, undefined]);

  await typeLine(page, 'curl -sL $URL/huge.yaml');
  await expect(terminalOf(page)).toContainText('1 MiB');
  await typeLine(page, 'curl -sL $URL/second.yaml | kubectl apply -f -');
  await expect(terminalOf(page)).toContainText('configmap/second created');
  expect(requests).toHaveLength(3);

  // A line that was not typed gets nothing, even with a key and from a host that has consent.
  const line = 'kubectl apply -f $URL/forged.yaml';
  await page.evaluate(
    (text) => window.__orrery.act({ kind: 'kubectl', session: 't1', line: text, downloadKey: 1 }),
    line,
  );
  await expect(terminalOf(page)).toContainText(/Waiting for a download|do not resume downloads/);
  const link = await shareLink(page);
  // With another query, the page loads again. The tab keeps its consent.
  await page.goto(link.replace('#', '?again#'));
  await waitForWorld(page);
  await expect(terminalOf(page)).toContainText('configmap/second created');
  await expect(terminalOf(page)).toContainText('do not resume downloads');
  await expect(question).toBeHidden();
  expect(requests).toHaveLength(3);
});
