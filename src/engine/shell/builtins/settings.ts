/** Builtins for the shell's options, arguments and directory. */
import { OPTION_LETTERS } from '../expansion/parameters.ts';
import { CommandError, FatalError, isBash, specialBuiltinError } from '../interpreter/errors.ts';
import { resolvePath } from '../interpreter/paths.ts';
import type { Process } from '../interpreter/state.ts';
import { complain, print } from '../interpreter/streams.ts';
import { getVariable, hasOption, setOption, setVariable, updateScope } from '../interpreter/variables.ts';
import { quotedIfNeeded, singleQuoted } from '../syntax/escapes.ts';
import { badNumberMessage, type Builtin, parseOptions } from './options.ts';

const LONG_OPTIONS = [...OPTION_LETTERS.values(), 'pipefail', 'emacs', 'vi'].sort();

function setLongOption(process: Process, option: string | undefined, isOn: boolean): void {
  if (option === undefined) {
    for (const name of LONG_OPTIONS)
      print(process, `${name.padEnd(15)}\t${hasOption(process, name) ? 'on' : 'off'}\n`);
    return;
  }
  if (!LONG_OPTIONS.includes(option) || (option === 'pipefail' && process.scope.dialect === 'dash')) {
    const problem = isBash(process) ? `${option}: invalid option name` : `Illegal option -o ${option}`;
    throw specialBuiltinError(process, `set: ${problem}`, 2);
  }
  setOption(process, option, isOn);
}

/**
 * Applies options such as `-eu` and `-o pipefail`, and returns the operands after them. `extra` are letters
 * that the caller handles; those that were given are returned too.
 */
export function applyOptions(process: Process, args: readonly string[], extra = '') {
  const rest = [...args];
  let given = '';
  while (/^[-+][^-]/.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift() as string;
    for (const letter of letters) {
      const option = OPTION_LETTERS.get(letter);
      if (extra.includes(letter)) given += letter;
      else if (letter === 'o') setLongOption(process, rest.shift(), sign === '-');
      else if (option) setOption(process, option, sign === '-');
      else throw specialBuiltinError(process, `${sign}${letter}: invalid option, or not simulated`, 2);
    }
  }
  const hasSeparator = rest[0] === '--' || rest[0] === '-';
  return { operands: rest.slice(Number(hasSeparator)), hasSeparator, given };
}

export const set: Builtin = (process, args) => {
  if (args.length === 0) {
    const quote = isBash(process) ? quotedIfNeeded : singleQuoted;
    const { variables } = process.scope;
    for (const name of [...variables.keys()].sort()) {
      const value = getVariable(process, name);
      if (value !== undefined) print(process, `${name}=${quote(value)}\n`);
    }
    return 0;
  }
  const { operands, hasSeparator } = applyOptions(process, args);
  if (hasSeparator || operands.length > 0) updateScope(process, { args: operands });
  return 0;
};

const SHELL_OPTIONS = new Set(['nullglob', 'dotglob', 'expand_aliases', 'inherit_errexit']);

export const shopt: Builtin = (process, args, name) => {
  const { flags, operands } = parseOptions(name, args, 'suq');
  for (const option of operands) {
    if (!SHELL_OPTIONS.has(option))
      throw new CommandError(`shopt: ${option}: not simulated`, 1, { kind: 'not-simulated' });
    if (flags.has('s') || flags.has('u')) setOption(process, option, flags.has('s'));
  }
  return flags.has('u') || operands.every((option) => hasOption(process, option)) ? 0 : 1;
};

export const shift: Builtin = (process, [count = '1'], name) => {
  const { args, dialect } = process.scope;
  if (!/^\d+$/.test(count)) throw specialBuiltinError(process, badNumberMessage(process, name, count));
  if (Number(count) > args.length) {
    if (dialect === 'dash') throw new FatalError("shift: can't shift that many");
    return 1;
  }
  updateScope(process, { args: args.slice(Number(count)) });
  return 0;
};

