/** Draws a walk's setup and moves from its seed, and makes a move on the page. */
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Page } from '@playwright/test';
import { pasteInto } from '../../scripts/browser/paste.ts';
import { lessonFolders } from '../../scripts/build/lesson-files.ts';
import { type RandomStream, streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { randomCommands } from '../../src/ui/narration/story/testing/random-commands.ts';
import { resize, type Setup, type WalkPage, type WindowSize } from './page.ts';

export type Move =
  /** `target` is a control's role and name, with `#` for each number. `nth` counts the controls that share it. */
  | { readonly kind: 'click'; readonly target: string; readonly nth?: number }
  /** Lines and key presses follow each other without a wait. */
  | { readonly kind: 'type'; readonly lines: readonly string[] }
  | { readonly kind: 'press'; readonly key: string; readonly times: number }
  | { readonly kind: 'open'; readonly address: string }
  | { readonly kind: 'resize'; readonly size: WindowSize }
  | { readonly kind: 'back' | 'reload' };

const SIZES = [
  '1920x1080',
  '1440x900',
  '1366x768',
  '1366x768',
  '1280x720',
  '1280x720',
  '1024x768',
  '768x1024',
  '390x844',
] as const;
const CLICKER_KEYS = ['PageDown', 'PageDown', 'PageDown', 'PageDown', 'PageUp', 'Escape', '.', 'p'];
/** Rendering a video keeps the page busy for minutes. */
const VIDEO_EXPORT = /, (?:webm|mp#)$/;
const LESSONS = lessonFolders().map((folder) => basename(folder));
const LABS = readdirSync(join(import.meta.dirname, '../../src/labs/content')).sort();
const OTHER_LINES = [
  'kubectl get pods -A -o wide',
  'kubectl describe node node-1',
  'kubectl run web --image=nginx:1.27',
  'kubectl run typo --image=ngnix:1.27',
  'kubectl create deployment a-deployment-with-a-rather-long-name --image=nginx:1.27 --replicas=12',
  'kubectl create configmap settings --from-literal=colour=blue',
  'kubectl gte pods',
  'ls',
];

export const streamOf = (seed: number, name: string): RandomStream =>
  new WordStream(Int32Array.from(streamSeed(seed, name)), 0);

function randomAddress(random: RandomStream): string {
  const lesson = `/#${random.pick(LESSONS)}:${random.between(1, 4)}`;
  return random.pick([
    '/',
    '/?mode=learn',
    lesson,
    lesson,
    lesson,
    '/?mode=playground',
    '/?mode=playground',
    '/?mode=playground',
    '/?mode=playground&view=objects',
    '/?view=architecture',
    '/?mode=labs',
    `/?lab=${random.pick(LABS)}&seed=1`,
    '/#snapshot',
    '/#run=kubectl+create+deployment+web+--image=nginx:1.27+--replicas=2',
  ]);
}

export function setupOf(seed: number): Setup {
  const random = streamOf(seed, 'setup');
  return {
    size: random.pick(SIZES),
    locale: random.pick(['en', 'zh-CN']),
    theme: random.pick(['dark', 'light']),
    entrance: randomAddress(random),
    cpuSlowdown: random.pick([1, 1, 2, 4]),
  };
}

export interface Control {
  readonly target: string;
  readonly nth: number;
  readonly x: number;
  readonly y: number;
  readonly area: 'sections' | 'canvas' | 'page';
}

/** The enabled controls that a click would reach, without the links that lead out of the page. */
export function visibleControls(page: Page): Promise<readonly Control[]> {
  return page.evaluate(() => {
    const CONTROLS =
      'button, a[href], summary, input:is([type=checkbox], [type=radio]), [role=button], [role=tab], [role=option], [role=treeitem], [role^=menuitem]';
    const leavesPage = (element: Element): boolean =>
      element instanceof HTMLAnchorElement &&
      (element.target !== '' ||
        element.hasAttribute('download') ||
        element.origin + element.pathname !== location.origin + location.pathname);
    const nameOf = (element: Element): string =>
      element.ariaLabel ?? (element.querySelector(':scope > title') ?? element).textContent ?? '';
    const counts = new Map<string, number>();
    return [...document.querySelectorAll(CONTROLS)].flatMap((element) => {
      if (element.matches(':disabled, [aria-disabled=true]') || leavesPage(element)) return [];
      const { left, top, width, height } = element.getBoundingClientRect();
      const point = [0.5, 0.15, 0.85]
        .map((share) => ({ x: left + width * share, y: top + height * share }))
        .find(({ x, y }) => document.elementFromPoint(x, y)?.closest(CONTROLS) === element);
      if (point === undefined) return [];
      const name = nameOf(element).replaceAll(/\d[\d.,:]*/g, '#');
      const target = `${element.role ?? element.localName} ${name.trim().slice(0, 40)}`;
      const nth = counts.get(target) ?? 0;
      counts.set(target, nth + 1);
      const isSection = element.matches('header [role=radio]');
      const area = isSection ? 'sections' : element.closest('.react-flow') ? 'canvas' : 'page';
      return [{ target, nth, area, ...point } as const];
    });
  });
}

/** Each control draws its own number, so one that comes or goes does not change the choice among the others. */
function randomClick(controls: readonly Control[], area: Control['area'], seed: number): Move {
  const rankOf = (control: Control): number =>
    streamOf(seed, `${control.target} ${control.nth}`).next() + Number(control.area === area);
  const [chosen] = controls
    .filter(({ target }) => !VIDEO_EXPORT.test(target))
    .toSorted((a, b) => rankOf(b) - rankOf(a));
  if (chosen === undefined) return { kind: 'press', key: 'Escape', times: 1 };
  return { kind: 'click', target: chosen.target, ...(chosen.nth > 0 && { nth: chosen.nth }) };
}

const commandLineOf = (page: Page) =>
  page.locator('[data-prompt] input:visible, [data-session]:visible .xterm-helper-textarea').first();

export async function randomMove(page: Page, seed: number, index: number): Promise<Move> {
  const random = streamOf(seed, `move ${index}`);
  const roll = random.between(1, 100);
  const times = random.pick([1, 1, 1, 2, 3, 5]);
  const click = async (area: Control['area']) =>
    randomClick(await visibleControls(page), area, random.between(1, 1e9));
  if (roll <= 34) return click('page');
  if (roll <= 44) return click('canvas');
  if (roll <= 48) return click('sections');
  if (roll <= 62) {
    if ((await commandLineOf(page).count()) === 0) return click('page');
    const theme = randomCommands(seed).filter((line) => line.startsWith('kubectl') && !line.includes(' -f '));
    const lines = [...theme, ...theme, ...OTHER_LINES];
    return { kind: 'type', lines: Array.from({ length: Math.min(times, 3) }, () => random.pick(lines)) };
  }
  if (roll <= 79) return { kind: 'press', key: random.pick(CLICKER_KEYS), times };
  if (roll <= 88) return { kind: 'press', key: random.pick(['Tab', 'Tab', 'Shift+Tab']), times };
  if (roll <= 93) return { kind: 'resize', size: random.pick(SIZES) };
  if (roll <= 96) return { kind: 'open', address: randomAddress(random) };
  return { kind: roll <= 97 ? 'back' : 'reload' };
}

async function type(page: Page, lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const isTyped = await page.evaluate(() => document.querySelector('[role=dialog], [role=menu]') === null);
    const [input] = isTyped ? await commandLineOf(page).elementHandles() : [];
    if (input === undefined) return;
    // The terminal handles a paste itself, and the command line leaves it to the browser.
    if (await input.evaluate((node) => node instanceof HTMLInputElement)) {
      await input.focus();
      await page.keyboard.insertText(line);
    } else await input.evaluate(pasteInto as (node: Node, text: string) => void, line);
    await page.keyboard.press('Enter');
  }
}

/** A move that is not possible on this screen does nothing, so any part of a list can be replayed. */
export async function makeMove(walkPage: WalkPage, move: Move): Promise<void> {
  const { page } = walkPage;
  switch (move.kind) {
    case 'click': {
      const controls = await visibleControls(page);
      const found = controls.find(({ target, nth }) => target === move.target && nth === (move.nth ?? 0));
      if (found === undefined) return;
      await page.mouse.click(found.x, found.y);
      // What a resting pointer opens depends on the time.
      return page.mouse.move(0, 0);
    }
    case 'type':
      return type(page, move.lines);
    case 'press':
      for (let presses = 0; presses < move.times; presses += 1) await page.keyboard.press(move.key);
      return;
    case 'open':
      await page.goto(move.address);
      return;
    case 'resize':
      return resize(walkPage, move.size);
    case 'back':
      // The Navigation API knows only this origin's entries.
      if (await page.evaluate<boolean>('navigation.canGoBack')) await page.goBack();
      return;
    case 'reload':
      await page.reload();
      return;
  }
}
