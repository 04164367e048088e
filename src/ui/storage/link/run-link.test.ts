import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { testSize } from '../../../base/testing/test-size.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { formatRunLink, parseRunLink, RUN_DEFAULTS, type RunLink } from './run-link.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';
import { encodeHashText } from './url-hash.ts';

const t = translatorFor('en');
const runOf = (...commands: readonly string[]): RunLink => ({ commands, files: {}, ...RUN_DEFAULTS });

const messageOf = (hash: string): Promise<string> =>
  parseRunLink(hash).then(
    () => 'accepted',
    (error: unknown) => (error instanceof UnreadableLinkError ? t.say(error.text) : Promise.reject(error)),
  );

test('reads links that were written by hand', async () => {
  expect(
    await parseRunLink(
      '#run=kubectl+create+deploy+web+--image=nginx&amp;run=kubectl+autoscale+deploy/web+--cpu=50%&preset=ha+dns&step=2',
    ),
  ).toEqual({
    commands: ['kubectl create deploy web --image=nginx', 'kubectl autoscale deploy/web --cpu=50%'],
    files: {},
    preset: 'ha+dns',
    seed: 42,
    step: 2,
  });
  expect(await parseRunLink('#lang=zh-CN&run=ls&file=ns.yaml:{apiVersion:+v1}%0D%0A')).toEqual({
    commands: ['ls'],
    files: { 'ns.yaml': '{apiVersion: v1}\n' },
    preset: 'ha+dns+fast-metrics',
    seed: 42,
    locale: 'zh-CN',
  });
});

test('writes a link that can be read, without the defaults', () => {
  expect(formatRunLink(runOf('kubectl scale deploy/web --replicas=5'))).toBe(
    'run=kubectl+scale+deploy/web+--replicas=5',
  );
  expect(formatRunLink({ ...runOf('a && (b)'), preset: 'ha+dns', seed: 7 })).toBe(
    'run=a+%26%26+%28b%29&preset=ha+dns&seed=7',
  );
});

test('leaves other links alone', async () => {
  const moment = await encodeHashText('{"acts":["a&run=b"]}');
  for (const hash of ['', '#first-pod:5', '#lesson=first-pod&step=3', '#rerun=1', `#${moment}`])
    expect(await parseRunLink(hash)).toBeNull();
});

test.each([
  ['run=a+&+b', '“b” is not a parameter'],
  ['run=a+&&+b', 'write & as %26'],
  ['run=a&stpe=2', '“stpe” is not a parameter'],
  ['run=a&%1B[2J=2', '“<U+001B>[2J” is not a parameter'],
  ['run=a&step=1&step=2', '“step” is given twice'],
  ['run=a&step=0', 'The step is “0”'],
  ['run=a&seed=1.5', 'The seed is “1.5”'],
  ['run=a&lang=de', 'The language is “de”'],
  ['run=a&run=+', 'Command 2 is empty'],
  ['run=echo+%E2%80%AEtxt', 'Command 1 contains U+202E'],
  ['run=a&file=b:%00', '“b” contains U+0000'],
  ['run=echo+100%de', '“run” has a percent code that is not UTF-8'],
  ['run=a&file=web.yaml', 'The file “web.yaml” has no content'],
  ['run=a&file=../b:c', '“../b” cannot be a file’s name'],
  ['run=a&file=/etc/b:c', '“/etc/b” cannot be a file’s name'],
  ['run=a&file=b:c&file=b:d', 'The file “b” is given twice'],
  ['run=a&preset=big', '“big” is not a preset'],
  ['run=a&preset=ha+dsn', 'unknown add-on “dsn”'],
  ['run=a&preset=ha+ipvs+nftables', 'cannot be combined'],
  ['run=a&preset=federation', 'several clusters'],
  ['run=a&preset=nodes-101', '101 nodes; the limit is 100'],
])('%s names its mistake', async (hash, message) => expect(await messageOf(hash)).toContain(message));

