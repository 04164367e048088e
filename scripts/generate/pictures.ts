/**
 * `npm run pictures` retakes the screenshots in docs/images from the built page. Other views can be requested by
 * name and are written to .cache/pictures. To add one to the manual, move it from there to docs/images.
 */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Page } from '@playwright/test';
import { parseScenario } from '../../src/engine/world/scenario-file/scenario.ts';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import { toEngineAction } from '../../src/lessons/format/lesson-action.ts';
import { readLessonFolder } from '../build/lesson-files.ts';
import {
  computeFirstPodLifecycle,
  pauseWorld,
  type EventFilter,
  goTo,
  goToOutcome,
  type Moment,
  openLesson,
  performAndAdvance,
  runServiceTraffic,
  settle,
  showMessages,
  waitForWorld,
} from '../browser/moments.ts';
import { openPageHarness, type PageHarness } from '../browser/page.ts';
import { STATES } from '../screens/states.ts';
import type { SessionState } from '../../src/ui/session/state.ts';

const ROOT = join(import.meta.dirname, '../..');
const MANUAL_FOLDER = 'docs/images';
const OTHER_FOLDER = '.cache/pictures';
const manualNames = readdirSync(join(ROOT, MANUAL_FOLDER))
  .filter((file) => file.endsWith('.png'))
  .map((file) => basename(file, '.png'));

/** `xray` names the part, or the kind of part, whose inside view is open. */
type ShotView = Partial<SessionState> & { readonly xray?: string };

interface Shot {
  readonly name: string;
  /** An event of the first Pod's life. Without it, nothing has been done yet. */
  readonly moment?: Moment;
  /** People outside send requests to a Service. */
  readonly hasTraffic?: true;
  /** The lesson on lost requests was played, and then rerun with a preStop delay. */
  readonly isLost?: true;
  /** A run of `src/engine/world/scenarios`, up to an instant in seconds. */
  readonly scenario?: readonly [name: string, untilInSeconds: number];
  /** A state of `npm run screens`. */
  readonly state?: string;
  /** The state's chapter is at its last step. */
  readonly isAtOutcome?: true;
  /** How long a live cluster keeps running before the screenshot. */
  readonly runsOnInUs?: number;
  /** A lesson at one of its steps, as people type it: `first-pod@4`. */
  readonly lesson?: string;
  /** The page has an address that others could open: on `localhost` it offers no QR code. */
  readonly isPublished?: true;
  readonly view?: ShotView;
  /** A key that is pressed at last, or the name of a button. */
  readonly press?: string | RegExp;
  readonly size?: { readonly width: number; readonly height: number };
}

const POST: EventFilter = { kind: 'hop', verb: 'POST', from: 'kubectl' };
const BIND: EventFilter = { kind: 'hop', verb: 'POST', label: '/api/v1/namespaces/default/pods/web/binding' };

/** Six moments of one Pod's life. */
const LIFE: Readonly<Record<string, Moment>> = {
  '1-sent': { where: POST, at: 0.5, select: true },
  '2-replicated': { where: { kind: 'hop', wire: 'raft', verb: 'MsgApp' }, at: 0.5, select: POST },
  '3-created': { where: { kind: 'hop', verb: '201', to: 'kubectl' }, at: 0.5, select: true },
  '4-scheduled': { where: BIND, at: 0.5, select: true },
  '5-pulled': { where: { kind: 'hop', wire: 'cri', verb: 'PullImage' }, at: 0.5, select: true },
  '6-running': {
    where: { kind: 'hop', verb: 'MODIFIED', label: 'pods/default/web' },
    at: 0.5,
    last: true,
    select: 'pod',
  },
};

const STORED: Moment = LIFE['2-replicated'] ?? { where: {}, at: 0 };
const WRITING: Moment = { where: STORED.where, at: 0.5 };
const SCORED: Moment = { where: { kind: 'phase', chart: 'scheduling-cycle', to: 'Permit' }, at: 0.5 };
const REPORTED: Moment = { where: { kind: 'hop', verb: 'PATCH' }, at: 0.5, select: true };
const THEMES = ['dark', 'light'] as const;

const LAPTOP = { width: 1366, height: 768 } as const;
const DESKTOP = { width: 1680, height: 1050 } as const;
const PROJECTOR = { width: 1280, height: 720 } as const;

