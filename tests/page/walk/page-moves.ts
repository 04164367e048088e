/** What the user does on the page: clicks, keys and commands. */
import { expect } from 'vitest';
import { DEFAULT_WORLD } from '../../../src/protocol/default-world.ts';
import type { Locator } from '../driver/locator.ts';
import type { TestPage } from '../driver/test-page.ts';
import { choose } from '../support/places.ts';
import { buttonOf } from '../support/regions.ts';
import { QUIZ_STEP } from './browser-moves.ts';
import { isWork } from './model.ts';
import { hasCluster, LESSONS, markersIn, type Spot, withAnyStep } from './spot.ts';
import type { Tab } from './tab.ts';
import { type Move, move, type User } from './user.ts';

const PLAYLIST = 'playlist: 1\ntitle: Week 1\nitems:\n  - { slide: Welcome, minutes: 1 }\n';
const SMALL_PRESET = DEFAULT_WORLD.preset.replace(/^ha/, 'nodes-1');

const when =
  (test: (tab: Tab, user: User) => boolean) =>
  (user: User): boolean =>
    test(user.model.tab, user);
const isIn = (tab: Tab, ...kinds: readonly Spot['kind'][]): boolean =>
  tab.isReady && kinds.includes(tab.here.kind);
const hasTopBar = (tab: Tab): boolean =>
  !(tab.isPresenting && hasCluster(tab.shown)) && !isIn(tab, 'snapshot');
const isReplaying = ({ page }: User): boolean => page.session.state.replay !== null;

/** As after a click on the canvas, because the terminal would keep the key. */
async function pressKey(
  { page, model }: User,
  key: string,
  isPresenting = model.tab.isPresenting,
): Promise<void> {
  if (isPresenting && hasCluster(model.tab.shown)) await page.locator('[data-presenter]').element();
  await page.locator('#map').press(key);
}

/** A move that leads to another place. */
const leadTo = (
  name: string,
  weight: number,
  isPossible: (tab: Tab, user: User) => boolean,
  spotsOf: (tab: Tab, user: User) => readonly Spot[],
  act: (user: User) => Promise<void>,
): Move =>
  move(name, weight, when(isPossible), (user) => {
    const [spot = { kind: 'start' }, ...others] = spotsOf(user.model.tab, user);
    user.model.tab.go(spot, ...others);
    return act(user);
  });

const click = (name: string | RegExp) => (user: User) => buttonOf(user.page, name).last().click();

const section = (
  name: string,
  weight: number,
  isPossible: (tab: Tab) => boolean,
  spotsOf: (tab: Tab) => Spot[],
) =>
  leadTo(
    `click ${name}`,
    weight,
    (tab) => hasTopBar(tab) && tab.shown !== name.toLowerCase() && isPossible(tab),
    spotsOf,
    ({ page }) => choose(page, name),
  );

const always = (): boolean => true;

export const clickLearn = section('Learn', 4, always, () => [{ kind: 'learn' }]);
export const clickPlayground = section('Playground', 8, always, () => [{ kind: 'playground' }]);

/** Labs comes back as it was left. */
export const clickLabs = section(
  'Labs',
  1,
  ({ shown }) => shown !== 'lab',
  ({ load }) => (load.hasOpenedLab === true ? [{ kind: 'labs' }, { kind: 'lab' }] : [{ kind: 'labs' }]),
);

export const clickArchitecture = section(
  'Architecture',
  3,
  (tab) => isIn(tab, 'playground') && (tab.cluster?.markers.length ?? 0) > 0,
  () => [{ kind: 'architecture', cluster: 'own' }],
);

/** Rare, because the sample is by far the most expensive cluster. */
export const clickSample = section(
  'Architecture',
  0.1,
  ({ shown }) => shown !== 'playground',
  () => [{ kind: 'architecture', cluster: 'sample' }],
);

export const startTour = leadTo(
  'start the tour',
  0.1,
  (tab, user) =>
    isIn(tab, 'architecture') &&
    !tab.isPresenting &&
    buttonOf(user.page, 'Guided tour').elements().length > 0,
  () => [{ kind: 'architecture', cluster: 'sample' }],
  click('Guided tour'),
);

