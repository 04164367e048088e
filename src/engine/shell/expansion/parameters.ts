/** Parameter expansion: `$x`, `${x:-default}`, `${x#pattern}` and the rest. */
import { checkLength, countBytes, FatalError, isBash } from '../interpreter/errors.ts';
import type { Machine, Process } from '../interpreter/state.ts';
import { elementsOf, getVariable, hasOption, setVariable } from '../interpreter/variables.ts';
import { isName, literalOf, type ParameterPart, type Word } from '../syntax/ast.ts';
import { evaluateArithmetic, keyOf } from './arithmetic.ts';
import { compileGlob, matchLengths, type Pattern } from './patterns.ts';

/** Expands the words inside `${…}`. */
export interface OperandExpander {
  text(process: Process, word: Word): string;
  pattern(process: Process, word: Word): string;
}

export interface Values {
  /** Empty if the parameter is not set. */
  readonly values: readonly string[];
  /** Set for `$@`, `$*` and whole arrays. */
  readonly list?: '@' | '*';
}

export const OPTION_LETTERS: ReadonlyMap<string, string> = new Map([
  ['a', 'allexport'],
  ['e', 'errexit'],
  ['f', 'noglob'],
  ['h', 'hashall'],
  ['m', 'monitor'],
  ['n', 'noexec'],
  ['u', 'nounset'],
  ['v', 'verbose'],
  ['x', 'xtrace'],
  ['C', 'noclobber'],
  ['E', 'errtrace'],
  ['H', 'histexpand'],
]);

function scalarOf(process: Process, name: string): string | undefined {
  const { scope } = process;
  if (/^\d/.test(name)) return Number(name) === 0 ? scope.name : scope.args[Number(name) - 1];
  if (name === '?') return String(process.status);
  if (name === '#') return String(scope.args.length);
  if (name === '$') return String(scope.shellPid);
  if (name === '!') return scope.lastJobPid?.toString();
  if (name !== '-') return getVariable(process, name);
  const letters = [...OPTION_LETTERS].filter(([, option]) => hasOption(process, option));
  return letters.map(([letter]) => letter).join('') + (scope.isInteractive ? 'i' : '');
}

const valuesOf = (value: string | undefined): Values => ({ values: value === undefined ? [] : [value] });

function lookUp(
  process: Process,
  { name, prefix, subscript }: ParameterPart,
  expand: OperandExpander,
): Values {
  if (name === '@' || name === '*') return { values: process.scope.args, list: name };
  if (subscript === undefined) {
    const value = scalarOf(process, name);
    return valuesOf(prefix === '!' && value !== undefined ? scalarOf(process, value) : value);
  }
  const elements = elementsOf(process, name);
  const list = literalOf(subscript);
  if (list === '@' || list === '*')
    return { values: [...(prefix === '!' ? elements.keys() : elements.values())], list };
  return valuesOf(elements.get(keyOf(process, name, expand.text(process, subscript))));
}

function trim(machine: Machine, text: string, operator: string, pattern: Pattern): string {
  const isSuffix = operator.startsWith('%');
  const lengths = matchLengths(machine, pattern, text, isSuffix ? text.length : 0, isSuffix ? -1 : 1);
  const length = lengths.at(operator.length === 2 ? -1 : 0) ?? 0;
  return isSuffix ? text.slice(0, text.length - length) : text.slice(length);
}

function replace(
  machine: Machine,
  text: string,
  operator: string,
  pattern: Pattern,
  replacement: string,
): string {
  if (operator === '/%') {
    const length = matchLengths(machine, pattern, text, text.length, -1).at(-1);
    return length === undefined ? text : text.slice(0, text.length - length) + replacement;
  }
  if (operator === '/#' || (text === '' && pattern.length > 0)) {
    const length = matchLengths(machine, pattern, text, 0).at(-1);
    return length === undefined ? text : replacement + text.slice(length);
  }
  countBytes(machine, 4 * text.length);
  let [result, copied] = ['', 0];
  for (let at = 0; at < text.length; at = Math.max(at + 1, copied)) {
    const length = matchLengths(machine, pattern, text, at).at(-1) ?? 0;
    if (length === 0) continue;
    result += text.slice(copied, at) + replacement;
    checkLength(result.length);
    copied = at + length;
    if (operator === '/') break;
  }
  return result + text.slice(copied);
}