const CHINESE = { theme: 'light', locale: 'zh-CN' } as const;
const PRESENTED = { lesson: 'service-types:9', press: 'p', size: { width: 1920, height: 1080 } } as const;
const PLAYED_COMMAND = { state: 'playground-replay', isAtOutcome: true, size: LAPTOP } as const;
/** The Pods that do fit need time to start. */
const FULL_CLUSTER = { state: 'hands-on-full', runsOnInUs: 8_000_000, size: LAPTOP } as const;

/** What a newcomer sees, in both themes. */
const STORY: readonly Shot[] = THEMES.flatMap((theme) => [
  { name: `first-visit-${theme}`, state: 'first-page', view: { theme }, size: LAPTOP },
  { name: `ending-${theme}`, state: 'first-pod-story', view: { theme }, size: LAPTOP },
  { name: `scene-${theme}`, state: 'decision-scene', view: { theme }, size: PROJECTOR },
]);

/** What a class and its teacher see. */
const CLASS: readonly Shot[] = [
  ...THEMES.flatMap((theme): readonly Shot[] => [
    {
      name: `lessons-index-${theme}`,
      state: 'lessons-index',
      view: { theme },
      size: LAPTOP,
    },
    { name: `lesson-${theme}`, lesson: 'node-unplugged@6', view: { theme }, size: LAPTOP },
    { name: `presenter-${theme}`, ...PRESENTED, view: { theme } },
    {
      name: `storyboard-${theme}`,
      state: 'first-pod-story',
      view: { theme, overlay: 'take-home' },
      press: /Storyboard/,
      size: LAPTOP,
    },
  ]),
  // Black on white in both themes: a camera has to read it.
  {
    name: 'code',
    isPublished: true,
    lesson: 'it-comes-back@6',
    view: { overlay: 'code' },
    size: PROJECTOR,
  },
];

const SHOTS: readonly Shot[] = [
  { name: 'readme-en', ...PLAYED_COMMAND, view: { theme: 'light' } },
  { name: 'readme-zh', ...PLAYED_COMMAND, view: CHINESE },
  {
    name: 'playground-light',
    state: 'objects-diagnosis',
    view: { theme: 'light' },
    size: DESKTOP,
  },
  ...['hands-on-drain', 'hands-on-pending'].map(
    (name): Shot => ({ name, state: name, view: { theme: 'light' }, size: LAPTOP }),
  ),
  { name: 'hands-on-full', ...FULL_CLUSTER, view: { theme: 'light' } },
  { name: 'hands-on-full-zh', ...FULL_CLUSTER, view: CHINESE },
  { name: 'lessons-index-zh', state: 'lessons-index', view: CHINESE, size: LAPTOP },
  { name: 'presenter-zh', ...PRESENTED, view: CHINESE },
  { name: 'snapshot', state: 'snapshot-pending', view: { theme: 'light' }, size: LAPTOP },
  { name: 'snapshot-zh', state: 'snapshot-pending', view: CHINESE, size: LAPTOP },
  ...STORY,
  ...CLASS,
  ...THEMES.map((theme) => ({
    name: `request-path-${theme}`,
    hasTraffic: true as const,
    view: { theme, isTerminalFolded: true },
  })),
  { name: 'lost-requests', isLost: true },
  ...THEMES.flatMap((theme): readonly Shot[] => [
    {
      name: `runtimes-${theme}`,
      scenario: ['runtimes', 40],
      view: { theme, isTerminalFolded: true, xray: 'runtimes' },
    },
    { name: `federation-${theme}`, scenario: ['cluster-lost', 76], view: { theme, isTerminalFolded: true } },
    { name: `outage-${theme}`, scenario: ['one-outage', 240], view: { theme, xray: 'outage' } },
  ]),
  ...THEMES.flatMap((theme): readonly Shot[] => [
    {
      name: `projector-${theme}`,
      state: 'first-pod-bind',
      view: { textSize: 'large', theme },
      size: PROJECTOR,
    },
    {
      name: `share-${theme}`,
      isPublished: true,
      state: 'first-pod-story',
      view: { overlay: 'share', theme },
      size: LAPTOP,
    },
  ]),
  ...THEMES.flatMap((theme) =>
    Object.entries(LIFE).map(([name, moment]) => ({
      name: `first-pod-${name}-${theme}`,
      moment,
      view: { theme },
    })),
  ),
  { name: 'first-pod-dark', moment: { ...REPORTED, last: true, at: 0.4 }, view: { isTerminalAside: true } },
  { name: 'xray-scheduler', moment: SCORED, view: { xray: 'kube-scheduler' } },
  { name: 'xray-etcd', moment: WRITING, view: { xray: 'etcd-1' } },
  {
    name: 'wire-trace',
    moment: { where: REPORTED.where, at: 0.5 },
    view: { bottomTab: 'trace' },
    size: DESKTOP,
  },
  {
    name: 'story-zh',
    state: 'first-page',
    view: { locale: 'zh-CN', theme: 'light' },
    size: LAPTOP,
  },
  {
    name: 'small-1024',
    moment: STORED,
    view: {},
    size: { width: 1024, height: 768 },
  },
];

