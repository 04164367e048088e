/** Evaluates checked expressions. Models cel-go interpreter: of `&&`, `||` and the macros, one side that decides hides the other's error. */
import { ownValue } from '../../../base/lookup.ts';
import { qualifiedName } from './checker.ts';
import { callFunction } from './functions/functions.ts';
import { base64Bytes } from './functions/conversions.ts';
import { durationOf, timestampOf } from './functions/times.ts';
import type { Expression, Literal, Loop, Struct } from './syntax.ts';
import type { Type } from './types.ts';
import { EvaluationProblem, has, kindOf, noOverload, type Value, valueOfJson } from './values.ts';

export type Variables = ReadonlyMap<string, Value>;

const READERS = { timestamp: timestampOf, duration: durationOf, bytes: base64Bytes };

/** A value of an API object as expressions see it. */
export const celValue = (value: unknown, type: Type): Value => valueOfJson(value, type, READERS);

function ofLiteral(literal: Literal): Value {
  if (literal.of === 'null') return null;
  if (literal.of === 'uint') return { is: 'uint', value: literal.value };
  return literal.of === 'bytes' ? { is: 'bytes', bytes: literal.value } : literal.value;
}

function fieldOf(of: Value, field: string): Value | undefined {
  if (kindOf(of) === 'map') return has(of, 'map').entries.get(field);
  const { raw, fields } = has(of, 'object');
  const known = fields.get(field);
  const value = known === undefined ? undefined : ownValue(raw, known.name);
  return known === undefined || value === undefined ? undefined : celValue(value, known.type);
}

function select(expression: Extract<Expression, { is: 'select' }>, variables: Variables): Value {
  const whole = valueOf(expression.of, variables);
  const isOptional = kindOf(whole) === 'optional';
  const of = isOptional ? has(whole, 'optional').value : whole;
  const value = of === undefined || of === null ? undefined : fieldOf(of, expression.field);
  if (expression.test) return value !== undefined;
  if (expression.optional || isOptional) return { is: 'optional', value };
  if (value === undefined) throw new EvaluationProblem(`no such key: ${expression.field}`);
  return value;
}

/** A result, or the problem that kept it from coming about. */
type Outcome = { readonly value: Value } | { readonly problem: EvaluationProblem };

function attempt(expression: Expression, variables: Variables): Outcome {
  try {
    return { value: valueOf(expression, variables) };
  } catch (error) {
    if (error instanceof EvaluationProblem) return { problem: error };
    throw error;
  }
}

/** Whether any of the outcomes is `decisive`; if none is, an error among them counts. */
function decided(outcomes: Iterable<Outcome>, decisive: boolean): boolean {
  let problem: EvaluationProblem | undefined;
  for (const outcome of outcomes) {
    if ('problem' in outcome) problem ??= outcome.problem;
    else if (outcome.value === decisive) return decisive;
    else if (typeof outcome.value !== 'boolean') problem ??= new EvaluationProblem('no such overload');
  }
  if (problem !== undefined) throw problem;
  return !decisive;
}

function* outcomesOf(parts: readonly Expression[], variables: Variables): Generator<Outcome> {
  for (const part of parts) yield attempt(part, variables);
}

function call(expression: Extract<Expression, { is: 'call' }>, variables: Variables): Value {
  const { name, target, args } = expression;
  if (name === '_&&_') return decided(outcomesOf(args, variables), false);
  if (name === '_||_') return decided(outcomesOf(args, variables), true);
  if (name === '_?_:_') {
    const condition = valueOf(args[0] as Expression, variables);
    if (typeof condition !== 'boolean') return noOverload();
    return valueOf((condition ? args[1] : args[2]) as Expression, variables);
  }
  const values = args.map((arg) => valueOf(arg, variables));
  if (target === undefined) return callFunction(name, values);
  const front = qualifiedName(target);
  const isValue = front === undefined || variables.has(front.split('.')[0] ?? '');
  return isValue
    ? callFunction(name, [valueOf(target, variables), ...values])
    : callFunction(`${front}.${name}`, values);
}

/** What the variables of a macro are, element by element. */
function rangeOf(loop: Loop, variables: Variables): readonly (readonly Value[])[] {
  const range = valueOf(loop.range, variables);
  const two = loop.variables.length === 2;
  if (Array.isArray(range))
    return (range as readonly Value[]).map((item, i) => (two ? [BigInt(i), item] : [item]));
  if (kindOf(range) === 'optional') {
    const { value } = has(range, 'optional');
    return value === undefined ? [] : [[value]];
  }
  return [...has(range, 'map').entries].map(([key, value]) => [key, value]);
}

