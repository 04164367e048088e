/** The states of the Architecture view that `npm run screens` renders. */
import type { Page } from '@playwright/test';
import { withArchitecture } from '../../src/ui/session/canvas.ts';
import type { ArchitectureLayer, SessionState } from '../../src/ui/session/state.ts';
import { architectureCanvas } from '../../src/ui/session/testing/canvases.ts';
import { waitForArchitecture } from '../browser/moments.ts';

/** Late enough for every target to have been scraped. */
const SHOWN_AT_IN_US = 36_500_000;

async function open(page: Page, change: Partial<SessionState>): Promise<void> {
  await page.goto('/?view=architecture');
  await waitForArchitecture(page);
  await page.evaluate(
    async ([us, state]) => {
      const session = window.__orrery;
      session.playhead.pause();
      await session.waitForFrontier(us);
      session.playhead.seek(us);
      session.set(state);
    },
    [SHOWN_AT_IN_US, change] as const,
  );
}

const wholePathOf = (layer: ArchitectureLayer) => withArchitecture(architectureCanvas(layer), { stop: 99 });

export const ARCHITECTURE_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'architecture-overview': (page) => open(page, {}),
  'architecture-control': (page) => open(page, { canvas: wholePathOf('control') }),
  'architecture-traffic': (page) => open(page, { canvas: wholePathOf('traffic') }),
  'architecture-metrics': (page) => open(page, { canvas: wholePathOf('metrics') }),
  'architecture-logs': (page) => open(page, { canvas: wholePathOf('logs') }),
  async 'architecture-federation'(page) {
    await open(page, { canvas: wholePathOf('federation') });
    await page
      .getByRole('img', { name: /^Pod web-/ })
      .first()
      .waitFor({ timeout: 90_000 });
  },
  async 'architecture-tour'(page) {
    await open(page, {});
    await page.getByRole('button', { name: 'Guided tour' }).click();
    await page.getByText('is the center of the cluster').first().waitFor({ timeout: 90_000 });
  },
  'architecture-selected': (page) => open(page, { selection: { kind: 'part', id: 'etcd-2' } }),
};
