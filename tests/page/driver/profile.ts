/** What the tabs of one browser profile share, and what outlives a reload. */
import * as idb from 'fake-indexeddb';
import type { DOMWindow } from 'jsdom';
import type { Command } from '../../../src/protocol/command.ts';
import { emptyLocalStorage } from '../../../src/ui/storage/testing/local-storage.ts';
import { WallClock } from './clock.ts';
import { Gate } from './gate.ts';
import { Locks } from './locks.ts';
import { RunGate } from './run-gate.ts';

const IDB_CLASSES = Object.fromEntries(Object.entries(idb).filter(([name]) => name.startsWith('IDB')));

function emptyClipboard() {
  let content = '';
  return {
    readText: () => Promise.resolve(content),
    writeText: async (text: string) => void (content = text),
  };
}

export class Profile {
  readonly clipboard = emptyClipboard();
  readonly localStorage = emptyLocalStorage();
  readonly indexedDB = new idb.IDBFactory();
  /** While it holds, no database opens. */
  readonly storageGate = new Gate();
  /** While it holds, no engine answers. */
  readonly engineGate = new Gate();
  /** `engineGate` begins to hold at such a command. */
  engineHoldsAt: (command: Command) => boolean = () => false;
  readonly runGate = new RunGate();
  /** The engine reports an internal error instead of running these commands. */
  engineBreaksOn: (command: Command) => boolean = () => false;
  /** `new Worker` throws. */
  blocksWorkers = false;
  /** These dynamic imports fail. `name` is that of the module's file, such as `learn-place`. */
  chunkFails: (name: string) => boolean = () => false;
  /** These wait until `chunkGate` is released. */
  chunkWaits: (name: string) => boolean = () => false;
  readonly chunkGate = new Gate();
  /** Gets each new window before the page boots in it. */
  onLoad: (window: DOMWindow) => void = () => undefined;
  /** Answers `fetch`. */
  network: (url: string) => Response = (url) => {
    throw new TypeError(`Failed to fetch ${url}`);
  };
  /** Every address that a page has fetched. */
  readonly requests: string[] = [];
  /** Uncaught exceptions and console errors. Any that remain at the end fail the test. */
  readonly errors: string[] = [];
  /** Whether the browser grants persistent storage when it is asked. */
  grantsPersistence = false;
  /** Makes every write to localStorage throw. */
  isLocalStorageFull = false;
  readonly clock = new WallClock();
  readonly locks = new Locks();
  readonly #storageListeners = new Set<(key: string) => void>();
  readonly #channels = new Set<EventTarget & { readonly name: string }>();

  /** The storage globals of one page. `onChange` hears what other pages change in localStorage. */
  storageFor(closed: AbortSignal, onChange: (key: string) => void) {
    return {
      ...IDB_CLASSES,
      localStorage: this.#localStorageFor(closed, onChange),
      indexedDB: {
        open: (name: string, version?: number) => this.#open(name, version, closed),
        deleteDatabase: (name: string) => this.indexedDB.deleteDatabase(name),
        databases: () => this.indexedDB.databases(),
      },
      BroadcastChannel: this.#channelClass(closed),
    };
  }

  #localStorageFor(closed: AbortSignal, onChange: (key: string) => void): Storage {
    const [shared, listeners] = [this.localStorage, this.#storageListeners];
    listeners.add(onChange);
    closed.addEventListener('abort', () => listeners.delete(onChange));
    const write = (key: string, value: string | null): void => {
      if (shared.getItem(key) === value) return;
      if (value !== null && this.isLocalStorageFull) throw new DOMException('full', 'QuotaExceededError');
      if (value === null) shared.removeItem(key);
      else shared.setItem(key, value);
      for (const other of listeners)
        if (other !== onChange) setImmediate(() => listeners.has(other) && other(key));
    };
    const methods = { setItem: write, removeItem: (key: string) => write(key, null) };
    return new Proxy(shared, { get: (_, name) => Reflect.get(methods, name) ?? Reflect.get(shared, name) });
  }

  #open(name: string, version: number | undefined, closed: AbortSignal): IDBOpenDBRequest {
    const request = this.indexedDB.open(name, version);
    const listen = request.addEventListener.bind(request);
    // A closed page must not block another page that deletes or upgrades the database.
    listen('success', () =>
      request.result.addEventListener('versionchange', () => closed.aborted && request.result.close()),
    );
    request.addEventListener = (type: string, listener: EventListener) =>
      listen(type, (event) =>
        type === 'success' ? this.storageGate.pass(() => closed.aborted || listener(event)) : listener(event),
      );
    return request;
  }

  #channelClass(closed: AbortSignal) {
    const open = this.#channels;
    return class extends EventTarget {
      readonly name: string;

      constructor(name: string) {
        super();
        this.name = name;
        open.add(this);
        closed.addEventListener('abort', () => this.close());
      }

      postMessage(message: unknown): void {
        const data = structuredClone(message);
        for (const other of open)
          if (other !== this && other.name === this.name)
            setImmediate(() => open.has(other) && other.dispatchEvent(new MessageEvent('message', { data })));
      }

      close(): void {
        open.delete(this);
      }
    };
  }
}
