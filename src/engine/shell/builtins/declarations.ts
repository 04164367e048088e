/** Builtins that declare and remove variables and aliases. */
import { ArithmeticError, evaluateArithmetic, keyOf } from '../expansion/arithmetic.ts';
import { assignText } from '../interpreter/assignments.ts';
import { CommandError, countSteps, isBash, specialBuiltinError } from '../interpreter/errors.ts';
import type { Process, Variable } from '../interpreter/state.ts';
import { complain, print } from '../interpreter/streams.ts';
import {
  elementsOf,
  putVariable,
  readonlyMessage,
  setElement,
  updateScope,
  withEntry,
} from '../interpreter/variables.ts';
import { singleQuoted } from '../syntax/escapes.ts';
import { type Builtin, type Options, parseOptions } from './options.ts';

const doubleQuoted = (text: string) => `"${text.replace(/["$`\\]/g, '\\$&')}"`;

function declarationOf(process: Process, builtin: string, name: string, variable: Variable): string {
  const { value, isExported, isReadonly, isInteger, isAssociative } = variable;
  if (!isBash(process))
    return `${builtin} ${name}${typeof value === 'string' ? `=${singleQuoted(value)}` : ''}\n`;
  const isArray = typeof value === 'object';
  const attributes = [isArray && !isAssociative, isAssociative, isInteger, isReadonly, isExported];
  const letters = attributes.map((isSet, i) => (isSet ? 'aAirx'.charAt(i) : '')).join('');
  const text = isArray
    ? `=(${[...value].map(([key, element]) => `[${key}]=${doubleQuoted(element)}`).join(' ')})`
    : value === undefined
      ? ''
      : `=${doubleQuoted(value)}`;
  return `declare -${letters || '-'} ${name}${text}\n`;
}

function listDeclarations(process: Process, builtin: string, { flags, operands }: Options): number {
  const { variables } = process.scope;
  const names = operands.length > 0 ? operands : [...variables.keys()].sort();
  for (const name of names) {
    const variable = variables.get(name);
    if (variable === undefined) throw new CommandError(`${builtin}: ${name}: not found`);
    if ((!flags.has('x') || variable.isExported) && (!flags.has('r') || variable.isReadonly))
      print(process, declarationOf(process, builtin, name, variable));
  }
  return 0;
}

/** Hides the variable until the innermost function returns. */
function makeLocal(process: Process, name: string): void {
  const { frames, scope } = process;
  const at = frames.findLastIndex(({ kind }) => kind === 'function');
  const frame = frames[at];
  if (frame?.kind !== 'function' || frame.saved.some(([saved]) => saved === name)) return;
  const outer = scope.variables.get(name);
  frames[at] = { ...frame, saved: [...frame.saved, [name, outer]] };
  if (scope.dialect !== 'dash')
    putVariable(process, name, { value: undefined, isExported: outer?.isExported });
}

function badNameError(process: Process, builtin: string, operand: string): Error {
  const problem = isBash(process) ? `\`${operand}': not a valid identifier` : `${operand}: bad variable name`;
  return specialBuiltinError(process, `${builtin}: ${problem}`);
}

function declareOne(process: Process, builtin: string, flags: Options['flags'], operand: string): void {
  const [, name, plus, text] = /^([A-Za-z_]\w*)(?:(\+?)=([^]*))?$/.exec(operand) ?? [];
  if (name === undefined) throw badNameError(process, builtin, operand);
  if (text !== undefined && process.scope.variables.get(name)?.isReadonly)
    throw specialBuiltinError(process, readonlyMessage(process, name));
  if (builtin !== 'export' && builtin !== 'readonly' && !flags.has('g')) makeLocal(process, name);
  const update = (changes: Partial<Variable>) =>
    putVariable(process, name, { value: undefined, ...process.scope.variables.get(name), ...changes });
  if (flags.has('a') || flags.has('A'))
    update({ value: elementsOf(process, name), isAssociative: flags.has('A') });
  if (flags.has('i')) update({ isInteger: true });
  if (text !== undefined) assignText(process, name, text, plus === '+');
  if (flags.has('x')) update({ isExported: !flags.has('n') });
  // The elements of `readonly a=(…)` are assigned after this builtin.
  if (flags.has('r') && !process.frames.some(({ kind }) => kind === 'assign')) update({ isReadonly: true });
}

/** `export`, `readonly`, `local`, `declare` and `typeset` */
export const declare: Builtin = (process, args, name) => {
  const parsed = parseOptions(name, args, name === 'export' ? 'np' : isBash(process) ? 'aAgiprx' : 'p');
  const flags = new Map(parsed.flags);
  if (name === 'export' || name === 'readonly') flags.set(name === 'export' ? 'x' : 'r', '');
  const { operands } = parsed;
  if (name === 'local' && !process.frames.some(({ kind }) => kind === 'function'))
    throw specialBuiltinError(
      process,
      `local: ${isBash(process) ? 'can only be used in' : 'not in'} a function`,
    );
  if (operands.length === 0 || flags.has('p')) return listDeclarations(process, name, { flags, operands });
  for (const operand of operands) declareOne(process, name, flags, operand);
  return 0;
};

export const unset: Builtin = (process, args, builtin) => {
  const { flags, operands } = parseOptions(builtin, args, 'fv');
  for (const operand of operands) {
    const { variables, functions } = process.scope;
    const [, name = operand, subscript] = /^(\w+)\[(.*)\]$/.exec(operand) ?? [];
    if (flags.has('f') || (isBash(process) && flags.size === 0 && !variables.has(name)))
      updateScope(process, { functions: withEntry(functions, name, undefined) });
    else if (variables.get(name)?.isReadonly)
      throw specialBuiltinError(process, `unset: ${readonlyMessage(process, name)}`);
    else if (subscript === undefined) putVariable(process, name, undefined);
    else setElement(process, name, keyOf(process, name, subscript), undefined);
  }
  return 0;
};

export const letBuiltin: Builtin = (process, args) => {
  try {
    return Number((args.map((arg) => evaluateArithmetic(process, arg)).at(-1) ?? 0n) === 0n);
  } catch (error) {
    throw error instanceof ArithmeticError && isBash(process)
      ? new CommandError(`let: ${error.message}`)
      : error;
  }
};

export const alias: Builtin = (process, args, builtin) => {
  const { operands } = parseOptions(builtin, args, 'p');
  let status = 0;
  for (const operand of operands.length > 0 ? operands : [...process.scope.aliases.keys()].sort()) {
    const { aliases } = process.scope;
    const [, name, text] = /^([^=]+)=([^]*)$/.exec(operand) ?? [];
    const known = aliases.get(operand);
    countSteps(process.machine, aliases.size >> 4);
    if (name !== undefined) updateScope(process, { aliases: withEntry(aliases, name, text) });
    else if (known === undefined) {
      complain(process, `alias: ${operand}: not found`);
      status = 1;
    } else print(process, `${isBash(process) ? 'alias ' : ''}${operand}=${singleQuoted(known)}\n`);
  }
  return status;
};

export const unalias: Builtin = (process, args, builtin) => {
  const { flags, operands } = parseOptions(builtin, args, 'a');
  if (flags.has('a')) updateScope(process, { aliases: new Map() });
  for (const name of operands) {
    if (!process.scope.aliases.has(name)) throw new CommandError(`unalias: ${name}: not found`);
    updateScope(process, { aliases: withEntry(process.scope.aliases, name, undefined) });
  }
  return 0;
};
