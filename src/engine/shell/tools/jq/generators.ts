/** The built-in functions that run their arguments as filters, yield any number of results, or do I/O. */
import { lookupTable } from '../../../../base/lookup.ts';
import { checkDepth, type Invocation, ToolError } from '../support/invocation.ts';
import { asNumber } from './functions.ts';
import { asPath, getPath } from './paths.ts';
import { describe, type Item, JqError, type List, toJson, type Value } from './values.ts';

export type Items = Iterable<Item>;

/** What a filter can reach outside its input. */
export interface Runtime {
  readonly call: Invocation;
  readonly variables: ReadonlyMap<string, Value>;
  /** Undefined when there are no more. */
  nextInput(): Value | undefined;
}

type Argument = (input: Item) => Items;
type Builtin = (runtime: Runtime, input: Item, ...args: Argument[]) => Items;

export function* pathsOf(call: Invocation, value: Value, filter: Argument): Generator<List> {
  for (const item of filter({ value, path: [] })) {
    if (item.path === undefined)
      throw new JqError(`Invalid path expression with result ${describe(call, item.value)}`);
    yield item.path;
  }
}

export function descend(call: Invocation, { path }: Item, keys: List, value: Value): Item {
  if (path === undefined) return { value };
  checkDepth(path.length + keys.length);
  call.spendBytes(path.length >> 2);
  return { value, path: [...path, ...keys] };
}

export const GENERATORS: Readonly<Record<string, Builtin>> = lookupTable({
  'empty/0': () => [],
  *'path/1'({ call }, { value }, filter) {
    for (const path of pathsOf(call, value, filter)) yield { value: path };
  },
  *'getpath/1'({ call }, input, paths) {
    for (const { value } of paths({ value: input.value })) {
      const path = asPath(call, value);
      yield descend(call, input, path, getPath(call, input.value, path));
    }
  },
  // With its own stack, so that `while` and `until` can run for more rounds than calls can nest.
  *'recurse/1'({ call }, input, children) {
    const open: Iterator<Item>[] = [[input].values()];
    while (open.length > 0) {
      const next = (open.at(-1) as Iterator<Item>).next();
      if (next.done === true) open.pop();
      else {
        yield next.value;
        // Every open filter holds memory, so an endless recursion must reach the budget early.
        call.spend(1 + (open.length >> 10));
        open.push(children(next.value)[Symbol.iterator]());
      }
    }
  },
  *'limit/2'({ call }, input, counts, filter) {
    for (const { value } of counts({ value: input.value })) {
      let left = asNumber(call, value);
      for (const item of left === 0 ? [] : filter(input)) {
        yield item;
        if (left > 0 && (left -= 1) <= 0) break;
      }
    }
  },
  *'_range/3'({ call }, input, ...args) {
    const [start = 0, end = 0, step = 0] = args.map((arg) => {
      const [first] = arg(input);
      if (typeof first?.value !== 'number') throw new JqError('Range bounds must be numeric');
      return first.value;
    });
    for (let value = start; step > 0 ? value < end : step < 0 && value > end; value += step) {
      call.spendBytes(8);
      yield { value };
    }
  },
  'input/0': (runtime) => {
    const value = runtime.nextInput();
    if (value === undefined) throw new JqError('No more inputs');
    return [{ value }];
  },
  *'inputs/0'(runtime) {
    for (let value = runtime.nextInput(); value !== undefined; value = runtime.nextInput()) yield { value };
  },
  'debug/0': ({ call }, input) => {
    call.write('/dev/stderr', `${toJson(call, ['DEBUG:', input.value])}\n`);
    return [input];
  },
  'stderr/0': ({ call }, input) => {
    call.write('/dev/stderr', toJson(call, input.value));
    return [input];
  },
  'halt/0': () => {
    throw new ToolError('', 0);
  },
  'halt_error/1': ({ call }, input, codes) => {
    const [[code], { value }] = [codes(input), input];
    call.write('/dev/stderr', typeof value === 'string' ? value : `${toJson(call, value)}\n`);
    throw new ToolError('', asNumber(call, code?.value ?? null) & 255);
  },
});
