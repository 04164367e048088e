/** From text to expressions. Models cel-go parser/parser.go and parser/macro.go, with the macros that CustomResourceDefinitions may use. */
import { qualifiedName } from './checker.ts';
import { type Token, tokensOf } from './lexer.ts';
import {
  type Expression,
  type Loop,
  type LoopName,
  LOOPS,
  type Problem,
  type Struct,
  type StructField,
} from './syntax.ts';

const EXPECTED =
  "expecting {'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";
const RESERVED: ReadonlySet<string> = new Set(
  'as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const RELATIONS: ReadonlySet<string> = new Set(['==', '!=', '<', '<=', '>', '>=', 'in']);
const SUMS: ReadonlySet<string> = new Set(['+', '-']);
const PRODUCTS: ReadonlySet<string> = new Set(['*', '/', '%']);
/** Deeper than this is no expression that a person wrote. */
const DEPTH_MAX = 250;

class SyntaxProblem extends Error {
  readonly at: number;

  constructor(at: number, message: string) {
    super(message);
    this.at = at;
  }
}

/** Where the parser stands in its tokens: a class, because every rule moves it on. */
class Reader {
  private readonly tokens: readonly Token[];
  private place = 0;
  private depth = 0;

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  get next(): Token {
    return this.tokens[this.place] as Token;
  }

  take(): Token {
    const token = this.next;
    this.place += 1;
    return token;
  }

  /** Whether the next token is this sign or word; it is taken then. */
  takes(text: string): boolean {
    const is = this.next.text === text && this.next.is !== 'literal';
    if (is) this.place += 1;
    return is;
  }

  expect(text: string): Token {
    if (this.next.text !== text || this.next.is === 'literal')
      throw new SyntaxProblem(
        this.next.at,
        `Syntax error: mismatched input '${this.next.text}' expecting '${text}'`,
      );
    return this.take();
  }

  within<T>(read: () => T): T {
    this.depth += 1;
    if (this.depth > DEPTH_MAX)
      throw new SyntaxProblem(this.next.at, `expression recursion limit exceeded: ${DEPTH_MAX}`);
    const result = read();
    this.depth -= 1;
    return result;
  }
}

const call = (name: string, at: number, ...args: readonly Expression[]): Expression => ({
  is: 'call',
  name,
  target: undefined,
  args,
  at,
});

/** Operators of one rank, from left to right. */
function chain(reader: Reader, signs: ReadonlySet<string>, part: (reader: Reader) => Expression): Expression {
  let left = part(reader);
  while (reader.next.is !== 'literal' && signs.has(reader.next.text)) {
    const sign = reader.take();
    left = call(sign.text === 'in' ? '@in' : `_${sign.text}_`, sign.at, left, part(reader));
  }
  return left;
}

const readProduct = (reader: Reader) => chain(reader, PRODUCTS, readUnary);
const readSum = (reader: Reader) => chain(reader, SUMS, readProduct);
const readRelation = (reader: Reader) => chain(reader, RELATIONS, readSum);
const readAnd = (reader: Reader) => chain(reader, new Set(['&&']), readRelation);
const readOr = (reader: Reader) => chain(reader, new Set(['||']), readAnd);

function readExpression(reader: Reader): Expression {
  return reader.within(() => {
    const condition = readOr(reader);
    const { at } = reader.next;
    if (!reader.takes('?')) return condition;
    const yes = readOr(reader);
    reader.expect(':');
    return call('_?_:_', at, condition, yes, readExpression(reader));
  });
}

function readUnary(reader: Reader): Expression {
  const sign = reader.next;
  if (reader.takes('!'))
    return call(
      '!_',
      sign.at,
      reader.within(() => readUnary(reader)),
    );
  if (!reader.takes('-')) return readMember(reader);
  const of = reader.within(() => readUnary(reader));
  // A number with its sign is one number: the smallest int has no positive twin.
  if (of.is === 'literal' && of.at === sign.at + 1) {
    const { literal } = of;
    if (literal.of === 'int') return { ...of, literal: { of: 'int', value: -literal.value }, at: sign.at };
    if (literal.of === 'double')
      return { ...of, literal: { of: 'double', value: -literal.value }, at: sign.at };
  }
  return call('-_', sign.at, of);
}

function readMember(reader: Reader): Expression {
  let of = readPrimary(reader);
  for (;;) {
    const { at } = reader.next;
    if (reader.takes('.')) of = readSelect(reader, of, at);
    else if (reader.takes('[')) {
      const name = reader.takes('?') ? '_[?_]' : '_[_]';
      of = call(name, at, of, readExpression(reader));
      reader.expect(']');
    } else {
      const name = reader.next.text === '{' && reader.next.is !== 'literal' ? qualifiedName(of) : undefined;
      if (name === undefined) return of;
      reader.take();
      of = readStruct(reader, name, at);
    }
  }
}

const FIELDS = "expecting {'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}";

function readStruct(reader: Reader, name: string, at: number): Struct {
  const fields: StructField[] = [];
  while (!reader.takes('}')) {
    const optional = reader.takes('?');
    const field = reader.take();
    if (field.is !== 'name')
      throw new SyntaxProblem(field.at, `Syntax error: mismatched input '${field.text}' ${FIELDS}`);
    const colon = reader.expect(':');
    fields.push({ name: field.text, value: readExpression(reader), optional, at: colon.at });
    if (!reader.takes(',')) {
      reader.expect('}');
      break;
    }
  }
  return { is: 'struct', name, fields, at };
}

function nameAt(reader: Reader): Token {
  if (reader.next.is === 'name') return reader.take();
  throw new SyntaxProblem(
    reader.next.at,
    `Syntax error: no viable alternative at input '.${reader.next.is === 'end' ? '' : reader.next.text}'`,
  );
}

function readSelect(reader: Reader, of: Expression, at: number): Expression {
  const optional = reader.takes('?');
  const { text: field } = nameAt(reader);
  const open = reader.next;
  if (optional || !reader.takes('(')) return { is: 'select', of, field, test: false, optional, at };
  const args = readList(reader, ')');
  return loopOf(field, of, args, open.at) ?? { is: 'call', name: field, target: of, args, at: open.at };
}

/** Expressions up to the closing sign, with commas between them. */
function readList(reader: Reader, end: string): readonly Expression[] {
  const items: Expression[] = [];
  while (!reader.takes(end)) {
    items.push(readExpression(reader));
    if (!reader.takes(',')) {
      reader.expect(end);
      break;
    }
  }
  return items;
}

function readMap(reader: Reader, at: number): Expression {
  const entries: (readonly [Expression, Expression])[] = [];
  while (!reader.takes('}')) {
    const key = readExpression(reader);
    reader.expect(':');
    entries.push([key, readExpression(reader)]);
    if (!reader.takes(',')) {
      reader.expect('}');
      break;
    }
  }
  return { is: 'map', entries, at };
}

function readPrimary(reader: Reader): Expression {
  const token = reader.take();
  const { at, text } = token;
  if (token.is === 'literal') return { is: 'literal', literal: token.literal, at };
  if (text === '(') {
    const inner = readExpression(reader);
    reader.expect(')');
    return inner;
  }
  if (text === '[') return { is: 'list', items: readList(reader, ']'), at };
  if (text === '{') return readMap(reader, at);
  if (text === '.') return readName(reader, nameAt(reader));
  if (token.is === 'name') return readName(reader, token);
  throw new SyntaxProblem(at, `Syntax error: mismatched input '${text}' ${EXPECTED}`);
}

function readName(reader: Reader, { text: name, at }: Token): Expression {
  if (RESERVED.has(name)) throw new SyntaxProblem(at, `reserved identifier: ${name}`);
  const open = reader.next;
  if (!reader.takes('(')) return { is: 'name', name, at };
  const args = readList(reader, ')');
  if (name !== 'has' || args.length !== 1) return call(name, open.at, ...args);
  const of = args[0] as Expression;
  if (of.is !== 'select') throw new SyntaxProblem(of.at, 'invalid argument to has() macro');
  return { ...of, test: true, at: open.at };
}

/** How many variables and further arguments each macro takes; the last argument is the body. */
const SHAPES: Readonly<Record<LoopName, readonly (readonly [variables: number, all: number])[]>> = {
  all: [
    [1, 2],
    [2, 3],
  ],
  exists: [
    [1, 2],
    [2, 3],
  ],
  exists_one: [[1, 2]],
  existsOne: [
    [1, 2],
    [2, 3],
  ],
  map: [
    [1, 2],
    [1, 3],
  ],
  filter: [[1, 2]],
  transformList: [
    [2, 3],
    [2, 4],
  ],
  transformMap: [
    [2, 3],
    [2, 4],
  ],
  optMap: [[1, 2]],
  optFlatMap: [[1, 2]],
};

/** The macro that a call on a value is; undefined when it is a function. */
function loopOf(name: string, range: Expression, args: readonly Expression[], at: number): Loop | undefined {
  const loop = LOOPS.find((one) => one === name);
  const shape = loop && SHAPES[loop].find(([, all]) => all === args.length);
  if (loop === undefined || shape === undefined) return undefined;
  const [count, all] = shape;
  const variables = args.slice(0, count).map((arg) => {
    if (arg.is === 'name') return arg.name;
    throw new SyntaxProblem(arg.at, 'argument must be a simple name');
  });
  const body = args[all - 1] as Expression;
  const where = all > count + 1 ? args[count] : undefined;
  return { is: 'loop', name: loop, range, variables, where, body, at };
}

/** The expression that a text is, or what is wrong with it. */
export function parseExpression(text: string): Expression | Problem {
  const tokens = tokensOf(text);
  if ('problem' in tokens) return { at: tokens.at, message: tokens.problem };
  const reader = new Reader(tokens);
  try {
    const expression = readExpression(reader);
    const rest = reader.next;
    return rest.is === 'end'
      ? expression
      : { at: rest.at, message: `Syntax error: extraneous input '${rest.text}' expecting <EOF>` };
  } catch (error) {
    if (error instanceof SyntaxProblem) return { at: error.at, message: error.message };
    throw error;
  }
}
