/** `npm run screens` renders named states of the page onto contact sheets and checks their text. */
import { existsSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import type { Size } from '../../src/ui/diagram/geometry.ts';
import { SCENE_EXAMPLES, type SceneExample } from '../../src/ui/scene/testing/examples.ts';
import { openLab } from '../browser/labs.ts';
import { settle } from '../browser/moments.ts';
import { openPageHarness, type PageHarness } from '../browser/page.ts';
import { smallTexts } from '../browser/small-texts.ts';
import { textProblems } from '../browser/text-problems.ts';
import { findLesson, lessonFolders, readLessonAt } from '../build/lesson-files.ts';
import { CLUSTER_STORIES, type ClusterStory } from './cluster-stories.ts';
import { type Screenshot, saveContactSheet } from './contact-sheet.ts';
import { renderLessonSheet } from './lesson-sheets.ts';
import { renderSceneStrip } from './scene-strips.ts';
import { manifestState, type ScreenState, STATES } from './states.ts';

const FOLDER = '.cache/screens';
const OUTPUT = join(import.meta.dirname, '../..', FOLDER);
const SMALLEST_TEXT_IN_PX = 11;

type Example = SceneExample | ClusterStory;
const EXAMPLES: Readonly<Record<string, Example>> = { ...SCENE_EXAMPLES, ...CLUSTER_STORIES };

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1366, height: 768 },
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
] as const;
/** Narrower windows are rendered with a touch screen, whose controls are larger. */
const TOUCH_BELOW_IN_PX = 600;

const LOOKS = [
  { theme: 'dark', locale: 'en' },
  { theme: 'light', locale: 'zh-CN' },
  { theme: 'light', locale: 'en' },
  { theme: 'dark', locale: 'zh-CN' },
] as const;

const COMMAND = {
  name: 'npm run screens --',
  operands: '[word | manifest.yaml]... | lessons [id | file]... | labs [id]... | scene [example]...',
  description:
    `Render states of the page at four sizes, in both themes and languages, onto contact sheets in ${FOLDER}. ` +
    'Fails if any text is clipped, overlaps other text or is too small. A word selects the states whose name ' +
    'contains it; a manifest file is applied and shown in the Objects view. "lessons" renders one sheet per ' +
    "lesson with all its steps at 1280×720, and also fails if a step's subjects are not shown. " +
    '"labs" with IDs renders the start of each of those labs. ' +
    '"scene" renders film strips of the scene for example Pods and clusters.',
  flags: [
    {
      name: 'quick',
      description: 'Render only dark English and light Chinese; of the scene, only the end of each step.',
    },
    {
      name: 'size',
      value: 'SIZE',
      description: 'Render one size: a usual width, such as 390, or any WIDTHxHEIGHT.',
    },
    { name: 'present', description: 'Render lessons in presenter mode.' },
    { name: 'chinese', description: 'Render lessons or the scene in light Chinese instead of dark English.' },
    { name: 'blind', description: 'Render the scene without its captions.' },
  ],
} as const;

function statesFor(operand: string): readonly ScreenState[] {
  if (/\.(?:ya?ml|json)$/.test(operand)) return [manifestState(operand)];
  const states = STATES.filter(({ name }) => name.includes(operand));
  if (states.length > 0) return states;
  throw new Error(
    `No state matches "${operand}". The states are: ${STATES.map(({ name }) => name).join(', ')}.`,
  );
}

function labState(id: string): ScreenState {
  if (!existsSync(join(import.meta.dirname, '../../src/labs/content', id)))
    return exitWithUsage(COMMAND, `There is no lab "${id}".`);
  return { name: `lab-${id}`, enter: (page) => openLab(page, id) };
}

function chooseStates(operands: readonly string[]): readonly ScreenState[] {
  if (operands[0] === 'labs' && operands.length > 1) return operands.slice(1).map(labState);
  try {
    return operands.length === 0 ? STATES : [...new Set(operands.flatMap(statesFor))];
  } catch (error) {
    return exitWithUsage(COMMAND, error);
  }
}

function chooseSizes(given: string | undefined): readonly Size[] {
  const [, width, height] = /^([1-9]\d{2,3})x([1-9]\d{2,3})$/.exec(given ?? '') ?? [];
  if (width !== undefined) return [{ width: Number(width), height: Number(height) }];
  const sizes = SIZES.filter((size) => given === undefined || String(size.width) === given);
  if (sizes.length > 0) return sizes;
  return exitWithUsage(
    COMMAND,
    `--size takes ${SIZES.map((size) => size.width).join(', ')} or WIDTHxHEIGHT, not "${given}".`,
  );
}

