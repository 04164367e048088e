import { expect, test } from 'vitest';
import { PLAYGROUND, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';

const bodyOf = (page: TestPage) => page.locator('body');

test.each([
  ['the first page', '/'],
  ['the Playground', PLAYGROUND],
  ['a lesson', '/#canary:1'],
  ['a lab', '/?lab=service-unreachable&seed=1'],
  ['a run link', '/#run=kubectl+get+nodes'],
  ['an embed', '/?embed=1#lesson=canary'],
])('%s says that the worker cannot start, and blames no crash', async (_place, address) => {
  const browser = new TestBrowser();
  browser.blocksWorkers = true;
  const page = await browser.open(address);
  await expect(bodyOf(page)).toContainText('The simulator could not start.');
  await expect(bodyOf(page)).not.toContainText('crash');
});

test.each(['/', PLAYGROUND])('at %s, a silent worker is reported until it answers', async (address) => {
  const browser = new TestBrowser();
  browser.engineGate.hold();
  const page = await browser.open(address);
  await page.wait(10_000);
  expect(page.window.document.body.textContent).toContain('taking a long time to start');
  browser.engineGate.release();
  await expect(bodyOf(page)).not.toContainText('taking a long time to start');
});
