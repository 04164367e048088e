import { expect, test } from './support/test-fixture.ts';

/** A page of somebody else's that shows ours, and keeps what it hears from it. */
const HOST = `<body style="height: 3000px"><iframe title="Kube Orrery" sandbox="allow-scripts" src="/?embed=1#step=1&depth=1&lang=en" width="1200" height="700"></iframe>
<script>
  heard = [];
  addEventListener('message', ({ data }) => heard.push(data));
</script>`;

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
  await inside.getByRole('button', { name: 'Next', exact: true }).click();
  await expect.poll(() => heard('step')).toBeDefined();
  await ask({ orrery: 'step', number: 100 });
  await expect(caption).toContainText('Pod web is Running.');
  expect((await heard('step'))?.sentence).toBe('Pod web is Running.');
  await expect(
    inside.locator('[data-form^="scene"]').getByRole('button', { name: 'Pod web, Running' }),
  ).toBeVisible();
  expect(await heard('end')).toBeDefined();
  await ask({ orrery: 'dance' });
  await expect.poll(async () => (await heard('problem'))?.text).toContain('Unknown command “dance”');

  // The wheel over the map is the page's own.
  await inside.getByRole('main').hover();
  await page.mouse.wheel(0, 300);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
});
