/** Imports a playlist from a file or from the page's URL, and shows it or the reason why it was refused. */
import { readUserFile } from '../../session/read-user-file.ts';
import type { Session } from '../../session/session.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { BUILT_IN_FILES, library, type OpenProblem, savePlaylist } from './library.ts';
import { PLAYLIST_FILE_MAX, readPlaylist, writePlaylist } from './playlist-file.ts';
import { decodePlaylistHash } from './playlist-link.ts';
import type { PlaylistItem } from './playlist.ts';
import { findBrokenReferences } from './references.ts';
import './texts.ts';

const refuse = (problems: readonly OpenProblem[]): void => library.setState({ problems });

/** A custom lesson can change or be missing without any mistake in the playlist, so the sheet flags the item instead. */
const usesCustomLesson = (item: PlaylistItem | undefined): boolean =>
  item?.kind === 'lesson' && item.lesson.startsWith('~');

/** Opening the same playlist twice selects the entry that is there. */
export async function importPlaylist(name: string, content: string): Promise<void> {
  const { playlist, problems, lineOf } = readPlaylist(name, content);
  if (playlist === null)
    return refuse(
      problems.map(({ line, text }) => ({
        place: `${name}:${line}`,
        text: { code: 'playlist.bad.file', params: { text } },
      })),
    );
  const broken = (await findBrokenReferences(playlist)).flatMap((one, index) =>
    // The editor can save steps in the wrong order, so its own file must open again.
    one === null || one.text.code === 'playlist.bad.order' || usesCustomLesson(playlist.items[index])
      ? []
      : [{ place: `${name}:${lineOf(index, one.field)}`, text: one.text }],
  );
  if (broken.length > 0) return refuse(broken);
  const file = writePlaylist(playlist);
  const same = library.getState().entries.find((entry) => writePlaylist(entry.playlist) === file);
  if (same === undefined) savePlaylist(playlist);
  else library.setState({ selected: same.id, problems: [] });
}

export async function openPlaylistFile(session: Session, file: File): Promise<void> {
  // Four bytes per character at most, so a file that is cut here is still over the limit.
  const content = await readUserFile(session, file, (PLAYLIST_FILE_MAX + 1) * 4);
  if (content === null) return;
  await importPlaylist(file.name, content);
  session.set({ overlay: 'playlists' });
}

/** Opens `?playlist=NAME` or `#playlist=…`. */
export async function openPlaylistFromUrl(session: Session, url: URL): Promise<void> {
  const name = url.searchParams.get('playlist');
  try {
    if (url.hash.startsWith('#playlist=')) await importPlaylist('link', await decodePlaylistHash(url.hash));
    else if (name !== null && BUILT_IN_FILES.has(name)) library.setState({ selected: name, problems: [] });
    else {
      const params = { name: name ?? '', names: [...BUILT_IN_FILES.keys()].join(', ') };
      refuse([{ place: '', text: { code: 'playlist.bad.name', params } }]);
    }
  } catch (error) {
    if (!(error instanceof UnreadableLinkError)) throw error;
    refuse([{ place: '', text: error.text }]);
  }
  session.set({ overlay: 'playlists' });
}
