/** Adapters of the small notations: quantities and selectors. */
import {
  fieldLabelError,
  fieldSelectorText,
  matchesFields,
  parseFieldSelector,
} from '../notation/field-selector.ts';
import {
  compileLabelSelector,
  formatLabelSelector,
  matchesLabels,
  matchesLabelSelector,
  parseSelector,
  requirementText,
  selectorText,
  type Labels,
  type Selector,
} from '../notation/labels.ts';
import {
  addQuantities,
  compareQuantities,
  isZero,
  negateQuantity,
  parseQuantity,
  quantityText,
  roundUpQuantity,
  scaledInt64,
  subtractQuantities,
  tryParseQuantity,
} from '../notation/quantity.ts';
import type { LabelSelector } from '../json/value.ts';
import { differing } from './vectors.ts';

type QuantityCase =
  | { readonly op: 'parse'; readonly text: string }
  | { readonly op: 'pair'; readonly a: string; readonly b: string };

const SCALES = { nano: -9, micro: -6, milli: -3, kilo: 3, mega: 6 };

function readingsOf(text: string): object {
  const quantity = tryParseQuantity(text);
  if (typeof quantity === 'string') return { error: quantity };
  const scaled = Object.entries(SCALES).map(([name, scale]) => [name, String(scaledInt64(quantity, scale))]);
  return {
    string: quantityText(quantity),
    format: quantity.format,
    value: String(scaledInt64(quantity, 0)),
    milliValue: String(scaledInt64(quantity, -3)),
    scaled: Object.fromEntries(scaled),
    roundedUp: quantityText(roundUpQuantity(quantity, 0)),
    isZero: isZero(quantity),
    sign: Number(quantity.amount > 0n) - Number(quantity.amount < 0n),
  };
}

function pairOf(left: string, right: string): object {
  const a = parseQuantity(left);
  const b = parseQuantity(right);
  const cmp = compareQuantities(a, b);
  return {
    cmp,
    equal: cmp === 0,
    add: quantityText(addQuantities(a, b)),
    sub: quantityText(subtractQuantities(a, b)),
    negA: quantityText(negateQuantity(a)),
  };
}

/** Go's own number types are left out: nothing here holds a quantity as int64 or float. */
export function quantity(input: QuantityCase, out: object): unknown {
  const mine = input.op === 'parse' ? readingsOf(input.text) : pairOf(input.a, input.b);
  return differing(mine, out, ['int64', 'isInt64', 'float', 'wholeAfterRoundUp']);
}

interface SelectorCase {
  readonly op: string;
  readonly text: string;
  readonly selector: LabelSelector | null;
  readonly sets: readonly Labels[];
  readonly kind: string;
  readonly fields: readonly string[];
}

interface SelectorOut {
  readonly [field: string]: unknown;
  readonly sets?: readonly Labels[];
}

/** The label sets that `matches` counts in: the case `label-sets` at the head of the file brings them. */
let labelSets: readonly Labels[] = [];

const indicesWhere = <T>(list: readonly T[], matches: (item: T) => boolean) =>
  list.flatMap((item, i) => (matches(item) ? [i] : []));

function describeSelector(selector: Selector | string): Readonly<Record<string, unknown>> {
  if (typeof selector === 'string') return { error: selector };
  return {
    string: selectorText(selector),
    matches: indicesWhere(labelSets, (labels) => matchesLabels(selector, labels)),
    requirements: selector.requirements.map((r) => ({
      key: r.key,
      operator: r.operator,
      string: requirementText(r),
      values: r.values,
    })),
  };
}

function describeLabelSelector(selector: LabelSelector | null): object {
  const compiled = compileLabelSelector(selector);
  const described = { ...describeSelector(compiled), format: formatLabelSelector(selector) };
  return typeof compiled === 'string'
    ? described
    : { ...described, matches: indicesWhere(labelSets, (labels) => matchesLabelSelector(selector, labels)) };
}

function describeFieldSelector({ text, sets }: SelectorCase): object {
  const selector = parseFieldSelector(text);
  if (typeof selector === 'string') return { error: selector };
  return {
    string: fieldSelectorText(selector),
    matches: indicesWhere(sets, (set) => matchesFields(selector, (field) => set[field] ?? '')),
  };
}

function fieldLabels({ kind, fields }: SelectorCase, out: SelectorOut): unknown {
  const slash = kind.lastIndexOf('/');
  const wrong = fields.flatMap((field) => {
    const error = fieldLabelError(kind.slice(0, slash), kind.slice(slash + 1), field);
    return error === (out[field] as { readonly error?: string }).error ? [] : [[field, error]];
  });
  return wrong.length === 0 ? undefined : Object.fromEntries(wrong);
}

/** What only Go's types have (`map`, `selectable`, requirements of field selectors) is left out. */
const NOT_OURS = ['empty', 'selectable', 'map', 'mapError'];

export function selector(input: SelectorCase, out: SelectorOut): unknown {
  switch (input.op) {
    case 'sets':
      labelSets = out.sets ?? [];
      return undefined;
    case 'labels.Parse':
      return differing(describeSelector(parseSelector(input.text)), out, NOT_OURS);
    case 'LabelSelectorAsSelector':
      return differing(describeLabelSelector(input.selector), out, NOT_OURS);
    case 'fields.ParseSelector':
      return differing(describeFieldSelector(input), out, [...NOT_OURS, 'requirements']);
    default:
      return fieldLabels(input, out);
  }
}
