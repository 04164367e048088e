import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

/** A page of somebody else's that shows ours, and keeps what it hears from it. */
const HOST = `<body style="height: 3000px"><iframe title="Kube Orrery" sandbox="allow-scripts" src="/?embed=1#step=1&depth=1&lang=en" width="1200" height="700"></iframe>
<script>
  heard = [];
  addEventListener('message', ({ data }) => heard.push(data));
</script>`;
const OUTCOME = 'kubectl creates Pod web, and the Pod is running.';

test('another page shows the first Pod in a sandbox, asks for its steps and hears of them', async ({
  page,
  baseURL,
}) => {
  const host = `${baseURL ?? ''}host.html`;
  await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body: HOST }));
  await page.goto(host);
  const heard = (kind: string) =>
    page.evaluate(
      (wanted) =>
        (
          window as unknown as { heard: { orrery: string; sentence?: string; text?: string }[] }
        ).heard.findLast(({ orrery }) => orrery === wanted),
      kind,
    );
  const ask = (wish: object) =>
    page.evaluate((data) => document.querySelector('iframe')?.contentWindow?.postMessage(data, '*'), wish);
  await expect.poll(() => heard('ready')).toBeDefined();
  const inside = page.frameLocator('iframe');
  const caption = inside.getByRole('region', { name: 'What happens and why' });
  await inside.getByRole('button', { name: /^Next/ }).click();
  await expect.poll(() => heard('step')).toBeDefined();
  await ask({ orrery: 'step', number: 100 });
  await expect(caption).toContainText(OUTCOME);
  expect((await heard('step'))?.sentence).toBe(OUTCOME);
  await expect(inside.locator('[data-form="stage"]').getByText('Running', { exact: true })).toBeVisible();
  expect(await heard('end')).toBeDefined();
  await ask({ orrery: 'dance' });
  await expect.poll(async () => (await heard('problem'))?.text).toContain('Unknown command “dance”');

  // The wheel over the map is the page's own.
  await inside.getByRole('main').hover();
  await page.mouse.wheel(0, 300);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
});

test('a #run= link opens the same step in a sandboxed frame and in the page', async ({ page, baseURL }) => {
  const hash =
    '#run=kubectl+create+deploy+web+--image=nginx&run=kubectl+scale+deploy/web+--replicas=2&step=2';
  const heard = () =>
    page.evaluate(() => (window as unknown as { heard: { orrery: string; number?: number }[] }).heard);
  const sentence = await test.step('the embed', async () => {
    const host = `${baseURL ?? ''}host.html`;
    const body = HOST.replace(/#step=[^"]*/, hash);
    await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto(host);
    await expect.poll(heard).toContainEqual(expect.objectContaining({ orrery: 'ready' }));
    const inside = page.frameLocator('iframe');
    await expect(inside.getByRole('list', { name: 'Files and commands' })).toContainText('create deploy web');
    const text = await inside
      .getByRole('region', { name: 'What happens and why' })
      .locator('p')
      .first()
      .innerText();
    await page.evaluate(() =>
      document.querySelector('iframe')?.contentWindow?.postMessage({ orrery: 'next' }, '*'),
    );
    await expect.poll(heard).toContainEqual(expect.objectContaining({ orrery: 'step', number: 3 }));
    return text;
  });
  await test.step('the page', async () => {
    await page.goto(`/${hash}`);
    await expect(page.getByRole('region', { name: 'What happens and why' }).getByRole('heading')).toHaveText(
      sentence,
    );
    await expect(page.getByRole('application', { name: 'Cluster' })).toBeVisible();
    await expectAccessible(page, 'a run link');
    await page.getByRole('button', { name: 'Open the Playground' }).click();
    await expect(page.locator('[data-place="playground"][data-place-status="ready"]')).toBeAttached();
  });
});
