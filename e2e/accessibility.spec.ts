import type { Locator, Page } from '@playwright/test';
import { waitForLab } from '../scripts/browser/labs.ts';
import {
  computeFirstPodLifecycle,
  goTo,
  playLatest,
  settle,
  showMessages,
  waitForWorld,
} from '../scripts/browser/moments.ts';
import { waitForFirstPage } from '../scripts/browser/scene.ts';
import type { Place, PlaceStatus } from '../src/ui/session/place.ts';
import type { SessionState } from '../src/ui/session/state.ts';
import { insideCanvas } from '../src/ui/session/testing/canvases.ts';
import { expectAccessible } from './support/axe.ts';
import { leaveChapter, nextOf } from './support/controls.ts';
import { expectVisibleFocus, pressByKeyboard, tabTo } from './support/keyboard.ts';
import { runInTerminal } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, expectActionCount, nowUs } from './support/time.ts';

// Axe visits every element, and recording that would take longer than the test.
test.use({ reducedMotion: 'reduce', trace: 'off' });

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
  { name: 'Trace', state: { canvas: { kind: 'cluster' }, bottomTab: 'trace' } },
];

async function show(page: Page, state: Partial<SessionState>): Promise<void> {
  await page.evaluate((change) => window.__orrery.set(change), state);
  await settle(page);
}

const DARK_CHINESE = { theme: 'dark', locale: 'zh-CN' } as const;
const LIGHT_ENGLISH = { theme: 'light', locale: 'en' } as const;

/** Two scans cover both themes and both languages. The page is left in English. */
async function expectAccessibleInEveryLook(
  page: Page,
  place: string,
  state: Partial<SessionState> = {},
): Promise<void> {
  await show(page, { ...state, ...DARK_CHINESE });
  await expectAccessible(page, `${place}, dark and Chinese`);
  await show(page, LIGHT_ENGLISH);
  await expectAccessible(page, place);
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
    await expectAccessibleInEveryLook(page, 'first screen');
    await computeFirstPodLifecycle(page);
    await showMessages(page);
    await goTo(page, POST);
    for (const { name, state } of VIEWS) await expectAccessibleInEveryLook(page, name, state);
  });

  await test.step('nothing moves by itself, and a message keeps its place within a step', async () => {
    await show(page, { theme: 'light', locale: 'en', bottomTab: 'terminal', splitTab: null });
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
    // Live has no caption.
    await playLatest(page);
    await expect(page.locator('[data-caption] h2')).toHaveCSS('color', 'rgb(255, 255, 255)');
    const button = (name: string) => page.getByRole('button', { name }).first();
    // Filled buttons keep their fill, and disabled ones look disabled.
    await expect(nextOf(page)).not.toHaveCSS('background-color', /^rgba?\(0, 0, 0/);
    await leaveChapter(page);
    await page.evaluate(() => window.__orrery.undo());
    await expect(button('Undo')).toBeDisabled();
    await expect(button('Undo')).not.toHaveCSS('color', 'rgb(255, 255, 255)');
  });

  await test.step('axe finds nothing in a federation with an isolated and a powered-off member', async () => {
    await page.emulateMedia({ forcedColors: 'none', colorScheme: 'light' });
    await page.evaluate(() => window.__orrery.changeWorld('federation'));
    await waitForWorld(page);
    const overview = page.getByRole('application', { name: 'All clusters' });
    for (const [i, name] of [/^Isolate north/, /^Power off all machines of west/].entries()) {
      await overview.getByRole('button', { name }).click();
      await expectActionCount(page, i + 1);
      await advanceBy(page, 1_000_000);
    }
    await expect(overview).toContainText('No power');
    await expectAccessible(page, 'the overview of a federation');
  });
});

const button = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });
const radio = (page: Page, name: string): Locator => page.getByRole('radio', { name, exact: true });
const mainOf = (page: Page): Locator => page.locator('#map');
const terminalInputOf = (page: Page): Locator => page.locator('.xterm-helper-textarea');
const announcementOf = (page: Page): Locator => page.locator('[data-place-announcement]');

async function expectPlace(
  page: Page,
  kind: Place['kind'],
  status: PlaceStatus['kind'] = 'ready',
): Promise<void> {
  await page.locator(`[data-place="${kind}"][data-place-status="${status}"]`).waitFor({ state: 'attached' });
}

