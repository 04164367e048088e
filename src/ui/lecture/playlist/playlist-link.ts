/** A playlist as a URL hash: its file, compressed like a shared moment. */
import { decodeHashText, encodeHashText, URL_LENGTH_MAX } from '../../storage/link/url-hash.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { writePlaylist } from './playlist-file.ts';
import type { Playlist } from './playlist.ts';

const PREFIX = '#playlist=';

/** Null if the playlist is too long for a link. */
export async function encodePlaylistHash(playlist: Playlist): Promise<string | null> {
  const data = await encodeHashText(writePlaylist(playlist));
  return data.length > URL_LENGTH_MAX ? null : PREFIX + data;
}

/** Returns the playlist's file. Throws UnreadableLinkError if the link is damaged. */
export async function decodePlaylistHash(hash: string): Promise<string> {
  const content = await decodeHashText(hash.slice(PREFIX.length));
  if (content === null) throw new UnreadableLinkError({ code: 'share.bad.torn' });
  return content;
}
