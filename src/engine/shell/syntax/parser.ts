/** Parses lists, pipelines and compound commands (POSIX XCU 2.9 and 2.10, with the common bash extensions). */
import type { Dialect } from '../host.ts';
import { type CaseClause, type Command, EMPTY_COMMAND, isName, type Redirect, type Word } from './ast.ts';
import { readCondition } from './condition.ts';
import { readHereDocuments, readRedirect, skipNewlines, takeNewline } from './redirects.ts';
import { Scanner, ShellSyntaxError } from './scanner.ts';
import { readSimpleCommand } from './simple-command.ts';
import { expectWord, readArithmetic, readDoubleParentheses, readWord, seesArithmetic } from './words.ts';

const CLOSING_WORDS = new Set(['then', 'elif', 'else', 'fi', 'do', 'done', 'esac', '}']);
const CLOSING_OPERATORS = new Set([')', ';;', ';&']);
const OPENING_WORDS = ['if', 'while', 'until', 'for', 'case', '{', '!'];
const FUNCTION_HEAD = /[\w.:-]+[ \t]*\([ \t]*\)/y;
const ALL_ARGUMENTS: Word = [{ kind: 'parameter', name: '@', isQuoted: true }];
const STDERR_TO_STDOUT: Redirect = {
  fd: 2,
  operator: '>&',
  target: [{ kind: 'text', text: '1', isQuoted: false }],
};

export const isReservedWord = (word: string): boolean =>
  CLOSING_WORDS.has(word) || OPENING_WORDS.includes(word);

const listOf = (commands: readonly Command[]): Command =>
  commands.length === 1 ? (commands[0] as Command) : { kind: 'list', commands };

const isAtListEnd = (scanner: Scanner): boolean =>
  CLOSING_OPERATORS.has(scanner.operator() ?? '') ||
  scanner.isAtEnd() ||
  CLOSING_WORDS.has(scanner.plainWord() ?? '');

/** Reads commands up to the end of the line, or up to a word or operator that closes a list. */
function readLine(scanner: Scanner, commands: Command[]): void {
  while (!isAtListEnd(scanner) && !scanner.sees('\n')) {
    const from = scanner.at;
    const body = readAndOr(scanner);
    const separator = scanner.operator();
    if (separator === '&')
      commands.push({ kind: 'background', body, source: scanner.source.slice(from, scanner.at).trim() });
    else commands.push(body);
    if (separator !== '&' && separator !== ';') return;
    scanner.take(separator);
  }
}

function readList(scanner: Scanner): Command {
  const commands: Command[] = [];
  scanner.nested(() => {
    do readLine(scanner, commands);
    while (takeNewline(scanner));
  });
  return listOf(commands);
}

/** A list that may not be empty. */
function readBody(scanner: Scanner, closer?: string): Command {
  skipNewlines(scanner);
  if (isAtListEnd(scanner)) throw scanner.unexpected(scanner.isAtEnd() ? closer : undefined);
  const body = readList(scanner);
  if (closer === ')') scanner.expectOperator(closer);
  else if (closer !== undefined) scanner.expectWord(closer);
  return body;
}

function readAndOr(scanner: Scanner): Command {
  const commands = [readPipeline(scanner)];
  const operators: string[] = [];
  for (let next = scanner.operator(); next === '&&' || next === '||'; next = scanner.operator()) {
    scanner.take(next);
    skipNewlines(scanner);
    operators.push(next);
    commands.push(readPipeline(scanner));
  }
  return operators.length === 0 ? listOf(commands) : { kind: 'and-or', commands, operators };
}

function readPipeline(scanner: Scanner): Command {
  const isBash = scanner.options.dialect === 'bash';
  if (scanner.takeWord('!')) return { kind: 'not', body: scanner.nested(() => readPipeline(scanner)) };
  if (isBash && scanner.takeWord('time'))
    return { kind: 'time', body: scanner.nested(() => readPipeline(scanner)) };
  const commands: Command[] = [];
  for (;;) {
    const body = readCommand(scanner);
    const isPiped = scanner.operator() === '|' && scanner.take('|');
    const withStderr = isPiped && isBash && scanner.take('&');
    commands.push(withStderr ? { kind: 'redirected', body, redirects: [STDERR_TO_STDOUT] } : body);
    if (!isPiped) return commands.length === 1 ? body : { kind: 'pipeline', commands };
    skipNewlines(scanner);
  }
}

function readIf(scanner: Scanner): Command {
  const condition = readBody(scanner, 'then');
  const body = readBody(scanner);
  if (scanner.takeWord('elif'))
    return { kind: 'if', condition, body, otherwise: scanner.nested(() => readIf(scanner)) };
  const otherwise = scanner.takeWord('else') ? readBody(scanner) : EMPTY_COMMAND;
  scanner.expectWord('fi');
  return { kind: 'if', condition, body, otherwise };
}

function readWhile(scanner: Scanner, isUntil: boolean): Command {
  const condition = readBody(scanner, 'do');
  return { kind: 'while', condition, body: readBody(scanner, 'done'), isUntil };
}

function readLoopBody(scanner: Scanner): Command {
  if (scanner.operator() === ';') scanner.take(';');
  skipNewlines(scanner);
  scanner.expectWord('do');
  return readBody(scanner, 'done');
}

function readArithmeticFor(scanner: Scanner): Command {
  const [start = [], condition = [], step = []] = [';', ';', '))'].map((closer) => {
    const expression = readArithmetic(scanner, ';');
    if (!scanner.take(closer)) throw scanner.unexpected(closer);
    return expression;
  });
  return { kind: 'arithmetic-for', start, condition, step, body: readLoopBody(scanner) };
}

