/**
 * What an expression costs at most, in the units of cel-go: definitions whose rules could cost too much are refused. Models cel-go checker/cost.go and apiserver
 * pkg/cel/library/cost.go, of which only the upper bounds count here. Infinity stands for what Go's numbers cannot hold.
 */
import { lookupTable } from '../../../base/lookup.ts';
import type { Expression, Loop } from './syntax.ts';
import type { Type } from './types.ts';

/** A cost, and how large the value can be: characters or elements, and those of each element. */
interface Estimate {
  readonly cost: number;
  readonly size: number;
  readonly item?: number;
}

/** What is known of variables inside of macros. */
type Sizes = ReadonlyMap<string, Pick<Estimate, 'size' | 'item'>>;

const TRAVERSE = 0.1;
const REGEX = 0.25;
const NEW_LIST = 10;
const NEW_MAP = 30;
const NEW_STRUCT = 40;
const NAME_FORMAT_REGEX_MAX = 128;
const SCALARS: ReadonlySet<string> = new Set(['bool', 'double', 'duration', 'int', 'timestamp', 'uint']);

/** A part of a size, rounded up; nothing times anything is nothing. */
const times = (size: number, factor: number): number =>
  size === 0 || factor === 0 ? 0 : Math.ceil(size * factor);

interface Called {
  readonly args: readonly Estimate[];
  /** What the function is called on, else its first argument. */
  readonly on: Estimate;
}

type FunctionCost = (called: Called) => Pick<Estimate, 'cost'> & Partial<Estimate>;

const traverse =
  (factor: number): FunctionCost =>
  ({ on }) => ({ cost: times(on.size, factor * TRAVERSE), size: on.size });
const overItems: FunctionCost = ({ on }) => ({
  cost: on.item === undefined ? times(on.size, TRAVERSE) : times(on.size, 1 + times(on.item, TRAVERSE)),
});
const matching: FunctionCost = ({ on, args }) => ({
  cost: times(on.size + 1, TRAVERSE) * times(args.at(-1)?.size ?? Infinity, REGEX),
  size: on.size,
});
const compared: FunctionCost = ({ args }) => ({
  cost: times(Math.min(...args.map(({ size }) => size)), TRAVERSE),
});

/** Functions that cost more than one. */
const COSTS: Readonly<Record<string, FunctionCost>> = lookupTable({
  ...Object.fromEntries(
    ['isSorted', 'sum', 'max', 'min', 'indexOf', 'lastIndexOf'].map((name) => [name, overItems]),
  ),
  ...Object.fromEntries(
    [
      'url',
      'lowerAscii',
      'upperAscii',
      'substring',
      'trim',
      'cidr',
      'isIP',
      'isCIDR',
      'quantity',
      'isQuantity',
      'semver',
      'isSemver',
    ].map((name) => [name, traverse(1)]),
  ),
  ...Object.fromEntries(['split', 'ip.isCanonical'].map((name) => [name, traverse(2)])),
  ...Object.fromEntries(['find', 'findAll', 'matches'].map((name) => [name, matching])),
  ...Object.fromEntries(['_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_'].map((name) => [name, compared])),
  startsWith: ({ args }) => ({ cost: times(args[0]?.size ?? Infinity, TRAVERSE) }),
  endsWith: ({ args }) => ({ cost: times(args[0]?.size ?? Infinity, TRAVERSE) }),
  contains: ({ on, args }) => ({
    cost: times(on.size, TRAVERSE) * times(args[0]?.size ?? Infinity, TRAVERSE),
  }),
  format: ({ on }) => ({ cost: times(on.size, TRAVERSE) }),
  bytes: ({ on }) => ({ cost: times(on.size, TRAVERSE), size: on.size * 4 }),
  replace: ({ on, args }) => ({
    cost: times(on.size, 2 * TRAVERSE),
    size: on.size + (on.size + 1) * (args[1]?.size ?? Infinity),
  }),
  join: ({ on, args }) => {
    const size = on.size * (on.item ?? Infinity) + Math.max(0, on.size - 1) * (args[0]?.size ?? 0);
    return { cost: times(size, TRAVERSE), size };
  },
  validate: ({ args }) => ({
    cost: times(times(args[0]?.size ?? Infinity, TRAVERSE), NAME_FORMAT_REGEX_MAX * REGEX),
  }),
  '@in': ({ args }) => ({ cost: args[1]?.size ?? Infinity }),
  '_+_': ({ args }) => {
    const size = args.reduce((sum, arg) => sum + arg.size, 0);
    const item = args.every((arg) => arg.item !== undefined)
      ? Math.max(...args.map((arg) => arg.item ?? 0))
      : undefined;
    return { cost: item === undefined ? Math.max(1, times(size, TRAVERSE)) : 1, size, item };
  },
});

/** What a macro does besides its body for every element: the condition of the loop, and what the result grows by. */
const STEPS: Readonly<Record<Loop['name'], number>> = {
  all: 3,
  exists: 4,
  exists_one: 2,
  existsOne: 2,
  map: 2 + NEW_LIST,
  filter: 3 + NEW_LIST,
  transformList: 2 + NEW_LIST,
  transformMap: 3,
  optMap: 0,
  optFlatMap: 0,
};

