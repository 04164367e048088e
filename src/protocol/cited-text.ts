/** A caption, each of whose variables says what it rests on. */
import type { Cited, Evidence } from './evidence.ts';
import type { Text } from './text.ts';

/** A name, a number or another value that a caption states as a fact. */
export interface Fact<Value extends string | number = string | number> extends Cited {
  readonly value: Value;
}

/** A translated word, or a value that only chooses among a sentence's forms. */
export interface Phrasing {
  readonly value: string | number;
  readonly evidence: undefined;
}

/** A boolean chooses among a sentence's forms, as 0 or 1. */
export type Variables = Readonly<Record<string, Fact | Phrasing | boolean>>;

export interface CitedText extends Text {
  /** By the variable's name. */
  readonly sources: Readonly<Record<string, Evidence | undefined>>;
}

export interface Caption {
  readonly what: CitedText;
  readonly why: CitedText;
}

export const fact = <Value extends string | number>(value: Value, evidence: Evidence): Fact<Value> => ({
  value,
  evidence,
});

/** The number of some things, which therefore cannot differ from them. */
export const countOf = (of: readonly Evidence[]): Fact<number> => fact(of.length, { kind: 'count', of });

export const phrasing = (value: string | number): Phrasing => ({ value, evidence: undefined });

/** For a text that is not a caption, such as a label that has evidence of its own. */
export const valuesOf = (variables: Variables): NonNullable<Text['params']> =>
  Object.fromEntries(
    Object.entries(variables).map(([name, one]) => [name, typeof one === 'object' ? one.value : Number(one)]),
  );

export const citedText = (code: string, variables: Variables = {}): CitedText => ({
  code,
  params: valuesOf(variables),
  sources: Object.fromEntries(
    Object.entries(variables).map(([name, one]) => [
      name,
      typeof one === 'object' ? one.evidence : undefined,
    ]),
  ),
});

/** For parameters that one event has recorded together, such as those of a note or a Reason. */
export const factsOf = (params: Text['params'], evidence: Evidence): Variables =>
  Object.fromEntries(Object.entries(params ?? {}).map(([name, value]) => [name, fact(value, evidence)]));

/** The two sentences of a step share their variables. */
export function citedCaption(what: string, why: string, variables: Variables = {}): Caption {
  const text = citedText(what, variables);
  return { what: text, why: { ...text, code: why } };
}
