/** Word expansion (POSIX XCU 2.6). Any of these functions may suspend the step for a command substitution. */
import { checkLength, countBytes, FatalError, isBash } from '../interpreter/errors.ts';
import { capture, fork } from '../interpreter/processes.ts';
import type { Process } from '../interpreter/state.ts';
import { DEFAULT_IFS, getVariable, hasOption, setOption, updateScope } from '../interpreter/variables.ts';
import type { Command, ParameterPart, Word, WordPart } from '../syntax/ast.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { type Field, type Piece, splitFields } from './fields.ts';
import { expandParameter, type OperandExpander, type Values } from './parameters.ts';
import { expandPathname } from './pathnames.ts';
import { escapeGlob, hasWildcards } from './patterns.ts';

export const ifsOf = (process: Process): string => getVariable(process, 'IFS') ?? DEFAULT_IFS;

/** bash reads `$(<file)` as `$(cat file)`. */
function withImplicitCat(process: Process, body: Command): Command {
  const isBare = body.kind === 'simple' && body.words.length + body.assignments.length === 0;
  return isBare && isBash(process) && body.redirects[0]?.operator === '<'
    ? { ...body, words: [[{ kind: 'text', text: 'cat', isQuoted: true }]] }
    : body;
}

function outputOf(process: Process, body: Command): string {
  const { stdout, exitCode } = capture(process, [1], () => {
    const child = fork(process, { kind: 'command', command: withImplicitCat(process, body) });
    if (process.scope.dialect === 'dash') child.ignoresErrors = false;
    else if (!hasOption(process, 'inherit_errexit')) setOption(child, 'errexit', false);
    return child;
  });
  process.substitutionStatus = exitCode;
  if (isBash(process)) process.status = exitCode;
  return stdout;
}

function withoutTrailingNewlines(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\n') end -= 1;
  return text.slice(0, end).replaceAll('\0', '');
}

/** The command runs to its end first, and its output becomes a file that only this command sees. */
function substituteProcess(process: Process, body: Command): string {
  const earlier = process.substitutionStatus === undefined ? undefined : process.scope.inputFiles;
  const path = `/dev/fd/${63 - (earlier?.size ?? 0)}`;
  const text = outputOf(process, body);
  updateScope(process, { inputFiles: new Map(earlier).set(path, text) });
  return path;
}

const isWord = (result: Values | Word): result is Word => Array.isArray(result);

function addParameter(process: Process, part: ParameterPart, pieces: Piece[]): void {
  const result = expandParameter(process, part, OPERANDS);
  const kind = part.isQuoted ? 'quoted' : 'expanded';
  if (isWord(result)) {
    pieces.push({ text: '', kind });
    for (const piece of piecesOf(process, result))
      pieces.push(piece.kind === 'literal' ? { text: piece.text, kind: 'expanded' } : piece);
    return;
  }
  const { values, list } = result;
  const joint = list === '*' ? ifsOf(process).slice(0, 1) : ' ';
  if (list === undefined || (list === '*' && part.isQuoted)) pieces.push({ text: values.join(joint), kind });
  else
    for (const [i, text] of values.entries()) {
      if (i > 0) pieces.push({ text: joint, kind: 'separator' });
      pieces.push({ text, kind });
    }
}

function addPart(process: Process, part: WordPart, pieces: Piece[]): void {
  if (part.kind === 'text') pieces.push({ text: part.text, kind: part.isQuoted ? 'quoted' : 'literal' });
  else if (part.kind === 'parameter') addParameter(process, part, pieces);
  else if (part.kind === 'process')
    pieces.push({ text: substituteProcess(process, part.body), kind: 'quoted' });
  else if (part.kind === 'bad-substitution')
    throw new FatalError(
      {
        bash: `${part.source}: bad substitution`,
        ash: 'syntax error: bad substitution',
        dash: 'Bad substitution',
      }[process.scope.dialect],
    );
  else {
    const text =
      part.kind === 'command'
        ? withoutTrailingNewlines(outputOf(process, part.body))
        : String(expandArithmetic(process, part.expression));
    pieces.push({ text, kind: part.isQuoted ? 'quoted' : 'expanded' });
  }
}

/** Expands `~` at the start of a word and, in an assignment, also after `=` and `:`. */
function withHome(process: Process, word: Word, isAssignment: boolean): Word {
  if (!word.some((part) => part.kind === 'text' && !part.isQuoted && part.text.includes('~'))) return word;
  const home = getVariable(process, 'HOME');
  if (home === undefined) return word;
  return word.flatMap((part, i): WordPart[] => {
    if (part.kind !== 'text' || part.isQuoted) return [part];
    // NUL stands for the neighbouring parts, next to which a tilde is literal.
    const padded = `${i > 0 ? '\0' : ''}${part.text}${i < word.length - 1 ? '\0' : ''}`;
    const between = padded.split(isAssignment ? /(?<=^|:|^\w+=)(~)(?=[/:]|$)/ : /^(~)(?=\/|$)/);
    return between.flatMap((text, at): WordPart[] => {
      if (at % 2 === 1) return [{ kind: 'text', text: home, isQuoted: true }];
      return [{ kind: 'text', text: text.replaceAll('\0', ''), isQuoted: false }];
    });
  });
}

function piecesOf(process: Process, word: Word, isAssignment = false): Piece[] {
  const pieces: Piece[] = [];
  let [length, counted] = [0, 0];
  for (const part of withHome(process, word, isAssignment)) {
    addPart(process, part, pieces);
    for (; counted < pieces.length; counted += 1) length += (pieces[counted] as Piece).text.length;
    checkLength(length);
  }
  countBytes(process.machine, length);
  return pieces;
}

/** Without field splitting and pathname expansion. */
export const expandText = (process: Process, word: Word, isAssignment = false): string =>
  piecesOf(process, word, isAssignment).reduce((text, piece) => text + piece.text, '');

/** `escape` makes the quoted parts literal. */
export const expandPattern = (process: Process, word: Word, escape = escapeGlob): string =>
  piecesOf(process, word).reduce(
    (all, { text, kind }) => all + (kind === 'quoted' ? escape(text) : text),
    '',
  );

export const expandArithmetic = (process: Process, expression: Word): bigint =>
  evaluateArithmetic(process, expandText(process, expression));

const OPERANDS: OperandExpander = { text: expandText, pattern: expandPattern };

function pathsOf(process: Process, { text, pattern }: Field): readonly string[] {
  if (!hasWildcards(pattern) || hasOption(process, 'noglob')) return [text];
  const paths = expandPathname(process, pattern);
  return paths.length > 0 || hasOption(process, 'nullglob') ? paths : [text];
}

/** All expansions. One word may give any number of fields. */
export function expandWords(process: Process, words: readonly Word[]): string[] {
  const { machine } = process;
  const fields: string[] = [];
  let length = 0;
  for (const word of isBash(process) ? words.flatMap((one) => expandBraces(machine, one)) : words)
    for (const field of splitFields(piecesOf(process, word), ifsOf(process)))
      for (const text of pathsOf(process, field)) {
        checkLength((length += text.length + 1));
        fields.push(text);
      }
  countBytes(machine, 8 * fields.length);
  return fields;
}