/** Of `a ? b : c` one side is evaluated, of `&&` and `||` both may be. */
function branches(name: string, args: readonly Estimate[]): Estimate | undefined {
  const [condition, yes, no] = args;
  if (condition === undefined || yes === undefined) return undefined;
  if (name === '_&&_' || name === '_||_') return { cost: condition.cost + yes.cost, size: 1 };
  return name === '_?_:_' && no !== undefined
    ? { cost: condition.cost + Math.max(yes.cost, no.cost), size: Math.max(yes.size, no.size) }
    : undefined;
}

class Estimator {
  private readonly types: ReadonlyMap<Expression, Type>;

  constructor(types: ReadonlyMap<Expression, Type>) {
    this.types = types;
  }

  /** What the type itself says: that of a schema has limits, and a number has one place. */
  private sizeOf(expression: Expression): number {
    const type = this.types.get(expression);
    if (type?.max !== undefined) return type.max;
    return type !== undefined && SCALARS.has(type.is) ? 1 : Infinity;
  }

  private itemOf(expression: Expression): number | undefined {
    const type = this.types.get(expression);
    if (type?.is !== 'list' && type?.is !== 'map') return undefined;
    return type.of.max ?? (SCALARS.has(type.of.is) ? 1 : Infinity);
  }

  of(expression: Expression, sizes: Sizes): Estimate {
    switch (expression.is) {
      case 'literal': {
        const { literal } = expression;
        const isText = literal.of === 'string' || literal.of === 'bytes';
        return { cost: 0, size: isText ? literal.value.length : 1 };
      }
      case 'name': {
        const known = sizes.get(expression.name);
        return {
          cost: 1,
          size: known?.size ?? this.sizeOf(expression),
          item: known?.item ?? this.itemOf(expression),
        };
      }
      case 'select': {
        const { cost } = this.of(expression.of, sizes);
        // Whether there is a field costs nothing (PresenceTestHasCost).
        return {
          cost: cost + (expression.test ? 0 : 1),
          size: this.sizeOf(expression),
          item: this.itemOf(expression),
        };
      }
      case 'list':
        return this.literal(expression.items, expression.items.length, NEW_LIST, sizes);
      case 'map':
        return this.literal(expression.entries.flat(), expression.entries.length, NEW_MAP, sizes);
      case 'struct': {
        const parts = expression.fields.map(({ value }) => value);
        return this.literal(parts, parts.length, NEW_STRUCT, sizes);
      }
      case 'call':
        return this.call(expression, sizes);
      default:
        return this.loop(expression, sizes);
    }
  }

  private literal(parts: readonly Expression[], size: number, base: number, sizes: Sizes): Estimate {
    const estimates = parts.map((part) => this.of(part, sizes));
    return {
      cost: estimates.reduce((sum, { cost }) => sum + cost, base),
      size,
      item: Math.max(0, ...estimates.map((estimate) => estimate.size)),
    };
  }

  private call(call: Extract<Expression, { is: 'call' }>, sizes: Sizes): Estimate {
    const args = call.args.map((arg) => this.of(arg, sizes));
    const target = call.target === undefined ? undefined : this.of(call.target, sizes);
    const before = args.reduce((sum, { cost }) => sum + cost, target?.cost ?? 0);
    const either = branches(call.name, args);
    if (either !== undefined) return either;
    const on = target ?? args[0] ?? { cost: 0, size: 0 };
    if (call.name === '_[_]') return { cost: before + 1, size: on.item ?? this.sizeOf(call) };
    const own = COSTS[call.name]?.({ args, on }) ?? { cost: 1 };
    return {
      cost: before + own.cost,
      size: own.size ?? this.sizeOf(call),
      item: own.item ?? this.itemOf(call),
    };
  }

  private loop(loop: Loop, sizes: Sizes): Estimate {
    const range = this.of(loop.range, sizes);
    const inner = new Map(sizes);
    const item = range.item;
    const last = loop.variables.at(-1) ?? '';
    // Of a map with one variable that is the key, of which nothing is known.
    const isKey = this.types.get(loop.range)?.is === 'map' && loop.variables.length === 1;
    if (item !== undefined && !isKey) inner.set(last, { size: item });
    const body = this.of(loop.body, inner);
    const where = loop.where === undefined ? 0 : this.of(loop.where, inner).cost;
    const step = STEPS[loop.name] + body.cost + where;
    if (loop.name.startsWith('opt')) return { cost: range.cost + step, size: body.size, item: body.item };
    const isList = ['map', 'filter', 'transformList', 'transformMap'].includes(loop.name);
    return {
      cost: range.cost + 1 + (range.size === 0 ? 0 : range.size * step),
      size: isList ? range.size : 1,
      ...(isList ? { item: loop.name === 'filter' ? item : body.size } : {}),
    };
  }
}

/** The most that an expression can cost, with the types that the checker found. */
export function estimateCost(expression: Expression, types: ReadonlyMap<Expression, Type>): number {
  return new Estimator(types).of(expression, new Map()).cost;
}