const pressS = leadTo(
  'press S',
  3,
  (tab) => tab.isReady && hasTopBar(tab) && !isIn(tab, 'labs', 'lab'),
  ({ here, load: { previous } }) => {
    if (here.kind !== 'playground') return [{ kind: 'playground' }];
    return [previous?.kind === 'lesson' ? previous : { kind: 'learn' }];
  },
  (user) => pressKey(user, 's'),
);

const chooseLesson = (id: string): Move =>
  leadTo(
    `choose the lesson ${id}`,
    8,
    (tab, { page }) => isIn(tab, 'learn') && page.locator(`[data-lesson="${id}"]`).elements().length > 0,
    () => [{ kind: 'lesson', id }],
    ({ page }) => page.locator(`[data-lesson="${id}"]`).first().click(),
  );

/** The first steps are cheap, and have no task that would take a typed command. */
export const nextStep = move(
  'go to the next step',
  4,
  when((tab, user) => tab.isReady && 'step' in tab.here && (tab.here.step ?? 0) < 4 && !isReplaying(user)),
  async (user) => {
    await pressKey(user, 'PageDown');
    const { page, model } = user;
    await page.until(() => expect(page.session.state).toMatchObject({ playing: false, searching: false }));
    model.tab.forgetStep();
  },
);

const exitLesson = leadTo(
  'exit the lesson',
  3,
  (tab) => isIn(tab, 'lesson') && !tab.isPresenting,
  () => [{ kind: 'learn' }],
  click('Exit lesson'),
);

const exitLab = leadTo(
  'leave the lab',
  6,
  (tab) => isIn(tab, 'lab'),
  () => [{ kind: 'labs' }],
  click(/^(?:(?:Leave|Exit) .*|All labs)$/),
);

const wayOutOf = (tab: Tab): readonly Spot[] =>
  tab.outcomesOf(tab.load.previous ?? { kind: tab.shown === 'learn' ? 'playground' : 'learn' });

const closeSnapshot = leadTo(
  'close the snapshot',
  15,
  (tab) => isIn(tab, 'snapshot') && (tab.load.previous ?? tab.here).kind !== 'snapshot',
  wayOutOf,
  click('Close'),
);

const giveUp = leadTo(
  'cancel, or leave the failed place',
  10,
  (tab) => !tab.isReady && tab.load.previous?.kind !== tab.shown,
  wayOutOf,
  ({ page }) =>
    page
      .locator('[data-place-cover]')
      .getByRole('button', { name: /^(?:Cancel|Go to .*)$/ })
      .click(),
);

export const tryAgain = move(
  'try again',
  25,
  when(({ status }) => status === 'failed'),
  async ({ model, page, trouble, observer }) => {
    const [{ tab }, { window }] = [model, page];
    trouble.end();
    tab.status = 'loading';
    tab.load.mayBeBroken = false;
    await page.locator('[data-place-cover]').getByRole('button', { name: 'Try again' }).click();
    if (page.window === window) return '';
    // A browser does not fetch a failed module again, so there the retry is a reload.
    observer.taken.add(`place.${tab.shown}.failed: retry`);
    model.loadPage();
    tab.openEntry();
    return 'by reloading';
  },
);

const offersClusters = (tab: Tab): boolean =>
  hasTopBar(tab) &&
  (tab.isReady ? hasCluster(tab.shown) : tab.shown === 'playground' && tab.entry.via === 'page');

const otherClustersOf = ({ load, cluster }: Tab) =>
  [...load.clusters].filter((one) => isWork(one) && one !== cluster);

async function openClusterSheet(page: TestPage): Promise<Locator> {
  await buttonOf(page, /^Cluster: /).click();
  await page.getByRole('dialog').element();
  return page.getByRole('dialog');
}

