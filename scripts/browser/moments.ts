/** Moments of the first Pod's life, found in the page's own trace and never by a time: where the playhead is put for a picture or a test. */
import type { Page } from '@playwright/test';
import type { Action } from '../../src/protocol/action.ts';
import type { Session } from '../../src/ui/session/session.ts';

declare global {
  interface Window {
    /** The page's session, put there by src/app. */
    __orrery: Session;
  }
}

/** Fields that an event has. */
export type EventFilter = Readonly<Record<string, string | number | boolean>>;

/** The first event after the person's act that has all of these fields; `at` 0 is its beginning, 1 its end (arrival, end of a stage). */
export interface Moment {
  readonly where: EventFilter;
  readonly at: number;
  /** The last such event instead of the first. */
  readonly last?: boolean;
  /** What the inspector shows: the event itself, another one, or the Pod. */
  readonly select?: true | 'pod' | EventFilter;
}

/** The last write of the first Pod. */
export const POD_RUNS: Moment = { where: { kind: 'object', key: 'pods/default/web' }, at: 1, last: true };

/** Virtual time within which a first Pod is surely Running, image pull included. */
const LIFE_IN_US = 60_000_000;
/** Within which three Pods are surely there, and every node has its rules. */
const SERVICE_READY_IN_US = 20_000_000;
const TRAFFIC_RUN_IN_US = 10_000_000;

/** Waits until the cluster has booted and the place is on screen. */
export async function waitForWorld(page: Page): Promise<void> {
  await page.waitForFunction(
    () => {
      const session = window.__orrery as Session | undefined;
      const { engine, placeStatus } = session?.state ?? {};
      return engine === 'ready' && placeStatus?.kind === 'ready' && (session?.playhead.us ?? 0) > 0;
    },
    undefined,
    { timeout: 90_000 },
  );
}

/** Pauses the booted cluster, and takes the focus out of the terminal. */
export async function pauseWorld(page: Page): Promise<void> {
  await waitForWorld(page);
  await page.evaluate(() => {
    window.__orrery.playhead.pause();
    // Without a press, a terminal that is still loading would take the focus later.
    document.querySelector('#map')?.dispatchEvent(new PointerEvent('pointerdown'));
    document.querySelector<HTMLElement>('[data-session] :focus')?.blur();
  });
}

/** Runs Pod `web` in the user's own cluster in Live. */
export async function runPod(page: Page): Promise<void> {
  await pauseWorld(page);
  await page.evaluate(() => window.__orrery.runFirstPod());
}

/** Runs the first Pod and waits until its whole life is computed; the playhead is paused, wherever it is. */
export async function computeFirstPodLifecycle(page: Page): Promise<void> {
  await pauseWorld(page);
  await page.evaluate(async (lifeInUs) => {
    const session = window.__orrery;
    await session.runFirstPod();
    session.playhead.pause();
    await session.waitForFrontier(session.playhead.us + lifeInUs);
  }, LIFE_IN_US);
}

/** Does something at the playhead, and goes to where it has had its effect. */
export async function performAndAdvance(page: Page, action: Action, spanInUs: number): Promise<void> {
  await page.evaluate(
    async ([wanted, inUs]) => {
      const session = window.__orrery;
      session.playhead.pause();
      const atUs = Math.floor(session.playhead.us);
      await session.act(wanted);
      session.playhead.pause();
      // Until the engine has heard of it, the future is that of before.
      while (
        !session.trace.notes.some((note) => /^root\.(action|fault)$/.test(note.code) && note.atUs >= atUs)
      )
        await new Promise((goOn) => {
          setTimeout(goOn, 50);
        });
      await session.waitForFrontier(atUs + inUs);
      session.playhead.seek(atUs + inUs);
    },
    [action, spanInUs] as const,
  );
}

/** A Service of three Pods that people outside send forty requests a second; the playhead stands where one goes on to another node. */
export async function runServiceTraffic(page: Page): Promise<void> {
  await pauseWorld(page);
  const lines = [
    'kubectl create deployment shop --image=nginx:1.27 --replicas=3',
    'kubectl expose deployment shop --port=80 --type=NodePort',
  ];
  for (const line of lines)
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, SERVICE_READY_IN_US);
  const url = await page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    const stored = trace.objectAt('services/default/shop', playhead.us)?.object;
    return `http://192.0.2.10:${/"nodePort":(\d+)/.exec(JSON.stringify(stored))?.[1]}/`;
  });
  const traffic = { url, perSecond: 40, keptConnections: 0, headers: [] };
  await performAndAdvance(page, { kind: 'traffic', traffic }, TRAFFIC_RUN_IN_US);
  await showMessages(page);
  await page.evaluate(() => {
    const { trace, playhead } = window.__orrery;
    const hop = trace.traffic.hops.findLast(
      ({ verb, from, to, atUs }) =>
        verb === '200' && from.startsWith('kernel/') && to.startsWith('kernel/') && atUs < playhead.us,
    );
    if (hop === undefined) throw new Error('No request went to another node.');
    playhead.seek((hop.atUs + hop.dueAtUs) / 2);
    window.__orrery.select({ kind: 'hop', id: String(hop.id) });
  });
}

