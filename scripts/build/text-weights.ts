/** Builds the search's full-text index from the lessons and labs, so that the page need not load their texts. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { parse } from 'yaml';
import { groupBy } from '../../src/base/collections/group-by.ts';
import { isChinese, tokensOf } from '../../src/ui/search/tokens.ts';

const SOURCES = join(import.meta.dirname, '../../src');
const TYPES = [
  { type: 'lesson', folder: 'lessons/content', plan: 'lesson.yaml', weight: 1 },
  // A lesson shows the answer, while a lab leaves it to be found.
  { type: 'lab', folder: 'labs/content', plan: 'lab.yaml', weight: 0.9 },
] as const;

/** BM25F: a token in a title, keyword or question counts as much as this many paragraphs. */
const HEADING_WEIGHT = 6;
const SATURATION = 3;
const LENGTH_NORMALIZATION = 0.6;
/** Character pairs overlap, so a Chinese word gives several tokens. */
const PAIR_WEIGHT = 0.5;
/** Keeping only the most distinctive tokens makes the index smaller, and no less accurate. */
const TOKENS_PER_TEXT = 150;
const PLACEHOLDER = /<<[\w-]+>>|\{[\w-]+\}/g;

interface CountedText {
  readonly key: string;
  readonly weight: number;
  readonly inHeadings: ReadonlyMap<string, number>;
  readonly inBody: ReadonlyMap<string, number>;
}

function countTokens(paragraphs: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const token of paragraphs.flatMap(tokensOf)) counts.set(token, (counts.get(token) ?? 0) + 1);
  return counts;
}

function readText(folder: string, plan: string): Pick<CountedText, 'inHeadings' | 'inBody'> {
  const read = (name: string) =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n') : '';
  const { keywords = '', asks = [] } = (plan === 'lesson.yaml' ? parse(read(plan)) : {}) as {
    keywords?: string;
    asks?: string[];
  };
  const [headings, body]: [string[], string[]] = [[keywords], []];
  // A lab has no keywords, but its id names its symptom.
  if (plan === 'lab.yaml') headings.push(basename(folder));
  for (const name of ['en.md', 'zh-CN.md']) {
    const [title = '', ...sections] = read(name).replaceAll(PLACEHOLDER, ' ').split(/^## /m);
    headings.push(...title.split('\n'));
    for (const section of sections) {
      const [id = '', ...lines] = section.split('\n');
      (asks.includes(id) ? headings : body).push(...lines.join('\n').split('\n\n'));
    }
  }
  return { inHeadings: countTokens(headings), inBody: countTokens(body) };
}

const readTexts = (): readonly CountedText[] =>
  TYPES.flatMap(({ type, folder, plan, weight }) =>
    readdirSync(join(SOURCES, folder))
      .filter((id) => existsSync(join(SOURCES, folder, id, plan)))
      .toSorted()
      .map((id) => ({ key: `${type}:${id}`, weight, ...readText(join(SOURCES, folder, id), plan) })),
  );

const tokensIn = ({ inHeadings, inBody }: CountedText) => [
  ...new Set([...inHeadings.keys(), ...inBody.keys()]),
];
const lengthOf = ({ inBody }: CountedText) => [...inBody.values()].reduce((sum, count) => sum + count, 0);

/** In the format that `src/ui/search/text-weights.ts` describes. */
function textWeights(): Record<string, readonly string[]> {
  const texts = readTexts();
  const meanLength = texts.reduce((sum, text) => sum + lengthOf(text), 0) / texts.length;
  const frequencies = groupBy(texts.flatMap(tokensIn), (token) => token);
  const entries = texts.map((text) => {
    const norm = 1 - LENGTH_NORMALIZATION + (LENGTH_NORMALIZATION * lengthOf(text)) / meanLength;
    const weighted = tokensIn(text).map((token) => {
      const count = HEADING_WEIGHT * (text.inHeadings.get(token) ?? 0) + (text.inBody.get(token) ?? 0) / norm;
      const frequency = frequencies.get(token)?.length ?? 0;
      const rarity = 0.5 + Math.log((texts.length + 1) / (frequency + 0.5));
      const weight =
        (text.weight * (isChinese(token) ? PAIR_WEIGHT : 1) * rarity * count) / (count + SATURATION);
      return { token, weight };
    });
    const kept = weighted.toSorted((a, b) => b.weight - a.weight).slice(0, TOKENS_PER_TEXT);
    const groups = [...groupBy(kept, ({ weight }) => Math.round(weight * 10))];
    return [
      text.key,
      groups.map(([tenths, group]) => `${tenths} ${group.map(({ token }) => token).join(' ')}`),
    ];
  });
  return Object.fromEntries(entries) as Record<string, readonly string[]>;
}

export const textWeightsPlugin: Plugin = {
  name: 'text-weights',
  enforce: 'pre',
  load: (id) =>
    normalizePath(id).endsWith('/src/ui/search/text-weights.ts')
      ? { code: `export const TEXT_WEIGHTS = ${JSON.stringify(textWeights())};`, map: null }
      : null,
};
