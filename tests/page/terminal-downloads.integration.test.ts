import { expect, test } from 'vitest';
import { pack } from '../../src/engine/cli/kubectl/helm/charts/archive.ts';
import { bytesOfText } from '../../src/engine/cli/kubectl/helm/charts/bytes.ts';
import { starterChart } from '../../src/engine/cli/kubectl/helm/charts/starter.ts';
import { TestBrowser } from './driver/test-browser.ts';
import { shareLink } from './support/controls.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';

const CHART_INDEX = 'apiVersion: v1\nentries: {api: [{name: api, version: 0.1.0, urls: [api.tgz]}]}';

const chartArchive = (name: string) => Uint8Array.from(bytesOfText(pack(name, starterChart(name))));

test('a dropped and a downloaded chart install, and a reload needs no network', async () => {
  const browser = new TestBrowser();
  browser.network = (url) => new Response(url.endsWith('.tgz') ? chartArchive('api') : CHART_INDEX);
  const page = await browser.open('/?mode=playground');
  await page.drop(new File([chartArchive('web')], 'web.tgz'));
  await expect(page.getByText('Saved 1 file')).toBeVisible();
  await runInTerminal(page, 'helm install one web.tgz');
  await expect(terminalOf(page)).toContainText('one is at revision 1');

  await typeLine(page, 'helm repo add acme https://charts.acme.io && helm install two acme/api');
  await page.getByRole('button', { name: 'Allow' }).click();
  await expect(terminalOf(page)).toContainText('two is at revision 1');

  await page.finish(page.session.saveNow());
  await page.reload();
  await expect(terminalOf(page)).toContainText('two is at revision 1');
  expect(await runInTerminal(page, 'helm list -q')).toBe('one\ntwo');
  expect(browser.requests).toEqual(['https://charts.acme.io/index.yaml', 'https://charts.acme.io/api.tgz']);
});

function manifestAt(url: string): Response {
  const name = /(\w+)\.yaml$/.exec(url)?.[1];
  return new Response(
    name === 'huge'
      ? '#'.repeat(2 ** 20 + 1)
      : `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`,
  );
}

test('a typed URL is downloaded after consent, and a link replays it without a request', async () => {
  const browser = new TestBrowser();
  browser.network = manifestAt;
  const page = await browser.open('/?mode=playground');
  const question = page.getByRole('group', { name: 'Permission to download' });
  await typeLine(page, 'kubectl apply -f https://k8s.io/examples/first.yaml');
  await question.getByRole('button', { name: 'Decline' }).click();
  await expect(terminalOf(page)).toContainText('declined');
  expect(browser.requests).toEqual([]);

  await typeLine(page, 'URL=https://k8s.io/examples; kubectl apply -f $URL/first.yaml');
  await expect(question).toContainText('raw.githubusercontent.com');
  await typeLine(page, 'y');
  await expect(terminalOf(page)).toContainText('configmap/first created');

  await typeLine(page, 'curl -sL $URL/huge.yaml');
  await expect(terminalOf(page)).toContainText('1 MiB');
  await typeLine(page, 'curl -sL $URL/second.yaml | kubectl apply -f -');
  await expect(terminalOf(page)).toContainText('configmap/second created');
  expect(browser.requests).toHaveLength(3);

  // A line that was not typed gets nothing, even with a key and from a host that has consent.
  const line = 'kubectl apply -f $URL/forged.yaml';
  await page.finish(page.session.act({ kind: 'kubectl', session: 't1', line, downloadKey: 1 }));
  await expect(terminalOf(page)).toContainText(/Waiting for a download|do not resume downloads/);
  // With another query, the page loads again. The tab keeps its consent.
  await page.goto(`/?again${new URL(await shareLink(page)).hash}`);
  await expect(terminalOf(page)).toContainText('configmap/second created');
  await expect(terminalOf(page)).toContainText('do not resume downloads');
  await expect(question).toBeHidden();
  expect(browser.requests).toHaveLength(3);
});