function scopeOf(loop: Loop, variables: Variables, element: readonly Value[]): Variables {
  charge(1);
  const inner = new Map(variables);
  loop.variables.forEach((name, i) => inner.set(name, element[i] ?? null));
  return inner;
}

function runLoop(loop: Loop, variables: Variables): Value {
  const { body, where } = loop;
  const scopes = rangeOf(loop, variables).map((element) => scopeOf(loop, variables, element));
  const first = (scope: Variables): Value => scope.get(loop.variables[0] ?? '') ?? null;
  const chosen = () => scopes.filter((scope) => where === undefined || valueOf(where, scope) === true);
  switch (loop.name) {
    case 'all':
    case 'exists': {
      const outcomes = function* (): Generator<Outcome> {
        for (const scope of scopes) yield attempt(body, scope);
      };
      return decided(outcomes(), loop.name === 'exists');
    }
    case 'exists_one':
    case 'existsOne':
      return scopes.filter((scope) => valueOf(body, scope) === true).length === 1;
    case 'filter':
      return scopes.filter((scope) => valueOf(body, scope) === true).map(first);
    case 'transformMap':
      return {
        is: 'map',
        entries: new Map(chosen().map((scope) => [first(scope) as string, valueOf(body, scope)])),
      };
    case 'optMap':
      return { is: 'optional', value: scopes[0] && valueOf(body, scopes[0]) };
    case 'optFlatMap':
      return scopes[0] === undefined ? { is: 'optional', value: undefined } : valueOf(body, scopes[0]);
    default:
      return chosen().map((scope) => valueOf(body, scope));
  }
}

function make({ name, fields }: Struct, variables: Variables): Value {
  const entries = new Map<string, Value>();
  for (const field of fields) {
    const value = valueOf(field.value, variables);
    const kept = field.optional ? has(value, 'optional').value : value;
    if (kept !== undefined) entries.set(field.name, kept);
  }
  return { is: 'map', entries, madeAs: name };
}

/** kube-apiserver's cost limit for one expression. Here a node or an element of a loop costs one unit. */
const COST_MAX = 1_000_000;
/** Of the evaluation in progress; undefined between evaluations. */
let cost: number | undefined;

class CostExceeded extends Error {}

function charge(units: number): void {
  cost = (cost ?? 0) + units;
  if (cost > COST_MAX) throw new CostExceeded();
}

/** The value of an expression; throws an `EvaluationProblem` when it has none. */
export function evaluate(expression: Expression, variables: Variables): Value {
  // A policy's variables are evaluated when they are first read, inside the expression that reads them.
  if (cost !== undefined) return valueOf(expression, variables);
  try {
    return valueOf(expression, variables);
  } catch (error) {
    throw error instanceof CostExceeded
      ? new EvaluationProblem('operation cancelled: actual cost limit exceeded')
      : error;
  } finally {
    cost = undefined;
  }
}

function valueOf(expression: Expression, variables: Variables): Value {
  const value = compute(expression, variables);
  // Repeated concatenation doubles a value at each step.
  const isBuilt = expression.is === 'call' && (typeof value === 'string' || Array.isArray(value));
  if (isBuilt) charge(Math.floor(value.length / 10));
  return value;
}

function compute(expression: Expression, variables: Variables): Value {
  charge(1);
  switch (expression.is) {
    case 'literal':
      return ofLiteral(expression.literal);
    case 'name':
      return variables.get(expression.name) ?? typeNamed(expression.name, variables);
    case 'select':
      return select(expression, variables);
    case 'call':
      return call(expression, variables);
    case 'list':
      return expression.items.map((item) => valueOf(item, variables));
    case 'map':
      return {
        is: 'map',
        entries: new Map(
          expression.entries.map(([key, value]) => [
            valueOf(key, variables) as string,
            valueOf(value, variables),
          ]),
        ),
      };
    case 'struct':
      return make(expression, variables);
    default:
      return runLoop(expression, variables);
  }
}

/** A name that is no variable is a type; a variable may be null. */
const typeNamed = (name: string, variables: Variables): Value =>
  variables.has(name) ? null : { is: 'type', name: name === 'null_type' ? 'null' : name };
