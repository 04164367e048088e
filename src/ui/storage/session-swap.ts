/** Replays a saved session in the engine while the page keeps its current view, then switches in one step. */
import type { Update } from '../../protocol/update.ts';
import type { SavedSession } from './journal.ts';
import type { UserBookmark } from './user-bookmark.ts';

interface ChangeoverOptions {
  /** The command that starts the other session. */
  readonly startId: number;
  /** What a branch that is shown is called in the other session. */
  readonly rename: (branch: string) => string;
  /** Bookmarks of the kept session. */
  readonly bookmarks: readonly UserBookmark[];
  /** The session that will be shown; null = the page stays where it is, and only what lies behind it changes. */
  readonly stand: SavedSession | null;
}

/**
 * The engine computes the kept session while the page goes on showing what it shows. When the engine is done, the page takes note of all of it in
 * one go: nobody sees an empty map.
 */
export class SessionSwap {
  readonly rename: (branch: string) => string;
  readonly bookmarks: readonly UserBookmark[];
  stand: SavedSession | null;
  private readonly startId: number;
  private fromId: number;
  private hasStarted = false;
  private isNear = false;
  private held: readonly Update[] = [];

  constructor({ startId, rename, bookmarks, stand }: ChangeoverOptions) {
    this.startId = startId;
    this.fromId = startId;
    this.rename = rename;
    this.bookmarks = bookmarks;
    this.stand = stand;
  }

  /** The page will show what comes of this command, and nothing before it. */
  waitFor(id: number): void {
    this.fromId = id;
    this.isNear = false;
    this.held = this.held.filter((update) => update.kind === 'started');
  }

  /** What the page should take note of now: `update` itself, nothing yet, or all that was held back, with the new trace at its end. */
  sift(update: Update): { readonly now: readonly Update[]; readonly isOver: boolean } {
    if (update.kind === 'started' && update.id === this.startId) this.hasStarted = true;
    const isTold = ['started', 'branches', 'trace', 'compared'].includes(update.kind);
    if (!this.hasStarted || !isTold) return { now: [update], isOver: false };
    if ('id' in update && update.id === this.fromId) this.isNear = true;
    if (this.isNear || update.kind === 'started') this.held = [...this.held, update];
    const isOver = this.isNear && update.kind === 'trace';
    return { now: isOver ? this.held : [], isOver };
  }
}