describe('limits', () => {
  const commands = (n: number) => Array.from({ length: n }, () => 'a');

  test('allow 20 commands', async () => {
    expect(await messageOf(formatRunLink(runOf(...commands(20))))).toBe('accepted');
    expect(await messageOf(`run=${commands(21).join('&run=')}`)).toBe(
      'There are 21 commands; the limit is 20.',
    );
    expect(() => formatRunLink(runOf(...commands(21)))).toThrow('runLink.commands');
  });

  test('allow 32,768 characters, compressed or not', async () => {
    const link = formatRunLink(runOf('a'.repeat(32_764)));
    expect(link).toMatch(/^v1\..{20,200}$/);
    expect(await messageOf(link)).toBe('accepted');
    const plain = `run=${'a'.repeat(32_765)}`;
    for (const hash of [plain, await encodeHashText(plain)])
      expect(await messageOf(hash)).toContain('32,769 characters');
    expect(() => formatRunLink(runOf('a'.repeat(32_765)))).toThrow('runLink.long');
  });
});

test('a file that is there by name only keeps its size', async () => {
  const run = { ...runOf('ls -l'), files: { 'a.yaml': 'a: 1' }, omitted: { 'app/.env': 31 } };
  expect(formatRunLink(run)).toBe('run=ls+-l&file=a.yaml:a:+1&omit=app/.env:31');
  expect(await parseRunLink(`#${formatRunLink(run)}`)).toEqual(run);
  await expect(parseRunLink('#run=ls&omit=a:big')).rejects.toMatchObject({ text: { code: 'runLink.size' } });
});

describe('random links', () => {
  const PIECES = [
    ...Array.from('&+%#()<>[]{}\'"`\\$*!?=:;,./ \t\n'),
    'kubectl',
    '%26',
    '&amp;',
    'run=',
    '节点',
    '🙂',
    '\ufffd',
  ];
  const seeds = Array.from({ length: testSize('RUN_LINK_SEEDS', 500, 10_000) }, (_, i) => i + 1);
  const randomOf = (seed: number) => new WordStream(Int32Array.from(streamSeed(seed, 'run-link')), 0);
  const some = <T>(random: WordStream, most: number, make: (i: number) => T): readonly T[] =>
    Array.from({ length: random.next() * (most + 1) }, (_, i) => make(i));
  const textOf = (random: WordStream, most: number) => some(random, most, () => random.pick(PIECES)).join('');

  test('give back their run, after a browser has had them, and need no escaping in Markdown', async () => {
    const forms = new Set<string>();
    for (const seed of seeds) {
      const random = randomOf(seed);
      const run: RunLink = {
        commands: ['ls', ...some(random, 4, () => `a${textOf(random, 20)}`.trim())],
        files: Object.fromEntries(
          some(random, 3, (i) => [`${random.pick(['a b/', '节点&', '__proto__'])}${i}`, textOf(random, 400)]),
        ),
        preset: random.pick([RUN_DEFAULTS.preset, 'standard', 'nodes-100+dns']),
        seed: random.pick([42, 0, -7]),
        step: random.pick([undefined, 1, 12]),
        locale: random.pick([undefined, 'en', 'zh-CN'] as const),
      };
      const link = formatRunLink(run);
      forms.add(link.slice(0, 3));
      expect(link, `seed ${seed}`).toMatch(/^[\w.~%+&=/:,@-]+$/);
      expect(await parseRunLink(new URL(`https://example.org/#${link}`).hash), `seed ${seed}`).toEqual(run);
    }
    expect([...forms].toSorted()).toEqual(['run', 'v1.']);
  });

  test('are read or refused with a whole sentence, whatever they hold', async () => {
    const words = [...PIECES, '&file=', '&preset=', '&step=', '&seed=', '&run=', '%00', '%ff', '\u202e', '2'];
    for (const seed of seeds) {
      const random = randomOf(seed);
      const message = await messageOf(`run=${some(random, 8, () => random.pick(words)).join('')}`);
      expect(message, `seed ${seed}`).not.toMatch(/runLink\.|\{(?:name|value|n)\}|[\n\u202e]/);
    }
  });
});
