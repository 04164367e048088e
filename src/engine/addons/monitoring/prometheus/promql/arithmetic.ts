/** Operators between two numbers. Models scalarBinop and vectorElemBinop of promql/engine.go of Prometheus. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { atan2, pow } from '../go/elementary.ts';
import { type BinaryOperator, isComparison } from './syntax.ts';

export type NumberOperation = (left: number, right: number) => number;

const ARITHMETIC: Readonly<Record<string, NumberOperation>> = lookupTable({
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '%': (left, right) => left % right,
  '^': pow,
  atan2,
});

const COMPARISONS: Readonly<Record<string, (left: number, right: number) => boolean>> = lookupTable({
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '<': (left, right) => left < right,
  '>': (left, right) => left > right,
  '<=': (left, right) => left <= right,
  '>=': (left, right) => left >= right,
});

export function comparisonOf(
  operator: BinaryOperator,
): ((left: number, right: number) => boolean) | undefined {
  return COMPARISONS[operator];
}

export function arithmeticOf(operator: BinaryOperator): NumberOperation | undefined {
  return ARITHMETIC[operator];
}

/** The operator between scalars: a comparison gives 1 or 0. */
export function scalarOperation(operator: BinaryOperator): NumberOperation {
  if (!isComparison(operator)) return ARITHMETIC[operator] ?? (() => Number.NaN);
  const compare = COMPARISONS[operator] as (left: number, right: number) => boolean;
  return (left, right) => (compare(left, right) ? 1 : 0);
}
