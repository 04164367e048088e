/** Replays a saved session in the engine while the page keeps its current view, then switches in one step. */
import type { Update } from '../../protocol/update.ts';
import type { SavedSession } from './journal.ts';
import type { UserBookmark } from './user-bookmark.ts';

interface SwapOptions {
  /** The command that starts the replay. */
  readonly startId: number;
  /** Maps the id of a branch on screen to its id in the replayed session. */
  readonly rename: (branch: string) => string;
  /** Bookmarks of the saved session. */
  readonly bookmarks: readonly UserBookmark[];
  /** The session to show afterwards. With null, the page keeps its view and only gains earlier branches. */
  readonly replacement: SavedSession | null;
}

/** Holds the replay's updates back until they are complete, so that the map is never empty in between. */
export class SessionSwap {
  readonly rename: (branch: string) => string;
  replacement: SavedSession | null;
  readonly #bookmarks: readonly UserBookmark[];
  readonly #startId: number;
  #awaitedId: number;
  #hasStarted = false;
  #isCollecting = false;
  #held: readonly Update[] = [];

  constructor({ startId, rename, bookmarks, replacement }: SwapOptions) {
    this.#startId = startId;
    this.#awaitedId = startId;
    this.rename = rename;
    this.#bookmarks = bookmarks;
    this.replacement = replacement;
  }

  /** The saved session's bookmarks, followed by the page's under their new branch ids. */
  mergeBookmarks(onPage: readonly UserBookmark[]): readonly UserBookmark[] {
    return [...this.#bookmarks, ...onPage.map((mark) => ({ ...mark, branch: this.rename(mark.branch) }))];
  }

  /** Completes the swap with the result of this command, and discards earlier results. */
  waitFor(id: number): void {
    this.#awaitedId = id;
    this.#isCollecting = false;
    this.#held = this.#held.filter((update) => update.kind === 'started');
  }

  /** Returns the update itself, nothing yet, or all held updates with the new trace last. */
  filter(update: Update): { readonly updates: readonly Update[]; readonly isDone: boolean } {
    if (update.kind === 'started' && update.id === this.#startId) this.#hasStarted = true;
    const isHeldKind = ['started', 'branches', 'trace', 'compared'].includes(update.kind);
    if (!this.#hasStarted || !isHeldKind) return { updates: [update], isDone: false };
    if ('id' in update && update.id === this.#awaitedId) this.#isCollecting = true;
    if (this.#isCollecting || update.kind === 'started') this.#held = [...this.#held, update];
    const isDone = this.#isCollecting && update.kind === 'trace';
    return { updates: isDone ? this.#held : [], isDone };
  }
}
