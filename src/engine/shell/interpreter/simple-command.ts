/** Expands a simple command and prepares its redirections and variables (POSIX XCU 2.9.1). */
import { expandText, expandWords } from '../expansion/words.ts';
import { DECLARATION_BUILTINS, literalOf, type SimpleCommand, type Word } from '../syntax/ast.ts';
import { quotedIfNeeded } from '../syntax/escapes.ts';
import { assign } from './assignments.ts';
import { countSteps } from './errors.ts';
import { observeStart } from './observed.ts';
import { redirect } from './redirections.ts';
import type { Descriptor, Process } from './state.ts';
import { writeTo } from './streams.ts';
import { getVariable, hasOption, putVariable } from './variables.ts';

const looksLikeAssignment = ([first]: Word) =>
  first?.kind === 'text' && !first.isQuoted && /^[A-Za-z_]\w*\+?=/.test(first.text);

function argumentsOf(process: Process, words: readonly Word[]): readonly string[] {
  if (!DECLARATION_BUILTINS.has(literalOf(words[0]) ?? '')) return expandWords(process, words);
  return words.flatMap((word) =>
    looksLikeAssignment(word) ? [expandText(process, word, true)] : expandWords(process, [word]),
  );
}

/** `set -x` */
function trace(
  process: Process,
  command: SimpleCommand,
  argv: readonly string[],
  stderr: Descriptor | undefined,
) {
  const quote = process.scope.dialect === 'dash' ? (text: string) => text : quotedIfNeeded;
  const assigned = command.assignments.map(
    ({ name }) => `${name}=${quote(getVariable(process, name) ?? '')}`,
  );
  const prompt = getVariable(process, 'PS4') ?? '+ ';
  if (stderr) writeTo(process, stderr, `${prompt}${[...assigned, ...argv.map(quote)].join(' ')}\n`);
}

/** `NAME=value command` exports the variable to that command only. */
function assignTemporarily(process: Process, { assignments }: SimpleCommand): void {
  if (assignments.length === 0) return;
  const saved = assignments.map(({ name }) => [name, process.scope.variables.get(name)] as const);
  process.frames.push({ kind: 'restore-variables', saved });
  for (const assignment of assignments) {
    assign(process, assignment);
    const variable = process.scope.variables.get(assignment.name);
    if (variable) putVariable(process, assignment.name, { ...variable, isExported: true });
  }
}

export function startSimpleCommand(process: Process, command: SimpleCommand): void {
  const { machine, frames } = process;
  machine.commands += 1;
  countSteps(machine, 1);
  process.line = command.line;
  frames.push({ kind: 'check' });
  const argv = argumentsOf(process, command.words);
  const stderr = process.descriptors.get(2);
  if (argv.length === 0) for (const assignment of command.assignments) assign(process, assignment);
  redirect(process, command.redirects);
  if (argv.length > 0) assignTemporarily(process, command);
  if (hasOption(process, 'xtrace')) trace(process, command, argv, stderr);
  if (argv.length === 0) {
    process.status = process.substitutionStatus ?? 0;
    process.command = observeStart(process, 'shell', command.source);
  } else if (argv.length === 1 && argv[0] === 'exec') {
    // Without a command, `exec` makes its redirections permanent.
    frames.length = frames.findLastIndex(({ kind }) => kind === 'check');
    process.status = 0;
  } else {
    if (command.declaredArrays.length > 0)
      frames.push({ kind: 'assign', assignments: command.declaredArrays });
    frames.push({ kind: 'run', argv, lookup: 'all', source: command.source });
  }
}
