/** Parses the expression inside `[[ … ]]`. */
import { BINARY_TESTS, type Condition, literalOf, UNARY_TESTS } from './ast.ts';
import { skipNewlines } from './redirects.ts';
import type { Scanner } from './scanner.ts';
import { expectWord, readRegularExpression } from './words.ts';

function readComparison(scanner: Scanner): Condition {
  if (scanner.plainWord() === ']]') throw scanner.unexpected();
  const left = expectWord(scanner);
  const operator = scanner.plainWord() ?? scanner.look(/[<>]/y) ?? '';
  if (operator === '=~' || BINARY_TESTS.has(operator)) {
    scanner.take(operator);
    const right = operator === '=~' ? readRegularExpression(scanner) : expectWord(scanner);
    return { kind: 'binary', operator, left, right };
  }
  const flag = literalOf(left) ?? '';
  return UNARY_TESTS.has(flag) && operator !== ']]'
    ? { kind: 'unary', operator: flag, operand: expectWord(scanner) }
    : { kind: 'unary', operator: '-n', operand: left };
}

function readTerm(scanner: Scanner): Condition {
  skipNewlines(scanner);
  if (scanner.takeWord('!')) return { kind: 'not', operand: scanner.nested(() => readTerm(scanner)) };
  if (!scanner.take('(')) return readComparison(scanner);
  const inner = scanner.nested(() => readCondition(scanner));
  scanner.expectOperator(')');
  return inner;
}

function readChain(scanner: Scanner, kind: '&&' | '||', readOperand: () => Condition): Condition {
  const operands = [readOperand()];
  for (skipNewlines(scanner); scanner.take(kind); skipNewlines(scanner)) operands.push(readOperand());
  return operands.length === 1 ? (operands[0] as Condition) : { kind, operands };
}

export function readCondition(scanner: Scanner): Condition {
  return readChain(scanner, '||', () => readChain(scanner, '&&', () => readTerm(scanner)));
}
