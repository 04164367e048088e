/** What must hold after every move. */
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { Page } from '@playwright/test';
import { type Move, visibleControls } from './moves.ts';
import { comeToRest, type WalkPage } from './page.ts';
import { cutOrCoveredTexts } from './text.ts';
import { looseArrowheads } from './wires.ts';

export interface Fault {
  /** The check, and the part of the page. It has no names or numbers, so that equal faults can be grouped. */
  readonly kind: string;
  readonly detail: string;
}

/** A command that has run in the Playground. */
interface Work {
  readonly session: string;
  readonly branch: string;
  readonly line: string;
}

/** What the checks remember from one move to the next. */
export interface Memory {
  work: readonly Work[];
  /** The screen before the move, if it offered Next. */
  screenWithNext: string | undefined;
}

/** It ends the walk. */
export const HANG = 'way: the page never comes to rest';

/** `_title_1x2y3_14` becomes `title`. */
const withoutHashes = (text: string): string => text.replaceAll(/\b_(\w+?)_[\da-z]{5}_\d+/g, '$1');

function errorFaults({ errors }: WalkPage): readonly Fault[] {
  return errors
    .splice(0)
    .map((detail) => ({ kind: `error: ${detail.replaceAll(/\d+/g, '#').slice(0, 60)}`, detail }));
}

async function textFaults(page: Page): Promise<readonly Fault[]> {
  const problems = await cutOrCoveredTexts(page);
  return problems.map(withoutHashes).map((detail) => ({
    kind: `text ${detail.replaceAll(/"[^]*?" (?=\([\w-]*\)(?: and | by |$))/g, '')}`,
    detail,
  }));
}

async function arrowFaults(page: Page): Promise<readonly Fault[]> {
  const heads = await page.evaluate(looseArrowheads);
  return heads.map((at) => ({ kind: 'wire: an arrow points at nothing', detail: `at ${at}` }));
}

/** The text check cannot see what lies wholly outside the window. */
async function widthFaults(page: Page): Promise<readonly Fault[]> {
  const excess = await page.evaluate(() => document.body.scrollWidth - document.body.clientWidth);
  return excess > 1 ? [{ kind: 'width: the page is wider than the window', detail: `by ${excess} px` }] : [];
}

/** A motion may pause before it goes on, so a fault of the picture counts only if it is still there some frames later. */
async function pictureFaults(walkPage: WalkPage): Promise<readonly Fault[]> {
  const { page } = walkPage;
  const read = async () => [
    ...(await textFaults(page)),
    ...(await widthFaults(page)),
    ...(await arrowFaults(page)),
  ];
  const first = await read();
  if (first.length === 0) return [];
  await page.evaluate(async () => {
    for (let frames = 0; frames < 12; frames += 1) await new Promise(requestAnimationFrame);
  });
  await comeToRest(walkPage);
  return (await read()).filter((fault) => first.some((one) => isDeepStrictEqual(one, fault)));
}

async function wireFaults(page: Page): Promise<readonly Fault[]> {
  const { meanwhile, now } = await page.evaluate(async () => {
    const seen = [...window.__looseWires];
    window.__looseWires.clear();
    for (let frames = 0; frames < 2 && seen.length > 0; frames += 1) await new Promise(requestAnimationFrame);
    return { meanwhile: seen, now: [...window.__looseWires] };
  });
  if (now.length > 0) return [{ kind: 'wire: loose at rest', detail: now.join(', ') }];
  return meanwhile.length > 0 ? [{ kind: 'wire: loose in a motion', detail: meanwhile.join(', ') }] : [];
}

/** Runs in the page. The focus may be in the browser's own controls. */
function focusProblem(): Fault | undefined {
  const focused = document.activeElement;
  if (focused === null || focused === document.body) return undefined;
  const shown = focused.closest('.xterm, .cm-editor') ?? focused;
  const fault = (problem: string): Fault => ({
    kind: `focus ${problem}: (${shown.closest('[class]')?.classList[0]})`,
    detail: focused.ariaLabel ?? focused.textContent?.slice(0, 60) ?? '',
  });
  const box = shown.getBoundingClientRect();
  const isUncovered = [0.5, 0.1, 0.9].some((across) =>
    [0.5, 0.1, 0.9].some((down) => {
      // The pen's layer takes the pointer, but is transparent.
      const top = document
        .elementsFromPoint(box.left + box.width * across, box.top + box.height * down)
        .find((one) => !one.closest('[data-pen]'));
      return top !== undefined && (shown.contains(top) || top.contains(shown));
    }),
  );
  if (!isUncovered) return fault('is out of sight');

  // A shape draws its own ring. In Present, the picture has none, because the audience would see it.
  // An open menu keeps the focus, and marks no item until an arrow key is pressed.
  // Its highlighted item has a bar instead.
  const WITHOUT_RING =
    '[role=menu], [role^=menuitem][data-highlighted], textarea, [contenteditable], input:read-write, [data-presenting="true"] #map';
  const hasRing = [focused, focused.parentElement ?? focused, ...focused.querySelectorAll(':scope > rect')]
    .map((one) => getComputedStyle(one))
    .some(({ outlineStyle, stroke }) => outlineStyle !== 'none' || stroke !== 'none');
  return hasRing || focused.matches(WITHOUT_RING) ? undefined : fault('has no ring');
}

