import type { Page } from '@playwright/test';
import { computeFirstPodLifecycle, goTo, settle, waitForWorld } from '../scripts/browser/moments.ts';
import type { SessionState } from '../src/ui/session/state.ts';
import { insideCanvas } from '../src/ui/session/testing/canvases.ts';
import { expectAccessible } from './support/axe.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount, nowUs } from './support/time.ts';

// Axe visits every element, and recording that would take longer than the test.
test.use({ depth: 2, reducedMotion: 'reduce', trace: 'off' });

const POST = { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5, select: true } as const;

/** Each row changes what the previous one left. */
const VIEWS: readonly { readonly name: string; readonly state: Partial<SessionState> }[] = [
  { name: 'paused, inspector open', state: {} },
  { name: 'manifest editor', state: { bottomTab: 'manifest' } },
  { name: 'faults and events', state: { bottomTab: 'faults', splitTab: 'events' } },
  { name: 'fault menu', state: { faultMenu: { target: { kind: 'part', id: 'etcd-2' }, x: 300, y: 200 } } },
  { name: 'shortcuts', state: { faultMenu: null, overlay: 'shortcuts' } },
  { name: 'X-ray of the scheduler', state: { overlay: null, canvas: insideCanvas('kube-scheduler/cp-1') } },
  { name: 'X-ray of etcd', state: { canvas: insideCanvas('etcd-1') } },
  { name: 'Story', state: { canvas: { kind: 'cluster' }, depth: 1 } },
  { name: 'Trace', state: { depth: 3 } },
];

/** The only rules that the theme or the language can affect. */
const LOOK_RULES = [
  'color-contrast',
  'button-name',
  'link-name',
  'input-button-name',
  'select-name',
  'label',
  'aria-command-name',
];

async function show(page: Page, state: Partial<SessionState>): Promise<void> {
  await page.evaluate((change) => window.__orrery.set(change), state);
  await settle(page);
}

const DARK_ENGLISH = { theme: 'dark', locale: 'en' } as const;
const LIGHT_CHINESE = { theme: 'light', locale: 'zh-CN' } as const;

/** Two scans cover both themes and both languages. */
async function expectAccessibleInEveryLook(
  page: Page,
  place: string,
  state: Partial<SessionState>,
): Promise<void> {
  await show(page, { ...state, ...DARK_ENGLISH });
  await expectAccessible(page, place);
  await show(page, LIGHT_CHINESE);
  await expectAccessible(page, `${place}, light and Chinese`, LOOK_RULES);
}

const runningAnimations = (page: Page): Promise<number> =>
  page.evaluate(() => document.getAnimations().filter(({ playState }) => playState === 'running').length);

test('every view is accessible in both themes and languages, with reduced motion and forced colours', async ({
  stage: page,
}) => {
  await test.step('the themes have different backgrounds', async () => {
    await page.evaluate(() => window.__orrery.playhead.pause());
    await show(page, { theme: 'light' });
    const light = await page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await show(page, { theme: 'dark' });
    await expect(page.locator('body')).not.toHaveCSS('background-color', light);
  });

  await test.step('axe finds nothing in any view', async () => {
    await expectAccessibleInEveryLook(page, 'first screen', {});
    await computeFirstPodLifecycle(page);
    await goTo(page, POST);
    for (const { name, state } of VIEWS) await expectAccessibleInEveryLook(page, name, state);
  });

  await test.step('nothing moves by itself, and a message keeps its place within a step', async () => {
    await show(page, { theme: 'light', locale: 'en', depth: 2, bottomTab: 'terminal', splitTab: null });
    expect(await runningAnimations(page)).toBe(0);
    const place = () => page.getByRole('button', { name: /^POST .* from kubectl/ }).boundingBox();
    const before = await place();
    expect(before).not.toBeNull();
    await page.evaluate(() => window.__orrery.playhead.seek(window.__orrery.playhead.us + 40));
    await settle(page);
    expect(await place()).toEqual(before);
    const beforeUs = await nowUs(page);
    await page.getByRole('main').press('ArrowRight');
    await settle(page);
    expect(await nowUs(page)).toBeGreaterThan(beforeUs);
    expect(await runningAnimations(page)).toBe(0);
  });

  await test.step('forced colours turn the light page and its scene white on black', async () => {
    await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
    const scene = page.getByRole('application', { name: 'Cluster' });
    await expect(scene.locator('text', { hasText: 'kube-apiserver' })).toHaveCSS(
      'fill',
      'rgb(255, 255, 255)',
    );
    await expect(scene.locator('[data-id="kube-apiserver"] rect').first()).toHaveCSS('fill', 'rgb(0, 0, 0)');
    await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(0, 0, 0)');
    await expect(page.locator('[data-caption] p').first()).toHaveCSS('color', 'rgb(255, 255, 255)');
    const button = (name: string) => page.getByRole('button', { name }).first();
    // Filled buttons keep their fill, and disabled ones look disabled.
    await expect(button('Next')).not.toHaveCSS('background-color', /^rgba?\(0, 0, 0/);
    await page.evaluate(() => window.__orrery.undo());
    await expect(button('Undo')).toBeDisabled();
    await expect(button('Undo')).not.toHaveCSS('color', 'rgb(255, 255, 255)');
  });

  await test.step('axe finds nothing in a federation with an isolated and a powered-off member', async () => {
    await page.emulateMedia({ forcedColors: 'none', colorScheme: 'light' });
    await page.evaluate(() => window.__orrery.changeWorld('federation'));
    await waitForWorld(page);
    const overview = page.getByRole('application', { name: 'All clusters' });
    for (const [i, name] of [/^Isolate north/, /^Switch west off/].entries()) {
      await overview.getByRole('button', { name }).click();
      await expectActionCount(page, i + 1);
      await advanceBy(page, 1_000_000);
    }
    await expect(overview).toContainText('No power');
    await expectAccessible(page, 'the overview of a federation');
  });
});
