/** Parses redirections, and the here-documents that follow the end of a line. */
import type { Redirect } from './ast.ts';
import type { PendingHereDocument, Scanner } from './scanner.ts';
import { expectWord, readHereDocumentBody, seesProcessSubstitution } from './words.ts';

const REDIRECTS = {
  bash: /\d*(?:<<<|<<-|<<|<>|<&|<|>>|>&|>\||>)|&>>?/y,
  ash: /\d*(?:<<-|<<|<>|<&|<|>>|>&|>\||>)|&>>?/y,
  dash: /\d?(?:<<-|<<|<>|<&|<|>>|>&|>\||>)/y,
} as const;

export function readRedirect(scanner: Scanner): Redirect | undefined {
  scanner.skipBlanks();
  if (seesProcessSubstitution(scanner)) return undefined;
  const token = scanner.match(REDIRECTS[scanner.options.dialect]);
  if (token === undefined) return undefined;
  const operator = token.replace(/^\d+/, '');
  const fd = token === operator ? Number(!operator.startsWith('<')) : Number.parseInt(token, 10);
  scanner.skipBlanks();
  if (scanner.isAtEnd()) throw scanner.error('unexpected newline');
  const from = scanner.at;
  const target = expectWord(scanner);
  if (operator === '<<<')
    return { fd, operator: '<<', target: [...target, { kind: 'text', text: '\n', isQuoted: true }] };
  if (!operator.startsWith('<<')) return { fd, operator: operator as Redirect['operator'], target };
  const spelled = scanner.source.slice(from, scanner.at);
  const delimiter = spelled.replace(/['"\\]/g, '');
  const redirect: Redirect = { fd, operator: '<<', target: [] };
  scanner.hereDocuments.push({
    redirect,
    delimiter,
    isQuoted: delimiter !== spelled,
    stripsTabs: operator === '<<-',
  });
  return redirect;
}

function readLines(scanner: Scanner, { delimiter, stripsTabs }: PendingHereDocument): string {
  let text = '';
  while (!scanner.isAtEnd()) {
    if (stripsTabs) scanner.match(/\t*/y);
    const line = scanner.match(/[^\n]*/y);
    scanner.take('\n');
    if (line === delimiter) return text;
    text += `${line}\n`;
  }
  scanner.isUnfinished = true;
  return text;
}

export function readHereDocuments(scanner: Scanner): void {
  for (const document of scanner.hereDocuments.splice(0)) {
    const text = readLines(scanner, document);
    document.redirect.target = document.isQuoted
      ? [{ kind: 'text', text, isQuoted: true }]
      : readHereDocumentBody(scanner.inner(text));
  }
}

export function takeNewline(scanner: Scanner): boolean {
  scanner.skipBlanks();
  if (!scanner.take('\n')) return false;
  readHereDocuments(scanner);
  return true;
}

export function skipNewlines(scanner: Scanner): void {
  while (takeNewline(scanner));
}