function readFor(scanner: Scanner): Command {
  const name = scanner.plainWord() ?? '';
  if (scanner.options.dialect === 'bash' && scanner.take('((')) return readArithmeticFor(scanner);
  if (!isName(name)) throw scanner.error('bad for loop variable', scanner.isAtEnd());
  scanner.take(name);
  skipNewlines(scanner);
  const words: Word[] = [];
  if (scanner.takeWord('in')) {
    for (scanner.skipBlanks(); ; scanner.skipBlanks()) {
      const word = readWord(scanner);
      if (word.length === 0) break;
      words.push(word);
    }
  } else words.push(ALL_ARGUMENTS);
  return { kind: 'for', name, words, body: readLoopBody(scanner) };
}

function readCaseClause(scanner: Scanner): CaseClause {
  scanner.take('(');
  const patterns = [expectWord(scanner)];
  while (scanner.operator() === '|' && scanner.take('|')) patterns.push(expectWord(scanner));
  scanner.expectOperator(')');
  const body = readList(scanner);
  if (scanner.sees(';;&')) throw scanner.notSimulated('";;&"');
  const fallsThrough = scanner.options.dialect === 'bash' && scanner.take(';&');
  if (!fallsThrough && scanner.plainWord() !== 'esac') scanner.expectOperator(';;');
  return { patterns, body, fallsThrough };
}

function readCase(scanner: Scanner): Command {
  const word = expectWord(scanner);
  skipNewlines(scanner);
  scanner.expectWord('in');
  const clauses: CaseClause[] = [];
  for (skipNewlines(scanner); !scanner.takeWord('esac'); skipNewlines(scanner))
    clauses.push(readCaseClause(scanner));
  return { kind: 'case', word, clauses };
}

function readFunctionBody(scanner: Scanner, name: string): Command {
  skipNewlines(scanner);
  return { kind: 'function', name, body: scanner.nested(() => readCommand(scanner)) };
}

/** The compound commands that dash lacks. */
function readExtension(scanner: Scanner): Command | undefined {
  if (scanner.takeWord('[[')) {
    const condition = readCondition(scanner);
    scanner.expectWord(']]');
    return { kind: 'conditional', condition };
  }
  if (scanner.takeWord('function')) {
    const name = scanner.plainWord();
    if (name === undefined) throw scanner.unexpected();
    if (scanner.match(FUNCTION_HEAD) === undefined) scanner.take(name);
    return readFunctionBody(scanner, name);
  }
  if (scanner.options.dialect !== 'bash') return undefined;
  const word = scanner.plainWord();
  if (word === 'select' || word === 'coproc') throw scanner.notSimulated(`"${word}"`);
  return seesArithmetic(scanner)
    ? { kind: 'arithmetic', expression: readDoubleParentheses(scanner) }
    : undefined;
}

function readCompound(scanner: Scanner): Command | undefined {
  const extension = scanner.options.dialect === 'dash' ? undefined : readExtension(scanner);
  if (extension) return extension;
  if (scanner.takeWord('if')) return readIf(scanner);
  if (scanner.takeWord('while')) return readWhile(scanner, false);
  if (scanner.takeWord('until')) return readWhile(scanner, true);
  if (scanner.takeWord('for')) return readFor(scanner);
  if (scanner.takeWord('case')) return readCase(scanner);
  if (scanner.takeWord('{')) return readBody(scanner, '}');
  if (scanner.take('(')) return { kind: 'subshell', body: readBody(scanner, ')') };
  const head = scanner.match(FUNCTION_HEAD);
  return head === undefined ? undefined : readFunctionBody(scanner, head.replace(/[ \t()]/g, ''));
}

function readCommand(scanner: Scanner): Command {
  scanner.expandAliases();
  if (isAtListEnd(scanner)) throw scanner.unexpected();
  const body = readCompound(scanner);
  if (body === undefined) return readSimpleCommand(scanner);
  const redirects: Redirect[] = [];
  for (let next = readRedirect(scanner); next; next = readRedirect(scanner)) redirects.push(next);
  return redirects.length === 0 ? body : { kind: 'redirected', body, redirects };
}

function readCompleteCommand(scanner: Scanner): Command | undefined {
  const commands: Command[] = [];
  skipNewlines(scanner);
  readLine(scanner, commands);
  if (!takeNewline(scanner) && !scanner.isAtEnd()) throw scanner.unexpected();
  readHereDocuments(scanner);
  skipNewlines(scanner);
  return commands.length === 0 ? undefined : listOf(commands);
}

export interface ParsedLine {
  /** Undefined if the source has only blanks and comments. */
  readonly command: Command | undefined;
  readonly rest: string;
  /** The line number at which `rest` starts. */
  readonly line: number;
}

/**
 * Parses one complete command. A shell runs it before it parses the next, so aliases apply from the next line
 * on, and the commands before a syntax error still run. Throws a `ShellSyntaxError`.
 */
export function parseLine(
  source: string,
  line: number,
  dialect: Dialect,
  aliases: ReadonlyMap<string, string>,
): ParsedLine {
  const scanner = new Scanner(source, { dialect, aliases, parseList: readList }, line);
  const command = readCompleteCommand(scanner);
  return { command, rest: scanner.source.slice(scanner.at), line: scanner.line() };
}

export function needsMoreInput(source: string, dialect: Dialect): boolean {
  const scanner = new Scanner(source, { dialect, aliases: new Map(), parseList: readList });
  try {
    while (!scanner.isAtEnd()) readCompleteCommand(scanner);
    return scanner.isUnfinished;
  } catch (error) {
    if (error instanceof ShellSyntaxError) return error.isIncomplete;
    throw error;
  }
}
