/** Runs a filter. Results are produced lazily, and carry their paths where an assignment or `path` needs them. */
import { checkDepth, checkLength, type Invocation } from '../support/invocation.ts';
import { FUNCTIONS } from './functions.ts';
import { descend, GENERATORS, type Items, pathsOf, type Runtime } from './generators.ts';
import { operate } from './operators.ts';
import { deletePaths, getPath, index, setPath } from './paths.ts';
import { preludeDefinition } from './prelude.ts';
import type { Filter, Pattern } from './syntax.ts';
import { joinTexts } from './text-functions.ts';
import {
  entriesOf,
  isDictionary,
  isList,
  isTrue,
  type Item,
  JqError,
  type List,
  reject,
  toText,
  type Value,
} from './values.ts';

type Of<Kind> = Filter & { readonly is: Kind };

/** The innermost variable, function or label. */
interface Scope {
  readonly name: string;
  readonly outer: Scope | undefined;
  readonly value?: Value;
  readonly closure?: Closure;
}

interface Closure {
  readonly parameters: readonly string[];
  readonly body: Filter;
  scope: Scope | undefined;
}

/** Evaluates a part of the filter that is running, by default in the same scope. */
type Run = (filter: Filter, input: Item, scope?: Scope) => Items;

class Break extends Error {
  readonly label: Scope | undefined;

  constructor(label: Scope | undefined) {
    super('break');
    this.label = label;
  }
}

function* each<T, U>(items: Iterable<T>, produce: (item: T) => Iterable<U>): Generator<U> {
  for (const item of items) yield* produce(item);
}

function sizeOf(value: Value): number {
  if (typeof value === 'string' || isList(value)) return value.length;
  return isDictionary(value) ? value.size : 0;
}

/** Every combination of the filters' results. The last filter varies fastest. */
function* product(run: Run, filters: readonly Filter[], value: Value): Generator<List> {
  const [open, values]: [Iterator<Item>[], Value[]] = [[], []];
  do {
    const filter = filters[open.length];
    if (filter === undefined) yield [...values];
    else open.push(run(filter, { value })[Symbol.iterator]());
    let next = open.at(-1)?.next();
    for (; next?.done === true; next = open.at(-1)?.next()) open.pop();
    if (next !== undefined) values[open.length - 1] = next.value.value;
  } while (open.length > 0);
}

export class Evaluator {
  private readonly runtime: Runtime;
  private readonly call: Invocation;

  constructor(runtime: Runtime) {
    this.runtime = runtime;
    this.call = runtime.call;
  }

  evaluate(filter: Filter, input: Item, scope?: Scope, depth = 0): Items {
    const { call } = this;
    checkDepth(depth);
    call.spendBytes(8);
    const run: Run = (inner, item, innerScope = scope) => this.evaluate(inner, item, innerScope, depth + 1);
    const { value } = input;
    switch (filter.is) {
      case 'identity':
        return [input];
      case 'literal':
        return [{ value: filter.value }];
      case 'variable':
        return [
          {
            value:
              (this.find(filter.name, scope) ?? { value: this.runtime.variables.get(filter.name) }).value ??
              null,
          },
        ];
      case 'pipe':
        return each(run(filter.left, input), (item) => run(filter.right, item));
      case 'comma':
        return each(filter.parts, (part) => run(part, input));
      case 'index':
        return this.index(filter, input, run);
      case 'array':
        return [{ value: Array.from(run(filter.body, { value }), (item) => item.value) }];
      case 'object':
        return each(product(run, filter.parts, value), (parts) => [{ value: this.object(parts) }]);
      case 'string':
        return each(product(run, filter.parts.toReversed(), value), (parts) => [
          { value: joinTexts(call, parts.toReversed(), '', (part) => toText(call, part)) },
        ]);
      case 'operation':
        return each(product(run, [filter.right, filter.left], value), ([b = null, a = null]) => [
          { value: operate(call, filter.operator, a, b) },
        ]);
      case 'assignment':
        return this.assign(filter, value, run);
      case 'alternative':
        return this.alternative(filter, input, run);
      case 'if':
        return each(run(filter.test, { value }), (test) =>
          run(isTrue(test.value) ? filter.yes : filter.no, input),
        );
      case 'try':
        return this.catching(
          () => run(filter.body, input),
          (error) => run(filter.handler, { value: error }),
        );
      case 'bind':
        return each(run(filter.source, { value }), (item) =>
          run(filter.body, input, this.bind(filter.pattern, item.value, scope, run)),
        );
      case 'fold':
        return each(run(filter.start, input), (start) => this.fold(filter, value, start, scope, run));
      case 'define': {
        const closure: Closure = { ...filter.definition, scope };
        closure.scope = { name: filter.definition.name, outer: scope, closure };
        return run(filter.body, input, closure.scope);
      }
      case 'label':
        return this.label(filter.body, input, { name: filter.name, outer: scope }, run);
      case 'break':
        call.spend();
        throw new Break(this.find(filter.name, scope));
      default:
        return this.invoke(filter as Of<'call'>, input, scope, depth, run);
    }
  }

