/** `seq` and `expr`. */
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { CONVERSION, conversionOf, formatFloat } from '../../../../base/printf.ts';
import type { Tool } from '../../tool.ts';
import { compareText } from '../support/bytes.ts';
import { checkDepth, checkLength, defineTool, type Invocation, ToolError } from '../support/invocation.ts';
import { compilePosix, search } from '../support/patterns.ts';

function numberFormatter(
  call: Invocation,
  decimals: number,
  bounds: readonly number[],
): (value: number) => string {
  const format = call.value('f');
  if (format === undefined) {
    const plain = { flags: '0', width: 0, precision: decimals, letter: 'f' };
    const width = call.has('w') ? Math.max(...bounds.map((bound) => formatFloat(plain, bound).length)) : 0;
    return (value) => formatFloat({ ...plain, width }, value);
  }
  const [match, ...others] = [...format.matchAll(CONVERSION)].filter(([whole]) => whole !== '%%');
  if (match === undefined || others.length > 0 || !/^%[^*]*[efg]$/i.test(match[0]))
    throw new ToolError(`format '${format}' needs one %e, %f or %g`);
  const conversion = conversionOf(match, () => 0);
  checkLength(conversion.width + (conversion.precision ?? 0));
  return (value) =>
    format.replace(CONVERSION, (whole) => (whole === '%%' ? '%' : formatFloat(conversion, value)));
}

const printSequence = defineTool(
  { short: '+ws:f:', long: 'equal-width=w separator=s format=f', gnuOnly: 'f-' },
  (call) => {
    const operands = call.expectOperands(1, 3);
    const invalid = operands.find(
      (typed) => !/^[+-]?(?:\d+\.?\d*|\.\d+)(?:e\+?\d\d?)?$/.test(typed) || typed.length > 40,
    );
    if (invalid !== undefined)
      throw new ToolError(
        call.wording(`invalid floating point argument: '${invalid}'`, `invalid number '${invalid}'`),
      );
    const [typedFirst = '1', typedStep = '1'] = operands.slice(0, -1);
    const [first, step, last] = [Number(typedFirst), Number(typedStep), Number(operands.at(-1))];
    if (step === 0) throw new ToolError(`invalid Zero increment value: '${typedStep}'`);
    const decimals = Math.max(
      ...[typedFirst, typedStep].map((typed) => /\.(\d*)$/.exec(typed)?.[1]?.length ?? 0),
    );
    const format = numberFormatter(call, decimals, [first, last]);
    // The tolerance keeps the last value of `seq 0 0.1 0.3`.
    const count = Math.floor((last - first) / step + 1e-9) + 1;
    for (let i = 0; i < Math.min(count, LIMITS.seqLines); i += 1)
      call.out(
        (i === 0 ? '' : (call.value('s') ?? '\n')) + format(Number((first + i * step).toFixed(decimals)) + 0),
      );
    if (count > 0) call.out('\n');
    if (count > LIMITS.seqLines) call.warn(`stopped at ${describeLimit(LIMITS.seqLines, 'lines')}`);
  },
);

/** A negative number looks like an option. */
export const seq: Tool = (context) => {
  const { args } = context;
  const at = args.findIndex((arg, i) => /^(?:-?[\d.]|--$)/.test(arg) && !/^-w?[sf]$/.test(args[i - 1] ?? ''));
  return printSequence(
    at < 0 || args[at] === '--' ? context : { ...context, args: args.toSpliced(at, 0, '--') },
  );
};

/** From the weakest binding to the strongest. */
const OPERATOR_LEVELS = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

const isInteger = (text: string) => /^-?\d+$/.test(text);
const isNull = (text: string) => /^(?:-?0+)?$/.test(text);

function calculate(call: Invocation, operator: string, left: string, right: string): bigint {
  if (!isInteger(left) || !isInteger(right))
    throw new ToolError(call.wording('non-integer argument', 'non-numeric argument'));
  call.spend(left.length + right.length);
  const [a, b] = [BigInt(left), BigInt(right)];
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (b === 0n) throw new ToolError('division by zero');
  return operator === '/' ? a / b : a % b;
}

function matchStart(call: Invocation, text: string, typed: string): string {
  const pattern = compilePosix(call, typed, { isExtended: false, tool: 'grep' });
  const match = search(call, pattern, text, 1).find(({ start }) => start === 0);
  return pattern.groupNames.length > 1 ? (match?.groups[1] ?? '') : String(match?.end ?? 0);
}

function applyOperator(call: Invocation, operator: string, left: string, right: string): string {
  if (operator === '|') return [left, right].find((value) => !isNull(value)) ?? '0';
  if (operator === '&') return isNull(left) || isNull(right) ? '0' : left;
  if (operator === ':') return matchStart(call, left, right);
  if ('+-*/%'.includes(operator)) return String(calculate(call, operator, left, right));
  const order =
    isInteger(left) && isInteger(right)
      ? Number(calculate(call, '-', left, right))
      : compareText(left, right);
  if (operator === '!=') return String(Number(order !== 0));
  return String(Number(operator.includes(order === 0 ? '=' : order < 0 ? '<' : '>')));
}

export const expr: Tool = defineTool({ failureCode: 2 }, (call) => {
  const words = call.operands.slice(Number(call.operands[0] === '--')).reverse();
  const next = () => {
    if (words.length === 0) throw new ToolError('syntax error: missing argument');
    return words.pop() as string;
  };
  const primary = (depth: number): string => {
    checkDepth(depth);
    const [word, operand] = [next(), () => primary(depth + 2)];
    if (word === '+') return next();
    if (word === 'length') return String(operand().length);
    if (word === 'match') return matchStart(call, operand(), operand());
    if (word === 'index') {
      const [text, wanted] = [operand(), new Set(operand())];
      return String(Array.from(text).findIndex((character) => wanted.has(character)) + 1);
    }
    if (word === 'substr') {
      const [text, from, length] = [operand(), Number(operand()), Number(operand())];
      return from >= 1 && length >= 1 ? text.slice(from - 1, from - 1 + length) : '';
    }
    if (word !== '(') return word;
    const value = binary(0, depth + 1);
    if (words.pop() !== ')') throw new ToolError("syntax error: expecting ')'");
    return value;
  };
  const binary = (level: number, depth: number): string => {
    const operators = OPERATOR_LEVELS[level];
    if (operators === undefined) return primary(depth);
    let value = binary(level + 1, depth + 1);
    while (operators.includes(words.at(-1) ?? ''))
      value = applyOperator(call, next(), value, binary(level + 1, depth + 1));
    return value;
  };
  const value = binary(0, 0);
  if (words.length > 0) throw new ToolError(`syntax error: unexpected argument '${words.at(-1)}'`);
  call.out(`${value}\n`);
  return Number(isNull(value));
});
