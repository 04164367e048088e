/** Reads from the DOM what the user sees, and says whether that belongs to a place. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LESSONS as LESSON_FOLDER } from '../../../scripts/build/lesson-files.ts';
import { normalize } from '../driver/queries.ts';
import { hasCluster, LESSONS, type Spot, titleOf } from './spot.ts';

type Part = 'canvas' | 'player' | 'first page' | 'lesson list' | 'lab list' | 'lab' | 'snapshot' | 'run';

export interface Screen {
  place?: string | undefined;
  status?: string | undefined;
  /** The title of a place that is loading or has failed. */
  cover?: string | undefined;
  readonly parts: Part[];
  /** The lesson whose controls are shown. */
  lesson?: string | undefined;
  caption?: string | undefined;
  /** A replay has captions of its own, and the style sheet hides them while the engine starts again. */
  isInterrupted?: boolean;
}

function partOfMain(main: Element): Part {
  if (main.hasAttribute('data-switch')) return 'canvas';
  if (main.hasAttribute('data-run')) return 'run';
  if (main.hasAttribute('data-own-arrows')) return 'lesson list';
  return main.hasAttribute('aria-label') ? 'first page' : 'lab list';
}

/** Returns false if nothing inside the element matters. */
function note(element: Element, screen: Screen): boolean {
  const has = (name: string) => element.hasAttribute(name);
  const valueOf = (name: string) => element.getAttribute(name) ?? '';
  const textOf = (selector: string) => normalize(element.querySelector(selector)?.textContent ?? '');
  if (has('data-place-status')) {
    screen.place = valueOf('data-place');
    screen.status = valueOf('data-place-status');
  } else if (has('data-place-cover')) screen.cover = textOf('h2');
  else if (element.localName === 'main') screen.parts.push(partOfMain(element));
  else if (has('data-lab-workspace')) screen.parts.push('lab');
  else if (has('data-lesson-id')) screen.lesson = valueOf('data-lesson-id');
  else if (['data-replay', 'data-restoring'].map(valueOf).includes('true')) screen.isInterrupted = true;
  else if (element.localName === 'section' && has('data-look')) {
    screen.parts.push('player');
    if (valueOf('data-look') !== 'row') screen.caption = textOf('p');
  } else if (valueOf('role') === 'dialog') {
    if (element.textContent.includes(titleOf({ kind: 'snapshot' }))) screen.parts.push('snapshot');
    return false;
  }
  return element.localName !== 'svg' && !has('data-session') && !has('data-lab-workspace');
}

/** One pass over the tree, because it runs after every change and jsdom's selectors are slow. */
export function readScreen(parent: Element, screen: Screen = { parts: [] }): Screen {
  for (let child = parent.firstElementChild; child !== null; child = child.nextElementSibling)
    if (note(child, screen)) readScreen(child, screen);
  return screen;
}

/** The first is what makes the place. */
export function partsOf({ kind }: Spot): readonly Part[] {
  if (hasCluster(kind)) return ['canvas', 'player'];
  const parts: Readonly<Record<string, readonly Part[]>> = {
    'first-page': ['first page', 'player'],
    learn: ['lesson list'],
    labs: ['lab list'],
    // The list's frame says so if the lab is open in another tab.
    lab: ['lab', 'lab list'],
    snapshot: ['snapshot'],
    run: ['run', 'player'],
  };
  return parts[kind] ?? [];
}

const patternOf = (paragraph: string): RegExp =>
  new RegExp(`^${paragraph.replaceAll(/[$()*+.?[\\\]^|]/g, '\\$&').replaceAll(/\{.*?\}/g, '.+')}$`);

const CAPTIONS = new Map(
  [...LESSONS.keys()].map((id) => {
    const text = readFileSync(join(LESSON_FOLDER, id, 'en.md'), 'utf8').replaceAll('`', '');
    return [id, text.split('\n').filter(Boolean).map(patternOf)];
  }),
);

/** A place while it loads or has failed, or once it is ready. */
export interface Stage {
  readonly spot: Spot;
  readonly isReady: boolean;
}

function showsCover({ cover, parts, lesson }: Screen, spot: Spot): boolean {
  // The address of a lab has no title until Labs has been downloaded.
  const titles = [titleOf(spot), ...(spot.kind === 'lab' ? ['Labs'] : [])];
  return titles.includes(cover ?? '') && parts.length === 0 && lesson === undefined;
}

export function fits(screen: Screen, { spot, isReady }: Stage): boolean {
  const { place, status, cover, parts, lesson, caption, isInterrupted } = screen;
  if (place !== spot.kind || (status === 'ready') !== isReady) return false;
  if (!isReady) return showsCover(screen, spot);
  if (cover !== undefined || parts.some((part) => !partsOf(spot).includes(part))) return false;
  if (spot.kind !== 'lesson') return lesson === undefined;
  const isOwn = (text: string) => CAPTIONS.get(spot.id)?.some((pattern) => pattern.test(text)) === true;
  return (
    (lesson ?? spot.id) === spot.id && (caption === undefined || isInterrupted === true || isOwn(caption))
  );
}