  private find(name: string, innermost: Scope | undefined): Scope | undefined {
    let [scope, distance] = [innermost, 0];
    for (; scope !== undefined && scope.name !== name; distance += 1) scope = scope.outer;
    this.call.spendBytes(distance >> 2);
    return scope;
  }

  private index({ target, key, isOptional }: Of<'index'>, input: Item, run: Run): Items {
    const { call } = this;
    const step = (item: Item, name: Value | undefined): Items => {
      if (isOptional && name === undefined && !isList(item.value) && !isDictionary(item.value)) return [];
      if (name === undefined)
        return entriesOf(call, item.value).map(([at, child]) => descend(call, item, [at], child));
      const read = () => [descend(call, item, [name], index(call, item.value, name))];
      return isOptional ? this.catching(read, () => []) : read();
    };
    const steps = (name?: Value) => each(run(target, input), (item) => step(item, name));
    if (key === undefined || key.is === 'literal') return steps(key?.value);
    return each(run(key, { value: input.value }), (name) => steps(name.value));
  }

  private object(parts: List): Value {
    const object = new Map<string, Value>();
    this.call.spendBytes(8 + 2 * parts.length);
    for (let i = 0; i < parts.length; i += 2) {
      const key = parts[i] as Value;
      object.set(
        typeof key === 'string' ? key : reject(this.call, key, 'cannot be an object key'),
        parts[i + 1] as Value,
      );
    }
    return object;
  }

  private *catching(body: () => Items, handler: (error: Value) => Items): Items {
    try {
      yield* body();
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      this.call.spend();
      yield* handler(error.value);
    }
  }

  private *alternative({ left, right }: Of<'alternative' | 'pipe'>, input: Item, run: Run): Items {
    let hasResult = false;
    for (const item of run(left, input)) {
      hasResult ||= isTrue(item.value);
      if (isTrue(item.value)) yield item;
    }
    if (!hasResult) yield* run(right, input);
  }

  private *label(body: Filter, input: Item, label: Scope, run: Run): Items {
    try {
      yield* run(body, input, label);
    } catch (error) {
      if (!(error instanceof Break && error.label === label)) throw error;
    }
  }

  private bind(pattern: Pattern, value: Value, outer: Scope | undefined, run: Run): Scope | undefined {
    if (typeof pattern === 'string') return { name: pattern, outer, value };
    return pattern.reduce((scope, [key, inner]) => {
      const [name] = run(key, { value }, scope);
      return this.bind(inner, index(this.call, value, name?.value ?? null), scope, run);
    }, outer);
  }

  private *fold(
    { source, pattern, update, extract }: Of<'fold'>,
    value: Value,
    start: Item,
    outer: Scope | undefined,
    run: Run,
  ): Items {
    let state = start;
    for (const item of run(source, { value })) {
      const scope = this.bind(pattern, item.value, outer, run);
      const results = run(update, state, scope);
      state = { value: null };
      for (state of results) if (extract !== undefined) yield* run(extract, state, scope);
    }
    if (extract === undefined) yield state;
  }

  private assign({ operator, left, right }: Of<'assignment' | 'operation'>, root: Value, run: Run): Items {
    const { call } = this;
    /** A path is deleted if there is no new value for it. */
    const update = (change: (old: Value) => Value | undefined): Items => {
      const deleted: List[] = [];
      let value = root;
      for (const path of pathsOf(call, root, (item) => run(left, item))) {
        const changed = change(getPath(call, value, path));
        if (changed === undefined) deleted.push(path);
        else value = setPath(call, value, path, changed);
      }
      return [{ value: deletePaths(call, value, deleted) }];
    };
    if (operator !== '|')
      return each(run(right, { value: root }), ({ value }) =>
        update((old) => {
          if (operator === '//') return isTrue(old) ? old : value;
          return operator === '' ? value : operate(call, operator, old, value);
        }),
      );
    return update((value) => {
      const [first] = run(right, { value });
      return first?.value;
    });
  }

  private invoke(
    { name, args }: Of<'call'>,
    input: Item,
    scope: Scope | undefined,
    depth: number,
    run: Run,
  ): Items {
    const { call } = this;
    const closure: (Omit<Closure, 'scope'> & Partial<Closure>) | undefined =
      this.find(name, scope)?.closure ?? preludeDefinition(name);
    if (closure !== undefined) {
      const bindArgument = (outer: Scope | undefined, parameter: string, i: number): Scope => ({
        name: parameter,
        outer,
        closure: { parameters: [], body: args[i] as Filter, scope },
      });
      return this.evaluate(
        closure.body,
        input,
        closure.parameters.reduce(bindArgument, closure.scope),
        depth + 1,
      );
    }
    const generator = GENERATORS[name];
    if (generator !== undefined)
      return generator(this.runtime, input, ...args.map((arg) => (item: Item) => run(arg, item)));
    return each(product(run, args.toReversed(), input.value), (values) => {
      const value = FUNCTIONS[name]?.(call, input.value, ...values.toReversed()) ?? null;
      checkLength(sizeOf(value));
      call.spendBytes(sizeOf(value) + (typeof input.value === 'string' ? input.value.length >> 1 : 0));
      return [{ value }];
    });
  }
}
