/** What an expression of the Common Expression Language is made of. Operators are calls with the names that cel-go gives them, such as `_+_` and `_?_:_`. */

/** A constant: text, a number in one of three kinds, bytes, or one of the words. */
export type Literal =
  | { readonly of: 'string'; readonly value: string }
  | { readonly of: 'int' | 'uint'; readonly value: bigint }
  | { readonly of: 'double'; readonly value: number }
  | { readonly of: 'bytes'; readonly value: readonly number[] }
  | { readonly of: 'bool'; readonly value: boolean }
  | { readonly of: 'null' };

interface At {
  /** Where it stands in the text: of operators the sign, of calls the parenthesis, of fields the dot. */
  readonly at: number;
}

export type Expression =
  | (At & { readonly is: 'literal'; readonly literal: Literal })
  | (At & { readonly is: 'name'; readonly name: string })
  /** `test`: the macro `has()`; `optional`: `.?field`. */
  | (At & {
      readonly is: 'select';
      readonly of: Expression;
      readonly field: string;
      readonly test: boolean;
      readonly optional: boolean;
    })
  | (At & {
      readonly is: 'call';
      readonly name: string;
      readonly target: Expression | undefined;
      readonly args: readonly Expression[];
    })
  | (At & { readonly is: 'list'; readonly items: readonly Expression[] })
  | (At & { readonly is: 'map'; readonly entries: readonly (readonly [Expression, Expression])[] })
  /** `Object.spec{replicas: 1}`: an object of a named type. */
  | Struct
  | Loop;

export interface Struct extends At {
  readonly is: 'struct';
  readonly name: string;
  readonly fields: readonly StructField[];
}

export interface StructField extends At {
  readonly name: string;
  readonly value: Expression;
  /** `?field`: left out when its optional value is none. */
  readonly optional: boolean;
}

export const LOOPS = [
  'all',
  'exists',
  'exists_one',
  'existsOne',
  'map',
  'filter',
  'transformList',
  'transformMap',
  'optMap',
  'optFlatMap',
] as const;
export type LoopName = (typeof LOOPS)[number];

/** A macro that goes over a list, a map or an optional value with one variable or two. */
export interface Loop extends At {
  readonly is: 'loop';
  readonly name: LoopName;
  readonly range: Expression;
  readonly variables: readonly string[];
  /** What an element has to be before the body counts. */
  readonly where: Expression | undefined;
  readonly body: Expression;
}

/** Something is wrong with the text itself or with the types in it. */
export interface Problem {
  readonly at: number;
  readonly message: string;
}

/** Problems as cel-go shows them, each with its line and a mark below. */
export function problemsText(text: string, problems: readonly Problem[]): string {
  return [...problems]
    .sort((a, b) => a.at - b.at)
    .map(({ at, message }) => {
      const before = text.slice(0, at).split('\n');
      const column = before.at(-1)?.length ?? 0;
      const line = (text.split('\n')[before.length - 1] ?? '').replaceAll('\t', ' ');
      return `ERROR: <input>:${before.length}:${column + 1}: ${message}\n | ${line}\n | ${'.'.repeat(column)}^`;
    })
    .join('\n');
}
