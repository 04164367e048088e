/** From stored samples to the steps of a query. Models evalSeries, vectorSelectorSingle and matrixIterSlice of promql/engine.go of Prometheus. */
import type { QueryBudget } from './budget.ts';
import { type Labels, NO_LABELS, withoutMetric } from '../labels.ts';
import type { Samples } from '../store/chunk.ts';
import { KEEPING_NAMES, type RangeFunction, type Window } from './range-functions.ts';
import { newRow, type Row } from './rows.ts';
import type { Expression, TimeShift } from './syntax.ts';

export interface SampledSeries extends Samples {
  readonly labels: Labels;
}

/** Whatever can be asked for series: both ends of the span are included, and a few samples more may come. */
export type SeriesSource = (
  matchers: readonly {
    readonly name: string;
    readonly operator: '=' | '!=' | '=~' | '!~';
    readonly value: string;
  }[],
  fromMs: number,
  toMs: number,
) => readonly SampledSeries[];

/** The instants of an evaluation, and those of the whole query, which `@ start()` means. */
export interface Steps {
  readonly times: Float64Array;
  readonly queryStartMs: number;
  readonly queryEndMs: number;
}

/** When a selector looks at each step. */
export function shiftedTimes(
  { times, queryStartMs, queryEndMs }: Steps,
  { offsetInMs, at }: TimeShift,
): Float64Array {
  if (at === undefined) return offsetInMs === 0 ? times : times.map((ms) => ms - offsetInMs);
  const fixedMs = at === 'start' ? queryStartMs : at === 'end' ? queryEndMs : at;
  return new Float64Array(times.length).fill(fixedMs - offsetInMs);
}

/** The newest sample at each instant, unless it is too old or says that the series has ended. `isTime`: its time instead of its value. */
export function latestValues(
  series: readonly SampledSeries[],
  instants: Float64Array,
  lookbackInMs: number,
  isTime: boolean,
): readonly Row[] {
  const rows: Row[] = [];
  for (const { labels, times, values, stale } of series) {
    const row = newRow(isTime ? withoutMetric(labels) : labels, instants.length);
    let at = -1;
    let isPresent = false;
    for (let step = 0; step < instants.length; step += 1) {
      const ms = instants[step] as number;
      while (at + 1 < times.length && (times[at + 1] as number) <= ms) at += 1;
      if (at < 0 || (times[at] as number) <= ms - lookbackInMs || stale?.[at] === 1) continue;
      row.present[step] = 1;
      row.values[step] = isTime ? (times[at] as number) / 1000 : (values[at] as number);
      isPresent = true;
    }
    if (isPresent) rows.push(row);
  }
  return rows;
}

/** The samples that are values. */
export function withoutStale(series: SampledSeries): SampledSeries {
  const { labels, stale } = series;
  if (stale === undefined) return series;
  const isValue = (_: number, i: number) => stale[i] !== 1;
  return { labels, times: series.times.filter(isValue), values: series.values.filter(isValue) };
}

export interface WindowCall {
  readonly name: string;
  readonly compute: RangeFunction;
  readonly rangeInMs: number;
  /** Scalar arguments, a value a step. */
  readonly parameters: readonly Float64Array[];
  readonly budget: QueryBudget;
}

/** Functions that sort each window, and what that costs compared with reading it. */
const SORTING = new Set(['quantile_over_time', 'mad_over_time']);
const SORT_COST = 20;

const NO_PARAMETERS: readonly number[] = [];

/** A function over the window before each instant. `times` are the steps themselves, which may be later. */
export function overWindows(
  series: readonly SampledSeries[],
  instants: Float64Array,
  times: Float64Array,
  call: WindowCall,
): readonly Row[] {
  const rows: Row[] = [];
  const isPlain = call.parameters.length === 0;
  const cost = SORTING.has(call.name) ? SORT_COST : 1;
  const keepsName = KEEPING_NAMES.has(call.name);
  for (const one of series) {
    const { labels, times: sampleTimes, values } = withoutStale(one);
    const window: Window = {
      times: sampleTimes,
      values,
      from: 0,
      to: 0,
      startMs: 0,
      endMs: 0,
      atMs: 0,
      rangeInS: call.rangeInMs / 1000,
    };
    const row = newRow(keepsName ? labels : withoutMetric(labels), instants.length);
    let isPresent = false;
    for (let step = 0; step < instants.length; step += 1) {
      window.endMs = instants[step] as number;
      window.startMs = window.endMs - call.rangeInMs;
      window.atMs = times[step] as number;
      while (window.to < sampleTimes.length && (sampleTimes[window.to] as number) <= window.endMs)
        window.to += 1;
      while (window.from < window.to && (sampleTimes[window.from] as number) <= window.startMs)
        window.from += 1;
      if (window.from === window.to) continue;
      call.budget.read(cost * (window.to - window.from));
      const value = call.compute(
        window,
        isPlain ? NO_PARAMETERS : call.parameters.map((all) => all[step] as number),
      );
      if (value === undefined) continue;
      row.present[step] = 1;
      row.values[step] = value;
      isPresent = true;
    }
    if (isPresent) rows.push(row);
  }
  return rows;
}

/** Labels that `absent` can tell of a selector: those that it asks for by a single `=`. */
export function labelsOfAbsent(expr: Expression): Labels {
  const selector = expr.kind === 'range' ? expr.selector : expr;
  if (selector.kind !== 'selector') return NO_LABELS;
  const asked = new Map<string, string | undefined>();
  for (const { name, operator, value } of selector.matchers)
    if (name !== '__name__') asked.set(name, operator === '=' && !asked.has(name) ? value : undefined);
  return [...asked]
    .filter((pair): pair is [string, string] => pair[1] !== undefined && pair[1] !== '')
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flat();
}
