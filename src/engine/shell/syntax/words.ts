/** Parses words: quotes, parameters and substitutions. */
import type { ParameterPart, Word, WordPart } from './ast.ts';
import { decodeEscapes } from './escapes.ts';
import type { Scanner } from './scanner.ts';

interface Mode {
  /** The characters that end the word. */
  readonly stops: string;
  /** Inside double quotes or a here-document. */
  readonly isQuoted: boolean;
  readonly isHereDocument?: boolean;
  /** A pair of brackets between which `stops` do not count. */
  readonly brackets?: string;
}

const WORD_STOPS = ' \t\n;&|()<>';
const ORDINARY = /[\w.,=+@%-]+/y;
const SHORT_PARAMETER = /[A-Za-z_]\w*|[\d@*#?$!-]/y;
const BRACED_PARAMETER = /[A-Za-z_]\w*|\d+|[@*#?$!-]/y;
const PREFIX = /[#!](?=\w|[@*#?$!-]\})/y;
const OPERATORS = {
  bash: /:?[-=?+]|##?|%%?|\/[/#%]?|\^\^?|,,?|:/y,
  ash: /:?[-=?+]|##?|%%?|\/\/?|:/y,
  dash: /:?[-=?+]|##?|%%?/y,
} as const;

function addText(parts: WordPart[], text: string, isQuoted: boolean): void {
  const last = parts.at(-1);
  if (last?.kind === 'text' && last.isQuoted === isQuoted)
    parts[parts.length - 1] = { kind: 'text', text: last.text + text, isQuoted };
  else parts.push({ kind: 'text', text, isQuoted });
}

function readBackslash(scanner: Scanner, parts: WordPart[], mode: Mode): void {
  const next = scanner.peek(1);
  const escapable = mode.isHereDocument ? '$`\\\n' : `$\`\\\n"${mode.stops === '}' ? '}' : ''}`;
  const isEscape = next !== '' && (!mode.isQuoted || escapable.includes(next));
  scanner.at += isEscape ? 2 : 1;
  if (next === '' || (next === '\n' && scanner.isAtEnd())) scanner.isUnfinished ||= !mode.isQuoted;
  if (next !== '\n') addText(parts, isEscape ? next : '\\', true);
}

/** Reads the text between two quote characters. `body` must be sticky. */
function readQuoted(scanner: Scanner, body: RegExp, quote: string): string {
  scanner.at += 1;
  const text = scanner.match(body) ?? '';
  if (!scanner.take(quote)) throw scanner.unterminated(quote);
  return text;
}

function readDoubleQuotes(scanner: Scanner, parts: WordPart[]): void {
  scanner.at += 1;
  const inner = readParts(scanner, { stops: '"', isQuoted: true });
  if (!scanner.take('"')) throw scanner.unterminated('"');
  if (inner.length === 0) addText(parts, '', true);
  for (const part of inner) parts.push(part);
}

function readBackticks(scanner: Scanner, { isQuoted, isHereDocument }: Mode): WordPart {
  const escaped = isQuoted && !isHereDocument ? /\\([$`\\"])/g : /\\([$`\\])/g;
  const inner = scanner.inner(readQuoted(scanner, /(?:[^`\\]+|\\[^])*/y, '`').replace(escaped, '$1'));
  const body = scanner.options.parseList(inner);
  if (!inner.isAtEnd()) throw inner.unexpected();
  return { kind: 'command', body, isQuoted };
}

function readCommandsInParentheses(scanner: Scanner) {
  const outer = scanner.hereDocuments;
  scanner.hereDocuments = [];
  const body = scanner.options.parseList(scanner);
  scanner.hereDocuments = [...outer, ...scanner.hereDocuments];
  scanner.expectOperator(')');
  return body;
}

/** Reads up to an unmatched `)` or one of `stops`. */
export const readArithmetic = (scanner: Scanner, stops = ''): Word =>
  readParts(scanner, { stops: `)${stops}`, isQuoted: true, brackets: '()' });

/** Whether `((` starts an expression rather than two subshells: its parentheses must close together. */
export function seesArithmetic({ source, at }: Scanner): boolean {
  if (!source.startsWith('((', at)) return false;
  let depth = 0;
  for (let i = at + 2; i < source.length; i += 1) {
    if (source[i] === '(') depth += 1;
    else if (source[i] === ')' && (depth -= 1) < 0) return source[i + 1] === ')';
  }
  return true;
}

export function readDoubleParentheses(scanner: Scanner): Word {
  scanner.at += 2;
  const expression = readArithmetic(scanner);
  if (!scanner.take('))')) throw scanner.unterminated('))');
  return expression;
}

export function readSubscript(scanner: Scanner): Word | undefined {
  if (scanner.options.dialect !== 'bash' || !scanner.take('[')) return undefined;
  const subscript = readParts(scanner, { stops: ']', isQuoted: false, brackets: '[]' });
  if (!scanner.take(']')) throw scanner.unterminated(']');
  return subscript;
}

function readOperands(scanner: Scanner, operator: string, isQuoted: boolean): Partial<ParameterPart> {
  // Double quotes around the whole expansion do not quote a pattern.
  if (/[-=?+]/.test(operator)) return { operand: readParts(scanner, { stops: '}', isQuoted }) };
  const separator = /^[:/]/.exec(operator)?.[0] ?? '';
  const operand = readParts(scanner, { stops: `}${separator}`, isQuoted: false });
  if (separator === '' || !scanner.take(separator)) return { operand };
  return { operand, second: readParts(scanner, { stops: '}', isQuoted: false }) };
}

function readBracedParameter(scanner: Scanner, isQuoted: boolean): WordPart {
  const from = scanner.at - 2;
  const { dialect } = scanner.options;
  const prefix = scanner.match(PREFIX) as ParameterPart['prefix'];
  const name = scanner.match(BRACED_PARAMETER);
  const subscript = readSubscript(scanner);
  const operator = prefix === '#' ? undefined : scanner.match(OPERATORS[dialect]);
  const operands = operator === undefined ? {} : readOperands(scanner, operator, isQuoted);
  if (name !== undefined && (prefix !== '!' || dialect === 'bash') && scanner.take('}'))
    return { kind: 'parameter', name, isQuoted, prefix, subscript, operator, ...operands };
  readParts(scanner, { stops: '}', isQuoted });
  if (!scanner.take('}')) throw scanner.unterminated('}');
  return { kind: 'bad-substitution', source: scanner.source.slice(from, scanner.at) };
}

function readDollar(scanner: Scanner, parts: WordPart[], { isQuoted }: Mode): void {
  const { dialect } = scanner.options;
  scanner.at += 1;
  const name = scanner.match(SHORT_PARAMETER);
  if (name !== undefined) parts.push({ kind: 'parameter', name, isQuoted });
  else if (scanner.take('{')) parts.push(readBracedParameter(scanner, isQuoted));
  else if (seesArithmetic(scanner))
    parts.push({ kind: 'arithmetic', expression: readDoubleParentheses(scanner), isQuoted });
  else if (scanner.take('('))
    parts.push({ kind: 'command', body: readCommandsInParentheses(scanner), isQuoted });
  else if (dialect === 'bash' && scanner.sees('['))
    parts.push({ kind: 'arithmetic', expression: readSubscript(scanner) ?? [], isQuoted });
  else if (!isQuoted && dialect !== 'dash' && scanner.sees("'"))
    addText(parts, decodeEscapes(readQuoted(scanner, /(?:[^'\\]+|\\[^])*/y, "'"), 'string').text, true);
  else if (isQuoted || dialect !== 'bash' || !scanner.sees('"')) addText(parts, '$', isQuoted);
}

/** Reads a quotation or an expansion, if one starts here. */
function readSpecial(scanner: Scanner, parts: WordPart[], mode: Mode): boolean {
  const next = scanner.peek();
  if (next === '\\') readBackslash(scanner, parts, mode);
  else if (next === '$') scanner.nested(() => readDollar(scanner, parts, mode));
  else if (next === '`') parts.push(readBackticks(scanner, mode));
  else if (next === '"' && !mode.isHereDocument) readDoubleQuotes(scanner, parts);
  else if (next === "'" && !mode.isQuoted) addText(parts, readQuoted(scanner, /[^']*/y, "'"), true);
  else return false;
  return true;
}

function readParts(scanner: Scanner, mode: Mode): WordPart[] {
  const parts: WordPart[] = [];
  let depth = 0;
  for (let next = scanner.peek(); next !== ''; next = scanner.peek()) {
    if (depth === 0 && mode.stops.includes(next)) break;
    if (next === mode.brackets?.[0]) depth += 1;
    else if (next === mode.brackets?.[1]) depth -= 1;
    if (readSpecial(scanner, parts, mode)) continue;
    const text = scanner.look(ORDINARY) ?? next;
    scanner.at += text.length;
    addText(parts, text, mode.isQuoted);
  }
  return parts;
}

export const seesProcessSubstitution = (scanner: Scanner): boolean =>
  scanner.options.dialect !== 'dash' && (scanner.sees('<(') || scanner.sees('>('));

/** Reads the word at the current position. It is empty if none starts here. */
export function readWord(scanner: Scanner): Word {
  if (!seesProcessSubstitution(scanner)) return readParts(scanner, { stops: WORD_STOPS, isQuoted: false });
  if (!scanner.take('<(')) throw scanner.notSimulated('process substitution with >(…)');
  return [{ kind: 'process', body: readCommandsInParentheses(scanner) }];
}

export function expectWord(scanner: Scanner): Word {
  scanner.skipBlanks();
  const word = readWord(scanner);
  if (word.length === 0) throw scanner.unexpected();
  return word;
}

/** The right side of `=~`, in which parentheses and `|` belong to the word. */
export function readRegularExpression(scanner: Scanner): Word {
  scanner.skipBlanks();
  return readParts(scanner, { stops: ' \t\n;&)', isQuoted: false, brackets: '()' });
}

export const readHereDocumentBody = (scanner: Scanner): Word =>
  readParts(scanner, { stops: '', isQuoted: true, isHereDocument: true });