/** Checks where the focus has landed, and then scans the page with the cluster paused. */
async function expectArrival(page: Page, place: string, focused: Locator): Promise<void> {
  await expectVisibleFocus(page, focused, place);
  await page.evaluate(() => {
    window.__orrery.playhead.pause();
    window.__orreryLabs?.getState().session?.playhead.pause();
  });
  await expectAccessibleInEveryLook(page, place);
}

/** Arrow keys pass the other sections without opening them. */
async function openSection(page: Page, name: string, key: 'Enter' | 'Space' = 'Enter'): Promise<void> {
  const sections = page.getByRole('radiogroup', { name: 'Mode' });
  await tabTo(sections.locator('[tabindex="0"]'));
  const address = page.url();
  await page.keyboard.press('End');
  const names = await sections.getByRole('radio').allInnerTexts();
  for (let i = 0; i <= names.indexOf(name); i += 1) await page.keyboard.press('ArrowRight');
  await expect(sections.getByRole('radio', { name })).toBeFocused();
  expect(page.url()).toBe(address);
  await page.keyboard.press(key);
}

const PLAYLIST = 'playlist: 1\ntitle: Week 1\nitems: [{ slide: Hello }, { slide: Goodbye }]\n';

test.describe('by keyboard alone', () => {
  test.use({ viewport: { width: 1280, height: 720 }, hasFirstPage: true });

  test('the places of Learn are reached, and are accessible', async ({ page }) => {
    await test.step('the first page', async () => {
      await page.goto('/');
      await waitForFirstPage(page);
      await expect(page.getByRole('banner')).toContainText('Lesson 1 · Your first Pod');
      await page.keyboard.press('Tab');
      await page.keyboard.press('Enter');
      await expectArrival(page, 'the first page', mainOf(page));
    });

    await test.step('Learn', async () => {
      await openSection(page, 'Learn', 'Space');
      await expectPlace(page, 'learn');
      await expect(announcementOf(page)).toHaveText('Learn');
      await expectArrival(page, 'Learn', radio(page, 'Learn'));
    });

    await test.step('a lesson with a question', async () => {
      await pressByKeyboard(page.locator('[data-lesson="it-comes-back"]'));
      await expectPlace(page, 'lesson');
      await expect(announcementOf(page)).toHaveText('Controllers and reconciliation');
      await page.getByText(/^Step 1 of/).waitFor();
      await page.keyboard.press('PageDown');
      await button(page, '2').waitFor();
      await expectArrival(page, 'a lesson', mainOf(page));
    });

    await test.step('a counterexample, after a wrong answer', async () => {
      await pressByKeyboard(button(page, '2'));
      const testIt = button(page, /^Test it/);
      await expect(async () => {
        if (!(await page.getByText('Three, because').first().isVisible()))
          await page.keyboard.press('PageDown');
        await expect(testIt).toBeVisible({ timeout: 1_000 });
      }).toPass({ intervals: [0], timeout: 90_000 });
      await pressByKeyboard(testIt);
      await expectPlace(page, 'counterexample');
      await expectArrival(page, 'a counterexample', mainOf(page));
      await pressByKeyboard(button(page, 'Back to the lesson'));
      await expectPlace(page, 'lesson');
    });

    await test.step('Present and What if', async () => {
      await pressByKeyboard(button(page, 'Present'));
      await button(page, 'What if…?').waitFor();
      await expectArrival(page, 'Present', mainOf(page));
      await pressByKeyboard(button(page, 'What if…?'));
      await expectPlace(page, 'what-if');
      await expectArrival(page, 'What if', button(page, 'Back to the lesson'));
    });

    await test.step('a playlist’s slide', async () => {
      await page.keyboard.press('l');
      const dialog = page.getByRole('dialog');
      const file = { name: 'week.playlist.yaml', mimeType: 'text/yaml', buffer: Buffer.from(PLAYLIST) };
      await dialog.locator('input[type="file"]').setInputFiles(file);
      await expect(page.getByRole('textbox', { name: 'Playlist title' })).toHaveValue('Week 1');
      await pressByKeyboard(dialog.getByRole('button', { name: 'Present', exact: true }));
      await page.getByRole('heading', { name: 'Hello', level: 1 }).waitFor();
      await expectPlace(page, 'lecture');
      await expectArrival(page, 'a slide', mainOf(page));
      await page.keyboard.press('ArrowRight');
      await expect(page.getByRole('heading', { name: 'Goodbye', level: 1 })).toBeVisible();
    });
  });

  test('the Playground is reached after a failure, and is accessible', async ({ page, context }) => {
    const engine = /assets\/worker-.*\.js$/;

    await test.step('a place that loads', async () => {
      // An engine that never answers.
      await context.route(engine, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
      await page.goto('/#how-the-scheduler-chooses:2');
      await expectPlace(page, 'lesson', 'loading');
      await expect(announcementOf(page)).toContainText(': Starting the cluster');
      await openSection(page, 'Playground');
      await expect(announcementOf(page)).toHaveText('Playground: Starting the cluster');
      await expectArrival(page, 'a place that loads', terminalInputOf(page));
    });

    await test.step('a place that has failed', async () => {
      await context.route(engine, (route) => route.abort());
      await page.reload();
      await expectPlace(page, 'playground', 'failed');
      await expectAccessibleInEveryLook(page, 'a place that has failed');
      await context.unroute(engine);
      await pressByKeyboard(mainOf(page).getByRole('button', { name: 'Try again' }));
      await expectPlace(page, 'playground');
      await page.getByRole('application', { name: 'Cluster', exact: true }).waitFor();
    });

    await test.step('the Playground and Replay', async () => {
      await expect(terminalInputOf(page)).toBeFocused();
      await runInTerminal(page, 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
      await advanceBy(page, 15_000_000);
      await expectArrival(page, 'the Playground', terminalInputOf(page));
      await pressByKeyboard(button(page, /^Replay:/));
      await page.getByRole('list', { name: 'Chapters and steps' }).waitFor();
      await page.keyboard.press('PageDown');
      await expectArrival(page, 'Replay', page.locator('#transport'));
      await page.keyboard.press('Escape');
    });

    await test.step('Objects, with the terminal folded', async () => {
      await pressByKeyboard(button(page, 'Fold'));
      await tabTo(radio(page, 'Cluster'));
      await page.keyboard.press('ArrowRight');
      await page.locator('[data-objects-view] [data-card]').first().waitFor();
      await expectArrival(page, 'Objects', radio(page, 'Objects'));
    });

    await test.step('the cluster sheet returns the focus to its button', async () => {
      const clusters = button(page, /^Cluster: /);
      await pressByKeyboard(clusters);
      await page.getByRole('region', { name: 'Your clusters' }).waitFor();
      await expectAccessibleInEveryLook(page, 'the cluster sheet');
      await page.keyboard.press('Escape');
      await expectVisibleFocus(page, clusters, 'the Playground');
    });

    await test.step('a snapshot', async () => {
      await page.keyboard.press('Enter');
      await pressByKeyboard(button(page, 'Open a snapshot of a real cluster'));
      await expectPlace(page, 'snapshot');
      const focused = page.getByRole('dialog', { name: 'Snapshot of a real cluster' }).locator(':focus');
      await expectArrival(page, 'an empty snapshot', focused);
      await pressByKeyboard(button(page, 'Try a sample'));
      await page.getByRole('img', { name: /^72 nodes/ }).waitFor();
      await expectArrival(page, 'a snapshot', focused);
    });
  });

  test('Labs and Architecture are reached, also on a phone, and are accessible', async ({ page }) => {
    await test.step('Labs and a lab', async () => {
      await page.goto('/?mode=learn');
      await expectPlace(page, 'learn');
      await openSection(page, 'Labs');
      await expectPlace(page, 'labs');
      await expectArrival(page, 'Labs', mainOf(page));
      await pressByKeyboard(button(page, 'Start practice'));
      await waitForLab(page);
      await expectArrival(page, 'a lab', terminalInputOf(page));
    });

    await test.step('a phone has the sections in a menu', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await pressByKeyboard(page.getByRole('banner').getByRole('button', { name: 'More' }));
      const items = page.getByRole('menuitem');
      await expect(items).toHaveText([
        'All lessons',
        'Playground',
        'Architecture',
        'Labs',
        'Manual',
        'Settings',
      ]);
      await page.keyboard.press('Escape');
      await page.setViewportSize({ width: 1280, height: 720 });
    });

    await test.step('Architecture and its tour', async () => {
      await openSection(page, 'Architecture');
      await expectPlace(page, 'architecture');
      await expectArrival(page, 'Architecture', mainOf(page));
      await pressByKeyboard(button(page, 'Guided tour'));
      await page.locator('[data-tour="true"]').waitFor();
      await expectArrival(page, 'the tour', page.locator(':focus:not(body)'));
    });
  });
});
