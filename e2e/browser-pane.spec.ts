/** The browser pane shows pages that try to escape it. They point only at this test's own servers. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { typeLine } from './support/terminal.ts';
import { test as base, expect } from './support/test-fixture.ts';
import { throttleFrames } from './support/throttle-frames.ts';

const activePage = (url: string) => `<meta http-equiv="refresh" content="0;url=${url}">
<link rel="stylesheet" href="${url}"><style>body { background: url(${url}) }</style>
<h1>Hello from the Pod</h1><script>document.body.textContent = 'script ran'</script>
<img src="${url}" alt="" onerror="document.body.textContent = 'handler ran'"><iframe src="${url}"></iframe>
<a href="${url}" target="_top">leave</a><form action="${url}"><button>submit</button></form>`;

/** The misnested tags hide the links inside a `<style>` until the markup is parsed a second time. */
const misnestedPage = (
  url: string,
) => `<style>#title { color: rgb(0, 128, 0) } my-card { display: block }</style>
<my-card><h1 id="title">Hello</h1></my-card><img alt="" src="${url}/image"><link rel="preconnect" href="${url}">
<form><math><mtext></form><form><mglyph><style></math><link rel="preconnect" href="${url}"><a href="${url}">go</a>`;

const manifestOf = (pages: Readonly<Record<string, string>>) => `
{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: ${JSON.stringify(pages)}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {volumes: [{name: site, configMap: {name: site}}],
  containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]}}`;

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

/** Chrome does not preconnect in the incognito windows that Playwright opens by default. */
const test = base.extend({
  context: async ({ playwright, launchOptions }, use) => {
    const context = await playwright.chromium.launchPersistentContext('', launchOptions);
    await context.addInitScript(throttleFrames);
    await use(context);
    await context.close();
  },
});

test('a page in the browser pane can neither run scripts nor open a connection', async ({
  page,
  baseURL,
  complaints,
}) => {
  const listener = await listen();
  const pane = page.locator('[data-browser]');
  const site = pane.frameLocator('iframe');
  const leaks: string[] = [];
  await page.context().route('**/leak*', (route) => {
    leaks.push(route.request().url());
    return route.abort();
  });
  try {
    await page.goto('/?mode=playground');
    await waitForWorld(page);
    // The app's own CSP allows its origin, so only the frame's protection blocks this URL.
    const pages = {
      'index.html': activePage(new URL('/leak', baseURL).href),
      'misnested.html': misnestedPage(listener.url),
    };
    const files = { 'nginx.yaml': manifestOf(pages) };
    const line = 'kubectl apply -f nginx.yaml';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files }, 20_000_000);
    await typeLine(page, 'kubectl port-forward pod/web 8080:80');
    await page.getByRole('tab', { name: /^Browser/ }).click();
    const address = pane.getByRole('button', { name: 'http://localhost:8080/' });
    await expect(address).toBeVisible();
    await expectAccessible(page, 'the browser pane');
    await expectTranslated(page, 'the browser pane');

    await test.step('scripts, links, forms and resources do nothing', async () => {
      await address.click();
      await expect(pane.locator('iframe')).toHaveAttribute('sandbox', '');
      await expect(site.locator('meta[http-equiv="Content-Security-Policy"]')).toHaveAttribute(
        'content',
        /default-src 'none'/,
      );
      await site.getByText('leave').click();
      await site.getByRole('button', { name: 'submit' }).click();
      await expect(site.getByRole('heading')).toHaveText('Hello from the Pod');
    });

    await test.step('misnested markup keeps its styles and loses its links', async () => {
      await pane.getByRole('textbox', { name: 'Address' }).fill('localhost:8080/misnested.html');
      await page.keyboard.press('Enter');
      await expect(site.getByRole('heading')).toHaveCSS('color', 'rgb(0, 128, 0)');
      await expect(site.locator('my-card')).toHaveCSS('display', 'block');
      // Chromium's headless shell never preconnects, so check the frame's elements too.
      expect(await site.locator('link, [href]').count()).toBe(0);
    });
    expect({ leaks, connections: listener.connections() }).toEqual({ leaks: [], connections: 0 });
  } finally {
    listener.close();
  }
  // The browser reports what it has blocked as errors.
  const others = complaints.filter((text) => !/Content Security Policy|sandboxed/.test(text));
  complaints.splice(0, complaints.length, ...others);
});
