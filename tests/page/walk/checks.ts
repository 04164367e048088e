/** Compares the page with the model after a move. Where the model allows several outcomes, it learns which it was. */
import { expect } from 'vitest';
import type { BranchInfo } from '../../../src/protocol/update.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { FRAME_IN_MS } from '../driver/clock.ts';
import { isWork } from './model.ts';
import { fits, partsOf, readScreen, type Screen, type Stage } from './screens.ts';
import {
  addressOf,
  type Cluster,
  hasCluster,
  LESSONS,
  markersIn,
  PRODUCT,
  type Spot,
  titleOf,
} from './spot.ts';
import type { Tab } from './tab.ts';
import type { User } from './user.ts';

const WORK = 'Check 1, work is never lost or hidden';
const INPUT = 'Check 2, input runs only where it was typed';
const SCREENS = 'Check 3, no screen between a place and its destination';
const NAMES = 'Check 4, the address and the title name the place';

const LOAD_MAX_IN_MS = 30_000;
const UPDATE_MAX_IN_MS = 4_000;

const screenOf = ({ page }: User): Screen => readScreen(page.window.document.body);

/** Waits until the place is ready, has failed, or is held up. */
async function settle(user: User): Promise<void> {
  const { page, trouble } = user;
  await page.until(() => {
    const { place, status } = screenOf(user);
    // A lab must read its saved run first, or it would start again over the student's work.
    const isHeldUp = trouble.isStalling || (place === 'lab' && user.model.isStorageSlow);
    if (!isHeldUp) expect(status, `${SCREENS}: ${place} does not finish`).toMatch(/ready|failed/);
  }, LOAD_MAX_IN_MS);
  // What the engine was given before it slowed down still runs.
  if (screenOf(user).status === 'loading') await page.wait(FRAME_IN_MS);
  const { place = '', status } = screenOf(user);
  if (status === 'ready' && hasCluster(place)) {
    if (trouble.hasBegun) trouble.end();
    await page.until(() => expect(page.session.state.engine, `${WORK}: the engine`).toBe('ready'));
    await page.until(() => expect(page.session.state.player.status, 'the chapter').not.toBe('loading'));
  }
  await page.input(() => undefined);
}

/** What each tab may still show of the place that it was in. */
const lastStages = new WeakMap<Tab, readonly Stage[]>();

function stagesWhileLoading({ status, spots, entry }: Tab): readonly Stage[] {
  const start: readonly Spot[] = entry.via === 'link' ? [{ kind: 'start' }] : [];
  return status === 'ready' ? [] : [...start, ...spots].map((spot) => ({ spot, isReady: false }));
}

/** Returns the spot on screen. Every screen on the way must fit a stage, and the stages come in order. */
function checkScreens(user: User, screen: Screen): Spot {
  const { tab } = user.model;
  const title = user.page.window.document.title;
  const sameKind = tab.spots.filter(({ kind }) => kind === screen.place);
  const spot = sameKind.find((one) => title.startsWith(titleOf(one))) ?? sameKind[0];
  const isReady = screen.status === 'ready';
  const destination = [...stagesWhileLoading(tab), ...(spot && isReady ? [{ spot, isReady }] : [])];
  // A page that expects no saved work does not wait for storage, so it may load a second time.
  const again = user.observer.hasRestored && !user.model.hasSavedWork ? destination : [];
  user.observer.hasRestored = false;
  let stages = [...(lastStages.get(tab) ?? []), ...destination, ...again];
  const describe = () => stages.map((one) => `${titleOf(one.spot)} (${one.isReady ? 'ready' : 'loading'})`);
  for (const seen of user.observer.takeScreens(user.page)) {
    const index = stages.findIndex((stage) => fits(seen, stage));
    if (index < 0)
      expect.fail(`${SCREENS}: saw ${JSON.stringify(seen)}, expected ${describe().join(' or ')}`);
    stages = stages.slice(index);
  }
  const index = destination.findIndex((stage) => fits(screen, stage));
  if (index < 0) expect.fail(`${SCREENS}: ended at ${JSON.stringify(screen)}, expected ${describe().at(-1)}`);
  lastStages.set(tab, destination.slice(index));
  return spot ?? { kind: 'start' };
}