/** What happened before the picture. */
async function live(page: Page, shot: Shot): Promise<void> {
  const state = STATES.find(({ name }) => name === shot.state);
  if (state !== undefined) await state.enter(page);
  else if (shot.isLost) await liveLostRequests(page);
  else if (shot.hasTraffic) await runServiceTraffic(page);
  else if (shot.scenario !== undefined) await liveScenario(page, ...shot.scenario);
  else if (shot.lesson !== undefined) await openLesson(page, shot.lesson);
  else if (shot.moment === undefined) await waitForWorld(page);
  else await computeFirstPodLifecycle(page);
}

async function runOn(page: Page, forInUs: number): Promise<void> {
  const startUs = await page.evaluate(() => window.__orrery.playhead.us);
  await page.waitForFunction((us) => window.__orrery.playhead.us >= us, startUs + forInUs);
}

async function press(page: Page, what: string | RegExp, overlay: SessionState['overlay']): Promise<void> {
  if (overlay === 'take-home') await page.getByRole('button', { name: /^Video, transcript/ }).click();
  if (typeof what === 'string') await page.keyboard.press(what);
  else await page.getByRole('button', { name: what }).click();
  // A storyboard draws one step after the other, and can be printed when all are there.
  if (overlay === 'take-home')
    await page.getByRole('button', { name: 'Print', disabled: false }).waitFor({ timeout: 120_000 });
  await settle(page);
}

async function take(stage: PageHarness, shot: Shot, path: string): Promise<void> {
  const options = shot.size === undefined ? {} : { viewport: shot.size };
  const page = await (shot.isPublished ? stage.open(options, publish, PUBLISHED_AT) : stage.open(options));
  await live(page, shot);
  if (shot.isAtOutcome) await goToOutcome(page);
  if (shot.runsOnInUs !== undefined) await runOn(page, shot.runsOnInUs);
  const { overlay = null, ...view } = shot.view ?? {};
  await dress(page, { theme: 'dark', locale: 'en', ...view });
  if (shot.moment !== undefined) {
    await showMessages(page);
    await goTo(page, shot.moment);
  }
  if (view.xray !== undefined)
    await page.getByRole('button', { name: 'Whole cluster', exact: true }).waitFor();
  // Prometheus and Elasticsearch have to be asked first.
  if (view.xray === 'outage')
    for (const known of [
      page.getByText('from failure to the receiver'),
      page.locator('figure svg rect').first(),
    ])
      await known.waitFor({ timeout: 120_000 });
  // A sheet speaks of the instant at which it was opened.
  if (overlay !== null) await dress(page, { overlay });
  if (overlay === 'share') await page.getByRole('dialog').locator('figure svg').waitFor();
  if (shot.press !== undefined) await press(page, shot.press, overlay);
  await page
    .getByText(/^Loading/)
    .first()
    .waitFor({ state: 'hidden' });
  // Without a pointer, the browser takes the script's navigation for the keyboard's.
  await page.evaluate(() => document.querySelector<HTMLElement>('[data-focus-ring]')?.blur());
  await page.screenshot({ path, animations: 'disabled' });
  await page.context().close();
}

const PUBLISHED_AT = 'https://orrery.example/';

/** Answers requests for the public address from the local server, so nothing leaves this machine. */
async function publish(page: Page): Promise<void> {
  await page.context().route(`${PUBLISHED_AT}**`, async (route) => {
    const path = route.request().url().replace(PUBLISHED_AT, '/');
    await route.fulfill({ response: await page.request.get(path) });
  });
}

/** Longer than three Pods take to be replaced one after the other. */
const REPLACED_IN_US = 30_000_000;

