/** Looks up a message among upstream's. */
import { HOLE, isProse, isWord, type Message, tokensOf } from './message.ts';

type Tokens = readonly string[];

export interface Match {
  /**
   * - `verbatim`: one upstream string, apart from the values in it.
   * - `composed`: several upstream strings, one after another.
   * - `fragment`: a part of an upstream string.
   */
  readonly how: 'verbatim' | 'composed' | 'fragment';
  readonly source: Message;
}

export interface Matcher {
  readonly find: (text: string) => Match | undefined;
  readonly nearest: (text: string) => Message | undefined;
}

const CANDIDATES_MAX = 80;
const NO_MATCH = Number.NEGATIVE_INFINITY;

const wordCount = (tokens: Tokens): number => tokens.filter(isWord).length;

/** A number, a name, a list of those, or anything in quotes. */
const isValue = (text: string): boolean =>
  !text.replaceAll(/"[^"]*"|'[^']*'|, |interface \{\}/g, '').includes(' ');

/** A wrapped error is set off by punctuation. Without this rule, short strings could be chained into any sentence. */
const isSetOff = (tokens: Tokens, start: number, end: number): boolean =>
  !isWord(tokens.slice(0, start).findLast((token) => token !== ' ')) &&
  !isWord(tokens.slice(end).find((token) => token !== ' '));

/** What RegexError in k8s.io/apimachinery appends to a message: examples, and the expression. */
const REGEX_NOTE = / \(e\.g\. ('.*?'), regex used for validation is '(.*?)'\)(?= |$)/;

/** Words, and pairs of neighbouring words. */
function keysOf(tokens: Tokens): ReadonlySet<string> {
  const words = tokens.filter(isWord);
  return new Set([...words, ...words.slice(1).map((word, i) => `${words[i]} ${word}`)]);
}

/**
 * How many of our words are upstream's in the best alignment. A hole of ours takes any of upstream's text. A hole of
 * upstream's takes only a value or another message, because "%s: %v" would otherwise explain everything.
 */
function sharedWords(
  ours: Tokens,
  theirs: Tokens,
  isMessage: (text: string, isWrapped: boolean) => boolean,
): number {
  const scores = new Map<number, number>();
  const intoTheirHole = (i: number, j: number): number => {
    let best = NO_MATCH;
    for (let end = i; end <= ours.length; end += 1) {
      const rest = Math.max(from(end, j + 1), end > i && ours[end] === HOLE ? from(end, j) : NO_MATCH);
      if (rest === NO_MATCH) continue;
      const taken = ours.slice(i, end);
      const text = taken.join('');
      if (isValue(text)) best = Math.max(best, rest);
      else if (wordCount(taken) < wordCount(ours) && isMessage(text, isSetOff(ours, i, end)))
        best = Math.max(best, rest + wordCount(taken));
    }
    return best;
  };
  const step = (i: number, j: number): number => {
    const options = [i === ours.length && j === theirs.length ? 0 : NO_MATCH];
    if (ours[i] === HOLE) options.push(from(i + 1, j), j < theirs.length ? from(i, j + 1) : NO_MATCH);
    else if (i < ours.length && ours[i] === theirs[j])
      options.push(from(i + 1, j + 1) + Number(isWord(ours[i])));
    if (theirs[j] === HOLE) options.push(intoTheirHole(i, j));
    return Math.max(...options);
  };
  const from = (i: number, j: number): number => {
    const key = i * (theirs.length + 1) + j;
    const score = scores.get(key) ?? step(i, j);
    scores.set(key, score);
    return score;
  };
  return from(0, 0);
}

export function createMatcher(upstream: readonly Message[]): Matcher {
  const distinct = new Map(
    upstream.toReversed().map((message) => [tokensOf(message.text).join(''), message]),
  );
  const index = new Map<string, Message[]>();
  const sizes = new Map<Message, number>();
  for (const message of distinct.values()) {
    const keys = keysOf(tokensOf(message.text));
    sizes.set(message, keys.size);
    for (const key of keys) {
      if (!index.has(key)) index.set(key, []);
      index.get(key)?.push(message);
    }
  }

  /** The most similar first. */
  const candidatesFor = (tokens: Tokens): readonly Message[] => {
    const shared = new Map<Message, number>();
    for (const key of keysOf(tokens))
      for (const message of index.get(key) ?? []) shared.set(message, (shared.get(message) ?? 0) + 1);
    return [...shared]
      .map(([message, count]) => ({ message, rank: count * 1.2 - (sizes.get(message) ?? 0) * 0.2 }))
      .sort((a, b) => b.rank - a.rank)
      .slice(0, CANDIDATES_MAX)
      .map(({ message }) => message);
  };

  const isMessage = (text: string, isWrapped: boolean): boolean =>
    distinct.has(text) || (isWrapped && whole(text) !== undefined);

  const aligned = (text: string, sharedWordsMin: number): Message | undefined => {
    const ours = tokensOf(text);
    return candidatesFor(ours).find(
      (message) => sharedWords(ours, tokensOf(message.text), isMessage) >= sharedWordsMin,
    );
  };

  const composed = (text: string): Message | undefined => {
    for (const { 0: separator, index: at } of text.matchAll(/[:;] |\n/g)) {
      const parts = [text.slice(0, at), text.slice(at + separator.length)].filter(isProse);
      if (parts.every((part) => whole(part) !== undefined)) return whole(parts[0] ?? '')?.source;
    }
    return undefined;
  };

  const known = new Map<string, Match | undefined>();
  const lookUp = (text: string): Match | undefined => {
    const [note, examples = '', expression = ''] = REGEX_NOTE.exec(text) ?? [];
    const quoted = [expression, ...examples.slice(1, -1).split("',  or '")];
    if (note !== undefined && quoted.every((one) => distinct.has(one))) return whole(text.replace(note, ''));
    const single = distinct.get(text) ?? aligned(text, Math.floor(wordCount(tokensOf(text)) / 2) + 1);
    if (single !== undefined) return { how: 'verbatim', source: single };
    const source = composed(text);
    return source && { how: 'composed', source };
  };
  const whole = (text: string): Match | undefined => {
    if (!known.has(text)) known.set(text, lookUp(text));
    return known.get(text);
  };

  return {
    find(text) {
      const match = whole(text);
      if (match !== undefined) return match;
      const source = aligned(`${HOLE}${text}${HOLE}`, wordCount(tokensOf(text)));
      return source && { how: 'fragment', source };
    },
    nearest: (text) => candidatesFor(tokensOf(text))[0],
  };
}
