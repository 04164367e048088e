import type { SavedColours } from '../trace/colour-log.ts';
import type { CardArrangement } from './card-arrangement.ts';
import type { UserBookmark } from './user-bookmark.ts';
import type { SessionStep } from '../../protocol/action.ts';
import type { RunProvenance } from './provenance.ts';

/** Where a session stands: what a reload needs beside the steps. What is optional was not kept by earlier releases. */
export interface SessionPosition {
  readonly seed: number;
  readonly preset: string;
  readonly playheadUs: number;
  /** Latest instant that was shown, by branch. */
  readonly playedTo: Readonly<Record<string, number>>;
  readonly bookmarks: readonly UserBookmark[];
  /** Where the playhead stood on branches that were left. */
  readonly leftAt?: Readonly<Record<string, number>>;
  /** By branch, the wall-clock time at which the Playground showed it last. 0 marks one that it has never shown. */
  readonly usedAt?: Readonly<Record<string, number>>;
  /** Where cards of the map were put. */
  readonly arrangement?: CardArrangement;
  readonly appColours?: SavedColours;
  /** How fast it is played. */
  readonly pace?: {
    readonly mode: 'human' | 'ratio';
    readonly hopInSeconds: number;
    readonly speed: number;
  };
  /** Who computed it last, and what came of it before the playhead. */
  readonly made?: RunProvenance;
  /** The session came by an address; `id` says by which. */
  readonly guest?: string;
  /** Missing in the guest sessions of earlier releases, which used the Playground's drafts. */
  readonly hasOwnDrafts?: boolean;
  /** Name of the session that was left for a guest. */
  readonly left?: string;
  /** Grows with every place that is written: tells the later of two. */
  readonly turn?: number;
  /** Wall-clock time of the last step or reload. It decides which of two tabs' branches opens. */
  readonly usedAtMs?: number | undefined;
  /** The branch with another tab's work. A banner offers it when the session opens, until the next step is taken. */
  readonly otherBranch?: string | undefined;
}

export interface SavedSession {
  readonly steps: readonly SessionStep[];
  readonly place: SessionPosition;
}

/** What a page did that the storage has not confirmed: kept outside of it, at once, until it does. */
export interface PendingWrite {
  /** Name of the page's visit. */
  readonly visit: string;
  /** Steps of the session that surely lie in the storage before those of the note. */
  readonly behind: number;
  readonly steps: readonly SessionStep[];
  /** False if the page had not heard of the storage yet: then its steps were done in a cluster of its own. */
  readonly hasMet: boolean;
  readonly place: SessionPosition;
  /** Sessions that this page has set aside, and the storage does not know yet. */
  readonly aside: readonly (readonly [name: string, session: SavedSession])[];
  /** Visits whose own notes are in this one. */
  readonly taken: readonly string[];
}

/** All that is kept. */
export interface StoredSessions {
  readonly current: SavedSession | null;
  /** Sessions that wait beside the current one, by name. */
  readonly aside: ReadonlyMap<string, SavedSession>;
  /** Visits whose steps are in here although they were done before the storage answered: a note of theirs has nothing new. */
  readonly taken: readonly string[];
  /** What pages left that were closed before the storage had answered them. */
  readonly notes: readonly PendingWrite[];
}

/** One change of what is kept: all of it happens, or nothing. */
export interface JournalChange {
  /** How many steps lie before these; what lay behind them is replaced. */
  readonly behind: number;
  readonly steps: readonly SessionStep[];
  readonly place: SessionPosition;
  readonly taken: readonly string[];
  /** Sessions to set aside; null takes one away. */
  readonly aside?: readonly (readonly [name: string, session: SavedSession | null])[];
}

/** Where sessions are kept. */
export interface Journal {
  /** Name of this visit, for its notes. */
  readonly visit: string;
  /** True if something is known to be kept, before the storage has answered. */
  readonly expects: () => boolean;
  /** Answers when the storage does, however late that is; rejects only when it refuses. May be called again after `close`. */
  readonly open: () => Promise<StoredSessions>;
  /** Changes are carried out in the order of the calls. Rejects when the storage refuses. */
  readonly write: (change: JournalChange) => Promise<void>;
  /** Keeps a note at once, in the place of the last one of this visit; null takes it away. Never fails: it may not be kept. */
  readonly note: (note: PendingWrite | null) => void;
  /** These notes of others are in the storage now. */
  readonly forget: (notes: readonly PendingWrite[]) => void;
  /** Lets go of the storage, so that another page can have it. */
  readonly close: () => void;
}

/** What the user should know about storage. */
export type StorageNotice =
  /** Only the first `restored` of the session's `total` steps could be read. */
  | { readonly kind: 'torn'; readonly restored: number; readonly total: number }
  | {
      readonly kind: /** A session was saved earlier, and is gone. */
        | 'lost'
        /** Another tab has the session. */
        | 'elsewhere'
        /** A write failed. */
        | 'stopped'
        /** Storage has not responded for seconds. */
        | 'stalled'
        /** Writes succeed again, and nothing is missing. */
        | 'resumed'
        /** Storage was cleared while the page was open, and everything was written again. */
        | 'rewritten'
        /** Storage could not be opened. */
        | 'refused';
    };

/** Keeps everything in memory, no longer than the page. */
export function memoryJournal(): Journal {
  let current: SavedSession | null = null;
  let taken: readonly string[] = [];
  const aside = new Map<string, SavedSession>();
  return {
    visit: 'memory',
    expects: () => false,
    open: () => Promise.resolve({ current, aside: new Map(aside), taken, notes: [] }),
    write: (change) => {
      current = {
        steps: [...(current?.steps.slice(0, change.behind) ?? []), ...change.steps],
        place: change.place,
      };
      taken = change.taken;
      for (const [name, session] of change.aside ?? []) {
        if (session === null) aside.delete(name);
        else aside.set(name, session);
      }
      return Promise.resolve();
    },
    note: () => undefined,
    forget: () => undefined,
    close: () => undefined,
  };
}
