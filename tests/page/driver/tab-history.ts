/** A tab's history. jsdom keeps one for each window, so this hands the entries from one page load to the next. */
import { createRequire } from 'node:module';
import type { DOMWindow } from 'jsdom';

const { serializeURL } = createRequire(import.meta.resolve('jsdom'))('whatwg-url') as {
  readonly serializeURL: (url: unknown) => string;
};

/** jsdom's own records. */
interface Entry {
  document: object;
  readonly url: unknown;
  readonly stateObject?: unknown;
}

interface SessionHistory {
  _entries: Entry[];
  _currentIndex: number;
  readonly currentEntry: Entry;
}

const historyOf = (window: DOMWindow): SessionHistory => window['_sessionHistory'] as SessionHistory;

export class TabHistory {
  #entries: readonly Entry[] = [];
  #index = -1;

  /** Whether the entry at this distance was made by the page that is loaded, so that going there loads nothing. */
  static isSamePage(window: DOMWindow, distance: number): boolean {
    const { _entries: entries, _currentIndex: index, currentEntry } = historyOf(window);
    const entry = entries[index + distance];
    if (entry === undefined) throw new Error(`The history has no entry at a distance of ${distance}.`);
    return entry.document === currentEntry.document;
  }

  /** Takes the entries of a page that is closing, and lets go of its document. */
  detach(window: DOMWindow): void {
    const { _entries: entries, _currentIndex: index, currentEntry } = historyOf(window);
    [this.#entries, this.#index] = [entries, index];
    this.#replaceDocument(currentEntry.document, {});
  }

  urlAt(distance: number): string {
    return serializeURL(this.#entries[this.#index + distance]?.url);
  }

  /** Continues in a new window: on a new entry, or on the one at `distance`. */
  attach(window: DOMWindow, distance?: number): void {
    const history = historyOf(window);
    const fresh = history.currentEntry;
    this.#index += distance ?? 1;
    if (distance === undefined) this.#entries = [...this.#entries.slice(0, this.#index), fresh];
    const { document, stateObject = null } = this.#entries[this.#index] ?? fresh;
    this.#replaceDocument(document, fresh.document);
    Object.assign(history, { _entries: [...this.#entries], _currentIndex: this.#index });
    window.history.replaceState(stateObject, '');
  }

  #replaceDocument(old: object, document: object): void {
    for (const entry of this.#entries) if (entry.document === old) entry.document = document;
  }
}
