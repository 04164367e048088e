/** Serves a built site under a sub-path, and finds what is wrong with a page in a browser. */
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { preview } from 'vite';

/** As a static host does: with no headers of ours, and no fallback to the app. */
export async function serveUnderSubPath(dist: string): Promise<{ url: string; close: () => Promise<void> }> {
  const server = await preview({
    root: dist,
    build: { outDir: dist },
    configFile: false,
    logLevel: 'error',
    base: '/course/kube-orrery/',
    appType: 'mpa',
    preview: { port: 0 },
  });
  return { url: server.resolvedUrls?.local[0] ?? '', close: () => server.close() };
}

/** Axe's findings with every fold open, and anything that makes the page scroll sideways. */
export async function pageProblemsOf(page: Page): Promise<readonly string[]> {
  const overflow = await page.evaluate(async () => {
    for (const details of document.querySelectorAll('details')) {
      details.removeAttribute('name');
      details.open = true;
    }
    await document.fonts.ready;
    return document.documentElement.scrollWidth - document.documentElement.clientWidth;
  });
  const { violations } = await new AxeBuilder({ page })
    // The other mode opens an extra page for every scan.
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .withTags(['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'])
    // A picture is one image with a label. Its shapes would take most of the time.
    .exclude('.picture > div')
    .analyze();
  return [
    ...(overflow > 0 ? [`it is ${overflow} px wider than the window`] : []),
    ...violations.map(({ id, nodes }) => `${id}, ${nodes.length}×: ${nodes[0]?.html.slice(0, 200)}`),
  ];
}
