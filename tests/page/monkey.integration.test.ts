/** Random input. `MONKEY_SEED=7 MONKEY_CLICKS=2000 npx vitest run tests/page/monkey` runs another, longer series. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { testSize } from '../../src/base/testing/test-size.ts';
import { isShown } from './driver/layout.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld, resetCluster } from './support/controls.ts';
import { expectPlace } from './support/places.ts';
import { openPaused } from './support/paused.ts';
import { actionCount, hashesAt } from './support/time.ts';

const SEED = testSize('MONKEY_SEED', 1);
const INPUTS = testSize('MONKEY_CLICKS', 30, 150);
const TIMEOUT_IN_MS = 120_000 + INPUTS * 2_000;
const BOOTED_US = 12_000_000;

const CONTROLS = 'button, [role="tab"], [role="menuitem"]';
const KEYS = [
  ...Array.from('abcdefghijklmnopqrstuvwxyz0123456789[]+-?/'),
  ...'Space Enter Escape Tab Backspace Delete Home End PageUp PageDown'.split(' '),
  ...'ArrowLeft ArrowRight ArrowUp ArrowDown Shift+ArrowLeft Shift+ArrowRight'.split(' '),
  ...'Shift+Tab Shift+F10 Control+k Control+z Control+y'.split(' '),
];
const LINES = [
  'kubectl run web --image=nginx',
  'kubectl get pods -w',
  'kubectl delete pods --all',
  'undo',
  'help',
  '{]',
];

function pickElement(page: TestPage, random: WordStream, selector: string): HTMLElement {
  const reachable = page
    .locator(selector)
    .elements()
    .filter((element) => isShown(element) && element.closest('[inert]') === null);
  return reachable.length === 0 ? page.window.document.body : random.pick(reachable);
}

const describe = (element: Element): string =>
  `<${element.localName}> ${element.getAttribute('aria-label') ?? element.textContent.slice(0, 40)}`;

/** Gives one random input, and describes it. */
async function giveInput(page: TestPage, random: WordStream): Promise<string> {
  const chance = random.next();
  if (chance < 0.2) {
    const key = random.pick(KEYS);
    await page.keyboard.press(key);
    return `press ${key}`;
  }
  if (chance < 0.25) {
    const line = random.pick(LINES);
    await page.keyboard.type(`${line}\n`);
    return `type ${line}`;
  }
  const target = pickElement(page, random, chance < 0.55 ? CONTROLS : '#root *');
  const point = () => ({
    clientX: random.between(1, page.screen.width - 2),
    clientY: random.between(1, page.screen.height - 2),
  });
  if (chance >= 0.95) {
    const wheel = { ...point(), deltaY: random.between(-400, 400), bubbles: true };
    await page.input(() => target.dispatchEvent(new page.window.WheelEvent('wheel', wheel)));
    return `wheel on ${describe(target)}`;
  }
  if (chance >= 0.9) {
    const drag = [{ keys: '[MouseLeft>]', target, coords: point() }, { coords: point() }, '[/MouseLeft]'];
    await page.input((user) => user.pointer(drag));
    return `drag ${describe(target)}`;
  }
  const keys = chance < 0.75 ? '[MouseLeft]' : chance < 0.85 ? '[MouseRight]' : '[MouseLeft][MouseLeft]';
  await page.input((user) => user.pointer({ keys, target, coords: point() }));
  return `${keys} on ${describe(target)}`;
}

/** Escape closes one layer at a time, and ends Present. Labs and the first page have no cluster menu. */
async function returnToPlayground(page: TestPage): Promise<void> {
  page.session.set({ locale: 'en' });
  const playground = page.getByRole('banner').getByRole('radio', { name: 'Playground' });
  await page.until(async () => {
    await page.keyboard.press('Escape');
    expect([...page.getByRole('dialog').elements(), ...page.getByRole('menu').elements()].length).toBe(0);
    expect(playground.elements()).toHaveLength(1);
  });
  await playground.click();
  await expectPlace(page, 'playground');
}

test('random input causes no error, and Reset restores the first cluster', {
  timeout: TIMEOUT_IN_MS,
}, async () => {
  const page = await openPaused();
  const booted = await hashesAt(page, BOOTED_US);
  const { world } = page.session.state;
  const random = new WordStream(new Int32Array(streamSeed(SEED, 'clicks')), 0);
  const inputs: string[] = [];
  for (let i = 0; i < INPUTS; i += 1) {
    inputs.push(await giveInput(page, random));
    expect(page.profile.errors, inputs.slice(-15).join('\n')).toEqual([]);
  }
  await page.eventually(() => page.session.state.engine).toBe('ready');

  await returnToPlayground(page);
  // Lessons, the Architecture view and the cluster menu open other presets, and Reset keeps the preset.
  if (page.session.state.world !== world) await changeWorld(page, world);
  await resetCluster(page);
  await page.eventually(() => actionCount(page)).toBe(0);
  expect(await hashesAt(page, BOOTED_US)).toEqual(booted);
});