/** Puts the playhead at a moment and waits until the page has drawn it. Throws when the trace has no such event. */
export async function goTo(page: Page, moment: Moment): Promise<void> {
  const missing = await page.evaluate((wanted) => {
    const session = window.__orrery;
    const acted = session.trace.events.find((event) => event.kind === 'note' && event.code === 'root.action');
    const told = session.trace.foreground.filter((event) => event.id > (acted?.id ?? 0));
    const matching = [wanted.where, typeof wanted.select === 'object' ? wanted.select : {}].map((where) =>
      told.filter((event) =>
        Object.entries(where).every(([key, value]) => (event as unknown as EventFilter)[key] === value),
      ),
    );
    const found = matching[0]?.at(wanted.last === true ? -1 : 0);
    if (found === undefined) return true;
    const ends = found as { readonly dueAtUs?: number; readonly untilUs?: number };
    const endUs = ends.dueAtUs ?? ends.untilUs ?? found.atUs;
    session.playhead.pause();
    session.playhead.seek(found.atUs + Math.round((endUs - found.atUs) * wanted.at));
    const shown =
      wanted.select === true ? found : typeof wanted.select === 'object' ? matching[1]?.[0] : undefined;
    if (wanted.select === 'pod') session.select({ kind: 'pod', id: 'pods/default/web' });
    else if (shown === undefined) session.select(null);
    else session.select({ kind: shown.kind === 'hop' ? 'hop' : 'event', id: String(shown.id) });
    return false;
  }, moment);
  if (missing) throw new Error(`The trace has no event with ${JSON.stringify(moment.where)}.`);
  await settle(page);
}

/** Waits for fonts, for lazily loaded panels and for two frames. */
export async function settle(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle');
  // What is chosen opens its panel a moment later, and that may still have to come.
  await page.waitForTimeout(350);
  await page.waitForFunction(() => document.querySelector('[class*="_loading_"]') === null);
  await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  });
}

/** Opens a lesson step by its short address, such as `first-pod@4`. */
export async function openLesson(page: Page, typed: string): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), `#${typed}`);
  // The new history entry gets its state when the place is ready.
  await page.waitForFunction(
    () => history.state !== null && document.querySelector('[data-place-status="ready"] [data-lesson-id]'),
    undefined,
    { timeout: 120_000 },
  );
}

/** Opens the latest action's chapter, and pauses at the end of its first step. */
export async function playLatest(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { player, playhead } = window.__orrery;
    await player.playLatest({ playsOn: false });
    playhead.finishMotion();
  });
}

/** Goes to the last step of the open chapter, or else of the latest action's. */
export async function goToOutcome(page: Page): Promise<void> {
  if (await page.evaluate(() => window.__orrery.state.replay === null)) await playLatest(page);
  await page.evaluate(() => {
    const { state, playhead } = window.__orrery;
    const outcome = state.replay?.story.steps.at(-1);
    if (outcome === undefined) throw new Error('No chapter is open.');
    playhead.seek(outcome.standUs);
  });
  await settle(page);
}

/** Slows Live down until it draws single messages. */
export async function showMessages(page: Page): Promise<void> {
  await page.evaluate(() => window.__orrery.playhead.setSpeed(0.001));
}

/** Pauses at the first story step whose caption code contains `code`. */
export async function goToStoryStep(page: Page, code: string): Promise<void> {
  const found = await page.evaluate((wanted) => {
    const { storySteps, playhead } = window.__orrery;
    const storyStep = storySteps.find(({ what }) => what.code.includes(wanted));
    playhead.pause();
    if (storyStep !== undefined) playhead.seek(storyStep.standUs);
    return storyStep !== undefined;
  }, code);
  if (!found) throw new Error(`No story step has the caption ${code}.`);
  await settle(page);
}

/** Waits until the Architecture view's cluster has served the sample app's first requests. */
export async function waitForArchitecture(page: Page): Promise<void> {
  await page.waitForFunction(
    () => {
      const session = window.__orrery as Session | undefined;
      const clients = session?.trace.viewStateAt('clients', session.playhead.us)?.detail;
      return session?.state.placeStatus.kind === 'ready' && clients?.kind === 'clients' && clients.sent > 1;
    },
    undefined,
    { timeout: 120_000 },
  );
}
