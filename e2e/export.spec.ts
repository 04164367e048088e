/** Exporting the scene as a picture. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { chooseInPaceMenu } from './support/controls.ts';
import { expect, test } from './support/test-fixture.ts';

async function exportPicture(page: Page, format: 'SVG' | 'PNG') {
  await page.evaluate(() => window.__orrery.set({ overlay: 'take-home' }));
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: `Picture of the scene, ${format}` }).click();
  const file = await download;
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) };
}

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

  await test.step('in Live, the components are closed as on the page', async () => {
    await page.keyboard.press('Escape');
    await chooseInPaceMenu(page, 'Live');
    await page.evaluate(() => window.__orrery.playhead.pause());
    const svg = String((await exportPicture(page, 'SVG')).content);
    for (const text of ['kube-controller-manager', 'queue', 'node-3', 'web'])
      expect(svg).toContain(`>${text}</text>`);
    expect(svg).not.toContain('>etcd-2</text>');
    expect(svg).not.toContain('var(--');
  });
});
