/** Parses a simple command: assignments, words and redirections. */
import {
  type Assignment,
  DECLARATION_BUILTINS,
  literalOf,
  type Redirect,
  type SimpleCommand,
  type Word,
} from './ast.ts';
import { readRedirect, skipNewlines } from './redirects.ts';
import type { Scanner } from './scanner.ts';
import { expectWord, readSubscript, readWord } from './words.ts';

const NAME = /[A-Za-z_]\w*/y;
const POSIX_ASSIGNMENT = /[A-Za-z_]\w*=/y;
const BASH_ASSIGNMENT = /[A-Za-z_]\w*(?:\[[^\n=]{1,200}\])?\+?=/y;
const ARRAY_ASSIGNMENT = /[A-Za-z_]\w*\+?=\(/y;

function readElements(scanner: Scanner): Word[] {
  const elements: Word[] = [];
  for (skipNewlines(scanner); !scanner.take(')'); skipNewlines(scanner)) elements.push(expectWord(scanner));
  return elements;
}

function readAssignment(scanner: Scanner): Assignment {
  const name = scanner.match(NAME) ?? '';
  const subscript = readSubscript(scanner);
  const isAppend = scanner.take('+');
  if (!scanner.take('=')) throw scanner.unexpected();
  if (scanner.options.dialect === 'bash' && scanner.take('('))
    return { name, isAppend, value: [], elements: readElements(scanner) };
  return { name, subscript, isAppend, value: readWord(scanner) };
}

export function readSimpleCommand(scanner: Scanner): SimpleCommand {
  const isBash = scanner.options.dialect === 'bash';
  const line = scanner.line();
  const assignments: Assignment[] = [];
  const declaredArrays: Assignment[] = [];
  const words: Word[] = [];
  const redirects: Redirect[] = [];
  const written: string[] = [];
  const assigned: string[] = [];
  for (;;) {
    const redirect = readRedirect(scanner);
    const from = scanner.at;
    if (redirect) redirects.push(redirect);
    else if (words.length === 0 && scanner.look(isBash ? BASH_ASSIGNMENT : POSIX_ASSIGNMENT)) {
      assignments.push(readAssignment(scanner));
      assigned.push(scanner.source.slice(from, scanner.at));
      scanner.expandAliases();
    } else if (
      isBash &&
      DECLARATION_BUILTINS.has(literalOf(words[0]) ?? '') &&
      scanner.look(ARRAY_ASSIGNMENT)
    ) {
      const array = readAssignment(scanner);
      declaredArrays.push(array);
      words.push([{ kind: 'text', text: array.name, isQuoted: true }]);
    } else {
      const word = readWord(scanner);
      if (word.length === 0) break;
      words.push(word);
      written.push(scanner.source.slice(from, scanner.at));
    }
  }
  if (assignments.length + words.length + redirects.length === 0) throw scanner.unexpected();
  const source = words.length > 0 ? written : assigned;
  return { kind: 'simple', line, assignments, words, source, redirects, declaredArrays };
}
