import { type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { Scanner } from '../support/scanner.ts';
import {
  binary,
  called,
  type Definition,
  EMPTY,
  type Filter,
  IDENTITY,
  indexed,
  literal,
  type Pattern,
} from './syntax.ts';

const PATTERNS = {
  gap: /(?:\s|#.*)*/y,
  token: /[.$@]?[A-Za-z_]\w*|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|\.\.|\?\/\/|\/\/=?|[-+*/%|<>=!]=|[^]/y,
};
const KEYWORDS = new Set(
  'as def if then elif else end and or try catch reduce foreach label break'.split(' '),
);
const LITERALS: ReadonlyMap<string, Filter> = new Map([
  ['null', literal(null)],
  ['true', literal(true)],
  ['false', literal(false)],
]);
const ALTERNATIVE = 1;
const PRODUCT = 7;
/** How tightly each binary operator binds. */
const PRECEDENCE: ReadonlyMap<string, number> = new Map(
  ['//', '= |= += -= *= /= %= //=', 'or', 'and', '== != < <= > >=', '+ -', '* / %'].flatMap((operators, i) =>
    operators.split(' ').map((operator) => [operator, i + 1] as const),
  ),
);
const COMPILE_ERROR = 3;

export class Parser extends Scanner {
  private readonly isGlobal: (name: string) => boolean;
  /** The functions, variables and labels that are visible here. */
  private readonly scope: string[] = [];

  constructor(call: Pick<Invocation, 'spendBytes'>, source: string, isGlobal: (name: string) => boolean) {
    super(call, source);
    this.isGlobal = isGlobal;
  }

  program(): Filter {
    const filter = this.peek() === '' ? IDENTITY : this.pipe();
    return this.peek() === '' ? filter : this.fail();
  }

  protected get patterns(): typeof PATTERNS {
    return PATTERNS;
  }

  protected fail(expected?: string): never {
    const token = this.peek();
    if (['?//', 'import', 'include', 'module'].includes(token)) throw notSimulated(token);
    const wanted = expected === undefined ? '' : `, expecting '${expected}'`;
    return this.reject(
      `syntax error, unexpected ${token === '' ? 'end of file' : `'${token}'`}${wanted} (Unix shell quoting issues?)`,
    );
  }

  private reject(message: string): never {
    const { lineNumber } = this;
    throw new ToolError(
      `error: ${message} at <top-level>, line ${lineNumber}:\n${this.source.split('\n')[lineNumber - 1]}\njq: 1 compile error`,
      COMPILE_ERROR,
    );
  }

  private known(name: string): string {
    return this.scope.includes(name) || this.isGlobal(name) ? name : this.reject(`${name} is not defined`);
  }

  /** Forgets the names that `parse` declares when it returns. */
  private scoped<T>(parse: () => T): T {
    const { length } = this.scope;
    const result = this.nested(parse);
    this.scope.length = length;
    return result;
  }

  private word(pattern: RegExp): string {
    return pattern.test(this.peek()) ? this.next() : this.fail();
  }

  private separated<T>(separator: string, closing: string, parse: () => T): T[] {
    const items = [parse()];
    while (this.accept(separator) && !(closing === '}' && this.peek() === closing)) items.push(parse());
    this.expect(closing);
    return items;
  }

  private before(closing: string): Filter {
    const filter = this.pipe();
    this.expect(closing);
    return filter;
  }

  private pipe(): Filter {
    return this.scoped(() => {
      const parts = [this.binary(ALTERNATIVE)];
      while (this.accept(',')) parts.push(this.binary(ALTERNATIVE));
      const left: Filter = parts.length === 1 ? (parts[0] as Filter) : { is: 'comma', parts };
      return this.accept('|') ? { is: 'pipe', left, right: this.pipe() } : left;
    });
  }

  private binary(min: number): Filter {
    let left = this.unary();
    for (let level = PRECEDENCE.get(this.peek()) ?? 0; level >= min; level = PRECEDENCE.get(this.peek()) ?? 0)
      left = binary(
        this.next(),
        left,
        this.nested(() => this.binary(level === ALTERNATIVE ? level : level + 1)),
      );
    return left;
  }

  private unary(): Filter {
    if (this.accept('-'))
      return binary(
        '-',
        literal(0),
        this.nested(() => this.binary(PRODUCT)),
      );
    if (this.accept('def'))
      return this.scoped(() => ({
        is: 'define',
        definition: this.definition(),
        body: this.peek() === '' ? IDENTITY : this.pipe(),
      }));
    if (this.accept('label'))
      return this.scoped(() => {
        const name = `label ${this.word(/^\$./)}`;
        this.scope.push(name);
        this.expect('|');
        return { is: 'label', name, body: this.pipe() };
      });
    const source = this.postfix();
    if (!this.accept('as')) return source;
    return this.scoped(() => {
      const pattern = this.pattern();
      this.expect('|');
      return { is: 'bind', source, pattern, body: this.pipe() };
    });
  }

  /** `def f($a): body` is short for `def f(a): a as $a | body`. */
  private definition(): Definition {
    const typedName = this.word(/^[A-Za-z_]/);
    const typed = this.accept('(') ? this.separated(';', ')', () => this.word(/^\$?[A-Za-z_]/)) : [];
    const [name, parameters] = [
      `${typedName}/${typed.length}`,
      typed.map((one) => `${one.replace('$', '')}/0`),
    ];
    this.scope.push(name);
    this.expect(':');
    const inner = this.scoped(() => {
      this.scope.push(...parameters, ...typed);
      return this.before(';');
    });
    const bind = (body: Filter, pattern: string): Filter => ({
      is: 'bind',
      source: called(pattern.slice(1)),
      pattern,
      body,
    });
    return { name, parameters, body: typed.filter((one) => one.startsWith('$')).reduceRight(bind, inner) };
  }

  private pattern(): Pattern {
    return this.nested((): Pattern => {
      if (this.accept('['))
        return this.separated(',', ']', () => this.pattern()).map((pattern, i) => [literal(i), pattern]);
      if (this.accept('{')) return this.separated(',', '}', () => this.patternEntry());
      this.scope.push(this.word(/^\$./));
      return this.scope.at(-1) as string;
    });
  }

  private patternEntry(): readonly [Filter, Pattern] {
    if (this.peek().startsWith('$')) return [literal(this.peek().slice(1)), this.pattern()];
    const key = this.key();
    this.expect(':');
    return [key, this.pattern()];
  }

  private key(): Filter {
    return /^[A-Za-z_]/.test(this.peek())
      ? literal(this.next())
      : /^["(@]/.test(this.peek())
        ? this.primary()
        : this.fail();
  }

  private postfix(): Filter {
    let target = this.nested(() => this.primary());
    for (;;) {
      if (/^\.[A-Za-z_]/.test(this.peek()))
        target = indexed(target, literal(this.next().slice(1)), this.accept('?'));
      else if (this.take(/\.(?=\s*")/y)) target = indexed(target, this.primary(), this.accept('?'));
      else if (this.take(/\.?\s*\[/y)) target = indexed(target, this.subscript(), this.accept('?'));
      else if (this.accept('?')) target = { is: 'try', body: target, handler: EMPTY };
      else return target;
    }
  }

  private subscript(): Filter | undefined {
    if (this.accept(']')) return undefined;
    const start = this.peek() === ':' ? literal(null) : this.pipe();
    if (this.accept(']')) return start;
    if (!this.accept(':')) this.fail(']');
    return {
      is: 'object',
      parts: [literal('start'), start, literal('end'), this.accept(']') ? literal(null) : this.before(']')],
    };
  }

  private primary(): Filter {
    const token = this.peek();
    // `postfix` reads `.name` and `."name"`.
    if (/^\.[A-Za-z_]/.test(token) || this.take(/(?=\.\s*")/y)) return IDENTITY;
    if (/^\.?\d/.test(token)) return literal(Number(this.next()));
    if (/^\$./.test(token)) return { is: 'variable', name: this.known(this.next()) };
    if (/^@./.test(token)) {
      const format = this.invocation(this.next(), []);
      return this.accept('"') ? this.string(format) : format;
    }
    if (/^[A-Za-z_]/.test(token))
      return KEYWORDS.has(token)
        ? this.construct(token)
        : (LITERALS.get(this.next()) ?? this.functionCall(token));
    if (this.accept('"')) return this.string(IDENTITY);
    if (this.accept('(')) return this.before(')');
    if (this.accept('[')) return { is: 'array', body: this.accept(']') ? EMPTY : this.before(']') };
    if (this.accept('{')) return this.object();
    return this.word(/^\./) === '.' ? IDENTITY : called('recurse');
  }

  private functionCall(name: string): Filter {
    if (['import', 'include', 'module'].includes(name)) throw notSimulated(name);
    return this.invocation(name, this.accept('(') ? this.separated(';', ')', () => this.pipe()) : []);
  }

  private invocation(name: string, args: readonly Filter[]): Filter {
    this.known(`${name}/${args.length}`);
    return called(name, args);
  }

  private construct(keyword: string): Filter {
    if (!['if', 'try', 'break', 'reduce', 'foreach'].includes(keyword)) this.fail();
    this.next();
    if (keyword === 'if') return this.conditional();
    if (keyword === 'try')
      return { is: 'try', body: this.postfix(), handler: this.accept('catch') ? this.postfix() : EMPTY };
    if (keyword === 'break') return { is: 'break', name: this.known(`label ${this.word(/^\$./)}`) };
    const source = this.postfix();
    this.expect('as');
    return this.scoped(() => {
      const pattern = this.pattern();
      this.expect('(');
      const [start, update] = [this.before(';'), this.pipe()];
      const extract = keyword === 'reduce' ? undefined : this.accept(';') ? this.pipe() : IDENTITY;
      this.expect(')');
      return { is: 'fold', source, pattern, start, update, extract };
    });
  }

  private conditional(): Filter {
    const [test, yes] = [this.before('then'), this.pipe()];
    if (this.accept('elif')) return { is: 'if', test, yes, no: this.nested(() => this.conditional()) };
    const no = this.accept('else') ? this.pipe() : IDENTITY;
    this.expect('end');
    return { is: 'if', test, yes, no };
  }

  private object(): Filter {
    return {
      is: 'object',
      parts: this.accept('}') ? [] : this.separated(',', '}', () => this.entry()).flat(),
    };
  }

  private entry(): readonly Filter[] {
    const token = this.peek();
    const key = token.startsWith('$') ? this.primary() : this.key();
    if (!this.accept(':'))
      return token.startsWith('$') ? [literal(token.slice(1)), key] : [key, indexed(IDENTITY, key)];
    let value = this.binary(ALTERNATIVE);
    while (this.accept('|')) value = { is: 'pipe', left: value, right: this.binary(ALTERNATIVE) };
    return [key, value];
  }

  /** After the opening quote. `format` applies to each interpolated value. */
  private string(format: Filter): Filter {
    const parts: Filter[] = [];
    while (!this.take(/"/y)) {
      if (this.take(/\\\(/y)) parts.push({ is: 'pipe', left: this.before(')'), right: format });
      else {
        const [plain] = this.take(/[^"\\]+/y) ?? [];
        parts.push(literal(plain ?? this.escape()));
      }
    }
    const [only = literal('')] = parts;
    return parts.length <= 1 && only.is === 'literal' ? only : { is: 'string', parts };
  }

  private escape(): string {
    if (this.at >= this.source.length) this.fail('"');
    const [escape] =
      this.take(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/y) ??
      this.reject(`Invalid escape ${this.source.slice(this.at, this.at + 2)}`);
    return JSON.parse(`"${escape}"`) as string;
  }
}
