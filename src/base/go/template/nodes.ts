/** A template as a tree. Models text/template/parse of Go. */
import type { GoValue } from '../value.ts';

/** Where it stands in the text, and as messages show it. */
export interface Placed {
  readonly at: number;
  readonly text: string;
}

export type Operand = Placed &
  (
    | { readonly kind: 'constant'; readonly value: GoValue }
    /** `.`, or `.Labels.job` with `fields`. */
    | { readonly kind: 'dot'; readonly fields: readonly string[] }
    | { readonly kind: 'variable'; readonly name: string; readonly fields: readonly string[] }
    | { readonly kind: 'function'; readonly name: string }
    | { readonly kind: 'pipeline'; readonly pipeline: Pipeline; readonly fields: readonly string[] }
  );

export interface Command extends Placed {
  readonly operands: readonly [Operand, ...Operand[]];
}

export interface Pipeline extends Placed {
  readonly variables: readonly string[];
  /** `=` instead of `:=`. */
  readonly isAssignment: boolean;
  readonly commands: readonly Command[];
}

export interface Branch {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: readonly TemplateNode[];
  readonly otherwise: readonly TemplateNode[];
}

export type TemplateNode =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'action'; readonly pipeline: Pipeline }
  | (Placed & { readonly kind: 'template'; readonly name: string; readonly pipeline?: Pipeline })
  | { readonly kind: 'break' }
  | { readonly kind: 'continue' }
  | Branch;

export interface Template {
  readonly name: string;
  readonly text: string;
  readonly nodes: readonly TemplateNode[];
  /** By `define` and `block`. */
  readonly definitions: ReadonlyMap<string, readonly TemplateNode[]>;
}