function whyNotEnterable(process: Process, path: string): string | undefined {
  const { files } = process.machine.host;
  const type = files.stat(path)?.type;
  if (type !== 'directory') return type === undefined ? 'No such file or directory' : 'Not a directory';
  return files.can('execute', path) ? undefined : 'Permission denied';
}

export const cd: Builtin = (process, args, name) => {
  const { operands } = parseOptions(name, args, 'LP');
  const [typed = getVariable(process, 'HOME') ?? '/'] = operands;
  const { cwd } = process.scope;
  if (operands.length > 1 && isBash(process)) throw new CommandError('cd: too many arguments');
  const path = resolvePath(process, typed === '-' ? (getVariable(process, 'OLDPWD') ?? cwd) : typed);
  const why = whyNotEnterable(process, path);
  if (why !== undefined) {
    const isMissing = process.machine.host.files.stat(path) === undefined;
    throw isBash(process)
      ? new CommandError(
          `cd: ${typed}: ${why}`,
          1,
          isMissing ? { kind: 'missing-file', path: typed } : undefined,
        )
      : new CommandError(`cd: can't cd to ${typed}: ${why}`, 2);
  }
  setVariable(process, 'OLDPWD', cwd);
  setVariable(process, 'PWD', path);
  updateScope(process, { cwd: path });
  if (typed === '-') print(process, `${path}\n`);
  return 0;
};

export const pwd: Builtin = (process) => {
  print(process, `${process.scope.cwd}\n`);
  return 0;
};

/** `umask` and `ulimit` report the defaults. A script that changes them continues, with a notice. */
export const reportLimit: Builtin = (process, args, name) => {
  const value = args.find((arg) => !arg.startsWith('-'));
  if (value === undefined)
    print(process, name === 'umask' ? '0022\n' : args.includes('-n') ? '1048576\n' : 'unlimited\n');
  else if (name !== 'umask' || Number(value) !== 22)
    process.machine.notices.add(`${name} is not simulated; it has no effect`);
  return 0;
};

function rejectOption(process: Process, letters: string, letter: string, isMissingValue: boolean) {
  if (letters.startsWith(':')) return { option: isMissingValue ? ':' : '?', value: letter };
  complain(process, `${isMissingValue ? 'option requires an argument' : 'illegal option'} -- ${letter}`);
  return { option: '?', value: '' };
}

export const getopts: Builtin = (process, [letters, name, ...given]) => {
  if (letters === undefined || name === undefined)
    throw new CommandError('getopts: usage: getopts optstring name [arg ...]', 2);
  return nextOption(process, letters, name, given.length > 0 ? given : process.scope.args);
};

function nextOption(process: Process, letters: string, name: string, args: readonly string[]): number {
  const index = Number(getVariable(process, 'OPTIND')) || 1;
  const word = args[index - 1] ?? '';
  if (!/^-./.test(word) || word === '--') {
    setVariable(process, 'OPTIND', String(index + Number(word === '--')));
    setVariable(process, name, '?');
    return 1;
  }
  const offset = Math.min(process.scope.optionOffset ?? 1, word.length - 1);
  const [letter, rest] = [word.charAt(offset), word.slice(offset + 1)];
  const isKnown = letter !== ':' && letters.includes(letter);
  const takesValue = isKnown && letters.includes(`${letter}:`);
  const argument = takesValue ? rest || args[index] : '';
  const { option, value } =
    isKnown && argument !== undefined
      ? { option: letter, value: argument }
      : rejectOption(process, letters, letter, isKnown);
  const used = Number(rest === '') + Number(takesValue && argument !== undefined);
  updateScope(process, { optionOffset: used === 0 ? offset + 1 : 1 });
  setVariable(process, 'OPTIND', String(index + used));
  setVariable(process, 'OPTARG', value);
  setVariable(process, name, option);
  return 0;
}