/** The markers that exist in the cluster on screen, in the order in which they were typed. */
function markersOnScreen({ trace, playhead, state }: Session): readonly string[] {
  const objects = trace.objectsAt(state.replay?.returnUs ?? playhead.us, 'configmaps/default/');
  return markersIn(objects.map(({ key }) => key).join()).toSorted(
    (a, b) => a.length - b.length || a.localeCompare(b),
  );
}

/** A place that was left during a replay opens at the start of that command. `arrive` waits for its marker. */
function markersUnderWay({ trace, playhead, state }: Session): readonly string[] {
  const journal = state.branches.find(({ id }) => id === state.branch)?.journal ?? [];
  const { action, atUs = 0 } = journal.at(-1) ?? {};
  const hasExited = trace.logsOf('t1', playhead.us).some((log) => log.stream === 'exit' && log.atUs > atUs);
  return action?.kind === 'kubectl' && !hasExited ? markersIn(action.line) : [];
}

function originOnScreen(session: Session): string {
  const { branch, branches } = session.state;
  const listed = session
    .savedClusters()
    .find((one) => one.session === session.savedName && one.branches.includes(branch));
  const { name, parent } = branches.find(({ id }) => id === branch) ?? {};
  return listed?.origin ?? (parent === '' ? (name === branch ? 'own' : 'lesson') : 'copy');
}

const describeCluster = (origin: string, preset: string, markers: readonly string[]): string =>
  `${origin} ${preset} [${markers.join()}]`;

/** Undefined in a place that does not show a cluster of the user's. */
function identifyCluster({ model, page: { session } }: User, spot: Spot): Cluster | undefined {
  const { tab } = model;
  const present = new Set([...markersOnScreen(session), ...markersUnderWay(session)]);
  const markers = [...present].filter((marker) => !tab.waiting.includes(marker));
  const choices = tab.isReady ? tab.cluster && { known: [tab.cluster], fresh: [] } : model.choicesFor(spot);
  if (choices === undefined) return undefined;
  const preset = ('preset' in spot && spot.preset) || session.state.world;
  const shown = describeCluster(originOnScreen(session), session.state.world, markers);
  const known = choices.known.map((one) => describeCluster(one.origin, one.preset, one.markers));
  const fresh = choices.fresh.map((origin) => describeCluster(origin, preset, []));
  expect([...known, ...fresh], `${WORK}: ${titleOf(spot)} shows another cluster`).toContain(shown);
  return (
    choices.known[known.indexOf(shown)] ??
    model.newCluster(choices.fresh[fresh.indexOf(shown)] ?? 'own', preset)
  );
}

async function arrive(user: User, spot: Spot): Promise<void> {
  const { model, page } = user;
  const { tab } = model;
  const [cluster, isNew] = [identifyCluster(user, spot), !tab.isReady];
  const typed = cluster === undefined || cluster.isBusy ? [] : tab.waiting;
  tab.arrive(spot);
  tab.waiting = [];
  if (hasCluster(spot.kind)) tab.load.mayBeBroken = false;
  if (cluster === undefined) return;
  if (isNew || typed.length > 0) model.use(cluster);
  cluster.markers.push(...typed);
  await page.until(() => {
    expect(markersOnScreen(page.session), `${WORK}: a command has not run`).toEqual(cluster.markers);
    const { state, trace, playhead } = page.session;
    // A line that is typed at the prompt starts its chapter, which shows the exit only at its end.
    const us = state.replay === null ? playhead.us : trace.frontierUs;
    expect(trace.logsOf('t1', us).at(-1)?.stream ?? 'exit').toMatch(typed.length > 0 ? 'exit' : '');
  });
}

function checkFailure(user: User): void {
  const { model, page } = user;
  const hasCause = model.tab.load.mayBeBroken === true || page.hasFailedChunk;
  const alert = page.locator('[data-place-cover] [role="alert"]').current()?.textContent;
  expect(hasCause, `${SCREENS}: the place failed without a cause: ${alert}`).toBe(true);
  expect(alert, `${SCREENS}: the failure is explained`).toMatch(/could not be downloaded|simulator stopped/);
}

function checkList({ model, page }: User): void {
  const listed = page.session.savedClusters().map(({ actions }) => markersIn(JSON.stringify(actions)).join());
  for (const cluster of [...model.tab.load.clusters].filter(isWork))
    expect(listed, `${WORK}: the list of clusters`).toContain(cluster.markers.join());
}

