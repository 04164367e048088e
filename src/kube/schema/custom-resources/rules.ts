/** Rules in schemas (x-kubernetes-validations), compiled and asked. Models pkg/apiserver/schema/cel/{compilation,validation}.go. What a rule costs when it runs is not counted. */
import { ownValue } from '../../../base/lookup.ts';
import { type Checked, checkExpression } from '../cel/checker.ts';
import { estimateCost } from '../cel/cost.ts';
import { celValue, evaluate, type Variables } from '../cel/evaluate.ts';
import { parseExpression } from '../cel/parser.ts';
import { type Expression, problemsText } from '../cel/syntax.ts';
import type { Type } from '../cel/types.ts';
import { EvaluationProblem, type Value } from '../cel/values.ts';
import {
  duplicateValue,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
} from '../../api/field-error.ts';
import { isObject, jsonEqual, type JsonObject } from '../../json/value.ts';
import { additionalOf, itemsOf, type JsonSchema, type ValidationRule } from './definition.ts';
import { typeOfSchema } from './rule-types.ts';

/** The server makes up a name each time, so that nobody gets used to it. */
const SELF_TYPE = 'selfType';

export interface Compiled {
  readonly expression: Expression | undefined;
  /** What is wrong with it, as the refusal of a definition says. */
  readonly problem: string;
  readonly usesOldSelf: boolean;
  readonly cost: number;
}

/** Compiles an expression about values of a type. `result` is what it has to come to. */
export function compile(text: string, self: Type, optionalOld: boolean, result: 'bool' | 'string'): Compiled {
  const prefix = result === 'string' ? 'messageExpression ' : '';
  const failed = (problem: string): Compiled => ({
    expression: undefined,
    problem,
    usesOldSelf: false,
    cost: 0,
  });
  const parsed = parseExpression(text);
  if ('message' in parsed) return failed(`${prefix}compilation failed: ${problemsText(text, [parsed])}`);
  const old: Type = optionalOld ? { is: 'optional', of: self } : self;
  const checked: Checked = checkExpression(
    parsed,
    new Map([
      ['self', self],
      ['oldSelf', old],
    ]),
  );
  if (checked.problems.length > 0)
    return failed(`${prefix}compilation failed: ${problemsText(text, checked.problems)}`);
  if (checked.type.is !== result)
    return failed(
      result === 'bool'
        ? 'cel expression must evaluate to a bool'
        : 'messageExpression must evaluate to a string',
    );
  return {
    expression: parsed,
    problem: '',
    usesOldSelf: checked.uses.has('oldSelf'),
    cost: estimateCost(parsed, checked.types),
  };
}

/** A rule ready to be asked. */
export interface CompiledRule {
  readonly rule: ValidationRule;
  readonly condition: Compiled;
  readonly message: Compiled | undefined;
}

/** The rules of one place of a schema, and the type of what they are about. */
export interface SchemaNodeRules {
  readonly type: Type | undefined;
  readonly rules: readonly CompiledRule[];
}

/** Schemas never change, and each is asked again and again. */
const compiled = new WeakMap<JsonSchema, SchemaNodeRules>();

export function rulesOf(schema: JsonSchema, isRoot: boolean): SchemaNodeRules {
  const known = compiled.get(schema);
  if (known !== undefined) return known;
  const type = typeOfSchema(schema, SELF_TYPE, isRoot || schema['x-kubernetes-embedded-resource'] === true);
  const rules =
    type === undefined
      ? []
      : (schema['x-kubernetes-validations'] ?? []).map(
          (rule): CompiledRule => ({
            rule,
            condition: compile(rule.rule, type, rule.optionalOldSelf === true, 'bool'),
            message: rule.messageExpression
              ? compile(rule.messageExpression, type, rule.optionalOldSelf === true, 'string')
              : undefined,
          }),
        );
  const here = { type, rules };
  compiled.set(schema, here);
  return here;
}

const ruling = new WeakMap<JsonSchema, boolean>();

/** Whether there are rules in a schema or below: most have none, and need not be walked. */
export function hasRules(schema: JsonSchema | undefined): boolean {
  if (schema === undefined) return false;
  const known = ruling.get(schema);
  if (known !== undefined) return known;
  const has =
    (schema['x-kubernetes-validations']?.length ?? 0) > 0 ||
    hasRules(itemsOf(schema)) ||
    hasRules(additionalOf(schema)) ||
    Object.values(schema.properties ?? {}).some(hasRules);
  ruling.set(schema, has);
  return has;
}

const ruleText = ({ message, rule }: ValidationRule) => (message || rule).trim();
const MESSAGE_MAX = 5 * 1024;

function messageOf({ rule, message }: CompiledRule, variables: Variables): string {
  if (message?.expression !== undefined) {
    const text = attempt(message.expression, variables);
    const trimmed = typeof text === 'string' ? text.trim() : '';
    if (trimmed !== '' && trimmed.length <= MESSAGE_MAX && !trimmed.includes('\n')) return trimmed;
  }
  return rule.message ? rule.message.trim() : `failed rule: ${ruleText(rule)}`;
}

function attempt(expression: Expression, variables: Variables): Value | EvaluationProblem {
  try {
    return evaluate(expression, variables);
  } catch (error) {
    if (error instanceof EvaluationProblem) return error;
    throw error;
  }
}

