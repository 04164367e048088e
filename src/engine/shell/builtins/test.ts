/** `test` and `[`. */
import { LIMITS } from '../../../base/limits.ts';
import { testBinary, testUnary } from '../interpreter/conditions.ts';
import { CommandError, isBash } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import { BINARY_TESTS, UNARY_TESTS } from '../syntax/ast.ts';
import type { Builtin } from './options.ts';

function syntaxError(process: Process, args: readonly string[], at: number): CommandError {
  const operator = args.length === 2 ? `${args[0]}: unary` : `${args[1]}: binary`;
  const message = {
    bash: `[: ${args.length > 3 ? 'too many arguments' : `${operator} operator expected`}`,
    ash: at < args.length ? `${args[at]}: unknown operand` : 'argument expected',
    dash: `[: ${args[at - 1]}: unexpected operator`,
  };
  return new CommandError(message[process.scope.dialect], 2);
}

function evaluateExpression(process: Process, args: readonly string[]): boolean {
  let at = 0;
  const take = (token: string) => args[at] === token && (at += 1) > 0;
  const isBinary = (operator = '') =>
    BINARY_TESTS.has(operator) && (operator !== '==' || process.scope.dialect !== 'dash');
  const primary = (depth: number): boolean => {
    const [first, second, third] = args.slice(at, at + 3);
    if (first === undefined || depth > LIMITS.shellSyntaxDepth) throw syntaxError(process, args, at);
    if (second === undefined) return (at += 1) > 0 && first !== '';
    if (third !== undefined && isBinary(second))
      return (at += 3) > 0 && testBinary(process, first, second, third);
    if (take('!')) return !primary(depth + 1);
    if (UNARY_TESTS.has(first)) return (at += 2) > 0 && testUnary(process, first, second);
    if (!take('(')) return (at += 1) > 0 && first !== '';
    const inner = either(depth + 1);
    if (!take(')')) throw syntaxError(process, args, at);
    return inner;
  };
  const both = (depth: number) => {
    let result = primary(depth);
    while (take('-a')) result = primary(depth) && result;
    return result;
  };
  const either = (depth: number): boolean => {
    let result = both(depth);
    while (take('-o')) result = both(depth) || result;
    return result;
  };
  const result = either(0);
  if (at < args.length) throw syntaxError(process, args, at);
  return result;
}

export const test: Builtin = (process, args, name) => {
  if (name === '[' && args.at(-1) !== ']')
    throw new CommandError(isBash(process) ? "[: missing `]'" : 'missing ]', 2);
  const operands = name === '[' ? args.slice(0, -1) : args;
  return operands.length > 0 && evaluateExpression(process, operands) ? 0 : 1;
};
