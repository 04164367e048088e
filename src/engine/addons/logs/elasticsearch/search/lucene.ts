/** The query string syntax: `+message:error -stream:stdout kubernetes.pod.name:(web* OR api*) took:[10 TO 50}`. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { DEPTH_MAX, QuerySyntaxError, type ParseResult, runParser } from './parse-result.ts';
import { ALL, ANY_FIELD, type Bounds, type Operator, type Query } from './query.ts';

interface Options {
  /** For words without a field. */
  readonly field?: string;
  /** Between words without one. */
  readonly operator?: Operator;
}

type Sign = '+' | '-' | '';

interface Clause {
  readonly sign: Sign;
  readonly query: Query;
}

const WORD = /(?:\\.|[^\s\\():"[\]{}^~])+/suy;
const BOUND = /\s*(?:"((?:\\.|[^"\\])*)"|((?:\\.|[^\s\\"\]}])+))/suy;
const COMPARED = /^(<=|>=|<|>)(.+)$/s;
const BOUNDS: Readonly<Record<string, keyof Bounds>> = lookupTable({
  '<': 'lt',
  '<=': 'lte',
  '>': 'gt',
  '>=': 'gte',
});

const plain = (word: string) => word.replace(/\\(.)/gs, '$1');
const isWild = (word: string) => /(?:^|[^\\])[*?]/.test(word);

/** `a AND b OR c`: what is required and what is forbidden, as Lucene has it. There is no precedence. */
function combined(clauses: readonly Clause[]): Query {
  const [first] = clauses;
  if (first !== undefined && clauses.length === 1 && first.sign !== '-') return first.query;
  const by = (sign: Sign) => clauses.filter((one) => one.sign === sign).map(({ query }) => query);
  const must = by('+');
  const should = by('');
  return {
    kind: 'bool',
    must,
    should,
    mustNot: by('-'),
    filter: [],
    shouldAtLeast: must.length === 0 && should.length > 0 ? 1 : 0,
  };
}

class Reader {
  private readonly text: string;
  private readonly operator: Operator;
  private at = 0;
  private depth = 0;

  constructor(text: string, operator: Operator) {
    this.text = text;
    this.operator = operator;
  }

  private passSpaces(): void {
    while (/\s/.test(this.text[this.at] ?? '')) this.at += 1;
  }

