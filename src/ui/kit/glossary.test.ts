import { expect, test } from 'vitest';
import glossary from './i18n/glossary.json';
import { areas } from './testing/areas.ts';

const lessonLines = Object.values(
  import.meta.glob<string>('../../lessons/**/zh-CN.md', { query: '?raw', import: 'default', eager: true }),
).flatMap((text) => text.split('\n'));
const texts = Object.values(areas).flatMap((area) =>
  Object.entries(area.en).map(([code, en]) => ({ en: en.toLowerCase(), chinese: area['zh-CN'][code] ?? '' })),
);

test.each(Object.entries(glossary))(
  '%s has one word in Chinese, or stays English',
  (term, { 'zh-CN': word, not }) => {
    const said = texts.filter(({ en }) => en.includes(term)).map(({ chinese }) => chinese);
    expect(Math.min(said.length, lessonLines.length)).toBeGreaterThan(0);
    expect(said.filter((text) => !text.includes(word) && !text.toLowerCase().includes(term))).toEqual([]);
    const all = [...texts.map(({ chinese }) => chinese), ...lessonLines];
    expect(all.filter((text) => not.some((other) => text.includes(other)))).toEqual([]);
  },
);