const markersOf = (branch: BranchInfo | undefined): readonly string[] =>
  markersIn(JSON.stringify(branch?.journal ?? []));

/** It leaves out the markers that the model has not given to a cluster yet. */
function checkJournals({ model, observer }: User): void {
  for (const branches of observer.branchLists) {
    const ran = branches.flatMap((branch) => {
      const markers = markersOf(branch).filter((marker) => !model.tab.waiting.includes(marker));
      const isMeant = model.clusters.some((one) => markers.every((marker, i) => marker === one.markers[i]));
      const isLessons = branch.parent === '' && branch.name !== branch.id;
      if (markers.length > 0 && (isLessons || !isMeant))
        expect.fail(`${INPUT}: the run "${branch.name}" has ${markers.join()}`);
      const inherited = markersOf(branches.find(({ id }) => id === branch.parent));
      return markers.filter((marker) => !inherited.includes(marker));
    });
    expect(ran, `${INPUT}: a command ran twice`).toEqual([...new Set(ran)]);
  }
}

/** Lazily loaded views and the terminal may be a few frames late. */
function checkContent(user: User): Promise<void> {
  const { tab } = user.model;
  const terminals = user.page.locator('[data-session] .xterm-rows, [data-prompt]');
  return user.page.until(
    () => {
      const [main] = partsOf(tab.here);
      if (tab.isReady && tab.shown !== 'lab')
        expect(screenOf(user).parts, `${SCREENS}: it is empty`).toContain(main);
      const text = terminals.elements().map(({ textContent }) => textContent);
      const printed = markersIn((text.join().match(/configmap\/marker-\d+/g) ?? []).join());
      const foreign = printed.filter((marker) => tab.cluster?.markers.includes(marker) !== true);
      if (tab.shown !== 'lecture')
        expect(foreign, `${SCREENS}: the transcript of another cluster`).toEqual([]);
    },
    tab.isReady ? UPDATE_MAX_IN_MS : 0,
  );
}

async function checkNames({ model: { tab }, page }: User, spot: Spot): Promise<void> {
  const { document, history } = page.window;
  const address = () => page.url().replace('http://localhost/', '');
  const titles = [spot.kind === 'start' ? PRODUCT : `${titleOf(spot)} · ${PRODUCT}`];
  if (spot.kind === 'lab' && !tab.isReady) titles.push(`Labs · ${PRODUCT}`);
  expect(titles, `${NAMES}: the title`).toContain(document.title);
  expect(history.length, `${NAMES}: the length of the history`).toBe(tab.entries.length);
  // An address that the user entered stays until its place is there.
  if (tab.isReady || (tab.entry.via === 'page' && tab.spots.length === 1))
    expect(address(), NAMES).toMatch(addressOf(spot));
  if (spot.kind !== 'lesson' || !tab.isReady) return;
  const name = await page.locator('[data-lesson-id]').getAttribute('data-step');
  const step = (LESSONS.get(spot.id)?.steps.findIndex(({ text }) => text === name) ?? 0) + 1;
  expect(address(), `${NAMES}: the step on screen`).toBe(`#${spot.id}:${spot.step ?? step}`);
  expect(step, `${NAMES}: the step on screen`).toBe(spot.step ?? step);
  tab.arrive({ ...spot, step });
}

export async function check(user: User): Promise<void> {
  const { tab } = user.model;
  await settle(user);
  const screen = screenOf(user);
  const spot = checkScreens(user, screen);
  tab.shown = spot.kind;
  checkJournals(user);
  if (screen.status === 'ready') await arrive(user, spot);
  else {
    tab.status = screen.status === 'failed' ? 'failed' : 'loading';
    tab.spots = tab.spots.slice(Math.max(0, tab.spots.indexOf(spot)));
    tab.cluster = undefined;
  }
  if (tab.status === 'failed') checkFailure(user);
  checkJournals(user);
  user.observer.branchLists.length = 0;
  checkList(user);
  await checkContent(user);
  await checkNames(user, spot);
  expect(user.page.session.state.presenting !== null, 'Present').toBe(tab.isPresenting);
  expect(user.browser.errors, 'errors on the page').toEqual([]);
}