  /** Takes a word of the syntax, if it stands here by itself. */
  private takes(word: string): boolean {
    this.passSpaces();
    const after = this.text[this.at + word.length] ?? ' ';
    if (!this.text.startsWith(word, this.at) || (/\w/.test(word) && /[^\s(]/.test(after))) return false;
    this.at += word.length;
    return true;
  }

  private match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text);
    if (found !== null) this.at = pattern.lastIndex;
    return found;
  }

  read(field: string): Query {
    this.passSpaces();
    if (this.at === this.text.length) return ALL;
    const query = this.clauses(field);
    if (this.at < this.text.length)
      throw new QuerySyntaxError('unexpected', this.at, { found: this.text[this.at] as string });
    return query;
  }

  /** The word between this clause and the one before. */
  private joint(): Operator | '' {
    if (this.takes('AND') || this.takes('&&')) return 'and';
    return this.takes('OR') || this.takes('||') ? 'or' : '';
  }

  private sign(): Sign {
    if (this.takes('NOT') || this.takes('!') || this.takes('-')) return '-';
    return this.takes('+') ? '+' : '';
  }

  private isOver(): boolean {
    this.passSpaces();
    return this.at === this.text.length || this.text[this.at] === ')';
  }

  private clauses(field: string): Query {
    const clauses: Clause[] = [];
    while (!this.isOver()) {
      const joint = this.joint();
      const before = clauses.at(-1);
      if (joint !== '' && before === undefined) throw new QuerySyntaxError('valueMissing', this.at);
      if (joint === 'and' && before?.sign === '') clauses[clauses.length - 1] = { ...before, sign: '+' };
      const own = this.sign();
      const isNeeded = (joint || this.operator) === 'and';
      clauses.push({ query: this.clause(field), sign: own === '' && isNeeded ? '+' : own });
    }
    if (clauses.length === 0) throw new QuerySyntaxError('valueMissing', this.at);
    return combined(clauses);
  }

  private clause(field: string): Query {
    this.passSpaces();
    const from = this.at;
    const name = this.match(WORD)?.[0];
    if (name !== undefined && this.text[this.at] === ':') {
      this.at += 1;
      return this.value(plain(name));
    }
    this.at = from;
    return this.value(field);
  }

  private value(field: string): Query {
    this.passSpaces();
    const from = this.at;
    const letter = this.text[from];
    if (letter === '(') return this.group(field);
    if (letter === '[' || letter === '{') return this.range(field);
    if (letter === '"') {
      const quoted = this.match(/"((?:\\.|[^"\\])*)"/suy);
      if (quoted === null) throw new QuerySyntaxError('openQuote', from);
      this.suffix();
      return { kind: 'phrase', field, text: plain(quoted[1] ?? '') };
    }
    const word = this.match(WORD)?.[0];
    if (word === undefined)
      throw letter === undefined
        ? new QuerySyntaxError('valueMissing', from)
        : new QuerySyntaxError('unexpected', from, { found: letter });
    this.suffix();
    return this.wordQuery(field, word);
  }

  private wordQuery(field: string, word: string): Query {
    if (field === '_exists_') return { kind: 'exists', field: plain(word) };
    const [, sign, bound] = COMPARED.exec(word) ?? [];
    if (sign !== undefined && bound !== undefined && field !== ANY_FIELD)
      return { kind: 'range', field, bounds: { [BOUNDS[sign] as string]: plain(bound) } };
    if (word === '*') return field === ANY_FIELD ? ALL : { kind: 'exists', field };
    if (isWild(word)) return { kind: 'wildcard', field, pattern: word };
    return { kind: 'match', field, text: plain(word), operator: 'or' };
  }

  /** `^2` and `~1`: how much it counts and how far it may be off. Both are read and left alone. */
  private suffix(): void {
    this.match(/(?:[~^][\d.]*)*/uy);
  }

  private group(field: string): Query {
    const from = this.at;
    this.at += 1;
    this.depth += 1;
    if (this.depth > DEPTH_MAX) throw new QuerySyntaxError('tooDeep', from);
    const query = this.clauses(field);
    this.depth -= 1;
    if (this.text[this.at] !== ')') throw new QuerySyntaxError('openGroup', from);
    this.at += 1;
    this.suffix();
    return query;
  }

  private range(field: string): Query {
    const from = this.at;
    const opens = this.text[from];
    this.at += 1;
    const low = this.match(BOUND);
    const isJoined = low !== null && this.match(/\s+TO(?=\s)/uy) !== null;
    const high = isJoined ? this.match(BOUND) : null;
    this.passSpaces();
    const closes = this.text[this.at];
    if (low === null || high === null || (closes !== ']' && closes !== '}'))
      throw new QuerySyntaxError('range', from);
    this.at += 1;
    const textOf = (found: RegExpExecArray) => plain(found[1] ?? found[2] ?? '');
    const bounds: Bounds = {
      ...(textOf(low) === '*' ? {} : { [opens === '[' ? 'gte' : 'gt']: textOf(low) }),
      ...(textOf(high) === '*' ? {} : { [closes === ']' ? 'lte' : 'lt']: textOf(high) }),
    };
    return Object.keys(bounds).length === 0 ? { kind: 'exists', field } : { kind: 'range', field, bounds };
  }
}

export function parseLucene(text: string, { field = ANY_FIELD, operator = 'or' }: Options = {}): ParseResult {
  return runParser(() => new Reader(text, operator).read(field));
}
