/** The built-in playlist, and the teacher's own, which are saved in the browser as their files. */
import { createStore } from 'zustand/vanilla';
import type { TranslatableText } from '../../kit/i18n.ts';
import { followStorage } from '../../storage/follow-storage.ts';
import architectureFile from './architecture.playlist.yaml?raw';
import { readPlaylist, writePlaylist } from './playlist-file.ts';
import type { Playlist } from './playlist.ts';
import { followEdit } from './run.ts';

const KEY = 'kube-orrery.playlists';

export const BUILT_IN_FILES: ReadonlyMap<string, string> = new Map([['architecture', architectureFile]]);

export interface LibraryEntry {
  readonly id: string;
  readonly playlist: Playlist;
}

export interface OpenProblem {
  /** `lecture.playlist.yaml:12`, or empty. */
  readonly place: string;
  readonly text: TranslatableText;
}

interface Library {
  readonly entries: readonly LibraryEntry[];
  readonly selected: string;
  /** Why the last file or link was refused. */
  readonly problems: readonly OpenProblem[];
  /** The browser refused the last write. */
  readonly isUnsaved: boolean;
  /** Entries as they were before each deletion. Editing a playlist ends the offer to undo its deletions. */
  readonly undoable: readonly LibraryEntry[];
}

function savedFiles(): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(localStorage.getItem(KEY) ?? '{}')) as Record<string, unknown>;
  } catch {
    return {};
  }
}

const entriesOf = (files: Iterable<readonly [string, unknown]>): readonly LibraryEntry[] =>
  [...files].flatMap(([id, content]) => {
    const { playlist } = readPlaylist(id, String(content));
    return playlist === null ? [] : [{ id, playlist }];
  });

/** The changes that the browser has refused, by ID. A deleted playlist is undefined. */
let unsaved: Readonly<Record<string, string | undefined>> = {};

function currentEntries(): readonly LibraryEntry[] {
  const own = Object.entries({ ...savedFiles(), ...unsaved }).filter(([, content]) => content !== undefined);
  return entriesOf([...BUILT_IN_FILES, ...own]);
}

export const library = createStore<Library>(() => {
  const entries = currentEntries();
  return { entries, selected: entries.at(-1)?.id ?? '', problems: [], isUnsaved: false, undoable: [] };
});

// Otherwise an edit in this tab would save a stale copy over the other tab's edits.
followStorage(KEY, () => {
  const entries = currentEntries();
  const fileIn = (list: readonly LibraryEntry[], wanted: string) =>
    list.flatMap(({ id, playlist }) => (id === wanted ? [writePlaylist(playlist)] : [])).join();
  library.setState(({ selected, undoable, entries: before }) => ({
    entries,
    undoable: undoable.filter(({ id }) => fileIn(before, id) === fileIn(entries, id)),
    selected: entries.some(({ id }) => id === selected) ? selected : (entries.at(-1)?.id ?? ''),
  }));
});

/** Writes this tab's changes and keeps the rest: another tab or a newer release may have saved them. */
function persist(id: string, content: string | undefined): boolean {
  unsaved = { ...unsaved, [id]: content };
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...savedFiles(), ...unsaved }));
    unsaved = {};
    return true;
  } catch {
    return false;
  }
}

const newId = (): string => `own-${crypto.getRandomValues(new Uint32Array(2)).join('-')}`;

/** Saves and selects a playlist. Without an ID, or with that of a built-in playlist, it becomes a new entry. */
export function savePlaylist(playlist: Playlist, wantedId?: string): void {
  const id = wantedId === undefined || BUILT_IN_FILES.has(wantedId) ? newId() : wantedId;
  const { entries, undoable } = library.getState();
  const index = entries.findIndex((entry) => entry.id === id);
  const before = entries.find((entry) => entry.id === wantedId);
  if (before !== undefined) followEdit(before.playlist, playlist);
  library.setState({
    entries: index < 0 ? [...entries, { id, playlist }] : entries.with(index, { id, playlist }),
    selected: id,
    problems: [],
    undoable: undoable.filter((entry) => entry.id !== id),
    isUnsaved: !persist(id, writePlaylist(playlist)),
  });
}

export function deletePlaylist(deleted: LibraryEntry): void {
  const { entries: before, undoable } = library.getState();
  const entries = before.filter(({ id }) => id !== deleted.id);
  library.setState({
    entries,
    selected: entries.at(-1)?.id ?? '',
    undoable: [...undoable, deleted],
    isUnsaved: !persist(deleted.id, undefined),
  });
}

export function deleteItem({ id, playlist }: LibraryEntry, index: number): void {
  const { undoable } = library.getState();
  savePlaylist({ ...playlist, items: playlist.items.toSpliced(index, 1) }, id);
  // A built-in playlist has just become a copy with another ID.
  library.setState(({ selected }) => ({ undoable: [...undoable, { id: selected, playlist }] }));
}

export function undoDelete(): void {
  const { undoable } = library.getState();
  const last = undoable.at(-1);
  if (last === undefined) return;
  savePlaylist(last.playlist, last.id);
  library.setState({ undoable: undoable.slice(0, -1) });
}
