/** `type`, `command` and `which`. */
import { isBash } from '../interpreter/errors.ts';
import { pathOfProgram } from '../interpreter/lookup.ts';
import type { Process } from '../interpreter/state.ts';
import { complain, print } from '../interpreter/streams.ts';
import { singleQuoted } from '../syntax/escapes.ts';
import { isReservedWord } from '../syntax/parser.ts';
import { type Builtin, parseOptions } from './options.ts';

type IsBuiltin = (process: Process, name: string) => boolean;

/** What `type -t`, `type` and `command -v` print. */
interface Description {
  readonly kind: string;
  readonly long: string;
  readonly short: string;
}

function describe(process: Process, name: string, isBuiltin: IsBuiltin): Description | undefined {
  const { aliases, functions } = process.scope;
  const text = aliases.get(name);
  if (text !== undefined) {
    const long = isBash(process) ? `aliased to \`${text}'` : `an alias for ${text}`;
    return { kind: 'alias', long, short: `alias ${name}=${singleQuoted(text)}` };
  }
  if (isReservedWord(name)) return { kind: 'keyword', long: 'a shell keyword', short: name };
  if (functions.has(name)) return { kind: 'function', long: 'a function', short: name };
  if (isBuiltin(process, name)) return { kind: 'builtin', long: 'a shell builtin', short: name };
  const path = pathOfProgram(process, name);
  return path === undefined ? undefined : { kind: 'file', long: path, short: path };
}

function describeAll(
  process: Process,
  names: readonly string[],
  form: keyof Description,
  isBuiltin: IsBuiltin,
) {
  let status = 0;
  for (const name of names) {
    const found = describe(process, name, isBuiltin);
    if (found) print(process, `${form === 'long' ? `${name} is ` : ''}${found[form]}\n`);
    else {
      status = isBash(process) ? 1 : 127;
      if (form === 'long' && isBash(process)) complain(process, `type: ${name}: not found`);
      else if (form === 'long') print(process, `${name}: not found\n`);
    }
  }
  return status;
}

export const which: Builtin = (process, args, name) => {
  const paths = parseOptions(name, args, 'a').operands.map((operand) => pathOfProgram(process, operand));
  for (const path of paths) if (path !== undefined) print(process, `${path}\n`);
  return paths.length === 0 || paths.includes(undefined) ? 1 : 0;
};

export const typeBuiltin =
  (isBuiltin: IsBuiltin): Builtin =>
  (process, args, name) => {
    const { flags, operands } = parseOptions(name, args, 'atpP');
    if (flags.has('p') || flags.has('P')) return which(process, operands, name);
    return describeAll(process, operands, flags.has('t') ? 'kind' : 'long', isBuiltin);
  };

export const commandBuiltin =
  (isBuiltin: IsBuiltin): Builtin =>
  (process, args, name) => {
    const { flags, operands } = parseOptions(name, args, 'pvV');
    if (flags.has('v') || flags.has('V') || operands.length === 0)
      return describeAll(process, operands, flags.has('v') ? 'short' : 'long', isBuiltin);
    process.frames.push({ kind: 'run', argv: operands, lookup: 'builtins' });
    return undefined;
  };

export const hash: Builtin = (process, args) =>
  args.every((arg) => arg.startsWith('-') || pathOfProgram(process, arg) !== undefined) ? 0 : 1;
