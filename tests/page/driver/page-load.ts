/** One load of the page: a jsdom window with the browser APIs that the page uses. */
import { setMaxListeners } from 'node:events';
import { readFileSync } from 'node:fs';
import { format } from 'node:util';
import type { UserEvent } from '@testing-library/user-event';
import { type DOMWindow, JSDOM, VirtualConsole } from 'jsdom';
import { Chunks } from './chunks.ts';
import { settle } from './clock.ts';
import { COMPRESSION } from './compression.ts';
import { EngineWorker } from './engine-worker.ts';
import { createUser } from './input.ts';
import { installLayout, type Screen } from './layout.ts';
import type { Profile } from './profile.ts';
import { runPageScript } from './script.ts';

const HTML = readFileSync(new URL('../../../index.html', import.meta.url), 'utf8').replace(
  /<style>.*<\/style>/s,
  '',
);

export interface Tab {
  readonly profile: Profile;
  readonly screen: Screen;
  readonly sessionStorage: Storage;
  /** The files that the page has saved, oldest first. */
  readonly downloads: File[];
}

function define(target: object, values: object): void {
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
}

export class PageLoad {
  readonly window: DOMWindow;
  readonly user: UserEvent;
  readonly chunks: Chunks;
  /** The engines that the page has started, oldest first. */
  readonly workers: EngineWorker[] = [];
  /** The page has called `location.reload()`. */
  wantsReload = false;
  readonly #closed = new AbortController();
  readonly #tab: Tab;

  constructor(tab: Tab, url: string) {
    this.#tab = tab;
    const virtualConsole = new VirtualConsole();
    virtualConsole.on('error', (...parts: unknown[]) => this.#report(format(...parts)));
    virtualConsole.on('jsdomError', (error: Error) => {
      if (error.message.startsWith('Not implemented: navigation')) this.wantsReload = true;
      else this.#report(error.cause ?? error);
    });
    this.window = new JSDOM(HTML, { url, virtualConsole, pretendToBeVisual: true }).window;
    this.#installPlatform();
    this.#installFiles();
    installLayout(this.window, tab.screen);
    this.user = createUser(this.window);
    // Replaces user-event's clipboard, which cannot read Node's blobs.
    define(this.window.navigator, { clipboard: tab.profile.clipboard });
    this.chunks = new Chunks(tab.profile, this.#closed.signal);
    runPageScript(this.window, this.chunks.load);
    tab.profile.onLoad(this.window);
  }

  /** Requests to IndexedDB that are under way still finish. */
  async unload(): Promise<void> {
    this.window.dispatchEvent(new this.window.PageTransitionEvent('pagehide'));
    for (const worker of this.workers) worker.terminate();
    this.#closed.abort();
    await settle();
  }

  #report(error: unknown): void {
    this.#tab.profile.errors.push(format(error));
  }

  /** React renders in a microtask. Deferring it renders a series of engine updates once, not after each. */
  #deferringMicrotasks(queue: (run: () => void) => void): (run: () => void) => void {
    const whenQuiet = (run: () => void): void => {
      if (this.workers.some(({ isExchanging }) => isExchanging)) setImmediate(() => whenQuiet(run));
      else queue(run);
    };
    return whenQuiet;
  }

  #installPlatform(): void {
    const { window, workers } = this;
    const { profile, sessionStorage } = this.#tab;
    const closed = this.#closed.signal;
    // Every lock and channel listens, and Node would warn about more than ten.
    setMaxListeners(Infinity, closed);
    const isGranted = () => Promise.resolve(profile.grantsPersistence);
    define(window.navigator, {
      locks: profile.locks.managerFor(closed),
      storage: { persisted: isGranted, persist: isGranted },
    });
    define(window, {
      ...profile.storageFor(closed, (key) =>
        window.dispatchEvent(new window.StorageEvent('storage', { key })),
      ),
      ...profile.clock.timers(closed, (error) => this.#report(error)),
      ...COMPRESSION,
      Date: profile.clock.Date,
      globalThis: window,
      sessionStorage,
      structuredClone,
      // As with a pop-up blocker. A test that needs the other window replaces it.
      open: () => null,
      reportError: (error: unknown) => this.#report(error),
      queueMicrotask: this.#deferringMicrotasks(window.queueMicrotask.bind(window)),
      TextEncoder,
      TextDecoder,
      CSS: { escape: (text: string) => text.replaceAll(/[^\w-]/g, '\\$&') },
      fetch: async (address: string | URL) => {
        const { href } = new URL(address, window.location.href);
        profile.requests.push(href);
        return profile.network(href);
      },
      Worker: class extends EngineWorker {
        constructor() {
          super(profile, (run, inMs) => window.setTimeout(run, inMs));
          if (profile.blocksWorkers) throw new Error('Workers are blocked.');
          workers.push(this);
        }
      },
    });
  }

  /** Node's `Blob` and `File` can be read, and jsdom's cannot. */
  #installFiles(): void {
    const { window } = this;
    const blobs: Blob[] = [];
    define(window, { Blob, File });
    define(window.URL, {
      createObjectURL: (blob: Blob) => `blob:${blobs.push(blob) - 1}`,
      revokeObjectURL: () => undefined,
    });
    const { downloads } = this.#tab;
    const { click } = window.HTMLElement.prototype;
    window.HTMLAnchorElement.prototype.click = function save(this: HTMLAnchorElement) {
      const blob = blobs[Number(this.href.replace('blob:', ''))];
      if (blob === undefined) click.call(this);
      else downloads.push(new File([blob], this.download, { type: blob.type }));
    };
  }
}
