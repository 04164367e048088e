/** What the user does with the browser, and what happens to it: addresses, the history, tabs and troubles. */
import { expect } from 'vitest';
import { RELEASE } from '../../../src/protocol/release.ts';
import { encodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { TestPage } from '../driver/test-page.ts';
import { hasCluster, keyOf, LAB_SEARCH, RUN_HASH, type Spot } from './spot.ts';
import { Tab, type Via } from './tab.ts';
import type { TroubleKind } from './trouble.ts';
import { type Move, move, type User } from './user.ts';

/** The step of `first-pod` whose wrong answer offers a counterexample at once. */
export const QUIZ_STEP = 11;

export interface Address {
  readonly text: string;
  readonly spot: Spot;
  readonly via: Via;
}

const address = (text: string, spot: Spot, via: Via = 'address'): Address => ({ text, spot, via });
const lessonLink = (id: string, step: number) =>
  address(`#${id}:${step}`, { kind: 'lesson', id, step }, 'link');

export const ADDRESSES = {
  bare: address('', { kind: 'start' }, 'link'),
  'first-page': address('#intro', { kind: 'first-page' }),
  learn: address('#lessons', { kind: 'learn' }),
  lesson: lessonLink('first-pod', 2),
  lessonWithSetup: lessonLink('it-comes-back', 3),
  quiz: lessonLink('first-pod', QUIZ_STEP),
  playground: address('?mode=playground', { kind: 'playground' }),
  architecture: address('?mode=playground&view=architecture', { kind: 'architecture', cluster: 'own' }),
  labs: address('?mode=labs', { kind: 'labs' }),
  lab: address(LAB_SEARCH, { kind: 'lab' }),
  snapshot: address('#snapshot', { kind: 'snapshot' }),
  run: address(RUN_HASH, { kind: 'run' }),
} as const;

/** A moment with one marker, in the world of the lessons, so that these also run in a link's session. */
async function newLink({ model }: User): Promise<Address> {
  const choice = model.newCluster('link', 'standard', [model.newMarker()]);
  const hash = await encodeMomentHash({
    release: RELEASE,
    run: '',
    seed: 1,
    world: choice.preset,
    atUs: 13_000_000,
    depth: 1,
    locale: 'en',
    mode: 'playground',
    acts: [[12_000_000, `kubectl create configmap ${choice.markers.join('')}`]],
  });
  return address(`#${hash}`, { kind: 'playground', choice }, 'link');
}

/** A fragment changes the address within the page, unless `loads` is set. */
async function enter({ page, model }: User, { text, spot, via }: Address, loads: boolean): Promise<void> {
  const { search } = page.window.location;
  const isFragment = text.startsWith('#');
  if (loads || !isFragment) model.loadPage();
  model.tab.enterAddress(spot, via);
  const otherSearch = search === '' ? '?mode=learn' : '';
  await page.goto(`/${isFragment ? (loads ? otherSearch : search) : ''}${text}`);
}

export const visit = (to: Address, { loads = false, weight = 0 } = {}): Move =>
  move(
    `${loads ? 'load' : 'enter'} the address /${to.text}`,
    weight,
    ({ page }) => loads || to.text === '' || to.text !== page.window.location.hash,
    (user) => enter(user, to, loads),
  );

export async function openTab({ model, browser, pages }: User, { text, spot, via }: Address): Promise<void> {
  model.loadPage();
  model.tab.enterAddress(spot, via);
  pages.push(await browser.open(`/${text}`));
}

export const openLink = move(
  'open a link',
  2,
  () => true,
  async (user) => enter(user, await newLink(user), user.random.next() < 0.3),
);

export const reload = move(
  'reload',
  3,
  () => true,
  ({ model, page }) => {
    model.loadPage();
    model.tab.openEntry();
    return page.reload();
  },
);

/** Going to an entry with the same address changes nothing, so the user skips those. */
function distanceTo({ entries, index, spots }: Tab, direction: 1 | -1): number | undefined {
  const keys = new Set(spots.map(keyOf));
  for (let distance = direction; entries[index + distance] !== undefined; distance += direction)
    if (!entries[index + distance]?.spots.some((spot) => keys.has(keyOf(spot)))) return distance;
  return undefined;
}

const travel = (name: string, direction: 1 | -1): Move =>
  move(
    name,
    7,
    ({ model }) => distanceTo(model.tab, direction) !== undefined,
    async ({ model, page }) => {
      const distance = distanceTo(model.tab, direction) ?? 0;
      if (!page.isSamePage(distance)) model.loadPage();
      model.tab.travel(distance);
      await page.travel(distance);
      return `by ${Math.abs(distance)}`;
    },
  );

export const back = travel('go back', -1);
export const forward = travel('go forward', 1);

const hasOneTab = ({ model }: User): boolean => model.background === undefined;
const mayLoseStorage = (user: User): boolean =>
  hasOneTab(user) && user.model.hasSavedWork && !user.model.isStorageSlow;

export const reloadWithSlowStorage = move('reload with slow storage', 1.5, mayLoseStorage, (user) => {
  user.model.isStorageSlow = true;
  user.browser.storageGate.hold();
  return reload.make(user);
});

export const storageResponds = move(
  'storage responds',
  8,
  ({ model }) => model.isStorageSlow,
  ({ model, browser, page }) => {
    model.isStorageSlow = false;
    model.getStorage();
    return page.input(() => browser.storageGate.release());
  },
);

const setHidden = (page: TestPage, value: boolean): unknown =>
  Object.defineProperty(page.window.document, 'hidden', { value, configurable: true });

/** Without an address, it picks one. */
export const openSecondTab = (at?: Address): Move =>
  move(
    'open a second tab',
    2,
    (user) => mayLoseStorage(user) && !user.trouble.hasBegun && user.model.tab.isReady,
    async (user) => {
      const { model, random } = user;
      const to =
        at ?? random.pick([ADDRESSES.bare, ADDRESSES.playground, ADDRESSES.lesson, await newLink(user)]);
      user.trouble.end();
      setHidden(user.page, true);
      [model.background, model.tab] = [model.tab, new Tab()];
      await openTab(user, to);
      return `at /${to.text.slice(0, 20)}`;
    },
  );

export const closeSecondTab = move(
  'close the second tab',
  4,
  (user) => !hasOneTab(user),
  async (user) => {
    const { model, pages } = user;
    model.loadPage();
    [model.tab, model.background] = [model.background ?? model.tab, undefined];
    model.tab.forgetStep();
    await pages.pop()?.close();
    user.observer.session = user.page.session;
    setHidden(user.page, false);
  },
);

export const closeFirstTab = move(
  'close the first tab',
  4,
  (user) => !hasOneTab(user),
  async ({ model, pages, page }) => {
    model.background = undefined;
    model.getStorage();
    await page.input(() => pages.shift()?.close());
  },
);

/** Without `spared`, it begins at a random point. The tabs share their engines' gate, so there is only one. */
export const expectTrouble = (kind: TroubleKind, spared?: number): Move =>
  move(
    `expect ${kind}`,
    kind === 'a slow engine' ? 5 : 2,
    (user) => !user.trouble.hasBegun && hasOneTab(user),
    async ({ trouble, random }) => {
      const count = spared ?? random.pick(kind.endsWith('engine') ? [0, 0, 1, 2, 3, 5, 8] : [0, 0, 1]);
      trouble.expect(kind, count);
      return `after ${count}`;
    },
  );

export const endTrouble = move(
  'the trouble ends',
  3,
  ({ trouble }) => trouble.kind !== undefined,
  async ({ trouble, page, model }) => {
    await page.input(() => trouble.end());
    // The end of the boot must not change the place. Labs puts off that boot.
    if (!model.tab.spots.some(({ kind }) => kind.startsWith('lab')))
      await page.until(() => expect(page.session.state.engine).not.toMatch(/starting/));
  },
);

/** A second failure in a row may stop the engine for good, which `engine-recovery` tests. */
export const crash = move(
  'the engine crashes',
  1,
  ({ model: { tab } }) => tab.isReady && hasCluster(tab.shown) && tab.load.hasEngineFailed !== true,
  ({ model, page }) => {
    model.tab.load.hasEngineFailed = true;
    return page.input(() => {
      for (const worker of page.workers)
        worker.send({ kind: 'broken', message: 'planted failure', stack: '' });
    });
  },
);
