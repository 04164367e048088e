/** Whether the parts of an expression fit together. Models checkAST of promql/parser/parse.go of Prometheus. */
import { quote } from '../../../../../base/go/quote.ts';
import { compileMatcher } from '../store/matcher.ts';
import {
  type Aggregation,
  type Binary,
  type Call,
  type Expression,
  isComparison,
  isSetOperator,
  type Range,
  type Selector,
  typeOf,
  type ParseProblem,
} from './syntax.ts';
import type { ValueType } from './signatures.ts';

const DOCUMENTED: Readonly<Record<ValueType, string>> = {
  vector: 'instant vector',
  matrix: 'range vector',
  scalar: 'scalar',
  string: 'string',
};
const SCALAR_PARAMETER: ReadonlySet<string> = new Set([
  'topk',
  'bottomk',
  'quantile',
  'limitk',
  'limit_ratio',
]);

class Checker {
  readonly problems: ParseProblem[] = [];
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  private complain({ start, end }: Range, message: string): void {
    this.problems.push({ start, end, message });
  }

  check(expr: Expression): ValueType {
    switch (expr.kind) {
      case 'number':
      case 'string':
        break;
      case 'selector':
        this.selector(expr, false);
        break;
      case 'range':
        this.check(expr.selector);
        break;
      case 'parenthesis':
        this.check(expr.expr);
        break;
      case 'unary': {
        const type = this.check(expr.expr);
        if (type !== 'scalar' && type !== 'vector')
          this.complain(
            expr,
            `unary expression only allowed on expressions of type scalar or instant vector, got ${quote(DOCUMENTED[type])}`,
          );
        break;
      }
      case 'subquery': {
        const type = this.check(expr.expr);
        if (type !== 'vector')
          this.complain(expr, `subquery is only allowed on instant vector, got ${type} instead`);
        break;
      }
      case 'aggregation':
        this.aggregation(expr);
        break;
      case 'call':
        this.call(expr);
        break;
      case 'binary':
        this.binary(expr);
        break;
    }
    return typeOf(expr);
  }

  private expect(expr: Expression, wanted: ValueType, context: string): void {
    const type = this.check(expr);
    if (type !== wanted)
      this.complain(expr, `expected type ${DOCUMENTED[wanted]} in ${context}, got ${DOCUMENTED[type]}`);
  }

  private selector(selector: Selector, mayBeEmpty: boolean): void {
    const { name, matchers } = selector;
    if (name !== '') {
      for (const matcher of matchers.slice(0, -1))
        if (matcher.name === '__name__')
          this.complain(
            selector,
            `metric name must not be set twice: ${quote(name)} or ${quote(matcher.value)}`,
          );
    } else if (!mayBeEmpty && matchers.every((matcher) => compileMatcher(matcher)('')))
      this.complain(selector, 'vector selector must contain at least one non-empty matcher');
  }

  private aggregation({ operator, expr, parameter }: Aggregation): void {
    this.expect(expr, 'vector', 'aggregation expression');
    if (parameter === undefined) return;
    if (SCALAR_PARAMETER.has(operator)) this.expect(parameter, 'scalar', 'aggregation parameter');
    if (operator === 'count_values') this.expect(parameter, 'string', 'aggregation parameter');
  }

  private call(call: Call): void {
    const { name, takes, variadic } = call.function;
    const count = call.args.length;
    const least = takes.length - 1;
    if (variadic === 0) {
      if (count !== takes.length)
        this.complain(call, `expected ${takes.length} argument(s) in call to ${quote(name)}, got ${count}`);
    } else if (count < least)
      this.complain(call, `expected at least ${least} argument(s) in call to ${quote(name)}, got ${count}`);
    else if (variadic > 0 && count > least + variadic)
      this.complain(
        call,
        `expected at most ${least + variadic} argument(s) in call to ${quote(name)}, got ${count}`,
      );
    const info = name === 'info' ? call.args[1] : undefined;
    if (info !== undefined) this.infoSelector(call, info);
    for (const [i, arg] of call.args.entries()) {
      if (i >= takes.length && variadic === 0) break;
      if (arg === info && info.kind === 'selector') continue;
      this.expect(arg, takes[Math.min(i, least)] as ValueType, `call to function ${quote(name)}`);
    }
  }

  /** Says which labels to add: not a selection of its own. */
  private infoSelector(call: Call, arg: Expression): void {
    const type = typeOf(arg);
    if (type !== 'vector')
      this.complain(call, `expected type instant vector in call to function "info", got ${DOCUMENTED[type]}`);
    if (arg.kind !== 'selector') this.complain(arg, 'expected label selectors only');
    else if (arg.name !== '')
      this.complain(arg, 'expected label selectors only, got vector selector instead');
  }

  /** The operator with its modifiers, without the blanks around it. */
  private operatorRange({ left, right }: Binary): Range {
    let start = left.end;
    let end = right.start - 1;
    while (/\s/.test(this.text[start] ?? '')) start += 1;
    while (/\s/.test(this.text[end] ?? '')) end -= 1;
    return { start, end };
  }

  private binary(expr: Binary): void {
    const types = [this.check(expr.left), this.check(expr.right)] as const;
    this.modifiers(expr, types);
    for (const [i, side] of [expr.left, expr.right].entries())
      if (types[i] !== 'scalar' && types[i] !== 'vector')
        this.complain(side, 'binary expression must contain only scalar and instant vector types');
    this.matching(expr, types);
  }

  private modifiers(expr: Binary, types: readonly ValueType[]): void {
    const { operator, matching, returnsBool } = expr;
    if (returnsBool && !isComparison(operator))
      this.complain(this.operatorRange(expr), 'bool modifier can only be used on comparison operators');
    if (isComparison(operator) && !returnsBool && types.every((type) => type === 'scalar'))
      this.complain(this.operatorRange(expr), 'comparisons between scalars must use BOOL modifier');
    for (const label of matching.isOn ? matching.labels : [])
      for (const _ of matching.include.filter((other) => other === label))
        this.complain(
          this.operatorRange(expr),
          `label ${quote(label)} must not occur in ON and GROUP clause at once`,
        );
  }

  private matching(expr: Binary, types: readonly ValueType[]): void {
    const { operator, matching } = expr;
    if (types.some((type) => type !== 'vector')) {
      if (matching.labels.length > 0)
        this.complain(expr, 'vector matching only allowed between instant vectors');
    } else if (isSetOperator(operator) && matching.many !== undefined) {
      this.complain(expr, `no grouping allowed for ${quote(operator)} operation`);
      this.complain(expr, 'set operations must always be many-to-many');
    }
    if (isSetOperator(operator) && types.includes('scalar'))
      this.complain(expr, `set operator ${quote(operator)} not allowed in binary scalar expression`);
  }
}

export function typeProblems(expr: Expression, text: string): readonly ParseProblem[] {
  const checker = new Checker(text);
  checker.check(expr);
  return checker.problems;
}
