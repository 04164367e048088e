/** An expression as a tree. Models promql/parser/ast.go of Prometheus. Positions count characters of the text. */
import type { Matcher } from '../store/matcher.ts';
import type { FunctionSignature, ValueType } from './signatures.ts';

export interface Range {
  readonly start: number;
  readonly end: number;
}

export interface ParseProblem extends Range {
  readonly message: string;
}

/** When a selector looks: shifted back, or at one time whatever the time of evaluation. */
export interface TimeShift {
  readonly offsetInMs: number;
  readonly at?: number | 'start' | 'end';
}

export interface Selector extends Range, TimeShift {
  readonly kind: 'selector';
  /** Written before the braces; else empty. */
  readonly name: string;
  readonly matchers: readonly Matcher[];
}

export interface RangeSelector extends Range {
  readonly kind: 'range';
  readonly selector: Selector;
  readonly rangeInMs: number;
}

export interface Subquery extends Range, TimeShift {
  readonly kind: 'subquery';
  readonly expr: Expression;
  readonly rangeInMs: number;
  /** 0: that of the server. */
  readonly stepInMs: number;
}

export interface NumberLiteral extends Range {
  readonly kind: 'number';
  readonly value: number;
  readonly isDuration: boolean;
}

export interface StringLiteral extends Range {
  readonly kind: 'string';
  readonly value: string;
}

export interface Call extends Range {
  readonly kind: 'call';
  readonly function: FunctionSignature;
  readonly args: readonly Expression[];
}

export type Aggregator =
  | 'sum'
  | 'avg'
  | 'count'
  | 'min'
  | 'max'
  | 'group'
  | 'stddev'
  | 'stdvar'
  | 'topk'
  | 'bottomk'
  | 'count_values'
  | 'quantile'
  | 'limitk'
  | 'limit_ratio';

export interface Aggregation extends Range {
  readonly kind: 'aggregation';
  readonly operator: Aggregator;
  readonly expr: Expression;
  readonly parameter?: Expression;
  readonly labels: readonly string[];
  readonly isWithout: boolean;
}

export type BinaryOperator =
  | '+'
  | '-'
  | '*'
  | '/'
  | '%'
  | '^'
  | 'atan2'
  | '=='
  | '!='
  | '<'
  | '>'
  | '<='
  | '>='
  | '</'
  | '>/'
  | 'and'
  | 'or'
  | 'unless';

export interface VectorMatching {
  readonly isOn: boolean;
  readonly labels: readonly string[];
  /** Which side may have several for one of the other. */
  readonly many?: 'left' | 'right';
  /** Labels taken over from the side that has one. */
  readonly include: readonly string[];
}

export interface Binary extends Range {
  readonly kind: 'binary';
  readonly operator: BinaryOperator;
  readonly left: Expression;
  readonly right: Expression;
  readonly returnsBool: boolean;
  readonly matching: VectorMatching;
}

export interface Unary extends Range {
  readonly kind: 'unary';
  readonly operator: '+' | '-';
  readonly expr: Expression;
}

export interface Parenthesis extends Range {
  readonly kind: 'parenthesis';
  readonly expr: Expression;
}

export type Expression =
  | Selector
  | RangeSelector
  | Subquery
  | NumberLiteral
  | StringLiteral
  | Call
  | Aggregation
  | Binary
  | Unary
  | Parenthesis;

export function typeOf(expr: Expression): ValueType {
  switch (expr.kind) {
    case 'selector':
    case 'aggregation':
      return 'vector';
    case 'range':
    case 'subquery':
      return 'matrix';
    case 'number':
      return 'scalar';
    case 'string':
      return 'string';
    case 'call':
      return expr.function.returns;
    case 'unary':
    case 'parenthesis':
      return typeOf(expr.expr);
    case 'binary':
      return typeOf(expr.left) === 'scalar' && typeOf(expr.right) === 'scalar' ? 'scalar' : 'vector';
  }
}

export function isComparison(operator: BinaryOperator): boolean {
  return ['==', '!=', '<', '>', '<=', '>='].includes(operator);
}

export function isSetOperator(operator: BinaryOperator): boolean {
  return operator === 'and' || operator === 'or' || operator === 'unless';
}

/** The expression without parentheses around it. */
export function unwrapped(expr: Expression): Expression {
  return expr.kind === 'parenthesis' ? unwrapped(expr.expr) : expr;
}