async function focusFaults(page: Page, move: Move | undefined): Promise<readonly Fault[]> {
  const isTab = move?.kind === 'press' && move.key.endsWith('Tab');
  const fault = isTab ? await page.evaluate(focusProblem) : undefined;
  return fault === undefined ? [] : [{ ...fault, kind: withoutHashes(fault.kind) }];
}

/** Runs in the page. `screen` changes with anything that Next can do. */
function readWayForward() {
  const { place, placeStatus, engine, overlay } = window.__orrery.state;
  const next = document.querySelector(
    'button[title="PgDn"]:enabled:not([data-next="end"], [aria-disabled="true"])',
  );
  return {
    place: place.kind,
    hasFailed: placeStatus.kind === 'failed' || engine === 'broken',
    isBlack: overlay === 'black',
    // In a lab's Live, Page Down scrolls.
    hasNext:
      next !== null &&
      !(place.kind === 'lab' && window.__shownSession()?.state.isLive) &&
      document.querySelector('[role=dialog], [role=menu]') === null,
    screen: [location.href, window.__shownSession()?.playhead.us, document.body.textContent].join(),
  };
}

async function wayFaults(page: Page, move: Move | undefined, memory: Memory): Promise<readonly Fault[]> {
  const { place, hasFailed, isBlack, hasNext, screen } = await page.evaluate(readWayForward);
  const isStuck = move?.kind === 'press' && move.key === 'PageDown' && screen === memory.screenWithNext;
  memory.screenWithNext = hasNext && !isBlack ? screen : undefined;
  const problems = [
    hasFailed && 'the place has failed',
    isStuck && 'Next does nothing',
    !isBlack && (await visibleControls(page)).length === 0 && 'nothing can be clicked',
  ];
  return problems.flatMap((problem) => (problem ? { kind: `way: ${problem}`, detail: place } : []));
}

const textOf = (locale: string, file: string, key: string): string =>
  JSON.parse(readFileSync(new URL(`../../src/ui/kit/i18n/${locale}/${file}.json`, import.meta.url), 'utf8'))[
    key
  ];

/** The controls with which the user takes work back. */
const DISCARDING = ['en', 'zh-CN'].flatMap((locale) => [
  textOf(locale, 'shell', 'shell.undo'),
  textOf(locale, 'transport', 'transport.branch.delete'),
]);

/** Runs in the page: the work on screen, and the earlier work that neither the branches nor the list of clusters has. */
function readWork(earlier: readonly Work[]): {
  readonly shown: readonly Work[];
  readonly lost: readonly Work[];
} {
  const page = window.__orrery;
  const { place, branch, branches } = page.state;
  const linesOn = (id: string): readonly string[] =>
    (branches.find((one) => one.id === id)?.journal ?? []).flatMap(({ action }) =>
      action.kind === 'kubectl' ? action.line : [],
    );
  const clusters = page.savedClusters();
  const isListed = (work: Work): boolean =>
    clusters.some(
      (cluster) =>
        cluster.session === work.session &&
        cluster.branches.includes(work.branch) &&
        (cluster.branch !== work.branch ||
          cluster.actions.some((action) => action.kind === 'kubectl' && action.line === work.line)),
    );
  const lines = place.kind === 'playground' ? linesOn(branch) : [];
  return {
    shown: lines.map((line) => ({ session: page.savedName, branch, line })),
    lost: earlier.filter((work) => !isListed(work)),
  };
}

async function workFaults(page: Page, move: Move | undefined, memory: Memory): Promise<readonly Fault[]> {
  await page.waitForFunction(() => window.__orrery.hasStorage);
  const { shown, lost } = await page.evaluate(readWork, memory.work);
  const typed = move?.kind === 'type' ? shown.filter(({ line }) => move.lines.includes(line)) : [];
  const isLost = (work: Work): boolean => lost.some((one) => isDeepStrictEqual(one, work));
  memory.work = [...memory.work.filter((work) => !isLost(work)), ...typed];
  if (move?.kind === 'click' && DISCARDING.some((name) => move.target.includes(name))) return [];
  return lost.map(({ line }) => ({ kind: 'work: a command is in no saved cluster', detail: line }));
}

/** Waits for the page to come to rest, and checks it. There is no move after the entrance. */
export async function check(
  walkPage: WalkPage,
  move: Move | undefined,
  memory: Memory,
): Promise<readonly Fault[]> {
  const { page } = walkPage;
  const waitsFor = await comeToRest(walkPage);
  if (waitsFor !== '') return [...errorFaults(walkPage), { kind: HANG, detail: `waits for ${waitsFor}` }];
  return [
    ...(await pictureFaults(walkPage)),
    ...(await wireFaults(page)),
    ...(await focusFaults(page, move)),
    ...(await wayFaults(page, move, memory)),
    ...(await workFaults(page, move, memory)),
    ...errorFaults(walkPage),
  ];
}
