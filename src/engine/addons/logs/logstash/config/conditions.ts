/** Whether a condition of the configuration holds for an event. Models logstash-core org/logstash/config/ir/compiler/EventCondition.java. */
import type { Json } from '../../../../../kube/json/value.ts';
import { type Event, pathOf, stringifyFieldValue, valueAt } from '../event.ts';
import { rubyExpression } from '../grok/expression.ts';
import { SettingProblem } from './settings.ts';
import type { CompareOperator, Condition, Operand } from './syntax.ts';

type Test = (event: Event) => boolean;
type Reader = (event: Event) => Json | undefined;

function readerOf(operand: Operand): Reader {
  switch (operand.kind) {
    case 'text':
      return () => operand.text;
    case 'number':
      return () => operand.number;
    case 'regexp':
      return () => operand.source;
    case 'field': {
      const path = pathOf(operand.reference);
      return (event) => valueAt(event, path);
    }
    case 'list': {
      const readers = operand.items.map(readerOf);
      return (event) => readers.map((read) => read(event) ?? null);
    }
  }
}

const equal = (one: Json | undefined, other: Json | undefined): boolean =>
  one === other ||
  (typeof one === 'object' && typeof other === 'object' && JSON.stringify(one) === JSON.stringify(other));

/** Numbers are compared with numbers and texts with texts; all else has no order. */
function inOrder(one: Json | undefined, other: Json | undefined, operator: CompareOperator): boolean {
  const isNumber = typeof one === 'number' && typeof other === 'number';
  const isText = typeof one === 'string' && typeof other === 'string';
  if (!isNumber && !isText) return false;
  switch (operator) {
    case '<':
      return one < other;
    case '<=':
      return one <= other;
    case '>':
      return one > other;
    default:
      return one >= other;
  }
}

function contains(all: Json | undefined, one: Json | undefined): boolean {
  if (one === undefined || all === undefined) return false;
  if (Array.isArray(all)) return (all as readonly Json[]).some((item) => equal(item, one));
  return typeof all === 'string' && all.includes(stringifyFieldValue(one));
}

export function compileCondition(condition: Condition): Test {
  switch (condition.test) {
    case 'value': {
      const read = readerOf(condition.value);
      return (event) => {
        const value = read(event);
        return value !== undefined && value !== null && value !== false;
      };
    }
    case 'compare': {
      const [left, right] = [readerOf(condition.left), readerOf(condition.right)];
      const { operator } = condition;
      if (operator === '==') return (event) => equal(left(event), right(event));
      if (operator === '!=') return (event) => !equal(left(event), right(event));
      return (event) => inOrder(left(event), right(event), operator);
    }
    case 'in': {
      const [left, right] = [readerOf(condition.left), readerOf(condition.right)];
      return (event) => contains(right(event), left(event)) !== condition.isNegated;
    }
    case 'match': {
      const read = readerOf(condition.left);
      const expression = rubyExpression(condition.source);
      if (expression === undefined)
        throw new SettingProblem(`invalid regular expression /${condition.source}/`);
      return (event) => {
        const value = read(event);
        return (
          (value !== undefined && value !== null && expression.test(stringifyFieldValue(value))) !==
          condition.isNegated
        );
      };
    }
    case 'not': {
      const test = compileCondition(condition.of);
      return (event) => !test(event);
    }
    default: {
      const [left, right] = [compileCondition(condition.left), compileCondition(condition.right)];
      const { test } = condition;
      if (test === 'and') return (event) => left(event) && right(event);
      if (test === 'or') return (event) => left(event) || right(event);
      return test === 'xor'
        ? (event) => left(event) !== right(event)
        : (event) => !(left(event) && right(event));
    }
  }
}
