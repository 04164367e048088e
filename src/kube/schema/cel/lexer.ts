import { lookupTable } from '../../../base/lookup.ts';
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import type { Literal } from './syntax.ts';

export type Token =
  | { readonly is: 'name' | 'sign'; readonly text: string; readonly at: number }
  | { readonly is: 'literal'; readonly text: string; readonly literal: Literal; readonly at: number }
  | { readonly is: 'end'; readonly text: '<EOF>'; readonly at: number };

/** What no token begins with, or a literal that is no value. */
export interface LexicalProblem {
  readonly problem: string;
  readonly at: number;
}

const BLANK = /(?:[\t\n\f\r ]|\/\/[^\n]*)+/y;
const NAME = /[A-Za-z_][A-Za-z0-9_]*/y;
const NUMBER =
  /0x[0-9a-fA-F]+u?|(?:\d+\.\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\.\d+(?:[eE][+-]?\d+)?)|\d+u?/iy;
const TEXT =
  /([bB]?)([rR]?)(?:"""([^]*?)(?<!\\)"""|'''([^]*?)(?<!\\)'''|"((?:[^"\\\n\r]|\\.)*)"|'((?:[^'\\\n\r]|\\.)*)')/y;
const SIGN = /==|!=|<=|>=|&&|\|\||[-+*/%<>!?:.,()[\]{}]/y;
const ESCAPE = /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2})|(.))/gs;
const PLAIN: Readonly<Record<string, string>> = lookupTable({
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
});
const WORDS: ReadonlyMap<string, Literal> = new Map<string, Literal>([
  ['true', { of: 'bool', value: true }],
  ['false', { of: 'bool', value: false }],
  ['null', { of: 'null' }],
]);

function unescaped(text: string): string {
  return text.replace(ESCAPE, (_, two, four, eight, octal, plain: string | undefined) => {
    if (plain !== undefined) return PLAIN[plain] ?? plain;
    return octal === undefined
      ? String.fromCodePoint(parseInt(two ?? four ?? eight, 16))
      : String.fromCodePoint(parseInt(octal, 8));
  });
}

function numberOf(text: string): Literal {
  if (/^0x/i.test(text) || /^\d+u?$/i.test(text)) {
    const unsigned = /u$/i.test(text);
    return { of: unsigned ? 'uint' : 'int', value: BigInt(unsigned ? text.slice(0, -1) : text) };
  }
  return { of: 'double', value: Number(text) };
}

/** One pattern at a place of the text. */
function at(pattern: RegExp, text: string, place: number): RegExpExecArray | null {
  pattern.lastIndex = place;
  return pattern.exec(text);
}

function literalAt(
  text: string,
  place: number,
): { readonly literal: Literal; readonly end: number } | undefined {
  const quoted = at(TEXT, text, place);
  if (quoted !== null) {
    const [whole, bytes, raw, ...bodies] = quoted;
    const body = bodies.find((one) => one !== undefined) ?? '';
    const value = raw === '' ? unescaped(body) : body;
    const literal: Literal =
      bytes === '' ? { of: 'string', value } : { of: 'bytes', value: [...utf8Bytes(value)] };
    return { literal, end: place + whole.length };
  }
  const number = at(NUMBER, text, place);
  return number === null ? undefined : { literal: numberOf(number[0]), end: place + number[0].length };
}

/** Cuts a text into tokens. Models the lexer of cel-go's grammar (parser/gen/CEL.g4). */
export function tokensOf(text: string): readonly Token[] | LexicalProblem {
  const tokens: Token[] = [];
  let place = 0;
  while (place < text.length) {
    const blank = at(BLANK, text, place);
    if (blank !== null) {
      place += blank[0].length;
      continue;
    }
    const found = literalAt(text, place);
    if (found !== undefined) {
      tokens.push({ is: 'literal', text: text.slice(place, found.end), literal: found.literal, at: place });
      place = found.end;
      continue;
    }
    const word = at(NAME, text, place)?.[0];
    const sign = word === undefined ? at(SIGN, text, place)?.[0] : undefined;
    if (word === undefined && sign === undefined)
      return { problem: `Syntax error: token recognition error at: '${text[place]}'`, at: place };
    const literal = word === undefined ? undefined : WORDS.get(word);
    const one = word ?? sign ?? '';
    tokens.push(
      literal === undefined
        ? { is: word === undefined ? 'sign' : 'name', text: one, at: place }
        : { is: 'literal', text: one, literal, at: place },
    );
    place += one.length;
  }
  return [...tokens, { is: 'end', text: '<EOF>', at: text.length }];
}
