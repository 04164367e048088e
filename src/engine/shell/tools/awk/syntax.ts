/** The syntax tree of an awk program. */

export type Target =
  | { readonly is: 'variable'; readonly name: string }
  | { readonly is: 'field'; readonly index: Expression }
  | { readonly is: 'element'; readonly name: string; readonly keys: readonly Expression[] };

export interface Redirection {
  /** `<`, `>`, `>>` or `|`. */
  readonly operator: string;
  readonly name: Expression;
}

export type Expression =
  | Target
  | { readonly is: 'constant'; readonly value: string | number }
  | { readonly is: 'regex'; readonly source: string }
  /** In parentheses. Several items are valid only before `in` and after `print`. */
  | { readonly is: 'group'; readonly items: readonly Expression[] }
  | { readonly is: 'unary'; readonly operator: string; readonly operand: Expression }
  /** Concatenation has the operator ' '. */
  | {
      readonly is: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly is: 'conditional';
      readonly test: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    }
  /** The operator is empty for `=`. `x++` adds 1 and yields the old value. */
  | {
      readonly is: 'assignment';
      readonly operator: string;
      readonly target: Target;
      readonly value: Expression;
      readonly yieldsOld?: true;
    }
  | { readonly is: 'in'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly is: 'call' | 'builtin'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly is: 'getline'; readonly target: Target | undefined; readonly from: Redirection | undefined };

export type Statement =
  | { readonly is: 'expression'; readonly value: Expression }
  | { readonly is: 'block'; readonly body: readonly Statement[] }
  | {
      readonly is: 'print' | 'printf';
      readonly args: readonly Expression[];
      readonly to: Redirection | undefined;
    }
  | {
      readonly is: 'if';
      readonly test: Expression;
      readonly yes: Statement;
      readonly no: Statement | undefined;
    }
  /** `while`, `do` and `for`. */
  | {
      readonly is: 'loop';
      readonly start?: Statement | undefined;
      readonly test: Expression | undefined;
      readonly step?: Statement | undefined;
      readonly body: Statement;
    }
  | { readonly is: 'do'; readonly test: Expression; readonly body: Statement }
  | { readonly is: 'each'; readonly variable: string; readonly name: string; readonly body: Statement }
  | { readonly is: 'delete'; readonly name: string; readonly keys: readonly Expression[] | undefined }
  | { readonly is: 'exit' | 'return'; readonly value: Expression | undefined }
  | { readonly is: 'break' | 'continue' | 'next' | 'nextfile' };

export interface Rule {
  readonly from: Expression | undefined;
  readonly to: Expression | undefined;
  readonly body: Statement;
}

export interface UserFunction {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface Program {
  readonly begin: Statement[];
  readonly rules: Rule[];
  readonly end: Statement[];
  readonly functions: Map<string, UserFunction>;
}

export const isTarget = (expression: Expression): expression is Target =>
  ['variable', 'field', 'element'].includes(expression.is);

/** The smallest and largest number of arguments of each built-in function. */
export const ARITIES: ReadonlyMap<string, readonly [number, number]> = new Map(
  Object.entries<readonly [number, number]>({
    length: [0, 1],
    substr: [2, 3],
    index: [2, 2],
    split: [2, 3],
    sub: [2, 3],
    gsub: [2, 3],
    gensub: [3, 4],
    match: [2, 2],
    sprintf: [1, 999],
    toupper: [1, 1],
    tolower: [1, 1],
    int: [1, 1],
    sqrt: [1, 1],
    exp: [1, 1],
    log: [1, 1],
    sin: [1, 1],
    cos: [1, 1],
    atan2: [2, 2],
    rand: [0, 0],
    srand: [0, 1],
    system: [1, 1],
    close: [1, 1],
    fflush: [0, 1],
    systime: [0, 0],
    strftime: [0, 2],
    mktime: [1, 1],
  }),
);
