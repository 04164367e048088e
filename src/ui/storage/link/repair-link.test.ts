import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { testSize } from '../../../base/testing/test-size.ts';
import { repairLink } from './repair-link.ts';
import { encodeHashText } from './url-hash.ts';

const PAGE = 'https://school.example/orrery/';
const DATA = await encodeHashText(JSON.stringify({ acts: ['kubectl run web --image=nginx:1.27'] }));
const LINKS = [
  '#first-pod@5',
  '#~第一课@12',
  '#lessons',
  '#lessons/canary',
  '#041J-CKT6-9X',
  `#${DATA}`,
  `#playlist=${DATA}`,
  '?playlist=architecture',
  '?mode=playground&view=objects',
  '?lesson=week-1%E8%AF%BE.lesson',
  '?lesson=course%2Fmy.lesson#~my@3',
  '?embed=1#lesson=first-pod&step=3&lang=zh-CN',
];

test.each([
  ...LINKS,
  '',
  '#map',
  '?sample',
  '?lesson=week%201.lesson',
  '?lesson=my.txt',
  '?lesson=my.lesson%3Fv%3D2',
  '?x=a%26b',
])('leaves %j alone', (link) => expect(repairLink(PAGE + link)).toBe(PAGE + link));

test.each([
  ['#first-pod@5.', '#first-pod@5'],
  ['#first-pod%405', '#first-pod@5'],
  ['%23first-pod%25405', '#first-pod@5'],
  ['#first-pod@5%202nd', '#first-pod@5'],
  ['#first-pod@5，请打开', '#first-pod@5'],
  [`#${DATA.slice(0, 20)}%2520${DATA.slice(20)}`, `#${DATA}`],
  ['%3Fplaylist%3Darchitecture', '?playlist=architecture'],
  ['#_=_', ''],
  ['#).', ''],
  ['#first-pod@five', '#first-pod@five'],
  ['#%E4%', '#%E4%'],
])('repairs %j to %j', (link, wanted) => expect(repairLink(PAGE + link)).toBe(PAGE + wanted));

const RUN = '#run=echo+%2541+%26amp;%0A%20%20ls%3F&file=a.txt:%3E+%23%0Ab.&step=2';

test.each([
  [RUN, RUN],
  ['#preset=ha&run=curl+web/?from=a#b', '#preset=ha&run=curl+web/?from=a#b'],
  [`?embed=1&amp;utm_source=chat${RUN}`, `?embed=1&utm_source=chat${RUN}`],
  [RUN.replace('#', '%23'), RUN],
  [`${RUN}&utm_source=chat&amp;fbclid=1`, RUN],
])('keeps the commands and files of %j', (link, wanted) =>
  expect(repairLink(PAGE + link)).toBe(PAGE + wanted),
);

type Pick = <T>(items: readonly T[]) => T;

/** In the order in which a link meets them: a tracker, a text, a mail program, a redirector. */
const DAMAGES: readonly ((link: string, pick: Pick) => string)[] = [
  (link, pick) => link + pick(['?', '&']) + pick(['utm_source=chat&utm_medium=social', 'fbclid=IwAR-x_1']),
  (link) => link.replace(/#|$/, (end) => `${link.startsWith('?') ? '&' : '?'}gclid=1${end}`),
  (link, pick) => link + pick(['.', ',', ').', '!', '?', '>', '"', '*', '。', '）', '…', ' ']),
  (link) => link.replaceAll('&', '&amp;'),
  (link, pick) => {
    const at = pick(link.split('').map((_, i) => i + 1));
    return link.slice(0, at) + pick(['%0A', '%0D%0A', '%0A%3E%20', '\u200b']) + link.slice(at);
  },
  (link) => link.replace('@', '%40'),
  (link) => link.replace('#', '%23'),
  (link) => link.replaceAll('%', '%25'),
];

test('a link opens the same thing after any combination of damages', () => {
  for (let seed = 1; seed <= testSize('LINK_SEEDS', 3000, 50_000); seed += 1) {
    const random = new WordStream(new Int32Array(streamSeed(seed, 'links')), 0);
    const pick: Pick = (items) => items[Math.floor(random.next() * items.length)] as never;
    const link = pick(LINKS);
    const sent = DAMAGES.reduce((text, damage) => (random.next() < 0.4 ? damage(text, pick) : text), link);
    const [got, wanted] = [new URL(repairLink(new URL(PAGE + sent).href)), new URL(PAGE + link)];
    const why = `seed ${seed}: ${sent}`;
    expect([got.pathname, got.hash], why).toEqual([wanted.pathname, wanted.hash]);
    for (const [name, value] of wanted.searchParams) expect(got.searchParams.get(name), why).toBe(value);
  }
});