function changeCase(text: string, operator: string): string {
  const length = operator.length === 2 ? text.length : 1;
  const head = text.slice(0, length);
  return (operator.startsWith('^') ? head.toUpperCase() : head.toLowerCase()) + text.slice(length);
}

function slice(
  process: Process,
  part: ParameterPart,
  { values, list }: Values,
  expand: OperandExpander,
): Values {
  const numberOf = (word: Word) => Number(evaluateArithmetic(process, expand.text(process, word)));
  const isArguments = list !== undefined && part.subscript === undefined;
  const items = list
    ? [...(isArguments ? [process.scope.name] : []), ...values]
    : Array.from(values[0] ?? '');
  countBytes(process.machine, 4 * items.length);
  const offset = numberOf(part.operand ?? []);
  const start = offset < 0 ? items.length + offset : offset;
  const length = part.second ? numberOf(part.second) : items.length;
  const end = length < 0 ? items.length + length : start + length;
  const isInside = start >= 0 && start <= items.length;
  if (isInside && end < start && values.length > 0 && isBash(process))
    throw new FatalError(`${length}: substring expression < 0`);
  const kept = isInside ? items.slice(start, Math.max(start, end)) : [];
  return list ? { values: kept, list } : valuesOf(kept.join(''));
}

function transform(process: Process, part: ParameterPart, found: Values, expand: OperandExpander): Values {
  const { operator = '', operand = [], second = [] } = part;
  const { machine } = process;
  if (operator === ':') return slice(process, part, found, expand);
  const pattern = compileGlob(expand.pattern(process, operand));
  const replacement = expand.text(process, second);
  const values = found.values.map((text) => {
    if (operator.startsWith('/')) return replace(machine, text, operator, pattern, replacement);
    return /^[#%]/.test(operator) ? trim(machine, text, operator, pattern) : changeCase(text, operator);
  });
  return { ...found, values };
}

/** `bash -c` ends with 127 on an unset parameter, but its subshells end with 1. */
function unsetError(process: Process, message: string): FatalError {
  const isTopLevel = process.pid === process.scope.shellPid && !process.scope.isInteractive;
  return new FatalError(
    message,
    isBash(process) && isTopLevel && !hasOption(process, 'errexit') ? 127 : undefined,
  );
}

/** `-`, `=`, `?` and `+`. */
function withDefault(
  process: Process,
  part: ParameterPart,
  found: Values,
  expand: OperandExpander,
): Values | Word {
  const { name, operator = '', operand = [] } = part;
  const isMissing = operator.startsWith(':') ? found.values.join(' ') === '' : found.values.length === 0;
  if (operator.endsWith('+')) return isMissing ? found : operand;
  if (!isMissing) return found;
  if (operator.endsWith('-')) return operand;
  const text = expand.text(process, operand);
  if (operator.endsWith('?')) {
    const orNull = isBash(process) ? 'null or not set' : 'not set or null';
    throw unsetError(process, `${name}: ${text || `parameter ${operator === '?' ? 'not set' : orNull}`}`);
  }
  if (!isName(name)) throw new FatalError(`$${name}: cannot assign in this way`);
  setVariable(process, name, text);
  return valuesOf(text);
}

/** The parameter's values, or the word that takes their place. */
export function expandParameter(
  process: Process,
  part: ParameterPart,
  expand: OperandExpander,
): Values | Word {
  const found = lookUp(process, part, expand);
  if (/[-=?+]/.test(part.operator ?? '')) return withDefault(process, part, found, expand);
  if (found.values.length === 0 && !found.list && hasOption(process, 'nounset'))
    throw unsetError(process, `${part.name}: ${isBash(process) ? 'unbound variable' : 'parameter not set'}`);
  if (part.prefix === '#') {
    const [text = ''] = found.values;
    countBytes(process.machine, text.length);
    return valuesOf(String(found.list ? found.values.length : Array.from(text).length));
  }
  return part.operator === undefined ? found : transform(process, part, found, expand);
}
