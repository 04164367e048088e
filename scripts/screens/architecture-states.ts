/** The states of the Architecture view that `npm run screens` renders. */
import type { Page } from '@playwright/test';
import type { SessionState } from '../../src/ui/session/state.ts';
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

export const ARCHITECTURE_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'architecture-control': (page) => open(page, { canvas: architectureCanvas('control') }),
  'architecture-traffic': (page) => open(page, { canvas: architectureCanvas('traffic') }),
  'architecture-metrics': (page) => open(page, { canvas: architectureCanvas('metrics') }),
  'architecture-logs': (page) => open(page, { canvas: architectureCanvas('logs') }),
  async 'architecture-federation'(page) {
    await open(page, { canvas: architectureCanvas('federation') });
    await page.locator('[data-open-world]').click();
    await page
      .getByRole('img', { name: /^Pod web-/ })
      .first()
      .waitFor({ timeout: 90_000 });
  },
  async 'architecture-tour'(page) {
    await open(page, {});
    await page.getByRole('button', { name: 'Guided tour' }).click();
    await page.getByText('may create Pods').waitFor({ timeout: 90_000 });
  },
  'architecture-selected': (page) => open(page, { selection: { kind: 'part', id: 'etcd-2' } }),
};
