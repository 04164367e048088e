import { readFileSync } from 'node:fs';
import { expect, test } from '../stage.ts';

test.use({ depth: 1 });

test('the map is taken home as shapes and words that need no browser', async ({ stage }) => {
  await stage.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = stage.waitForEvent('download');
  await stage.getByRole('button', { name: 'Picture of the map, SVG' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(/^kube-orrery .*map \d+\.\d{3}s\.svg$/);
  const svg = readFileSync(await file.path(), 'utf8');
  for (const name of ['kubectl', 'kube-apiserver', 'etcd', 'node-3'])
    expect(svg).toContain(`>${name}</text>`);
  expect(svg).toContain('@font-face');
  expect(svg).not.toContain('foreignObject');
  const second = stage.waitForEvent('download');
  await stage.getByRole('button', { name: 'Picture of the map, PNG' }).click();
  const png = readFileSync(await (await second).path());
  expect(png.toString('latin1', 1, 4)).toBe('PNG');
  // An empty ground of this size takes a few kilobytes.
  expect(png.length).toBeGreaterThan(50_000);
});
