/** Expressions as text again, in Prometheus' own style, on one line or on several. Models promql/parser/printer.go and prettier.go. */
import { fixedFloat, plainFloat } from '../../../../../base/go/float.ts';
import { printDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { nameText } from '../labels.ts';
import { matcherText } from '../store/matcher.ts';
import {
  type Aggregation,
  type Binary,
  type Expression,
  type Selector,
  type TimeShift,
  typeOf,
} from './syntax.ts';

function names(labels: readonly string[]): string {
  return `(${labels.map(nameText).join(', ')})`;
}

function shiftText({ offsetInMs, at }: TimeShift): string {
  const time = at === undefined ? '' : ` @ ${typeof at === 'number' ? fixedFloat(at / 1000, 3) : `${at}()`}`;
  const sign = offsetInMs < 0 ? '-' : '';
  return `${time}${offsetInMs === 0 ? '' : ` offset ${sign}${printDuration(Math.abs(offsetInMs))}`}`;
}

function selectorText({ name, matchers }: Selector): string {
  const shown = matchers
    .filter((one) => !(one.name === '__name__' && one.operator === '=' && one.value === name && name !== ''))
    .map(matcherText)
    .sort();
  return `${name}${shown.length > 0 ? `{${shown.join(',')}}` : ''}`;
}

function aggregatorText({ operator, labels, isWithout }: Aggregation): string {
  if (isWithout) return `${operator} without ${names(labels)} `;
  return labels.length > 0 ? `${operator} by ${names(labels)} ` : operator;
}

/** The operator with its modifiers. Those that mean nothing between these operands are not printed. */
function operatorText({ operator, returnsBool, matching, left, right }: Binary): string {
  const { isOn, labels, many, include } = matching;
  let text = `${operator}${returnsBool ? ' bool' : ''}`;
  if (typeOf(left) !== 'vector' || typeOf(right) !== 'vector') return text;
  if (isOn || labels.length > 0 || many !== undefined)
    text += ` ${isOn ? 'on' : 'ignoring'} ${names(labels)}`;
  return many === undefined ? text : `${text} group_${many} ${names(include)}`;
}

export function printExpression(expr: Expression): string {
  switch (expr.kind) {
    case 'number': {
      const sign = expr.value < 0 ? '-' : '';
      return expr.isDuration
        ? `${sign}${printDuration(Math.abs(expr.value) * 1000)}`
        : plainFloat(expr.value);
    }
    case 'string':
      return quote(expr.value);
    case 'parenthesis':
      return `(${printExpression(expr.expr)})`;
    case 'unary':
      return `${expr.operator}${printExpression(expr.expr)}`;
    case 'selector':
      return `${selectorText(expr)}${shiftText(expr)}`;
    case 'range':
      return `${selectorText(expr.selector)}[${printDuration(expr.rangeInMs)}]${shiftText(expr.selector)}`;
    case 'subquery':
      return `${printExpression(expr.expr)}${subqueryText(expr)}`;
    case 'call':
      return `${expr.function.name}(${expr.args.map(printExpression).join(', ')})`;
    case 'aggregation': {
      const parameter = expr.parameter === undefined ? '' : `${printExpression(expr.parameter)}, `;
      return `${aggregatorText(expr)}(${parameter}${printExpression(expr.expr)})`;
    }
    case 'binary':
      return `${printExpression(expr.left)} ${operatorText(expr)} ${printExpression(expr.right)}`;
  }
}

function subqueryText(expr: Extract<Expression, { kind: 'subquery' }>): string {
  const step = expr.stepInMs === 0 ? '' : printDuration(expr.stepInMs);
  return `[${printDuration(expr.rangeInMs)}:${step}]${shiftText(expr)}`;
}

const LONGEST_LINE = 100;
const INDENT = '  ';

/** The expression on as many lines as it needs. */
export function prettyExpression(expr: Expression, level = 0): string {
  const text = printExpression(expr);
  const indent = INDENT.repeat(level);
  const inner = (one: Expression) => prettyExpression(one, level + 1);
  if (expr.kind === 'unary') return `${indent}${expr.operator}${prettyExpression(expr.expr, level).trim()}`;
  if (expr.kind === 'subquery')
    return text.length > LONGEST_LINE ? `${prettyExpression(expr.expr, level)}${subqueryText(expr)}` : text;
  if (text.length <= LONGEST_LINE) return `${indent}${text}`;
  switch (expr.kind) {
    case 'parenthesis':
      return `${indent}(\n${inner(expr.expr)}\n${indent})`;
    case 'call':
      return `${indent}${expr.function.name}(\n${expr.args.map(inner).join(',\n')}\n${indent})`;
    case 'aggregation': {
      const parameter = expr.parameter === undefined ? '' : `${inner(expr.parameter)},\n`;
      return `${indent}${aggregatorText(expr)}(\n${parameter}${inner(expr.expr)}\n${indent})`;
    }
    case 'binary':
      return `${inner(expr.left)}\n${indent}${operatorText(expr)}\n${inner(expr.right)}`;
    case 'number':
    case 'string':
    case 'selector':
    case 'range':
      return `${indent}${text}`;
  }
}
