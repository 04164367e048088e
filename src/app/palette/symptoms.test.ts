import { expect, test } from 'vitest';
import symptoms from '../../ui/search/testing/symptoms.json';
import { entryKey } from './entry.ts';
import { lessonAbout } from './nearest-entries.ts';
import { type PaletteSources, searchPalette } from './search-palette.ts';
import { sampleSources, SHOP_PROBLEM } from './testing/sample-sources.ts';

const broken = sampleSources();
const healthy = { ...broken, objects: [], chains: [] };

const rowsFor = (query: string, sources: PaletteSources) =>
  Object.values(searchPalette(query, sources)).flat().map(entryKey);

const missesIn = (sentences: typeof symptoms.tuning) =>
  sentences
    .map(({ text, answers }) => ({ text, answers, top: rowsFor(text, healthy).slice(0, 3) }))
    .filter(({ answers, top }) => !top.some((key) => answers.includes(key)));

const hitsIn = (sentences: typeof symptoms.tuning) =>
  ['en', 'zh-CN']
    .map((language) => sentences.filter((one) => one.language === language))
    .map((own) => `${own.length - missesIn(own).length} of ${own.length} (${own[0]?.language})`)
    .join(', ');

// The index follows the texts of the lessons, so the limit leaves room for rewriting them.
test('four in five tuning sentences have an answer in the first three rows', () => {
  const misses = missesIn(symptoms.tuning);
  if (process.env['HELD_OUT'])
    process.stdout.write(`Tuning: ${hitsIn(symptoms.tuning)}\nHeld out: ${hitsIn(symptoms.heldOut)}\n`);
  expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(6);
});

test('every sentence is offered three lessons or labs', () => {
  const offered = symptoms.tuning.map(({ text }) =>
    rowsFor(text, healthy).filter((key) => /^(lesson|lab):/.test(key)),
  );
  expect(Math.min(...offered.map(({ length }) => length))).toBe(3);
});

test.each([
  ['my data disappears when the pod restarts', 'lab:data-lost-on-restart'],
  ['my website gives 502 after I added an Ingress', 'lesson:an-ingress-and-nobody'],
  ['Postgres keeps restarting and I do not know why', 'lesson:restart-or-replace'],
])('"%s" leads to %s', (query, key) => {
  expect(rowsFor(query, healthy).slice(0, 4)).toContain(key);
});

test('a problem of the cluster is offered for its symptom, and not for another', () => {
  expect(rowsFor('pods are running but the service says connection refused', broken).slice(0, 3)).toContain(
    SHOP_PROBLEM,
  );
  expect(rowsFor('访问服务时连接被拒绝，不知道哪里写错了', broken)).toContain(SHOP_PROBLEM);
  expect(rowsFor('kubectl delete ns just hangs forever', broken)).not.toContain(SHOP_PROBLEM);
});

test('no lab is offered inside a lab', () => {
  const query = 'kubectl suddenly says x509 certificate has expired';
  expect(rowsFor(query, healthy)).toContain('lab:renew-certificates');
  expect(rowsFor(query, { ...healthy, offersLabs: false }).join()).not.toContain('lab:');
});

test('a term leads to the lesson about it, if there is one', () => {
  expect(lessonAbout('OOMKilled', 'memory limit')?.id).toBe('requests-limits-oomkilled');
  expect(lessonAbout('Xyzzy', 'memory limit')).toBeUndefined();
});