export const chooseCluster = move(
  'choose in the list of clusters',
  8,
  when(
    (tab) =>
      offersClusters(tab) &&
      tab.shown !== 'architecture' &&
      tab.shown !== 'lecture' &&
      otherClustersOf(tab).length > 0,
  ),
  async ({ model: { tab }, page, random }) => {
    const choice = random.pick(otherClustersOf(tab));
    const list = (await openClusterSheet(page)).getByRole('region', { name: 'Your clusters' });
    const showAll = list.getByRole('button', { name: /^Show all/ });
    if (showAll.current() !== undefined) await showAll.click();
    const saved = page.session.savedClusters();
    await expect(list.getByRole('listitem')).toHaveCount(saved.length);
    const index = saved.findIndex(
      ({ actions, origin }) =>
        origin === choice.origin && markersIn(JSON.stringify(actions)).join() === choice.markers.join(),
    );
    tab.go({ kind: 'playground', choice });
    await list.locator('li > button:first-child').nth(index).click();
    return choice.markers.join();
  },
);

const otherPresetOf = ({ cluster }: Tab): string =>
  cluster?.preset === SMALL_PRESET ? DEFAULT_WORLD.preset : SMALL_PRESET;

export const choosePreset = move(
  'choose a preset',
  3,
  when(
    (tab) =>
      isIn(tab, 'playground') &&
      hasTopBar(tab) &&
      [DEFAULT_WORLD.preset, SMALL_PRESET].includes(tab.cluster?.preset ?? ''),
  ),
  async ({ model: { tab }, page }) => {
    const preset = otherPresetOf(tab);
    const sheet = await openClusterSheet(page);
    await sheet.getByRole('radio', { name: preset === SMALL_PRESET ? /^1 node/ : /^3 nodes, 3 API/ }).click();
    tab.go({ kind: 'playground', preset });
    await sheet.getByRole('button', { name: 'Open this cluster' }).click();
    return preset;
  },
);

export const presentPlaylist = move(
  'present a playlist',
  1,
  when((tab) => tab.isReady && !isIn(tab, 'labs', 'lab', 'snapshot')),
  async ({ model: { tab }, page }) => {
    await page.drop(new File([PLAYLIST], 'week.playlist.yaml'));
    await page.getByRole('dialog').getByRole('button', { name: 'Present', exact: true }).click();
    tab.go({ kind: 'lecture' });
    tab.isPresenting = true;
  },
);

export const togglePresent = move(
  'press P',
  5,
  when((tab) => tab.isReady && hasCluster(tab.shown)),
  async (user) => {
    await pressKey(user, 'p');
    user.model.tab.isPresenting = !user.model.tab.isPresenting;
  },
);

async function fieldOf(user: User): Promise<Locator> {
  const field = user.page.locator('[data-prompt] input, [data-session="t1"] .xterm-helper-textarea').first();
  if (user.model.tab.shown === 'architecture' && field.current() === undefined) await pressKey(user, 't');
  await field.focus();
  return field;
}

async function type(user: User, line: string): Promise<void> {
  await fieldOf(user);
  await user.page.keyboard.paste(line);
  await user.page.keyboard.press('Enter');
}

/** The checks decide where it belongs: in the cluster that is on screen next, unless a `sleep` is in its way. */
async function typeMarker(user: User): Promise<string> {
  const marker = user.model.newMarker();
  await type(user, `kubectl create configmap ${marker}`);
  user.model.tab.waiting = [...user.model.tab.waiting, marker];
  return marker;
}

const isAtPrompt = (tab: Tab, user: User): boolean => tab.cluster !== undefined && !isReplaying(user);
const isIdle = (tab: Tab, user: User): boolean => isAtPrompt(tab, user) && tab.cluster?.isBusy === false;

export const typeCommand = move('type', 10, when(isAtPrompt), typeMarker);

export const typeWhileLoading = move(
  'type while the place loads',
  25,
  when((tab) => !tab.isReady && ['playground', 'what-if'].includes(tab.shown)),
  typeMarker,
);

const typeBehindShortSleep = move('type behind a short sleep', 1, when(isIdle), async (user) => {
  await type(user, 'sleep 0.4');
  return typeMarker(user);
});

