/** Finds the type of every part of an expression, and what does not fit. Models cel-go checker/checker.go. */
import { signaturesOf } from './functions/functions.ts';
import type { Expression, Literal, Loop, Problem, Struct } from './syntax.ts';
import {
  type Bindings,
  BOOL,
  substituteTypeParams,
  DYN,
  isAssignable,
  INT,
  type Signature,
  STRING,
  type Type,
  typeText,
} from './types.ts';

/** Names and what they are; inner ones hide outer ones. */
type Scope = ReadonlyMap<string, Type>;

export interface Checked {
  readonly type: Type;
  readonly types: ReadonlyMap<Expression, Type>;
  readonly problems: readonly Problem[];
  /** Names of variables that it uses. */
  readonly uses: ReadonlySet<string>;
}

const OF_LITERAL: Readonly<Record<Literal['of'], Type>> = {
  string: STRING,
  int: INT,
  uint: { is: 'uint' },
  double: { is: 'double' },
  bytes: { is: 'bytes' },
  bool: BOOL,
  null: { is: 'null' },
};
/** Types are values, too: `type(x) == int`. */
const TYPE_NAMES: ReadonlySet<string> = new Set(
  'int uint double string bytes bool list map null_type type'.split(' '),
);

/** `a.b.c` of names and dots: a function's name may be such. */
export function qualifiedName(expression: Expression): string | undefined {
  if (expression.is === 'name') return expression.name;
  if (expression.is !== 'select' || expression.test || expression.optional) return undefined;
  const front = qualifiedName(expression.of);
  return front === undefined ? undefined : `${front}.${expression.field}`;
}

class Checker {
  readonly types = new Map<Expression, Type>();
  readonly problems: Problem[] = [];
  readonly uses = new Set<string>();

  check(expression: Expression, scope: Scope): Type {
    const type = this.typeOf(expression, scope);
    this.types.set(expression, type);
    return type;
  }

  private typeOf(expression: Expression, scope: Scope): Type {
    switch (expression.is) {
      case 'literal':
        return OF_LITERAL[expression.literal.of];
      case 'name':
        return this.nameType(expression.name, expression.at, scope);
      case 'select':
        return this.selectType(expression, scope);
      case 'call':
        return this.callType(expression, scope);
      case 'list':
        return { is: 'list', of: this.common(expression.items, scope) };
      case 'map':
        return {
          is: 'map',
          key: this.common(
            expression.entries.map(([key]) => key),
            scope,
          ),
          of: this.common(
            expression.entries.map(([, value]) => value),
            scope,
          ),
        };
      case 'struct':
        return this.structType(expression, scope);
      default:
        return this.loopType(expression, scope);
    }
  }

  /** Only some expressions can make objects: those whose scope has the first word of the type. */
  private structType({ name, fields, at }: Struct, scope: Scope): Type {
    const of = scope.get(name.split('.')[0] ?? '');
    if (of?.is !== 'object' || of.made !== true)
      return this.complain(at, `undeclared reference to '${name}' (in container '')`);
    for (const field of fields) {
      const given = this.check(field.value, scope);
      // Objects without fields of their own take any.
      const wanted = of.fields.size === 0 ? DYN : of.fields.get(field.name)?.type;
      if (wanted === undefined) this.complain(field.at, `undefined field '${field.name}'`);
      else if (!field.optional && !isAssignable(wanted, given, new Map()))
        this.complain(
          field.at,
          `expected type of field '${field.name}' is '${typeText(wanted)}' but provided type is '${typeText(given)}'`,
        );
    }
    return { is: 'object', name, fields: of.fields };
  }

  private complain(at: number, message: string): Type {
    this.problems.push({ at, message });
    return DYN;
  }

  private nameType(name: string, at: number, scope: Scope): Type {
    const type = scope.get(name);
    if (type !== undefined) {
      this.uses.add(name);
      return type;
    }
    return TYPE_NAMES.has(name)
      ? { is: 'type' }
      : this.complain(at, `undeclared reference to '${name}' (in container '')`);
  }

  /** Elements of a literal have one type. */
  private common(items: readonly Expression[], scope: Scope): Type {
    let type: Type | undefined;
    for (const item of items) {
      const next = this.check(item, scope);
      if (type === undefined || type.is === 'dyn') type = next;
      else if (!isAssignable(type, next, new Map()))
        this.complain(item.at, `expected type '${typeText(type)}' but found '${typeText(next)}'`);
    }
    return type ?? DYN;
  }

  private fieldType(of: Type, field: string, at: number): Type {
    if (of.is === 'optional') return { is: 'optional', of: this.fieldType(of.of, field, at) };
    if (of.is === 'dyn') return DYN;
    if (of.is === 'map') return of.of;
    if (of.is !== 'object')
      return this.complain(at, `type '${typeText(of)}' does not support field selection`);
    return of.fields.get(field)?.type ?? this.complain(at, `undefined field '${field}'`);
  }

