/** End-to-end test of `kubectl port-forward` and the browser pane, with a page that tries to escape it. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { throttleFrames } from './support/throttle-frames.ts';

/** Everything in it points at the test's own server. */
const siteOf = (leak: string) => `<meta http-equiv="refresh" content="0;url=${leak}">
<link rel="stylesheet" href="${leak}"><style>body { background: url(${leak}) }</style>
<h1>Hello from the Pod</h1><script>document.body.textContent = 'script ran'</script>
<img src="${leak}" alt="" onerror="document.body.textContent = 'handler ran'"><iframe src="${leak}"></iframe>
<a href="${leak}" target="_top">leave</a><form action="${leak}"><button>submit</button></form>`;

const manifestOf = (html: string) => `
{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {index.html: ${JSON.stringify(html)}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: site, configMap: {name: site}}],
  containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]}}`;

test('a forwarded port opens in the browser pane, where the page can neither run nor load anything', async ({
  page,
  baseURL,
  complaints,
}) => {
  const leaks: string[] = [];
  await page.context().route('**/leak*', (route) => {
    leaks.push(route.request().url());
    return route.abort();
  });
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  const files = { 'site.yaml': manifestOf(siteOf(new URL('/leak', baseURL).href)) };
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: 'kubectl apply -f site.yaml', files },
    20_000_000,
  );
  await typeLine(page, 'kubectl port-forward pod/web 8080:80');
  await expect(terminalOf(page)).toContainText('Forwarding from 127.0.0.1:8080 -> 80');

  await page.getByRole('tab', { name: /^Browser/ }).click();
  const pane = page.locator('[data-browser]');
  await expectAccessible(page, 'the browser pane');
  await expectTranslated(page, 'the browser pane');
  await pane.getByRole('button', { name: 'http://localhost:8080/' }).click();
  await expect(pane).toContainText('200 OK');
  await expect(pane.locator('iframe')).toHaveAttribute('sandbox', '');
  const site = pane.frameLocator('iframe');
  await expect(site.locator('meta[http-equiv="Content-Security-Policy"]')).toHaveAttribute(
    'content',
    /default-src 'none'/,
  );
  await site.getByText('leave').click();
  await site.getByRole('button', { name: 'submit' }).click();
  await expect(site.getByRole('heading')).toHaveText('Hello from the Pod');

  await pane.getByRole('textbox', { name: 'Address' }).fill('localhost:8080/missing');
  await page.keyboard.press('Enter');
  await expect(pane).toContainText('404 Not Found');
  await page.evaluate(() => window.__orrery.act({ kind: 'interrupt', session: 't1' }));
  await pane.getByRole('button', { name: 'Reload' }).click();
  await expect(pane).toContainText('Failed to connect to localhost port 8080');
  expect(leaks).toEqual([]);
  // The browser reports what it has blocked as errors.
  const others = complaints.filter((text) => !/Content Security Policy|sandboxed/.test(text));
  complaints.splice(0, complaints.length, ...others);
});

/** Counts TCP connections, because a preconnect sends no request that Playwright could intercept. */
async function listen() {
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, connections: () => connections, close: () => server.close() };
}

/** The misnested tags hide the links inside a `<style>` until the markup is parsed a second time. */
const misnestedSiteOf = (
  url: string,
) => `<style>#title { color: rgb(0, 128, 0) } my-card { display: block }</style>
<my-card><h1 id="title">Hello</h1></my-card><img alt="" src="${url}/image"><link rel="preconnect" href="${url}">
<form><math><mtext></form><form><mglyph><style></math><link rel="preconnect" href="${url}"><a href="${url}">go</a>`;

/** Chrome does not preconnect in the incognito windows that Playwright opens by default. */
const testWithProfile = test.extend({
  context: async ({ playwright, launchOptions }, use) => {
    const context = await playwright.chromium.launchPersistentContext('', launchOptions);
    await context.addInitScript(throttleFrames);
    await use(context);
    await context.close();
  },
});

testWithProfile(
  'a page with misnested markup keeps its styles and opens no connection',
  async ({ page, complaints }) => {
    const listener = await listen();
    try {
      await page.goto('/?mode=playground');
      await waitForWorld(page);
      const files = { 'site.yaml': manifestOf(misnestedSiteOf(listener.url)) };
      await performAndAdvance(
        page,
        { kind: 'kubectl', session: 't1', line: 'kubectl apply -f site.yaml', files },
        20_000_000,
      );
      await typeLine(page, 'kubectl port-forward pod/web 8080:80');
      await page.getByRole('tab', { name: /^Browser/ }).click();
      await page.getByRole('button', { name: 'http://localhost:8080/' }).click();
      const site = page.frameLocator('[data-browser] iframe');
      await expect(site.getByRole('heading')).toHaveCSS('color', 'rgb(0, 128, 0)');
      await expect(site.locator('my-card')).toHaveCSS('display', 'block');
      // Chromium's headless shell never preconnects, so check the frame's elements too.
      expect({
        links: await site.locator('link, [href]').count(),
        connections: listener.connections(),
      }).toEqual({ links: 0, connections: 0 });
    } finally {
      listener.close();
    }
    const others = complaints.filter((text) => !/Content Security Policy/.test(text));
    complaints.splice(0, complaints.length, ...others);
  },
);
