/** Reads and writes the YAML form of a playlist. */
import { Document, isMap, type Node, visit } from 'yaml';
import { hasLookalikes } from '../../../base/encoding/user-text.ts';
import {
  type LessonProblem,
  openYaml,
  reportProblem,
  type YamlCursor,
  yamlEnum,
  yamlFields,
  yamlItems,
  yamlNumber,
  yamlScalar,
  yamlString,
} from '../../../lessons/format/yaml-cursor.ts';
import {
  ARCHITECTURE_CHOICES,
  ITEM_KINDS,
  MINUTES_MAX,
  type Playlist,
  type PlaylistItem,
  type PlaylistText,
} from './playlist.ts';

const VERSION = 1;
export const PLAYLIST_FILE_MAX = 500_000;

const FIELDS_OF_KIND = {
  lesson: ['from', 'to'],
  architecture: [],
  component: ['view', 'world', 'caption'],
  slide: ['caption'],
} as const;

export interface ReadPlaylist {
  /** Null if there are problems. */
  readonly playlist: Playlist | null;
  readonly problems: readonly LessonProblem[];
  /** The line of an item's field, for problems that are found later. */
  readonly lineOf: (index: number, field: string) => number;
}

type Fields = ReadonlyMap<string, YamlCursor>;

const stringOf = (place: YamlCursor | undefined): string => (place === undefined ? '' : yamlString(place));

function textOf(place: YamlCursor | undefined): PlaylistText {
  if (place === undefined || !isMap(place.node)) return stringOf(place);
  const fields = yamlFields(place, ['en', 'zh-CN']);
  if (fields.size < 2) return stringOf([...fields.values()][0]);
  return { en: stringOf(fields.get('en')), 'zh-CN': stringOf(fields.get('zh-CN')) };
}

function readItem(place: YamlCursor): { readonly item: PlaylistItem; readonly fields: Fields } | null {
  const { node } = place;
  const [kind, ...others] = ITEM_KINDS.filter((name) => isMap(node) && node.has(name));
  if (kind === undefined || others.length > 0) {
    reportProblem(place, `${place.path} needs exactly one of: ${ITEM_KINDS.join(', ')}`);
    return null;
  }
  const fields = yamlFields(place, [kind, ...FIELDS_OF_KIND[kind], 'minutes', 'notes']);
  const minutes = fields.get('minutes');
  const common = {
    minutes: minutes === undefined ? 0 : yamlNumber(minutes, 0, MINUTES_MAX),
    notes: textOf(fields.get('notes')),
  };
  const string = (name: string) => stringOf(fields.get(name));
  const caption = textOf(fields.get('caption'));
  const read = {
    lesson: () => ({ kind: 'lesson', lesson: string('lesson'), from: string('from'), to: string('to') }),
    architecture: () => ({
      kind: 'architecture',
      architecture: yamlEnum(fields.get(kind) ?? place, ARCHITECTURE_CHOICES),
    }),
    component: () => ({
      kind: 'component',
      component: string('component'),
      view: string('view'),
      world: string('world'),
      caption,
    }),
    slide: () => ({ kind: 'slide', slide: textOf(fields.get('slide')), caption }),
  } as const satisfies Record<typeof kind, () => Pick<PlaylistItem, 'kind'> & Record<string, unknown>>;
  return { item: { ...read[kind](), ...common }, fields };
}

/** A newer version may have other fields, so nothing else is read unless the version is known. */
function hasKnownVersion(root: YamlCursor): boolean {
  const version = isMap(root.node) ? yamlFields(root).get('playlist') : undefined;
  if (version === undefined) {
    reportProblem(root, `this is not a playlist: the line "playlist: ${VERSION}" is missing`);
    return false;
  }
  const value = yamlScalar(version);
  if (value !== VERSION)
    reportProblem(
      version,
      `playlist version ${value} is not supported; this release reads version ${VERSION}`,
    );
  return value === VERSION;
}

/** Checks the structure only. `findBrokenReferences` checks that the lessons and clusters exist. */
export function readPlaylist(name: string, content: string): ReadPlaylist {
  const problems: LessonProblem[] = [];
  const refused = { playlist: null, problems, lineOf: () => 1 };
  if (content.length > PLAYLIST_FILE_MAX) {
    problems.push({ file: name, line: 1, text: `the file has more than ${PLAYLIST_FILE_MAX} characters` });
    return refused;
  }
  const opened = openYaml(name, content, problems);
  if (opened === undefined || !hasKnownVersion(opened)) return refused;
  const root = { ...opened, path: 'playlist' };
  const fields = yamlFields(root, ['playlist', 'title', 'items']);
  for (const field of ['title', 'items'])
    if (!fields.has(field)) reportProblem(root, `the playlist needs "${field}"`);
  const title = textOf(fields.get('title'));
  const list = fields.get('items');
  const items =
    list === undefined ? [] : yamlItems({ ...list, path: 'items' }).flatMap((one) => readItem(one) ?? []);
  if (problems.length > 0) return refused;
  const lineOf = (index: number, field: string): number => {
    const node = items[index]?.fields.get(field)?.node as Node | undefined;
    return root.file.lines.linePos(node?.range?.[0] ?? 0).line;
  };
  return { playlist: { title, items: items.map(({ item }) => item) }, problems, lineOf };
}

export function writePlaylist({ title, items }: Playlist): string {
  const fieldsOf = ({ kind, minutes, notes, ...own }: PlaylistItem) =>
    Object.fromEntries(
      Object.entries({ ...own, minutes, notes }).filter(([name, value]) => name === kind || value !== ''),
    );
  const document = new Document(
    { playlist: VERSION, title, items: items.map(fieldsOf) },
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
