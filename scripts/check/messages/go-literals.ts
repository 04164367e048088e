/** Reads the strings of a Go file, with constants and concatenations resolved. */
import { HOLE } from './message.ts';

/** A literal's text, or the name of something that may be a constant. */
type Operand = string | { readonly name: string };

/** Operands joined by `+`. */
export interface GoString {
  readonly operands: Operand[];
  readonly line: number;
  /** The constant or variable that it is assigned to. */
  readonly name: string | undefined;
}

const TOKEN = /\/\/.*|\/\*[^]*?\*\/|"(?:[^"\\\n]|\\.)*"|`[^`]*`|'(?:[^'\\\n]|\\.)+'|[\w.]+|[=!<>+]=|\S|\n/g;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

function unquote(token: string): string {
  const text = token.slice(1, -1);
  if (token.startsWith('`')) return text;
  return text.replaceAll(/\\(x\w{2}|u\w{4}|.)/g, (_, code: string) =>
    code.length > 1 ? String.fromCodePoint(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
  );
}

export function goStringsOf(source: string): readonly GoString[] {
  const strings: GoString[] = [];
  const outer: (GoString | undefined)[] = [];
  let current: GoString | undefined;
  let previous = '';
  let firstName: string | undefined;
  let line = 1;
  const add = (operand: Operand): void => {
    if (current === undefined || previous !== '+')
      current = { operands: [], line, name: previous === '=' ? firstName : undefined };
    if (typeof operand === 'string' && !current.operands.some((one) => typeof one === 'string'))
      strings.push(current);
    current.operands.push(operand);
  };
  const read = (token: string): void => {
    if (/^["`]/.test(token)) add(unquote(token));
    else if (/^\w/.test(token)) {
      if (token !== 'const' && token !== 'var') firstName ??= token;
      add({ name: token });
    } else if ('([{'.includes(token)) {
      outer.push(current);
      current = undefined;
    } else if (')]}'.includes(token)) current = outer.pop();
    else if (token !== '+' && !token.startsWith('.')) current = undefined;
  };
  for (const [token] of source.matchAll(TOKEN)) {
    if (token === '\n') firstName = undefined;
    else if (!/^\/[/*]/.test(token)) {
      read(token);
      previous = token;
    }
    if (token.includes('\n')) line += token.split('\n').length - 1;
  }
  return strings;
}

const VERB = /%(?:\[\d+\])?[-+#0]*[\d.*]*([a-zA-Z%])/g;

export const withoutVerbs = (text: string): string =>
  text.replaceAll(VERB, (_, verb: string) => (verb === '%' ? '%' : verb === 'q' ? `"${HOLE}"` : HOLE));

/** `constants` are those of the string's package. Any other name becomes a hole. */
export function textOf(string: GoString, constants: ReadonlyMap<string, GoString>, depth = 0): string {
  return string.operands
    .map((operand) => {
      if (typeof operand === 'string') return operand;
      const constant = depth < 8 ? constants.get(operand.name) : undefined;
      return constant === undefined ? HOLE : textOf(constant, constants, depth + 1);
    })
    .join('');
}
