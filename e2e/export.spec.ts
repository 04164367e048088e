/** Exporting figures and the scene as pictures. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';

async function exportPicture(page: Page, format: 'SVG' | 'PNG') {
  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  await page.getByRole('button', { name: 'Video, transcript, trace…' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: `Picture of the scene, ${format}` }).click();
  const file = await download;
  await page.keyboard.press('Escape');
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) };
}

test('a figure is previewed, and saved as a PNG of twice its size', async ({ stage: page }) => {
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx' },
    8e6,
  );
  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.getByRole('radio', { name: /^Whole path/ }).check();
  const preview = dialog.locator('img');
  const previewWidth = () => preview.evaluate((image: HTMLImageElement) => image.naturalWidth);
  await expect.poll(previewWidth).toBeGreaterThan(700);
  await expectAccessible(page, 'the Export dialog');

  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Download PNG' }).click();
  const file = await download;
  const png = readFileSync(await file.path());
  expect(file.suggestedFilename()).toBe('run-web.png');
  expect(png.readUInt32BE(16)).toBe(2 * (await previewWidth()));
  // A blank picture of this size takes less than half of this.
  expect(png.length).toBeGreaterThan(120_000);
  await expect(dialog.getByRole('textbox', { name: 'Markdown' })).toHaveValue(/\(run-web\.png\)/);
});

test('the scene is exported as a self-contained SVG and as a PNG', async ({ stage: page }) => {
  const line = 'kubectl run web --image=nginx:1.27';
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 8_000_000);

  await test.step('an SVG has plain text and embedded fonts', async () => {
    const { name, content } = await exportPicture(page, 'SVG');
    const svg = String(content);
    expect(name).toMatch(/^kube-orrery .*map \d+\.\d{3}s\.svg$/);
    for (const text of ['kubectl', 'kube-apiserver', 'etcd', 'node-3'])
      expect(svg).toContain(`>${text}</text>`);
    expect(svg).toContain('@font-face');
    expect(svg).not.toContain('foreignObject');
  });

  await test.step('a PNG is not blank', async () => {
    const { content } = await exportPicture(page, 'PNG');
    expect(content.toString('latin1', 1, 4)).toBe('PNG');
    // A blank picture of this size takes a few kilobytes.
    expect(content.length).toBeGreaterThan(50_000);
  });

  await test.step('the components are closed as on the page', async () => {
    const svg = String((await exportPicture(page, 'SVG')).content);
    for (const text of ['kube-controller-manager', 'queue', 'node-3', 'web'])
      expect(svg).toContain(`>${text}</text>`);
    expect(svg).not.toContain('>etcd-2</text>');
    expect(svg).not.toContain('var(--');
  });
});