/** The sample's own setup needs its terminal. */
export const startSleep = move(
  'type sleep 600 and then',
  4,
  when(
    (tab, user) => isIdle(tab, user) && tab.cluster?.origin !== 'sample' && tab.cluster?.markers.length !== 0,
  ),
  async (user) => {
    await type(user, 'sleep 600');
    Object.assign(user.model.tab.cluster ?? {}, { isBusy: true });
    return typeMarker(user);
  },
);

export const interrupt = move(
  'press Ctrl-C',
  6,
  when((tab, user) => isAtPrompt(tab, user) && !isIdle(tab, user)),
  async (user) => {
    await (await fieldOf(user)).press('Control+c');
    Object.assign(user.model.tab.cluster ?? {}, { isBusy: false });
  },
);

const offersWhatIf = (tab: Tab, user: User): boolean =>
  tab.isPresenting &&
  !isReplaying(user) &&
  (isIn(tab, 'lesson') ||
    (isIn(tab, 'architecture') && 'cluster' in tab.here && tab.here.cluster === 'sample'));

function whatIfOf({ here, cluster }: Tab, { model, page }: User): readonly Spot[] {
  if (here.kind !== 'lesson' && here.kind !== 'architecture') return [];
  const copy = model.newCluster('copy', page.session.state.world, cluster?.markers);
  return [{ kind: 'what-if', returnTo: here, copy }];
}

export const askWhatIf = leadTo('click What if', 15, offersWhatIf, whatIfOf, click('What if…?'));

const typeWhatIf = leadTo(
  'type in a presented lesson',
  10,
  (tab, user) => offersWhatIf(tab, user) && isIn(tab, 'lesson'),
  whatIfOf,
  async (user) => {
    await typeMarker(user);
  },
);

export const testMisconception = leadTo(
  'answer wrongly, and open the counterexample',
  20,
  (tab, user) =>
    tab.isReady &&
    'step' in tab.here &&
    tab.here.step === QUIZ_STEP &&
    !tab.isPresenting &&
    !isReplaying(user),
  ({ here }) => (here.kind === 'lesson' ? [{ kind: 'counterexample', returnTo: here }] : []),
  async ({ page }) => {
    const [wrong, test] = [
      page.locator('button[data-place^="kube-apiserver"]').first(),
      buttonOf(page, /^Test it/),
    ];
    await page.until(() => expect(wrong.current() ?? test.current()).toBeDefined());
    if (wrong.current() !== undefined) await wrong.click();
    await test.click();
  },
);

export const endDetour = leadTo(
  'return from the detour',
  8,
  (tab, user) => !isReplaying(user) && (isIn(tab, 'counterexample') || isIn(tab, 'what-if')),
  ({ here, load }) =>
    'returnTo' in here ? [load.hasStorage ? here.returnTo : withAnyStep(here.returnTo)] : [],
  click(/^Back to (?:the lesson|the tour|Architecture)$/),
);

/** Present replays the latest action of any run. Elsewhere, a finished command has a button. */
export const replay = move(
  'replay',
  3,
  when(
    (tab, user) =>
      tab.isReady &&
      !isReplaying(user) &&
      (tab.isPresenting
        ? hasCluster(tab.shown) && tab.shown !== 'architecture'
        : isIdle(tab, user) && tab.cluster?.markers.length !== 0),
  ),
  async (user) => {
    if (user.model.tab.isPresenting) return pressKey(user, 'r');
    await fieldOf(user);
    await click(/^Replay(?:: .*)?$/)(user);
  },
);

export const endReplay = move('end the replay', 15, isReplaying, (user) => pressKey(user, 'Escape'));

export const PAGE_MOVES: readonly Move[] = [
  clickLearn,
  clickPlayground,
  clickLabs,
  clickArchitecture,
  clickSample,
  startTour,
  pressS,
  ...[...LESSONS.keys()].map(chooseLesson),
  nextStep,
  exitLesson,
  exitLab,
  closeSnapshot,
  giveUp,
  tryAgain,
  chooseCluster,
  choosePreset,
  typeCommand,
  typeWhileLoading,
  typeBehindShortSleep,
  startSleep,
  interrupt,
  presentPlaylist,
  togglePresent,
  askWhatIf,
  typeWhatIf,
  testMisconception,
  endDetour,
  replay,
  endReplay,
];
