/** End-to-end tests of exporting the map and the trace. */
import { readFileSync } from 'node:fs';
import { computeFirstPodLifecycle } from '../scripts/browser/moments.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, goToInstant, hashesAt, nowUs } from './support/time.ts';

test.use({ depth: 1 });

test('the map is taken home as shapes and words that need no browser, the run as a trace that opens again', async ({
  stage,
}) => {
  await computeFirstPodLifecycle(stage);
  await advanceBy(stage, 3_000_000);
  const endUs = await nowUs(stage);
  const before = await hashesAt(stage, [endUs]);
  // The trace reaches as far as was seen, wherever the playhead stands.
  await goToInstant(stage, endUs - 1_000_000);
  await stage.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = stage.waitForEvent('download');
  await stage.getByRole('button', { name: 'Picture of the scene, SVG' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(/^kube-orrery .*map \d+\.\d{3}s\.svg$/);
  const svg = readFileSync(await file.path(), 'utf8');
  for (const name of ['kubectl', 'kube-apiserver', 'etcd', 'node-3'])
    expect(svg).toContain(`>${name}</text>`);
  expect(svg).toContain('@font-face');
  expect(svg).not.toContain('foreignObject');
  const second = stage.waitForEvent('download');
  await stage.getByRole('button', { name: 'Picture of the scene, PNG' }).click();
  const png = readFileSync(await (await second).path());
  expect(png.toString('latin1', 1, 4)).toBe('PNG');
  // An empty ground of this size takes a few kilobytes.
  expect(png.length).toBeGreaterThan(50_000);

  const third = stage.waitForEvent('download');
  await stage.getByRole('button', { name: 'Trace, JSON' }).click();
  const trace = readFileSync(await (await third).path(), 'utf8');
  const drop = (content: string) =>
    stage.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'trace.json'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, content);
  await drop(JSON.stringify((JSON.parse(trace) as { traceEvents: unknown }).traceEvents));
  await expect(stage.getByRole('alert')).toContainText('it comes from another program');
  await drop(trace);
  await expect.poll(() => stage.evaluate(() => window.__orrery.state.branches.length)).toBe(2);
  await expect.poll(() => nowUs(stage)).toBe(endUs);
  expect(await hashesAt(stage, [endUs])).toEqual(before);
  expect(
    await stage.evaluate(() => window.__orrery.state.banners.map(({ text }) => text.code)),
  ).not.toContain('share.differs');
});