/** Renders one state in every size and look. Returns each problem with the screenshots that have it. */
async function render(
  page: Page,
  state: ScreenState,
  sizes: readonly Size[],
  isQuick: boolean,
): Promise<Map<string, string[]>> {
  await state.enter(page);
  const looks = isQuick ? LOOKS.slice(0, 2) : LOOKS;
  const rows = looks.map((): Screenshot[] => []);
  const problems = new Map<string, string[]>();
  const devTools = await page.context().newCDPSession(page);
  for (const size of sizes) {
    await page.setViewportSize(size);
    await devTools.send('Emulation.setTouchEmulationEnabled', { enabled: size.width < TOUCH_BELOW_IN_PX });
    for (const [row, look] of looks.entries()) {
      await page.evaluate((change) => window.__orrery.set(change), look);
      await settle(page);
      const caption = `${size.width}x${size.height}-${look.theme}-${look.locale}`;
      const path = join(OUTPUT, state.name, `${caption}.png`);
      const png = await page.screenshot({ path, animations: 'disabled' });
      const small = (await smallTexts(page, SMALLEST_TEXT_IN_PX)).map((text) => `too small: ${text}`);
      const found = [...(await textProblems(page)), ...small];
      for (const problem of found) problems.set(problem, [...(problems.get(problem) ?? []), caption]);
      rows[row]?.push({ caption, png, widthInPx: size.width, hasProblems: found.length > 0 });
    }
  }
  await saveContactSheet(page, rows, join(OUTPUT, `${state.name}.png`));
  return problems;
}

function chooseLessons(names: readonly string[]): readonly string[] {
  const pathOf = (name: string) =>
    findLesson(name) ?? exitWithUsage(COMMAND, `There is no lesson or file "${name}".`);
  return names.length > 0 ? names.map(pathOf) : lessonFolders();
}

function chooseExamples(names: readonly string[]): readonly (readonly [string, Example])[] {
  const unknown = names.find((name) => !Object.hasOwn(EXAMPLES, name));
  if (unknown === undefined)
    return Object.entries(EXAMPLES).filter(([name]) => names.length === 0 || names.includes(name));
  return exitWithUsage(
    COMMAND,
    `There is no example "${unknown}". The examples are: ${Object.keys(EXAMPLES).join(', ')}.`,
  );
}

function report(sheet: string, problems: readonly string[]): void {
  console.log(`${problems.length === 0 ? '✓' : '✗'} ${FOLDER}/${sheet}.png`);
  for (const problem of problems) console.log(`    ${problem}`);
  if (problems.length > 0) process.exitCode = 1;
}

const { values, positionals } = parseCommandLine(COMMAND);
const isLessons = positionals[0] === 'lessons';
const isScene = positionals[0] === 'scene';
const examples = isScene ? chooseExamples(positionals.slice(1)) : [];
const states = isLessons || isScene ? [] : chooseStates(positionals);
const lessons = isLessons ? chooseLessons(positionals.slice(1)) : [];
const sizes = chooseSizes(values.size ?? (isLessons || isScene ? '1280' : undefined));

async function renderState(harness: PageHarness, state: ScreenState): Promise<void> {
  const page = await harness.open({ reducedMotion: 'reduce', viewport: sizes[0] });
  const problems = await render(page, state, sizes, values.quick);
  await page.context().close();
  const lines = [...problems].map(
    ([problem, [first, ...more]]) =>
      `${problem} in ${first}${more.length === 0 ? '' : ` and ${more.length} more`}`,
  );
  report(state.name, lines);
}

async function renderLesson(harness: PageHarness, path: string): Promise<void> {
  const { lesson } = readLessonAt(path);
  const name = `lessons${values.present ? '-present' : ''}${values.chinese ? '-chinese' : ''}`;
  const problems = await renderLessonSheet(harness, lesson, {
    folder: join(OUTPUT, name),
    size: sizes[0] ?? SIZES[0],
    look: LOOKS[values.chinese ? 1 : 0],
    isPresenting: values.present,
    file: statSync(path).isFile() ? path : undefined,
  });
  report(`${name}/${lesson.id}`, problems);
}

async function renderScene(harness: PageHarness, name: string, example: Example): Promise<void> {
  const folder = `scene${values.chinese ? '-chinese' : ''}${values.blind ? '-blind' : ''}`;
  const size = sizes[0] ?? SIZES[0];
  await renderSceneStrip(harness, name, example, {
    folder: join(OUTPUT, folder),
    size,
    look: LOOKS[values.chinese ? 1 : 0],
    isBlind: values.blind,
    isQuick: values.quick,
    hasTouch: Math.min(size.width, size.height) < TOUCH_BELOW_IN_PX,
  });
  console.log(`${FOLDER}/${folder}/${name}.png`);
}

mkdirSync(OUTPUT, { recursive: true });
const harness = await openPageHarness();
try {
  for (const state of states) await renderState(harness, state);
  for (const lesson of lessons) await renderLesson(harness, lesson);
  for (const [name, example] of examples) await renderScene(harness, name, example);
} finally {
  await harness.close();
}
