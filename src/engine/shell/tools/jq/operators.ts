import { lookupTable } from '../../../../base/lookup.ts';
import { checkDepth, checkLength, type Invocation } from '../support/invocation.ts';
import { compare, describe, type Dictionary, isDictionary, isList, JqError, type Value } from './values.ts';

const VERBS: Readonly<Record<string, string>> = lookupTable({
  '+': 'added',
  '-': 'subtracted',
  '*': 'multiplied',
  '/': 'divided',
  '%': 'divided',
});

function add(call: Invocation, a: Value, b: Value): Value | undefined {
  if (a === null || b === null) return a ?? b;
  if (typeof a === 'string' && typeof b === 'string') {
    checkLength(a.length + b.length);
    call.spendBytes((a.length >> 6) + (b.length >> 2));
    return a + b;
  }
  if (isList(a) && isList(b)) {
    checkLength(a.length + b.length);
    call.spendBytes((a.length >> 3) + b.length);
    return a.concat(b);
  }
  return isDictionary(a) && isDictionary(b) ? merge(call, a, b, false) : undefined;
}

function merge(call: Invocation, a: Dictionary, b: Dictionary, isDeep: boolean, depth = 0): Dictionary {
  checkDepth(depth);
  call.spendBytes(2 + a.size + b.size);
  const merged = new Map(a);
  for (const [key, value] of b) {
    const old = a.get(key);
    merged.set(
      key,
      isDeep && isDictionary(old) && isDictionary(value) ? merge(call, old, value, true, depth + 1) : value,
    );
  }
  return merged;
}

function multiply(call: Invocation, a: Value, b: Value): Value | undefined {
  const [text, count] = typeof a === 'string' ? [a, b] : [b, a];
  if (typeof text !== 'string' || typeof count !== 'number')
    return isDictionary(a) && isDictionary(b) ? merge(call, a, b, true) : undefined;
  if (!(count >= 0)) return null;
  checkLength(Math.max(1, text.length) * count);
  call.spendBytes(text.length * Math.floor(count));
  return text.repeat(count);
}

export function splitText(call: Invocation, text: string, separator: string): Value {
  call.spendBytes(text.length);
  return text === '' || separator === '' ? Array.from(text) : text.split(separator);
}

function onNumbers(operator: string, a: number, b: number): number | undefined {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '/') return b === 0 ? undefined : a / b;
  return Math.trunc(b) === 0 ? undefined : (Math.trunc(a) % Math.trunc(b)) + 0;
}

function onOthers(call: Invocation, operator: string, a: Value, b: Value): Value | undefined {
  if (operator === '+') return add(call, a, b);
  if (operator === '*') return multiply(call, a, b);
  if (operator === '-' && isList(a) && isList(b)) {
    call.spendBytes(a.length);
    return a.filter((item) => !b.some((other) => compare(call, item, other) === 0));
  }
  return operator === '/' && typeof a === 'string' && typeof b === 'string'
    ? splitText(call, a, b)
    : undefined;
}

/** Arithmetic and comparisons. */
export function operate(call: Invocation, operator: string, a: Value, b: Value): Value {
  const verb = VERBS[operator];
  if (verb === undefined) {
    const order = compare(call, a, b);
    return operator === '!=' ? order !== 0 : operator.includes(order === 0 ? '=' : order < 0 ? '<' : '>');
  }
  const areNumbers = typeof a === 'number' && typeof b === 'number';
  const result = areNumbers ? onNumbers(operator, a, b) : onOthers(call, operator, a, b);
  if (result !== undefined) return result;
  throw new JqError(
    `${describe(call, a)} and ${describe(call, b)} cannot be ${verb}${areNumbers ? ' because the divisor is zero' : ''}`,
  );
}
