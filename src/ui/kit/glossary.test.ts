import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import glossary from './i18n/glossary.json';
import { areas } from './testing/areas.ts';

const LESSONS = join(import.meta.dirname, '../../lessons');
const lessonLines = readdirSync(LESSONS, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('zh-CN.md'))
  .flatMap((name) => readFileSync(join(LESSONS, name), 'utf8').split('\n'));
const texts = Object.values(areas).flatMap((area) =>
  Object.entries(area.en).map(([code, en]) => ({ en: en.toLowerCase(), chinese: area['zh-CN'][code] ?? '' })),
);

test.each(Object.entries(glossary))(
  '%s has one word in Chinese, or stays English',
  (term, { 'zh-CN': word, not }) => {
    const said = texts.filter(({ en }) => en.includes(term)).map(({ chinese }) => chinese);
    expect(said).not.toEqual([]);
    expect(said.filter((text) => !text.includes(word) && !text.toLowerCase().includes(term))).toEqual([]);
    const all = [...texts.map(({ chinese }) => chinese), ...lessonLines];
    expect(all.filter((text) => not.some((other) => text.includes(other)))).toEqual([]);
  },
);
