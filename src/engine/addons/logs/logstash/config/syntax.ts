/** What a pipeline's configuration says, with the places where its plugins stand. */

export interface SourcePosition {
  /** One-based. */
  readonly line: number;
  readonly column: number;
}

export type Value =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'number'; readonly number: number }
  | { readonly kind: 'list'; readonly items: readonly Value[] }
  | { readonly kind: 'hash'; readonly entries: readonly (readonly [key: string, value: Value])[] }
  /** A codec with settings of its own. */
  | { readonly kind: 'plugin'; readonly plugin: PluginNode };

export interface Setting {
  readonly name: string;
  readonly value: Value;
  readonly place: SourcePosition;
}

export interface PluginNode {
  readonly name: string;
  readonly settings: readonly Setting[];
  readonly place: SourcePosition;
}

export type Operand =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'number'; readonly number: number }
  /** `[kubernetes][namespace]` */
  | { readonly kind: 'field'; readonly reference: string }
  | { readonly kind: 'list'; readonly items: readonly Operand[] }
  | { readonly kind: 'regexp'; readonly source: string };

export type CompareOperator = '==' | '!=' | '<=' | '>=' | '<' | '>';
export type BooleanOperator = 'and' | 'or' | 'xor' | 'nand';

export type Condition =
  | { readonly test: 'value'; readonly value: Operand }
  | {
      readonly test: 'compare';
      readonly operator: CompareOperator;
      readonly left: Operand;
      readonly right: Operand;
    }
  | { readonly test: 'in'; readonly left: Operand; readonly right: Operand; readonly isNegated: boolean }
  | { readonly test: 'match'; readonly left: Operand; readonly source: string; readonly isNegated: boolean }
  | { readonly test: 'not'; readonly of: Condition }
  /** From the left to the right: no operator binds closer than another. */
  | { readonly test: BooleanOperator; readonly left: Condition; readonly right: Condition };

export type Statement =
  | { readonly kind: 'plugin'; readonly plugin: PluginNode }
  /** The first arm whose condition holds; the last may have none. */
  | {
      readonly kind: 'branch';
      readonly arms: readonly { readonly condition: Condition | null; readonly body: readonly Statement[] }[];
    };

export const SECTIONS = ['input', 'filter', 'output'] as const;
export type Section = (typeof SECTIONS)[number];

export type PipelineSource = Readonly<Record<Section, readonly Statement[]>>;