function runtimeText(problem: EvaluationProblem, rule: ValidationRule): string {
  return problem.message.startsWith('no such overload')
    ? `'${problem.message}': call arguments did not match a supported operator, function or macro signature for rule: ${ruleText(rule)}`
    : `${problem.message} evaluating rule: ${ruleText(rule)}`;
}

/** Where a value stands, and what stood there before; `wasEqual`: something around it did not change at all. */
interface ValueContext {
  readonly path: string;
  readonly old: unknown;
  readonly isRoot: boolean;
  readonly wasEqual: boolean;
}

const fieldOf = (path: string) => (path === '' ? '<nil>' : path);

/** Objects and lists are not printed. */
function failure(rule: ValidationRule, field: string, value: unknown, text: string): FieldError {
  if (rule.reason === 'FieldValueForbidden') return forbiddenValue(field, text);
  if (rule.reason === 'FieldValueRequired') return requiredValue(field, text);
  if (rule.reason === 'FieldValueDuplicate') return duplicateValue(field, value);
  if (typeof value !== 'object') return invalidValue(field, value, text);
  return { reason: 'FieldValueInvalid', message: `Invalid value: ${text}`, field };
}

const joined = (path: string, part: string | undefined) =>
  part ? `${path}${path === '' ? part.replace(/^\./, '') : part}` : path;

/** What the variables of a rule are; undefined when it is about a change and there was nothing before. */
function variablesFor(
  { rule, condition }: CompiledRule,
  self: Value,
  old: Value | undefined,
): Variables | undefined {
  const isOptional = rule.optionalOldSelf === true;
  if (condition.usesOldSelf && old === undefined && !isOptional) return undefined;
  const oldSelf: Value | undefined = isOptional ? { is: 'optional', value: old } : old;
  const variables = new Map<string, Value>([['self', self]]);
  return oldSelf === undefined ? variables : variables.set('oldSelf', oldSelf);
}

function askOne(
  one: CompiledRule,
  variables: Variables,
  value: unknown,
  place: ValueContext,
  out: FieldError[],
): void {
  const { rule, condition } = one;
  if (condition.expression === undefined) return;
  const outcome = attempt(condition.expression, variables);
  const field = fieldOf(place.path);
  if (outcome instanceof EvaluationProblem)
    out.push(invalidValue(field, typeName(value), runtimeText(outcome, rule)));
  else if (outcome !== true && (condition.usesOldSelf || !place.wasEqual))
    out.push(failure(rule, fieldOf(joined(place.path, rule.fieldPath)), value, messageOf(one, variables)));
}

const typeName = (value: unknown): string => {
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return Array.isArray(value) ? 'array' : typeof value;
};

function ask(value: unknown, schema: JsonSchema, place: ValueContext, out: FieldError[]): void {
  const { type, rules } = rulesOf(schema, place.isRoot);
  if (type === undefined || rules.length === 0) return;
  const self = celValue(value, type);
  const old = place.old === undefined || place.old === null ? undefined : celValue(place.old, type);
  for (const one of rules) {
    const variables = variablesFor(one, self, old);
    if (variables !== undefined) askOne(one, variables, value, place, out);
  }
}

function oldItem(item: unknown, schema: JsonSchema, old: unknown): unknown {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old) || !isObject(item)) return undefined;
  return (old as readonly unknown[]).find(
    (one) => isObject(one) && keys.every((key) => jsonEqual(one[key], item[key])),
  );
}

/** The schema of a field and where it stands. */
function fieldIn(schema: JsonSchema, name: string, path: string): readonly [JsonSchema | undefined, string] {
  const isNamed = Object.hasOwn(schema.properties ?? {}, name);
  if (!isNamed) return [additionalOf(schema), `${path}[${name}]`];
  return [ownValue(schema.properties, name), path === '' ? name : `${path}.${name}`];
}

function walk(value: unknown, schema: JsonSchema | undefined, place: ValueContext, out: FieldError[]): void {
  if (value === null || value === undefined || schema === undefined || !hasRules(schema)) return;
  const { path, old } = place;
  const wasEqual = place.wasEqual || (old !== undefined && jsonEqual(old, value));
  ask(value, schema, { ...place, wasEqual }, out);
  const inner = (next: string, before: unknown): ValueContext => ({
    path: next,
    old: before,
    isRoot: false,
    wasEqual,
  });
  if (Array.isArray(value)) {
    const items = itemsOf(schema);
    value.forEach((item, i) => walk(item, items, inner(`${path}[${i}]`, oldItem(item, schema, old)), out));
  } else if (isObject(value)) {
    const before = isObject(old) ? old : undefined;
    for (const name in value) {
      const [known, at] = fieldIn(schema, name, path);
      walk(value[name], known, inner(at, ownValue(before, name)), out);
    }
  }
}

/** Asks all rules of a schema about an object; `old` is what it was before an update. */
export function validateRules(
  object: JsonObject,
  schema: JsonSchema,
  old: JsonObject | undefined,
  out: FieldError[],
): void {
  walk(object, schema, { path: '', old, isRoot: true, wasEqual: false }, out);
}
