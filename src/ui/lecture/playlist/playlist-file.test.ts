import { describe, expect, test } from 'vitest';
import { PASTES } from '../../../base/testing/encodings.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { library, savePlaylist } from './library.ts';
import { importPlaylist } from './open-playlist.ts';
import { PLAYLIST_FILE_MAX, readPlaylist, writePlaylist } from './playlist-file.ts';
import { decodePlaylistHash, encodePlaylistHash } from './playlist-link.ts';
import {
  ARCHITECTURE_CHOICES,
  minutesBehind,
  type Playlist,
  type PlaylistItem,
  withText,
} from './playlist.ts';
import { findItemNotices } from './references.ts';

const FILE = `playlist: 1
title: Week 1
items:
  - slide: Welcome
    minutes: 2
  - lesson: first-pod
    to: runs
    minutes: 5
    notes: |-
      Ask first.

      Then <b>point</b>.
`;

const PLAYLIST: Playlist = {
  title: 'Week 1',
  items: [
    { kind: 'slide', slide: 'Welcome', caption: '', minutes: 2, notes: '' },
    {
      kind: 'lesson',
      lesson: 'first-pod',
      from: '',
      to: 'runs',
      minutes: 5,
      notes: 'Ask first.\n\nThen <b>point</b>.',
    },
  ],
};

test('a file is read and written, also with a BOM and CRLF', () => {
  expect(readPlaylist('a', FILE).playlist).toEqual(PLAYLIST);
  expect(readPlaylist('a', `\uFEFF${FILE.replaceAll('\n', '\r\n')}`).playlist).toEqual(PLAYLIST);
  expect(readPlaylist('a', FILE.replace('1', '"1"')).playlist).toEqual(PLAYLIST);
  expect(writePlaylist(PLAYLIST)).toBe(FILE);
});

describe('a bad file is refused with its line and cause, and the library is unchanged', () => {
  const withItem = (item: string) => `${FILE}  - ${item}\n`;
  test.each([
    ['empty', '', 1, 'this is not a playlist'],
    ['a manifest', 'kind: Pod\n', 1, 'this is not a playlist'],
    ['newer', 'chapters: []\nplaylist: 2\n', 2, 'version 2 is not supported'],
    ['a word as the version', 'playlist: Week 1\n', 1, '"playlist" is the format version'],
    ['too large', FILE + '#'.repeat(PLAYLIST_FILE_MAX), 1, 'more than 500000 characters'],
    ['bad YAML', FILE.replace('to: runs', 'to: a: b'), 7, 'YAML'],
    ['no items', 'playlist: 1\ntitle: a\n', 1, 'items is missing; expected a list'],
    ['a typo', FILE.replace('minutes: 5', 'minuts: 5'), 8, '"minuts" in items[1]. Did you mean "minutes"?'],
    ['bad minutes', FILE.replace('minutes: 5', 'minutes: -1'), 8, 'items[1].minutes'],
    ['two kinds', withItem('{ slide: a, lesson: canary }'), 13, 'cannot be combined with "slide"'],
    ['an unknown layer', withItem('architecture: storage'), 13, '"storage"'],
    ['an unknown language', withItem('slide: { de: Hallo }'), 13, '"de"'],
    ['an unknown lesson', FILE.replace('first-pod', 'last-pod'), 6, 'no lesson “last-pod”'],
    ['an unknown step', FILE.replace('runs', 'walks'), 7, 'no step “walks”'],
    ['an unknown cluster', withItem('{ component: etcd-1, world: gke }'), 13, '“gke” is not a preset'],
    ['an unknown view', withItem('{ component: etcd-1, view: loop }'), 13, 'no view “loop”'],
  ])('%s', async (_name, content, line, cause) => {
    const { entries } = library.getState();
    await importPlaylist('week.yaml', content);
    const [problem] = library.getState().problems;
    expect(problem?.place).toBe(`week.yaml:${line}`);
    expect(problem && translatorFor('en').say(problem.text)).toContain(cause);
    expect(library.getState().entries).toBe(entries);
  });
});

test('steps in the wrong order, which the editor can save, are opened and flagged', async () => {
  await importPlaylist('a', `${FILE}  - { lesson: first-pod, from: runs, to: asked }\n`);
  const { entries, problems } = library.getState();
  expect(problems).toEqual([]);
  const notice = (await findItemNotices(entries.at(-1)?.playlist ?? { title: '', items: [] })).at(-1);
  expect(notice && translatorFor('en').say(notice.text)).toContain('(2) comes before the first step (8)');
});

