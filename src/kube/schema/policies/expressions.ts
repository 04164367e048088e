/** Expressions of policies: what they may speak of, and what they come to. Models apiserver pkg/admission/plugin/cel. The variable `authorizer` is not modelled. */
import { checkExpression } from '../cel/checker.ts';
import { evaluate, type Variables } from '../cel/evaluate.ts';
import { parseExpression } from '../cel/parser.ts';
import { type Expression, problemsText } from '../cel/syntax.ts';
import { BOOL, DYN, type ObjectField, STRING, type Type, typeText } from '../cel/types.ts';
import { EvaluationProblem, type Value } from '../cel/values.ts';
import type { NamedExpression } from './types.ts';

const objectOf = (name: string, fields: Readonly<Record<string, Type>>): Type => ({
  is: 'object',
  name,
  fields: new Map(
    Object.entries(fields).map(([field, type]): [string, ObjectField] => [field, { name: field, type }]),
  ),
});
const texts = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, STRING]));

const KIND = objectOf('kubernetes.GroupVersionKind', texts('group', 'version', 'kind'));
const RESOURCE = objectOf('kubernetes.GroupVersionResource', texts('group', 'version', 'resource'));
const STRINGS: Type = { is: 'list', of: STRING };

export const REQUEST: Type = objectOf('kubernetes.AdmissionRequest', {
  ...texts('subResource', 'requestSubResource', 'name', 'namespace', 'operation'),
  kind: KIND,
  resource: RESOURCE,
  requestKind: KIND,
  requestResource: RESOURCE,
  userInfo: objectOf('kubernetes.UserInfo', {
    ...texts('username', 'uid'),
    groups: STRINGS,
    extra: { is: 'map', key: STRING, of: STRINGS },
  }),
  dryRun: BOOL,
  options: DYN,
});

type Scope = ReadonlyMap<string, Type>;
const NOTHING_KNOWN: Scope = new Map();

/**
 * What expressions may name, with types: `variables` has those that the policy defines itself. `known` has better types than any for those that it names: `object`,
 * `oldObject`, `params`.
 */
export function scopeOf(hasParams: boolean, own: Scope, known = NOTHING_KNOWN): Scope {
  const fields = new Map([...own].map(([name, type]): [string, ObjectField] => [name, { name, type }]));
  return new Map<string, Type>([
    ['object', DYN],
    ['oldObject', DYN],
    ['namespaceObject', DYN],
    ['request', REQUEST],
    ...(hasParams ? [['params', DYN] as const] : []),
    ...(own.size > 0 ? [['variables', { is: 'object', name: 'kubernetes.variables', fields }] as const] : []),
    ...known,
  ]);
}

export interface Compiled {
  readonly expression: Expression;
  readonly type: Type;
}

/** An expression with its type, or its problems as they are shown. */
export function checked(text: string, scope: Scope): Compiled | string {
  const expression = parseExpression(text);
  if ('message' in expression) return problemsText(text, [expression]);
  const { problems, type } = checkExpression(expression, scope);
  return problems.length > 0 ? problemsText(text, problems) : { expression, type };
}

/** Compiles an expression, or says what is wrong with it. `wanted`: the types that it may come to; none for any. */
export function compile(text: string, scope: Scope, wanted: readonly Type['is'][]): Compiled | string {
  const compiled = checked(text, scope);
  if (typeof compiled === 'string') return `compilation failed: ${compiled}`;
  const { expression, type } = compiled;
  if (wanted.length === 0 || wanted.includes(type.is)) return { expression, type };
  const names = wanted.map((name) => (name === 'null' ? 'null_type' : name));
  return names.length === 1
    ? `must evaluate to ${names[0]} but got ${typeText(type)}`
    : `must evaluate to one of [${names.join(' ')}] but got ${typeText(type)}`;
}

/** The policy's own variables by name: each may speak of those before it. The problems are by its place. */
export function compileVariables(
  variables: readonly NamedExpression[],
  hasParams: boolean,
  known = NOTHING_KNOWN,
) {
  const types = new Map<string, Type>();
  const compiled = new Map<string, Compiled>();
  const problems = new Map<number, string>();
  variables.forEach(({ name = '', expression = '' }, i) => {
    const result = compile(expression, scopeOf(hasParams, types, known), []);
    types.set(name, typeof result === 'string' ? DYN : result.type);
    if (typeof result === 'string') problems.set(i, result);
    else compiled.set(name, result);
  });
  return { types, compiled, problems };
}

/** What the expression comes to, or why it comes to nothing. */
export function outcomeOf({ expression }: Compiled, variables: Variables): Value | EvaluationProblem {
  try {
    return evaluate(expression, variables);
  } catch (error) {
    if (error instanceof EvaluationProblem) return error;
    throw error;
  }
}

/** Variables are worked out when somebody asks for them, and once. */
class LazyVariables extends Map<string, Value> {
  private readonly sources: ReadonlyMap<string, Compiled>;
  private readonly scope: Variables;

  constructor(sources: ReadonlyMap<string, Compiled>, around: Variables) {
    super();
    this.sources = sources;
    this.scope = new Map<string, Value>([...around, ['variables', { is: 'map', entries: this }]]);
  }

  override get(name: string): Value | undefined {
    const source = this.sources.get(name);
    if (source === undefined || super.has(name)) return super.get(name);
    const value = outcomeOf(source, this.scope);
    if (value instanceof EvaluationProblem)
      throw new EvaluationProblem(`composited variable "${name}" fails to evaluate: ${value.message}`);
    super.set(name, value);
    return value;
  }
}

export const withVariables = (around: Variables, sources: ReadonlyMap<string, Compiled>): Variables =>
  new Map<string, Value>([
    ...around,
    ['variables', { is: 'map', entries: new LazyVariables(sources, around) }],
  ]);
