/** Reads and writes the YAML form of a playlist. */
import { Document, visit } from 'yaml';
import { hasLookalikes } from '../../../base/encoding/user-text.ts';
import type { FileProblem } from '../../../base/schema/file-problem.ts';
import { entriesOf } from '../../../base/schema/mappings.ts';
import { versionOf } from '../../../base/schema/values.ts';
import { openYaml, type YamlFile } from '../../../base/schema/yaml-file.ts';
import { PLAYLIST_VERSION, playlistSchema } from './playlist-schema.ts';
import type { Playlist, PlaylistItem } from './playlist.ts';

export const PLAYLIST_FILE_MAX = 500_000;

export interface ReadPlaylist {
  /** Null if there are problems. */
  readonly playlist: Playlist | null;
  readonly problems: readonly FileProblem[];
  /** The line of an item's field, for problems that are found later. */
  readonly lineOf: (index: number, field: string) => number;
}

/** A newer version may have other fields, so nothing else is read unless the version is known. */
function hasKnownVersion(file: YamlFile): boolean {
  const given = entriesOf(file.value).get('playlist');
  const version = versionOf(given);
  if (version === PLAYLIST_VERSION) return true;
  const line = `"playlist: ${PLAYLIST_VERSION}"`;
  if (given === undefined) file.report(`this is not a playlist: the line ${line} is missing`);
  else if (version === undefined) file.report(`"playlist" is the format version; write ${line}`, 'playlist');
  else
    file.report(
      `playlist version ${version} is not supported; this release reads version ${PLAYLIST_VERSION}`,
      'playlist',
    );
  return false;
}

/** Checks the structure only. `findBrokenReferences` checks that the lessons and clusters exist. */
export function readPlaylist(name: string, content: string): ReadPlaylist {
  const problems: FileProblem[] = [];
  const refused = { playlist: null, problems, lineOf: () => 1 };
  if (content.length > PLAYLIST_FILE_MAX) {
    problems.push({ file: name, line: 1, text: `the file has more than ${PLAYLIST_FILE_MAX} characters` });
    return refused;
  }
  const file = openYaml(name, content, problems, 'the playlist');
  if (file === undefined || !hasKnownVersion(file)) return refused;
  const playlist = file.read(playlistSchema) ?? null;
  return { playlist, problems, lineOf: (index, field) => file.lineOf('items', index, field) };
}

function asSaved(item: PlaylistItem): PlaylistItem {
  if (item.kind !== 'lesson') return item;
  const { former, ...current } = item;
  return { ...current, ...former };
}

export function writePlaylist({ title, items }: Playlist): string {
  const fieldsOf = ({ kind, minutes, notes, ...own }: PlaylistItem) =>
    Object.fromEntries(
      Object.entries({ ...own, minutes, notes }).filter(([name, value]) => name === kind || value !== ''),
    );
  const document = new Document(
    { playlist: PLAYLIST_VERSION, title, items: items.map(asSaved).map(fieldsOf) },
    { aliasDuplicateObjects: false },
  );
  visit(document, {
    // The library can lose leading whitespace in a block scalar, and only quotes protect a no-break space.
    Scalar: (_key, node) => {
      const text = String(node.value);
      if (/^\s/.test(text) || hasLookalikes(text)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return document.toString({ lineWidth: 0, doubleQuotedAsJSON: true });
}
