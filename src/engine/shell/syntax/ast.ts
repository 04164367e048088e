/** The syntax tree. It is plain data, because a paused shell keeps the commands that it has yet to run. */

export interface ParameterPart {
  readonly kind: 'parameter';
  readonly name: string;
  readonly isQuoted: boolean;
  /** `${#x}` and `${!x}`. */
  readonly prefix?: '#' | '!';
  readonly subscript?: Word;
  /** Such as `:-`, `##` or `//`. `:` takes a substring. */
  readonly operator?: string;
  readonly operand?: Word;
  /** The replacement, or the length of a substring. */
  readonly second?: Word;
}

export type WordPart =
  | { readonly kind: 'text'; readonly text: string; readonly isQuoted: boolean }
  | ParameterPart
  | { readonly kind: 'command'; readonly body: Command; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly isQuoted: boolean }
  /** `<(…)` */
  | { readonly kind: 'process'; readonly body: Command }
  /** Shells report a bad `${…}` only when they expand it. */
  | { readonly kind: 'bad-substitution'; readonly source: string };

export type Word = readonly WordPart[];

export interface Assignment {
  readonly name: string;
  readonly subscript?: Word;
  readonly isAppend: boolean;
  readonly value: Word;
  /** `a=(…)` */
  readonly elements?: readonly Word[];
}

export interface Redirect {
  readonly fd: number;
  /** Here-documents and here-strings are both `<<`, with their text as the target. */
  readonly operator: '<' | '>' | '>>' | '>|' | '<>' | '<&' | '>&' | '&>' | '&>>' | '<<';
  readonly target: Word;
}

export interface SimpleCommand {
  readonly kind: 'simple';
  readonly line: number;
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  /** The words as they are written, or the assignments if there are none. */
  readonly source: readonly string[];
  readonly redirects: readonly Redirect[];
  /** The arrays of `local a=(…)`, which are assigned once the builtin has declared them. */
  readonly declaredArrays: readonly Assignment[];
}

/** The expression inside `[[ … ]]`. */
export type Condition =
  | { readonly kind: 'not'; readonly operand: Condition }
  | { readonly kind: '&&' | '||'; readonly operands: readonly Condition[] }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Word }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Word; readonly right: Word };

export interface CaseClause {
  readonly patterns: readonly Word[];
  readonly body: Command;
  /** Ends with `;&`. */
  readonly fallsThrough: boolean;
}

export type Command =
  | SimpleCommand
  | { readonly kind: 'list' | 'pipeline'; readonly commands: readonly Command[] }
  | { readonly kind: 'and-or'; readonly commands: readonly Command[]; readonly operators: readonly string[] }
  | { readonly kind: 'not' | 'time' | 'subshell'; readonly body: Command }
  | { readonly kind: 'background'; readonly body: Command; readonly source: string }
  | { readonly kind: 'redirected'; readonly body: Command; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'if'; readonly condition: Command; readonly body: Command; readonly otherwise: Command }
  | { readonly kind: 'while'; readonly condition: Command; readonly body: Command; readonly isUntil: boolean }
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[]; readonly body: Command }
  | {
      readonly kind: 'arithmetic-for';
      readonly start: Word;
      readonly condition: Word;
      readonly step: Word;
      readonly body: Command;
    }
  | { readonly kind: 'case'; readonly word: Word; readonly clauses: readonly CaseClause[] }
  | { readonly kind: 'function'; readonly name: string; readonly body: Command }
  | { readonly kind: 'arithmetic'; readonly expression: Word }
  | { readonly kind: 'conditional'; readonly condition: Condition };

export type CommandOf<Kind extends Command['kind']> = Command & { readonly kind: Kind };

export const EMPTY_COMMAND: Command = { kind: 'list', commands: [] };

export const isName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text);

/** The text of a word that has no quotes or expansions. */
export function literalOf(word: Word | undefined): string | undefined {
  const part = word?.length === 1 ? word[0] : undefined;
  return part?.kind === 'text' && !part.isQuoted ? part.text : undefined;
}

/** Builtins whose `name=value` arguments are expanded like assignments. */
export const DECLARATION_BUILTINS: ReadonlySet<string> = new Set([
  'export',
  'local',
  'readonly',
  'declare',
  'typeset',
]);

export const UNARY_TESTS: ReadonlySet<string> = new Set(
  Array.from('bcdefghknprstuvwxzGLOS', (letter) => `-${letter}`),
);

export const BINARY_TESTS: ReadonlySet<string> = new Set(
  '= == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef'.split(' '),
);
