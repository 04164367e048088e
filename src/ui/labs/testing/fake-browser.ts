/** What the tabs of one browser share, as stubbed globals: IndexedDB, localStorage, Web Locks and broadcasts. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { emptyLocalStorage } from '../../storage/testing/local-storage.ts';

export interface BrowserFeatures {
  readonly hasLocks: boolean;
  /** Without broadcasts, a tab learns nothing until it writes, like one that the browser has frozen. */
  readonly hasBroadcasts: boolean;
}

interface HeldLock {
  readonly tab: unknown;
  readonly steal: (error: Error) => void;
}

const quotaError = () => new DOMException('The quota has been exceeded.', 'QuotaExceededError');

export class FakeBrowser {
  full: 'nothing' | 'database' | 'everything' = 'nothing';
  /** The tab to which new locks belong. */
  activeTab: unknown = null;
  /** Whether the latest request found its lock held. */
  isLockContended = false;
  readonly #locks = new Map<string, HeldLock>();
  #onDisk: readonly (readonly [string, string])[] = [];

  constructor({ hasLocks, hasBroadcasts }: BrowserFeatures) {
    vi.stubGlobal('indexedDB', new IDBFactory());
    vi.stubGlobal('localStorage', emptyLocalStorage());
    vi.stubGlobal('navigator', hasLocks ? { locks: { request: this.#requestLock } } : {});
    vi.stubGlobal('BroadcastChannel', hasBroadcasts ? channelClass() : undefined);
    vi.stubGlobal('document', { visibilityState: 'visible' });
    vi.stubGlobal('window', new EventTarget());
    vi.stubGlobal('requestAnimationFrame', () => 0);
    vi.stubGlobal('cancelAnimationFrame', () => undefined);
    this.#failWhen(IDBObjectStore.prototype, 'put', () => this.full !== 'nothing');
    this.#failWhen(Object.getPrototypeOf(localStorage), 'setItem', () => this.full === 'everything');
  }

  /** Chromium writes localStorage to disk seconds late. */
  flushLocalStorage(): void {
    this.#onDisk = Object.entries<string>(localStorage);
  }

  /** After a kill, localStorage is as it was at the last flush. */
  restart(): void {
    for (const key of Object.keys(localStorage)) localStorage.removeItem(key);
    Object.assign(localStorage, Object.fromEntries(this.#onDisk));
  }

  releaseLocksOf(tab: unknown): void {
    for (const [name, lock] of this.#locks) if (lock.tab === tab) this.#locks.delete(name);
  }

  #failWhen<K extends string>(
    target: Record<K, (...all: never[]) => unknown>,
    method: K,
    isFull: () => boolean,
  ) {
    const original = target[method];
    vi.spyOn(target as Record<string, typeof original>, method as string).mockImplementation(function (
      this: unknown,
      ...all: never[]
    ) {
      if (isFull()) throw quotaError();
      return original.apply(this, all);
    } as never);
  }

  readonly #requestLock = async (
    name: string,
    { steal }: LockOptions,
    hold: (lock: object | null) => unknown,
  ) => {
    const holder = this.#locks.get(name);
    this.isLockContended = holder !== undefined && steal !== true;
    if (this.isLockContended) return hold(null);
    holder?.steal(new DOMException('The lock was stolen.', 'AbortError'));
    return new Promise((resolve, reject) => {
      const lock = { tab: this.activeTab, steal: reject };
      this.#locks.set(name, lock);
      void Promise.resolve(hold({}))
        .then(resolve)
        .finally(() => this.#locks.get(name) === lock && this.#locks.delete(name));
    });
  };
}

/** Delivers with the test's timers, so that a seed repeats exactly. */
function channelClass() {
  const open = new Set<EventTarget>();
  return class extends EventTarget {
    constructor() {
      super();
      open.add(this);
    }

    postMessage(data: unknown): void {
      for (const other of open)
        if (other !== this)
          setTimeout(() => open.has(other) && other.dispatchEvent(new MessageEvent('message', { data })));
    }

    close(): void {
      open.delete(this);
    }
  };
}
