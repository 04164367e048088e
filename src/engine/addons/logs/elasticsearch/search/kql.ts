/** Kibana's query language: `kubernetes.pod.name: web-* and not message: "GET /healthz"`. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { DEPTH_MAX, QuerySyntaxError, type ParseResult, runParser } from './parse-result.ts';
import { ALL, allOf, ANY_FIELD, anyOf, type Bounds, not, type Query } from './query.ts';

interface Token {
  readonly kind: 'word' | 'quoted' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
  /** Has a star that stands for any letters. */
  readonly isWild: boolean;
}

const SIGNS = ['<=', '>=', '<', '>', ':', '(', ')', '{', '}'];
const WORD = /(?:\\.|[^\s\\():<>"{}])+/suy;

function quotedAt(text: string, at: number): { readonly token: Token; readonly end: number } {
  let value = '';
  for (let i = at + 1; i < text.length; i += 1) {
    const letter = text[i] as string;
    if (letter === '"') return { token: { kind: 'quoted', text: value, at, isWild: false }, end: i + 1 };
    if (letter === '\\' && i + 1 < text.length) i += 1;
    value += text[i];
  }
  throw new QuerySyntaxError('openQuote', at);
}

function tokensIn(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    const sign = SIGNS.find((one) => text.startsWith(one, at));
    if (/\s/.test(text[at] as string)) at += 1;
    else if (text[at] === '"') {
      const { token, end } = quotedAt(text, at);
      tokens.push(token);
      at = end;
    } else if (sign !== undefined) {
      tokens.push({ kind: 'sign', text: sign, at, isWild: false });
      at += sign.length;
    } else {
      WORD.lastIndex = at;
      const word = WORD.exec(text)?.[0] ?? (text[at] as string);
      tokens.push({ kind: 'word', text: word, at, isWild: /(?:^|[^\\])\*/.test(word) });
      at += word.length;
    }
  }
  return [...tokens, { kind: 'end', text: '', at: text.length, isWild: false }];
}

const plain = (word: string) => word.replace(/\\(.)/gs, '$1');
const isKeyword = ({ kind, text }: Token, ...words: readonly string[]) =>
  kind === 'word' && words.includes(text.toLowerCase());
const isSign = ({ kind, text }: Token, ...signs: readonly string[]) =>
  kind === 'sign' && signs.includes(text);

const BOUNDS: Readonly<Record<string, keyof Bounds>> = lookupTable({
  '<': 'lt',
  '<=': 'lte',
  '>': 'gt',
  '>=': 'gte',
});

class Reader {
  private readonly tokens: readonly Token[];
  private place = 0;
  private depth = 0;

  constructor(text: string) {
    this.tokens = tokensIn(text);
  }

  private next(): Token {
    return this.tokens[this.place] as Token;
  }

  private take(): Token {
    const token = this.next();
    if (token.kind !== 'end') this.place += 1;
    return token;
  }

  /** Of the whole text. */
  read(): Query {
    if (this.next().kind === 'end') return ALL;
    const query = this.either(() => this.expression());
    if (this.next().kind !== 'end')
      throw new QuerySyntaxError('unexpected', this.next().at, { found: this.next().text });
    return query;
  }

  private either(one: () => Query): Query {
    const queries = [this.both(one)];
    while (isKeyword(this.next(), 'or')) {
      this.take();
      queries.push(this.both(one));
    }
    return anyOf(queries);
  }

  private both(one: () => Query): Query {
    const queries = [this.negated(one)];
    while (isKeyword(this.next(), 'and')) {
      this.take();
      queries.push(this.negated(one));
    }
    return allOf(queries);
  }

  private negated(one: () => Query): Query {
    if (!isKeyword(this.next(), 'not')) return this.grouped(one);
    this.take();
    return not(this.grouped(one));
  }

  private grouped(one: () => Query): Query {
    if (!isSign(this.next(), '(')) return one();
    const { at } = this.take();
    this.depth += 1;
    if (this.depth > DEPTH_MAX) throw new QuerySyntaxError('tooDeep', at);
    const query = this.either(one);
    this.depth -= 1;
    if (!isSign(this.next(), ')')) throw new QuerySyntaxError('openGroup', at);
    this.take();
    return query;
  }

  private expression(): Query {
    const first = this.next();
    const after = this.tokens[this.place + 1];
    if (first.kind !== 'word' && first.kind !== 'quoted') throw this.missing();
    if (after === undefined || !isSign(after, ':', '<', '<=', '>', '>=')) return this.value(ANY_FIELD);
    this.take();
    const field = first.kind === 'quoted' ? first.text : plain(first.text);
    const sign = this.take();
    if (sign.text !== ':') return this.range(field, BOUNDS[sign.text] as keyof Bounds);
    if (isSign(this.next(), '{')) throw new QuerySyntaxError('nested', this.next().at);
    return isSign(this.next(), '(') ? this.grouped(() => this.value(field)) : this.value(field);
  }

  private missing(): QuerySyntaxError {
    const { kind, text, at } = this.next();
    return kind === 'end'
      ? new QuerySyntaxError('valueMissing', at)
      : new QuerySyntaxError('unexpected', at, { found: text });
  }

  private range(field: string, bound: keyof Bounds): Query {
    const { kind, text } = this.next();
    if (kind !== 'word' && kind !== 'quoted') throw this.missing();
    this.take();
    return { kind: 'range', field, bounds: { [bound]: kind === 'word' ? plain(text) : text } };
  }

  /** Words without quotes stand for any of them; what a field is to have as it stands needs quotes. */
  private value(field: string): Query {
    const first = this.next();
    if (first.kind === 'quoted') {
      this.take();
      return { kind: 'phrase', field, text: first.text };
    }
    const words: Token[] = [];
    while (this.next().kind === 'word' && !isKeyword(this.next(), 'and', 'or')) {
      const after = this.tokens[this.place + 1];
      // `a b: c` lacks an `and`.
      if (words.length > 0 && after !== undefined && isSign(after, ':', '<', '<=', '>', '>='))
        throw new QuerySyntaxError('operatorMissing', this.next().at, { found: this.next().text });
      words.push(this.take());
    }
    if (words.length === 0) throw this.missing();
    const text = words.map((word) => word.text).join(' ');
    if (text === '*') return field === ANY_FIELD ? ALL : { kind: 'exists', field };
    if (words.some(({ isWild }) => isWild))
      return { kind: 'wildcard', field, pattern: text.replaceAll('?', '\\?') };
    return { kind: 'match', field, text: plain(text), operator: 'or' };
  }
}

export const parseKql = (text: string): ParseResult => runParser(() => new Reader(text).read());
