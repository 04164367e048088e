import type { Page } from '@playwright/test';
import { expectAccessible, expectTranslated } from './support/axe.ts';
import { goTo, computeFirstPodLifecycle, settle } from '../scripts/browser/moments.ts';
import { skipFirstPage } from '../scripts/browser/skip-first-page.ts';
import { expect, test } from './support/test-fixture.ts';
import { nowUs } from './support/time.ts';
import type { SessionState } from '../src/ui/session/state.ts';

test.use({ depth: 2 });

const POST = { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5, select: true } as const;

// Axe walks through every element: a recording of that would take longer than the journey.
test.use({ trace: 'off' });

/** What a reader looks at, one after the other. */
const VIEWS: readonly { readonly name: string; readonly state: Partial<SessionState> }[] = [
  { name: 'paused, inspector open', state: {} },
  { name: 'manifest editor', state: { bottomTab: 'manifest' } },
  { name: 'faults and events', state: { bottomTab: 'faults', splitTab: 'events' } },
  { name: 'fault menu', state: { faultMenu: { target: { kind: 'part', id: 'etcd-2' }, x: 300, y: 200 } } },
  { name: 'shortcuts', state: { faultMenu: null, overlay: 'shortcuts' } },
  { name: 'X-ray of the scheduler', state: { overlay: null, xray: 'kube-scheduler/cp-1' } },
  { name: 'X-ray of etcd', state: { xray: 'etcd-1' } },
  { name: 'Story', state: { xray: null, depth: 1 } },
  { name: 'Trace', state: { depth: 3 } },
];

/** What an element is called: rules for whoever hears the page. */
const NAMED = ['button-name', 'link-name', 'input-button-name', 'select-name', 'label', 'aria-command-name'];

async function show(page: Page, state: Partial<SessionState>): Promise<void> {
  await page.evaluate((change) => window.__orrery.set(change), state);
  await settle(page);
}

/** The page is light and a message is on its way when the system forces white on black, with yellow links. */
async function expectForcedColours(page: Page): Promise<void> {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
  const scene = page.getByRole('application', { name: 'Cluster' });
  await expect(scene.locator('text', { hasText: 'kube-apiserver' })).toHaveCSS('fill', 'rgb(255, 255, 255)');
  await expect(scene.locator('[data-id="kube-apiserver"] rect').first()).toHaveCSS('fill', 'rgb(0, 0, 0)');
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(0, 0, 0)');
  await expect(page.locator('[data-caption] p').first()).toHaveCSS('color', 'rgb(255, 255, 255)');
  const button = (name: string) => page.getByRole('button', { name }).first();
  // Fills stay, and what cannot be pressed looks so.
  await expect(button('Next')).not.toHaveCSS('background-color', /^rgba?\(0, 0, 0/);
  await page.evaluate(() => window.__orrery.undo());
  await expect(button('Undo')).toBeDisabled();
  await expect(button('Undo')).not.toHaveCSS('color', 'rgb(255, 255, 255)');
}

for (const locale of ['en', 'zh-CN'] as const) {
  test(`every view is accessible and translated: ${locale}`, async ({ stage: page }) => {
    const look = async (place: string) => {
      await expectTranslated(page, place);
      // Another language changes names, and another theme colours: nothing else.
      if (locale !== 'en') {
        await expectAccessible(page, place, NAMED);
        return;
      }
      await expectAccessible(page, place);
      await show(page, { theme: 'light' });
      await expectAccessible(page, `${place}, light`, ['color-contrast']);
      await show(page, { theme: 'dark' });
    };
    await show(page, { locale, theme: 'dark' });
    await expect(page.locator('html')).toHaveAttribute('lang', locale);
    await page.evaluate(() => window.__orrery.playhead.pause());
    await look('first screen');
    await computeFirstPodLifecycle(page);
    await goTo(page, POST);
    for (const view of VIEWS) {
      await show(page, view.state);
      await look(view.name);
    }
  });
}

test('no step of the first Pod shows a word without a translation', { tag: '@full' }, async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await page.evaluate(() => {
    window.__orrery.playhead.step(1, 'storyStep');
    window.__orrery.set({ locale: 'zh-CN' });
  });
  // The language comes when it is first asked for.
  await expect(page.locator('[data-caption]')).toContainText(/[\u4e00-\u9fff]/);
  const untold = await page.evaluate(async () => {
    const { playhead, trace } = window.__orrery;
    const runningUs = trace.objectHistory('pods/default/web').at(-1)?.atUs ?? 0;
    const said: string[] = [];
    while (playhead.us < runningUs) {
      const before = playhead.us;
      playhead.step(1, 'hop');
      if (playhead.us === before) break;
      await new Promise((drawn) => requestAnimationFrame(drawn));
      const bar = document.querySelector('[data-caption]');
      const words = [...(bar?.querySelectorAll('p:not([role="log"] p)') ?? [])].map(
        (line) => line.textContent ?? '',
      );
      if (!words.every((line) => /[\u4e00-\u9fff]/.test(line)))
        said.push(`${playhead.us}: ${words.join(' | ')}`);
    }
    return said;
  });
  expect(untold).toEqual([]);
});

test('with reduced motion nothing runs by itself and no message moves between steps; forced colours reach the canvas', async ({
  browser,
}) => {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  await context.addInitScript(skipFirstPage);
  const page = await context.newPage();
  await page.goto('/');
  await computeFirstPodLifecycle(page);
  await page.evaluate(() => window.__orrery.set({ depth: 2 }));
  await goTo(page, POST);
  const running = () =>
    page.evaluate(
      () => document.getAnimations().filter((animation) => animation.playState === 'running').length,
    );
  expect(await running()).toBe(0);
  const place = () => page.getByRole('button', { name: /^POST .* from kubectl/ }).boundingBox();
  const before = await place();
  expect(before).not.toBeNull();
  // Another instant of the same message: it stands where it stood.
  await page.evaluate(() => window.__orrery.playhead.seek(window.__orrery.playhead.us + 40));
  await settle(page);
  expect(await place()).toEqual(before);
  const placeUs = await nowUs(page);
  await page.keyboard.press('ArrowRight');
  await settle(page);
  expect(await nowUs(page)).toBeGreaterThan(placeUs);
  expect(await running()).toBe(0);
  await expectForcedColours(page);
  await context.close();
});
