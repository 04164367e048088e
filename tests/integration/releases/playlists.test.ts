/** A playlist of commit 43624241, with every kind of item. */
import { expect, test, vi } from 'vitest';
import { decodePlaylistHash } from '../../../src/ui/lecture/playlist/playlist-link.ts';
import type { Playlist } from '../../../src/ui/lecture/playlist/playlist.ts';
import { releasedData, type StorageItems, stubBrowser } from './released-data.ts';

const OLD = releasedData('43624241', 'playlist') as {
  readonly file: string;
  readonly link: string;
  readonly localStorage: StorageItems;
  readonly playlist: Playlist;
};

/** The library reads storage once, when its module loads. */
async function loadLibrary(stored: StorageItems) {
  stubBrowser(stored);
  vi.resetModules();
  return (await import('../../../src/ui/lecture/playlist/library.ts')).library;
}

test.each([
  ['a file', () => OLD.file],
  ['a link', () => decodePlaylistHash(OLD.link)],
])('%s is imported in full', async (_form, read) => {
  const library = await loadLibrary({});
  const { importPlaylist } = await import('../../../src/ui/lecture/playlist/open-playlist.ts');
  await importPlaylist('week-3.playlist.yaml', await read());
  expect(library.getState().problems).toEqual([]);
  expect(library.getState().entries.at(-1)?.playlist).toEqual(OLD.playlist);
});

test('a saved playlist is still in the library', async () => {
  const library = await loadLibrary(OLD.localStorage);
  expect(library.getState().entries.at(-1)?.playlist).toEqual(OLD.playlist);
});
