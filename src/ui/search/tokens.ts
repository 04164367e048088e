/** Turns English and Chinese text into search tokens. Synonyms in either language give the same token. */
import { resources } from '../../kube/kinds/kinds.ts';
import vocabulary from './vocabulary.json' with { type: 'json' };

/** The token of "not working", "error", "broken" and their synonyms. */
export const PROBLEM_TOKEN = 'problem';

const HAN = /\p{Script=Han}/u;
const QUESTION = new RegExp(vocabulary.questionPattern);
const RUNS = /\p{Script=Han}+|[a-z\d]+/gu;
/** `node-1` is a name, not a node and a number. */
const NUMBERED_NAME = /(?<=[a-z])-(?=\d)/g;
const CAMEL_CASE_BOUNDARY = /(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/g;
/** Short names of kinds that are also ordinary words. */
const AMBIGUOUS_SHORT_NAMES = new Set(['no', 'deploy', 'limits', 'quota', 'ip']);

export const isChinese = (text: string): boolean => HAN.test(text);

export const normalize = (text: string): string =>
  text.normalize('NFKC').toLowerCase().replaceAll('’', "'").trim();

/** Removes plural and verb endings. The result need not be a word. */
function stem(word: string): string {
  if (word.length < 4 || /\d/.test(word)) return word;
  const singular = word.replace(/ie[sd]$/, 'y').replace(/(?<![sui])s$/, '');
  const base = singular.replace(/(?<=.{3})(?:ing|ed)$/, '');
  const single = base === singular ? base : base.replace(/([gmnpt])\1$/, '$1');
  return single.replace(/(?<=.{3})e$/, '');
}

const stopWords = new Set(Object.values(vocabulary.stopWords).flatMap((words) => words.split(' ')));

/** Single English words by their stem. */
const wordSynonyms = new Map<string, string>();
/** English phrases and Chinese words, which are replaced before the text is split. */
const phraseSynonyms = new Map<string, string>();

for (const { kind, shortNames = [] } of resources)
  for (const name of shortNames)
    if (!AMBIGUOUS_SHORT_NAMES.has(name)) wordSynonyms.set(name, stem(kind.toLowerCase()));
for (const group of vocabulary.synonyms) {
  const [main = '', ...others] = group.split('|');
  for (const other of others)
    if (/^[a-z]+$/.test(other)) wordSynonyms.set(stem(other), stem(main));
    else phraseSynonyms.set(other, main);
}
for (const word of stopWords) if (isChinese(word)) phraseSynonyms.set(word, '');

const PHRASES = new RegExp(
  [...phraseSynonyms.keys()]
    .sort((a, b) => b.length - a.length)
    .map((phrase) => (isChinese(phrase) ? phrase : String.raw`\b${phrase}(?:s|ing)?\b`))
    .join('|'),
  'g',
);

const replacePhrase = (phrase: string) =>
  ` ${phraseSynonyms.get(phrase) ?? phraseSynonyms.get(phrase.replace(/(?:s|ing)$/, '')) ?? ''} `;

/** Chinese has no spaces, so words outside the vocabulary are matched by overlapping character pairs. */
const pairsOf = (run: string) => Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2));

/** The distinct tokens of a text, without stop words. */
export function tokensOf(text: string): readonly string[] {
  const runs =
    normalize(text).replaceAll(NUMBERED_NAME, '').replaceAll(PHRASES, replacePhrase).match(RUNS) ?? [];
  const tokens = runs.flatMap((run) => {
    if (isChinese(run)) return pairsOf(run);
    return stopWords.has(run) ? [] : [wordSynonyms.get(stem(run)) ?? stem(run)];
  });
  return [...new Set(tokens)];
}

/** The words as they are written. A half-typed word is a prefix of these, not of their stems or synonyms. */
export function literalWordsOf(text: string): readonly string[] {
  return (normalize(text).match(RUNS) ?? []).flatMap((run) => (isChinese(run) ? pairsOf(run) : [run]));
}

/** The tokens inside compound names: `ImagePullBackOff` has "image" and "pull". */
export const compoundTokensOf = (text: string): readonly string[] =>
  tokensOf(text.replaceAll(CAMEL_CASE_BOUNDARY, ' '));

/** Whether the text asks for an explanation instead of naming something. */
export const isQuestion = (text: string): boolean => QUESTION.test(normalize(text));