  private selectType(select: Extract<Expression, { is: 'select' }>, scope: Scope): Type {
    const type = this.fieldType(this.check(select.of, scope), select.field, select.at);
    if (select.test) return BOOL;
    return select.optional && type.is !== 'optional' ? { is: 'optional', of: type } : type;
  }

  private callType(call: Extract<Expression, { is: 'call' }>, scope: Scope): Type {
    const { target, at } = call;
    const front = target === undefined ? undefined : qualifiedName(target);
    const whole = front === undefined ? undefined : `${front}.${call.name}`;
    const isGlobal =
      whole !== undefined && !scope.has(front?.split('.')[0] ?? '') && signaturesOf(whole).length > 0;
    const name = isGlobal ? whole : call.name;
    const on = isGlobal || target === undefined ? undefined : this.check(target, scope);
    const args = call.args.map((arg) => this.check(arg, scope));
    const ways = signaturesOf(name);
    if (!ways.some((way) => (way.target === undefined) === (on === undefined)))
      return this.complain(at, `undeclared reference to '${name}' (in container '')`);
    const results = ways.flatMap((way) => resultOf(way, on, args));
    const [first] = results;
    if (first === undefined) {
      const given = `${on === undefined ? '' : `${typeText(on)}.`}(${args.map(typeText).join(', ')})`;
      return this.complain(at, `found no matching overload for '${name}' applied to '${given}'`);
    }
    // Several ways fit what may be anything: what comes out may be anything, too, unless all agree.
    return results.every((one) => typeText(one) === typeText(first)) ? first : DYN;
  }

  private loopType(loop: Loop, scope: Scope): Type {
    const range = this.check(loop.range, scope);
    const inner = new Map(scope);
    const variables = this.variableTypes(loop, range);
    loop.variables.forEach((name, i) => inner.set(name, variables[i] ?? DYN));
    const uses = loop.variables.filter((name) => this.uses.has(name));
    const where = loop.where === undefined ? BOOL : this.check(loop.where, inner);
    const body = this.check(loop.body, inner);
    for (const name of loop.variables) if (!uses.includes(name)) this.uses.delete(name);
    if (where.is !== 'bool' && where.is !== 'dyn')
      this.complain(loop.where?.at ?? loop.at, `expected type 'bool' but found '${typeText(where)}'`);
    return this.loopResult(loop, range, body);
  }

  private variableTypes(loop: Loop, range: Type): readonly Type[] {
    const two = loop.variables.length === 2;
    if (range.is === 'list') return two ? [INT, range.of] : [range.of];
    if (range.is === 'map') return [range.key, range.of];
    if (range.is === 'optional' && loop.name.startsWith('opt')) return [range.of];
    if (range.is !== 'dyn')
      this.complain(
        loop.range.at,
        `expression of type '${typeText(range)}' cannot be range of a comprehension (must be list, map, or dynamic)`,
      );
    return [DYN, DYN];
  }

  private loopResult(loop: Loop, range: Type, body: Type): Type {
    switch (loop.name) {
      case 'map':
      case 'transformList':
        return { is: 'list', of: body };
      case 'transformMap':
        return { is: 'map', key: range.is === 'map' ? range.key : INT, of: body };
      case 'filter':
        this.wantBool(loop, body);
        return { is: 'list', of: range.is === 'list' ? range.of : range.is === 'map' ? range.key : DYN };
      case 'optMap':
        return { is: 'optional', of: body };
      case 'optFlatMap':
        return body;
      default:
        this.wantBool(loop, body);
        return BOOL;
    }
  }

  private wantBool(loop: Loop, body: Type): void {
    if (body.is === 'bool' || body.is === 'dyn') return;
    const sign = loop.name === 'all' ? '_&&_' : loop.name === 'exists' ? '_||_' : '_?_:_';
    this.complain(loop.at, `found no matching overload for '${sign}' applied to '(bool, ${typeText(body)})'`);
  }
}

function resultOf(way: Signature, on: Type | undefined, args: readonly Type[]): readonly Type[] {
  if ((way.target === undefined) !== (on === undefined) || way.args.length !== args.length) return [];
  const bindings: Bindings = new Map();
  const isOn = way.target === undefined || on === undefined || isAssignable(way.target, on, bindings);
  return isOn && way.args.every((arg, i) => isAssignable(arg, args[i] as Type, bindings))
    ? [substituteTypeParams(way.result, bindings)]
    : [];
}

/** Checks an expression with these variables. */
export function checkExpression(expression: Expression, variables: Scope): Checked {
  const checker = new Checker();
  const type = checker.check(expression, variables);
  return { type, types: checker.types, problems: checker.problems, uses: checker.uses };
}