/** Performs the lesson's actions in the Playground, and takes the first suggestion, which shows both runs side by side. */
async function liveLostRequests(page: Page): Promise<void> {
  await pauseWorld(page);
  const { lesson } = readLessonFolder(
    join(import.meta.dirname, '../../src/lessons/content/rolling-update-loses-requests'),
  );
  for (const act of [...lesson.setup, ...lesson.steps].flatMap(({ acts }) => acts.slice(0, 1)))
    await performAndAdvance(page, toEngineAction(act, []), REPLACED_IN_US);
  // The suggestion comes with the rollout's Outcome.
  await page.evaluate(async () => {
    const { player, playhead } = window.__orrery;
    await player.playLatest({ playsOn: false });
    const last = window.__orrery.storySteps.at(-2);
    if (last) playhead.playStep(last, { isFinished: true });
  });
  await page.getByRole('button', { name: 'Try next' }).click();
  await page.getByRole('menuitem', { name: 'Rerun with a preStop delay' }).click();
  await page
    .getByText(/of \d+ lost/)
    .last()
    .waitFor({ timeout: 120_000 });
}

/** Does what a scenario does, each at its instant, and stands where it is wanted. */
async function liveScenario(page: Page, name: string, untilInSeconds: number): Promise<void> {
  await waitForWorld(page);
  const path = join(import.meta.dirname, `../../src/engine/world/scenarios/${name}.yaml`);
  const { preset, steps } = parseScenario(readFileSync(path, 'utf8'));
  await page.evaluate((world) => window.__orrery.changeWorld(world), preset);
  await pauseWorld(page);
  const untilUs = untilInSeconds * 1_000_000;
  for (const { atUs, action } of [
    ...steps.filter((step) => step.atUs < untilUs),
    { atUs: untilUs, action: null },
  ])
    await page.evaluate(
      async ([us, act]) => {
        const session = window.__orrery;
        session.playhead.pause();
        await session.waitForFrontier(us);
        session.playhead.seek(us);
        if (act !== null) await session.act(act);
        // What would be played on would be a past that nobody may change without a branch.
        session.playhead.pause();
        session.set({ banners: [] });
      },
      [atUs, action] as const,
    );
}

async function dress(page: Page, { xray, ...view }: ShotView): Promise<void> {
  const asked = xray ?? null;
  const found = await page.evaluate(
    ([change, kind]) => {
      const session = window.__orrery;
      // A part may be named by its kind: the first of that kind is meant.
      const part = session.store
        .getState()
        .roster.find((entry) => entry.id === kind || entry.id.startsWith(`${kind}/`));
      // All runtimes side by side, and an outage, have names of their own.
      const isAll = kind === 'runtimes' || kind === 'outage';
      const id = isAll ? kind : part?.id;
      const { canvas } = session.state;
      const under = canvas.kind === 'inside' ? canvas.under : canvas;
      session.set({
        ...change,
        canvas:
          id === undefined ? under : { kind: 'inside', part: id, view: '', about: '', picture: null, under },
      });
      return kind === null || isAll || part !== undefined;
    },
    [view, asked] as const,
  );
  if (!found) throw new Error(`No part is called ${asked}.`);
  await settle(page);
}

const COMMAND = {
  name: 'npm run pictures --',
  operands: '[word]...',
  description:
    `Retake the screenshots in ${MANUAL_FOLDER}. With arguments, take every view whose name contains one of ` +
    `the words; views that the manual does not use go to ${OTHER_FOLDER}.`,
  flags: [{ name: 'all', description: 'Take every view.' }],
} as const;

function chooseShots(words: readonly string[]): readonly Shot[] {
  const names = SHOTS.map((shot) => shot.name);
  const unknown =
    words.length === 0
      ? manualNames.find((name) => !names.includes(name))
      : words.find((word) => !names.some((name) => name.includes(word)));
  if (unknown !== undefined)
    exitWithUsage(COMMAND, `No view matches "${unknown}". The views are: ${names.join(', ')}.`);
  return SHOTS.filter(({ name }) =>
    words.length === 0 ? manualNames.includes(name) : words.some((word) => name.includes(word)),
  );
}

const { values, positionals } = parseCommandLine(COMMAND);
const chosen = values.all ? SHOTS : chooseShots(positionals);
mkdirSync(join(ROOT, OTHER_FOLDER), { recursive: true });
const stage = await openPageHarness();
try {
  for (const shot of chosen) {
    const file = `${manualNames.includes(shot.name) ? MANUAL_FOLDER : OTHER_FOLDER}/${shot.name}.png`;
    await take(stage, shot, join(ROOT, file));
    console.log(file);
  }
} finally {
  await stage.close();
}