test('an item that ends before its question is answered is flagged, unless the lesson continues', async () => {
  const part = (from: string, to: string): PlaylistItem => ({
    kind: 'lesson',
    lesson: 'first-pod',
    from,
    to,
    minutes: 1,
    notes: '',
  });
  const noticesOf = async (...items: readonly PlaylistItem[]) =>
    (await findItemNotices({ title: '', items })).map(
      (notice) => notice && translatorFor('en').say(notice.text),
    );
  expect(await noticesOf(part('', 'who-starts-it'))).toEqual([expect.stringContaining('question in step 4')]);
  expect(await noticesOf(part('', 'who-starts-it'), part('node-chosen', ''))).toEqual([null, null]);
  expect(await noticesOf(part('', 'who-chose-the-node'))).toEqual([null]);
});

test('opening a playlist twice adds it once, and editing the built-in one makes a copy', async () => {
  const before = library.getState().entries;
  await importPlaylist('a', FILE);
  await importPlaylist('b', FILE);
  savePlaylist({ title: 'Mine', items: [] }, 'architecture');
  expect(library.getState().entries.map(({ playlist }) => playlist)).toEqual([
    ...before.map(({ playlist }) => playlist),
    PLAYLIST,
    { title: 'Mine', items: [] },
  ]);
});

test.each([
  [
    'a merged lesson',
    'who-talks-to-whom, from: without-memory, to: write-succeeds',
    /was merged.*only step \d+,/,
    true,
  ],
  ['a whole merged lesson', 'who-talks-to-whom', /was merged.*steps 1–\d+,/, true],
  ['a merged step', 'how-the-scheduler-chooses, to: chosen', /“chosen” no longer exists/, true],
  ['a missing custom lesson', '"~gone"', /no lesson “~gone”/, false],
])('an item of %s is imported and flagged, also after saving', async (_name, fields, message, plays) => {
  await importPlaylist('old.yaml', `${FILE}  - { lesson: ${fields} }\n`);
  const { entries, problems } = library.getState();
  expect(problems).toEqual([]);
  const reread = (playlist: Playlist) => readPlaylist('a', writePlaylist(playlist)).playlist as Playlist;
  const [slide, lesson, notice] = await findItemNotices(reread(entries.at(-1)?.playlist as Playlist));
  expect([slide, lesson]).toEqual([null, null]);
  expect(notice && translatorFor('en').say(notice.text)).toMatch(message);
  const items = notice?.replacement ? [notice.replacement] : [];
  expect(await findItemNotices(reread({ title: '', items }))).toEqual(plays ? [null] : []);
});

function randomPlaylist(seed: number): Playlist {
  let state = seed * 7_919;
  const roll = (below: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
  const pick = <T>(values: readonly T[]): T => values[roll(values.length)] as T;
  const pieces = ' |\n|\t|\r|\r\n|\n\n|#|:|-|"|\'|\\|&|*|{|[|>|%|---|null|1.10|true|Pod|节点|🚀|\uFEFF'.split(
    '|',
  );
  const string = () => Array.from({ length: roll(9) }, () => pick(pieces)).join('');
  const text = () => (roll(2) === 0 ? string() : { en: string(), 'zh-CN': string() });
  const item = (): PlaylistItem => ({
    ...pick([
      { kind: 'slide', slide: text(), caption: text() },
      { kind: 'lesson', lesson: string(), from: string(), to: string() },
      { kind: 'architecture', architecture: pick(ARCHITECTURE_CHOICES) },
      { kind: 'component', component: string(), view: string(), world: string(), caption: text() },
    ] as const),
    minutes: roll(601),
    notes: text(),
  });
  return { title: text(), items: Array.from({ length: roll(8) }, item) };
}

test('any playlist survives a link unchanged', async () => {
  for (let seed = 1; seed <= 300; seed += 1) {
    const playlist = randomPlaylist(seed);
    const hash = (await encodePlaylistHash(playlist)) ?? '';
    expect(new URL(`https://example.com/${hash}`).hash).toBe(hash);
    expect(readPlaylist('link', await decodePlaylistHash(hash)).playlist, `seed ${seed}`).toEqual(playlist);
  }
});

test('a truncated link is refused', async () => {
  const hash = (await encodePlaylistHash(PLAYLIST)) ?? '';
  for (const end of [10, 40, -3])
    await expect(decodePlaylistHash(hash.slice(0, end))).rejects.toBeInstanceOf(UnreadableLinkError);
});

test('editing one language keeps the other', () => {
  expect(withText({ en: 'a', 'zh-CN': 'b' }, 'en', 'c')).toEqual({ en: 'c', 'zh-CN': 'b' });
});

test('the speaker is on schedule within the time slot of the item', () => {
  expect([0, 2, 7, 10].map((minutes) => minutesBehind(PLAYLIST, 1, minutes * 60_000))).toEqual([-2, 0, 0, 3]);
});

test.each(PASTES)('a playlist with %s is the same playlist', (_name, change) => {
  const file = FILE.replace(/ {4}notes:[^]*/, '');
  expect(readPlaylist('a', change(file))).toMatchObject({
    problems: [],
    playlist: readPlaylist('a', file).playlist,
  });
});
