/** A browser tab with the real page in it. Input, time and reloads are under the test's control. */
import type { UserEvent } from '@testing-library/user-event';
import type { DOMWindow } from 'jsdom';
import { type Assertion, expect } from 'vitest';
import type { Session } from '../../../src/ui/session/session.ts';
import { emptyLocalStorage } from '../../../src/ui/storage/testing/local-storage.ts';
import { FRAME_IN_MS } from './clock.ts';
import type { EngineWorker } from './engine-worker.ts';
import { chordKeys, literalKeys } from './input.ts';
import type { Screen } from './layout.ts';
import { Finder, Locator, type LocatorHost } from './locator.ts';
import { PageLoad, type Tab } from './page-load.ts';
import type { Profile } from './profile.ts';
import type { Query } from './queries.ts';
import { TabHistory } from './tab-history.ts';

const ORIGIN = 'http://localhost/';
/** On the test's clock, so a busy machine changes nothing. */
const TIMEOUT_IN_MS = 15_000;
const POLL_MAX_IN_MS = 8 * FRAME_IN_MS;
/** Many waits are for a short timer, such as React's 300 ms for a lazy component, and need no held run. */
const RUNS_HELD_IN_MS = 6 * FRAME_IN_MS;

type Matchers = {
  readonly [Name in keyof Assertion as Name extends `to${string}` ? Name : never]: (
    ...expected: unknown[]
  ) => Promise<void>;
};

export class TestPage extends Finder implements Tab, LocatorHost {
  readonly profile: Profile;
  /** Takes effect at the next load. */
  screen: Screen;
  readonly sessionStorage = emptyLocalStorage();
  readonly downloads: File[] = [];
  readonly #history = new TabHistory();
  #load: PageLoad | undefined;

  readonly keyboard = {
    /** A key or a chord, such as `Enter` or `Control+k`. */
    press: (chord: string) => this.input((user) => user.keyboard(chordKeys(chord))),
    type: (text: string) => this.input((user) => user.keyboard(literalKeys(text))),
    paste: (text: string) => this.input((user) => user.paste(text)),
  };

  constructor(profile: Profile, screen: Screen) {
    super();
    this.profile = profile;
    this.screen = screen;
  }

  get #loaded(): PageLoad {
    if (this.#load === undefined) throw new Error('The tab is empty. Call goto first.');
    return this.#load;
  }

  get window(): DOMWindow {
    return this.#loaded.window;
  }

  get root(): HTMLElement {
    return this.window.document.documentElement;
  }

  /** The session of Learn and the Playground. */
  get session(): Session {
    return this.window['__orrery'] as Session;
  }

  get workers(): readonly EngineWorker[] {
    return this.#loaded.workers;
  }

  /** A dynamic import has failed since the page was loaded. */
  get hasFailedChunk(): boolean {
    return this.#loaded.chunks.hasFailed;
  }

  url(): string {
    return this.window.location.href;
  }

  /** Loads an address. As in a browser, one that differs only in its fragment does not reload. */
  async goto(address: string): Promise<void> {
    const url = new URL(address, ORIGIN);
    const current = this.#load?.window.location;
    if (current?.pathname === url.pathname && current.search === url.search && url.hash !== '')
      return this.input(() => (current.hash = url.hash));
    await this.close();
    await this.#open(url.href);
  }

  reload(): Promise<void> {
    return this.#openEntry(0);
  }

  /** Whether `travel` would stay in the page that is loaded. */
  isSamePage(distance: number): boolean {
    return TabHistory.isSamePage(this.window, distance);
  }

  /** Goes back, or forward if `distance` is positive. An entry that another page made is loaded again. */
  travel(distance: number): Promise<void> {
    return this.isSamePage(distance)
      ? this.input(() => this.window.history.go(distance))
      : this.#openEntry(distance);
  }

  async close(): Promise<void> {
    const load = this.#load;
    this.#load = undefined;
    if (load === undefined) return;
    await load.unload();
    this.#history.detach(load.window);
  }

  /** Drops a file on the page. */
  drop(file: File, on: Element = this.window.document.body): Promise<void> {
    const items = [{ webkitGetAsEntry: () => null, getAsFile: () => file }];
    const event = new this.window.MouseEvent('drop', { bubbles: true, cancelable: true });
    const dataTransfer = { types: ['Files'], files: [file], items, getData: () => '' };
    return this.input(() => on.dispatchEvent(Object.assign(event, { dataTransfer })));
  }

  async input(action: (user: UserEvent) => unknown): Promise<void> {
    await action(this.#loaded.user);
    await this.#advance(FRAME_IN_MS);
  }

  /** Lets the engine catch up, and wall-clock time pass in every tab of this browser, frame by frame. */
  wait(inMs: number): Promise<void> {
    return this.profile.runGate.open(
      () => true,
      () => this.#advance(inMs),
    );
  }

  async until<T>(attempt: () => T | Promise<T>, timeoutInMs = TIMEOUT_IN_MS): Promise<T> {
    const { runGate } = this.profile;
    await this.#advance(0);
    for (let waitedInMs = 0, runs = 1; ;) {
      try {
        return await attempt();
      } catch (error) {
        if (waitedInMs >= timeoutInMs) throw error;
      }
      const needsEngine = waitedInMs >= RUNS_HELD_IN_MS;
      // The engine catches up before more time passes, so that it never causes a timeout.
      if (needsEngine && runGate.isHolding) {
        let runsLeft = (runs *= 2);
        await runGate.open(() => (runsLeft -= 1) >= 0);
        continue;
      }
      const stepInMs = Math.min(Math.max(FRAME_IN_MS, Math.floor(waitedInMs / 4)), POLL_MAX_IN_MS);
      await (needsEngine ? this.wait(stepInMs) : this.#advance(stepInMs));
      waitedInMs += stepInMs;
    }
  }

  /** Asserts that a value comes true as time passes: `await page.eventually(() => count()).toBe(3)`. */
  eventually(read: () => unknown): Matchers & { readonly not: Matchers } {
    const matchers = (isNot: boolean): Matchers & { readonly not: Matchers } =>
      new Proxy({} as never, {
        get: (_, name) =>
          name === 'not'
            ? matchers(true)
            : (...expected: unknown[]) =>
                this.until(async () => {
                  const assertion = expect(await read());
                  const target = isNot ? assertion.not : assertion;
                  Reflect.apply(Reflect.get(target, name), target, expected);
                }),
      });
    return matchers(false);
  }

  /** Lets time pass until a promise of the page settles. A plain `await` would hang if it needs a timer. */
  async finish<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const mark = () => (isSettled = true);
    promise.then(mark, mark);
    await this.profile.runGate.open(() => !isSettled);
    await this.until(() => expect(isSettled, 'the promise has settled').toBe(true));
    return promise;
  }

  protected descendants(description: string, query: Query): Locator {
    return new Locator(this, description, query);
  }

  async #advance(inMs: number): Promise<void> {
    await this.profile.clock.advance(inMs);
    if (this.#load?.wantsReload === true) await this.reload();
  }

  async #openEntry(distance: number): Promise<void> {
    await this.close();
    await this.#open(this.#history.urlAt(distance), distance);
  }

  async #open(url: string, distance?: number): Promise<void> {
    this.#load = new PageLoad(this, url);
    // The page boots in a later microtask, so it finds this.
    this.#history.attach(this.window, distance);
    await this.#advance(FRAME_IN_MS);
  }
}
