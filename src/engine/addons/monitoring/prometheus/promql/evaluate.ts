/** Computes expressions at one time or over a span. Models promql/engine.go of Prometheus; native histograms are left out. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { openMetricsFloat } from '../../../../../base/go/float.ts';
import { type Labels, NO_LABELS, valueOf, withLabel, withoutMetric } from '../labels.ts';
import { aggregate, aggregateQuantile, countValues, selectRows } from './aggregate.ts';
import { Annotations } from './annotations.ts';
import { scalarOperation } from './arithmetic.ts';
import { combineSets, combineVectors, combineWithScalar } from './binary.ts';
import { QueryBudget } from './budget.ts';
import { CALENDAR } from './calendar.ts';
import { histogramFraction, histogramQuantile } from './classic-histograms.ts';
import { roundTo, VALUE_FUNCTIONS } from './instant-functions.ts';
import { labelJoin, labelReplace } from './label-functions.ts';
import { type ParseOptions, parseExpression } from './parser.ts';
import { textPosition } from './position.ts';
import { RANGE_FUNCTIONS, type RangeFunction } from './range-functions.ts';
import { limitRatio } from './ratio.ts';
import {
  distinct,
  mapped,
  merged,
  newRow,
  QueryProblem,
  type Row,
  sortedByLabels,
  type Value,
} from './rows.ts';
import {
  labelsOfAbsent,
  latestValues,
  overWindows,
  type SampledSeries,
  type SeriesSource,
  shiftedTimes,
  type Steps,
  withoutStale,
} from './selection.ts';
import { orderRows } from './sorting.ts';
import {
  type Aggregation,
  type Binary,
  type Call,
  type Expression,
  isSetOperator,
  type RangeSelector,
  type Subquery,
  typeOf,
  unwrapped,
  type ParseProblem,
} from './syntax.ts';

export interface QueryOptions extends ParseOptions {
  /** How old the newest sample may be. */
  readonly lookbackInMs?: number;
  /** Of subqueries that name no step of their own. */
  readonly subqueryStepInMs?: number;
}

/** Values of a series, each with its time in milliseconds. Columns: a graph has millions of points. */
export interface SeriesResult {
  readonly metric: Labels;
  readonly times: Float64Array;
  readonly values: Float64Array;
}

export type QueryData =
  | { readonly type: 'scalar'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | {
      readonly type: 'vector';
      readonly result: readonly { readonly metric: Labels; readonly value: number }[];
    }
  | {
      readonly type: 'matrix';
      readonly result: readonly SeriesResult[];
    };

export interface QueryError {
  readonly error: string;
  /** `parse` is answered with 400, `exec` with 422. */
  readonly when: 'parse' | 'exec';
  readonly problems?: readonly ParseProblem[];
}

export type QueryResult =
  QueryError | (QueryData & { readonly warnings: readonly string[]; readonly infos: readonly string[] });

const LOOKBACK_IN_MS = 300_000;
const SUBQUERY_STEP_IN_MS = 60_000;

class Evaluator {
  readonly annotations = new Annotations();
  private readonly budget = new QueryBudget();
  private readonly source: SeriesSource;
  private readonly lookbackInMs: number;
  private readonly subqueryStepInMs: number;

  constructor(source: SeriesSource, options: QueryOptions) {
    this.source = source;
    this.lookbackInMs = options.lookbackInMs ?? LOOKBACK_IN_MS;
    this.subqueryStepInMs = options.subqueryStepInMs ?? SUBQUERY_STEP_IN_MS;
  }

  evaluate(expr: Expression, steps: Steps): Value {
    this.budget.load(steps.times.length);
    switch (expr.kind) {
      case 'number':
        return { type: 'scalar', values: new Float64Array(steps.times.length).fill(expr.value) };
      case 'string':
        return { type: 'string', text: expr.value };
      case 'parenthesis':
        return this.evaluate(expr.expr, steps);
      case 'selector':
        return { type: 'vector', rows: this.latest(expr, steps, false) };
      case 'unary':
        return this.unary(this.evaluate(expr.expr, steps), expr.operator === '-');
      case 'binary':
        return this.binary(expr, steps);
      case 'aggregation':
        return { type: 'vector', rows: this.aggregation(expr, steps) };
      case 'call':
        return this.call(expr, steps);
      case 'range':
      case 'subquery':
        throw new QueryProblem('a range vector has no value at a step');
    }
  }

  private rows(expr: Expression, steps: Steps): readonly Row[] {
    const value = this.evaluate(expr, steps);
    return value.type === 'vector' ? value.rows : [];
  }

  private scalar(expr: Expression, steps: Steps): Float64Array {
    const value = this.evaluate(expr, steps);
    return value.type === 'scalar' ? value.values : new Float64Array(steps.times.length).fill(Number.NaN);
  }

  private latest(expr: Expression, steps: Steps, isTime: boolean): readonly Row[] {
    if (expr.kind !== 'selector') return [];
    const instants = shiftedTimes(steps, expr);
    const from = Math.min(instants[0] as number, instants.at(-1) as number) - this.lookbackInMs;
    const series = this.source(expr.matchers, from, instants.at(-1) as number);
    this.budget.load(series.length * instants.length);
    return latestValues(series, instants, this.lookbackInMs, isTime);
  }

  private unary(value: Value, isNegated: boolean): Value {
    if (!isNegated || value.type === 'string') return value;
    if (value.type === 'scalar') return { type: 'scalar', values: value.values.map((one) => -one) };
    return { type: 'vector', rows: merged(mapped(value.rows, withoutMetric, (one) => -one)) };
  }

  private binary(expr: Binary, steps: Steps): Value {
    const left = this.evaluate(expr.left, steps);
    const right = this.evaluate(expr.right, steps);
    if (left.type === 'scalar' && right.type === 'scalar') {
      const operate = scalarOperation(expr.operator);
      return {
        type: 'scalar',
        values: left.values.map((value, step) => operate(value, right.values[step] as number)),
      };
    }
    if (left.type === 'vector' && right.type === 'vector') {
      const combine = isSetOperator(expr.operator) ? combineSets : combineVectors;
      return { type: 'vector', rows: combine(expr, left.rows, right.rows) };
    }
    if (left.type === 'vector' && right.type === 'scalar')
      return { type: 'vector', rows: combineWithScalar(expr, left.rows, right.values, false) };
    if (left.type === 'scalar' && right.type === 'vector')
      return { type: 'vector', rows: combineWithScalar(expr, right.rows, left.values, true) };
    throw new QueryProblem(`operator ${expr.operator} has no meaning between ${left.type} and ${right.type}`);
  }

  private aggregation(expr: Aggregation, steps: Steps): readonly Row[] {
    const count = steps.times.length;
    const parameter = expr.parameter === undefined ? undefined : unwrapped(expr.parameter);
    if (expr.operator === 'count_values') {
      const label = parameter?.kind === 'string' ? parameter.value : '';
      if (label === '') throw new QueryProblem('invalid label name ""');
      const rows = this.rows(expr.expr, steps);
      // Each distinct value becomes a series.
      const distinctValues = new Set<number>();
      for (const { values } of rows) for (const value of values) distinctValues.add(value);
      this.budget.load(distinctValues.size * count);
      return countValues(expr, label, rows, count);
    }
    if (parameter === undefined) return aggregate(expr, this.rows(expr.expr, steps), count);
    const values = this.scalar(parameter, steps);
    const rows = this.rows(expr.expr, steps);
    if (expr.operator === 'limit_ratio') return limitRatio(values, rows, this.annotations, parameter.start);
    if (expr.operator !== 'quantile') return selectRows(expr, values, rows, count);
    // The real one looks at the outermost values, and at whether any is none.
    const outermost = [Math.max, Math.min].map((pick) => values.reduce((a, b) => pick(a, b)));
    for (const value of [values.find((one) => Number.isNaN(one)), ...outermost])
      if (value !== undefined && !(Number.isNaN(value) && !values.some((one) => Number.isNaN(one))))
        this.annotations.badQuantile(value, parameter.start);
    return aggregateQuantile(expr, values, rows, count);
  }

  /** Series with samples for windows that end at the steps. */
  private ranged(
    expr: RangeSelector | Subquery,
    steps: Steps,
  ): { readonly series: readonly SampledSeries[]; readonly instants: Float64Array } {
    const instants = shiftedTimes(steps, expr.kind === 'range' ? expr.selector : expr);
    const from = (instants[0] as number) - expr.rangeInMs;
    const to = instants.at(-1) as number;
    const series =
      expr.kind === 'range'
        ? this.source(expr.selector.matchers, from, to)
        : this.subquery(expr, from, to, steps);
    return { series, instants };
  }

  /** The inner expression at all multiples of the step that lie behind `fromMs`. */
  private subquery(expr: Subquery, fromMs: number, toMs: number, steps: Steps): readonly SampledSeries[] {
    const stepInMs = expr.stepInMs || this.subqueryStepInMs;
    const firstMs = (Math.floor(fromMs / stepInMs) + 1) * stepInMs;
    if (firstMs > toMs) return [];
    const count = Math.floor((toMs - firstMs) / stepInMs) + 1;
    // The step times, and the copies of times and values below.
    this.budget.load(3 * count);
    const times = new Float64Array(count).map((_, i) => firstMs + i * stepInMs);
    return this.rows(expr.expr, { ...steps, times }).map(({ labels, values, present }) => ({
      labels,
      times: times.filter((_, i) => present[i] === 1),
      values: values.filter((_, i) => present[i] === 1),
    }));
  }

  /** A range vector by itself, as an instant query may ask for it. */
  matrix(expr: RangeSelector | Subquery, steps: Steps): readonly SampledSeries[] {
    const { series, instants } = this.ranged(expr, steps);
    const to = instants[0] as number;
    const isInside = (ms: number) => ms > to - expr.rangeInMs && ms <= to;
    return series
      .map(withoutStale)
      .map(({ labels, times, values }) => ({
        labels,
        times: times.filter(isInside),
        values: values.filter((_, i) => isInside(times[i] as number)),
      }))
      .filter(({ times }) => times.length > 0);
  }

  private call(expr: Call, steps: Steps): Value {
    const { name } = expr.function;
    const args = expr.args.map(unwrapped);
    const compute = RANGE_FUNCTIONS[name];
    if (compute !== undefined) return { type: 'vector', rows: this.rangeCall(name, compute, args, steps) };
    const scalar = this.scalarCall(name, args, steps);
    if (scalar !== undefined) return { type: 'scalar', values: scalar };
    return { type: 'vector', rows: this.vectorCall(expr, args, steps) };
  }

  private rangeCall(
    name: string,
    compute: RangeFunction,
    args: readonly Expression[],
    steps: Steps,
  ): readonly Row[] {
    const ranged = args.find((arg) => arg.kind === 'range' || arg.kind === 'subquery') as
      | RangeSelector
      | Subquery;
    const scalars = args.filter((arg) => arg !== ranged);
    const parameters = scalars.map((arg) => this.scalar(arg, steps));
    const { series, instants } = this.ranged(ranged, steps);
    this.budget.load(series.length * instants.length);
    const found = overWindows(series, instants, steps.times, {
      name,
      compute,
      rangeInMs: ranged.rangeInMs,
      parameters,
      budget: this.budget,
    });
    if (name === 'quantile_over_time' && found.length > 0)
      for (const value of parameters[0] ?? [])
        this.annotations.badQuantile(value, (scalars[0] as Expression).start);
    if (name === 'rate' || name === 'increase') {
      // The real one has no place for a subquery's result: it names the beginning.
      const start = ranged.kind === 'range' ? ranged.start : 0;
      for (const { labels } of series.length === 0 ? [] : this.usedSeries(series, found))
        this.annotations.maybeNoCounter(valueOf(labels, '__name__'), start);
    }
    return name === 'absent_over_time'
      ? absent(found, labelsOfAbsent(ranged), steps.times.length)
      : distinct(found);
  }

  /** Series that led to a row. Their order is the same. */
  private usedSeries(series: readonly SampledSeries[], rows: readonly Row[]): readonly SampledSeries[] {
    const results = new Set(rows.map(({ labels }) => labels.join('\u{FFFF}')));
    return series.filter(({ labels }) => results.has(withoutMetric(labels).join('\u{FFFF}')));
  }

  private scalarCall(name: string, args: readonly Expression[], steps: Steps): Float64Array | undefined {
    const { times, queryStartMs, queryEndMs } = steps;
    const constant = (value: number) => new Float64Array(times.length).fill(value);
    switch (name) {
      case 'time':
        return times.map((ms) => ms / 1000);
      case 'pi':
        return constant(Math.PI);
      case 'start':
        return constant(queryStartMs / 1000);
      case 'end':
        return constant(queryEndMs / 1000);
      case 'range':
        return constant((queryEndMs - queryStartMs) / 1000);
      case 'step':
        return constant(times.length > 1 ? ((times[1] as number) - (times[0] as number)) / 1000 : 0);
      case 'max_of':
      case 'min_of': {
        const [left, right] = args.map((arg) => this.scalar(arg, steps)) as [Float64Array, Float64Array];
        const choose = name === 'max_of' ? Math.max : Math.min;
        return left.map((value, step) => choose(value, right[step] as number));
      }
      case 'scalar': {
        const rows = this.rows(args[0] as Expression, steps);
        return times.map((_, step) => {
          const present = rows.filter((row) => row.present[step] === 1);
          return present.length === 1 ? ((present[0] as Row).values[step] as number) : Number.NaN;
        });
      }
      default:
        return undefined;
    }
  }

  private vectorCall(
    { function: { name }, start }: Call,
    args: readonly Expression[],
    steps: Steps,
  ): readonly Row[] {
    const first = args[0] as Expression;
    const change = VALUE_FUNCTIONS[name];
    if (change !== undefined) return merged(mapped(this.rows(first, steps), withoutMetric, change));
    const read = CALENDAR[name];
    if (read !== undefined) return this.calendar(first, read, steps);
    const texts = args.flatMap((arg) => (arg.kind === 'string' ? [arg.value] : []));
    const scalars = () =>
      args.filter((arg) => typeOf(arg) === 'scalar').map((arg) => this.scalar(arg, steps));
    switch (name) {
      case 'vector':
        return [
          {
            labels: NO_LABELS,
            values: this.scalar(first, steps),
            present: new Uint8Array(steps.times.length).fill(1),
          },
        ];
      case 'absent':
        return absent(this.rows(first, steps), labelsOfAbsent(first), steps.times.length);
      case 'timestamp':
        if (first.kind === 'selector') return merged(this.latest(first, steps, true));
        return merged(
          mapped(this.rows(first, steps), withoutMetric, (_, step) => (steps.times[step] as number) / 1000),
        );
      case 'round':
      case 'clamp':
      case 'clamp_min':
      case 'clamp_max':
        return this.bounded(name, this.rows(first, steps), scalars());
      case 'label_replace':
        return labelReplace(this.rows(first, steps), texts);
      case 'label_join':
        return labelJoin(this.rows(first, steps), texts);
      case 'sort':
      case 'sort_desc':
      case 'sort_by_label':
      case 'sort_by_label_desc':
        if (steps.queryStartMs !== steps.queryEndMs)
          this.annotations.warn(
            'sort is ineffective for range queries since results are always ordered by labels',
            start,
          );
        return orderRows(name, this.rows(first, steps), texts);
      case 'histogram_quantile':
      case 'histogram_fraction':
        return this.histogram(name, args, steps);
      case 'histogram_quantiles':
        return this.quantiles(args, texts[0] ?? '', steps);
      case 'start_timestamp':
        // Known only behind a feature flag of its own.
        return [];
      case 'histogram_avg':
      case 'histogram_count':
      case 'histogram_sum':
      case 'histogram_stddev':
      case 'histogram_stdvar':
        // They speak of native histograms, of which there are none.
        this.rows(first, steps);
        return [];
      default:
        throw new QueryProblem(`${name}() is not part of this model`);
    }
  }

  private calendar(
    arg: Expression | undefined,
    read: (seconds: number) => number,
    steps: Steps,
  ): readonly Row[] {
    if (arg !== undefined) return merged(mapped(this.rows(arg, steps), withoutMetric, read));
    const now = newRow(NO_LABELS, steps.times.length);
    return [
      { ...now, present: now.present.fill(1), values: steps.times.map((ms) => read(Math.floor(ms / 1000))) },
    ];
  }

  private bounded(
    name: string,
    rows: readonly Row[],
    [first, second]: readonly Float64Array[],
  ): readonly Row[] {
    if (name === 'round')
      return merged(mapped(rows, withoutMetric, (value, step) => roundTo(value, first?.[step] ?? 1)));
    const least = (step: number) =>
      name === 'clamp_max' ? Number.NEGATIVE_INFINITY : (first?.[step] as number);
    const most = (step: number) =>
      name === 'clamp_min'
        ? Number.POSITIVE_INFINITY
        : ((name === 'clamp' ? second : first)?.[step] as number);
    const clamped = mapped(rows, withoutMetric, (value, step) =>
      Math.max(least(step), Math.min(most(step), value)),
    );
    // Bounds the wrong way round leave nothing.
    return merged(
      clamped.map((row) => ({
        ...row,
        present: row.present.map((is, step) => (most(step) < least(step) ? 0 : is)),
      })),
    );
  }

  /** A series for each quantile, which stands in a label. */
  private quantiles(args: readonly Expression[], label: string, steps: Steps): readonly Row[] {
    const [buckets, , ...quantiles] = args as [Expression, Expression, ...Expression[]];
    const rows = this.rows(buckets, steps);
    const context = { annotations: this.annotations, times: steps.times, start: buckets.start };
    return merged(
      quantiles.flatMap((arg) => {
        const values = this.scalar(arg, steps);
        for (const value of new Set(values)) this.annotations.badQuantile(value, arg.start);
        return histogramQuantile(values, rows, context).map((row) => ({
          ...row,
          labels: withLabel(row.labels, label, openMetricsFloat(values[0] as number)),
        }));
      }),
    );
  }

  private histogram(name: string, args: readonly Expression[], steps: Steps): readonly Row[] {
    const parameters = args.slice(0, -1).map((arg) => this.scalar(arg, steps));
    const buckets = args.at(-1) as Expression;
    const rows = this.rows(buckets, steps);
    const context = { annotations: this.annotations, times: steps.times, start: buckets.start };
    const [first, second] = parameters as [Float64Array, Float64Array];
    if (name === 'histogram_fraction') return histogramFraction(first, second, rows, context);
    for (const value of new Set(first)) this.annotations.badQuantile(value, (args[0] as Expression).start);
    return histogramQuantile(first, rows, context);
  }
}

/** 1 at steps at which no row has a value. */
function absent(rows: readonly Row[], labels: Labels, steps: number): readonly Row[] {
  const row = newRow(labels, steps);
  for (let step = 0; step < steps; step += 1) {
    row.present[step] = rows.some(({ present }) => present[step] === 1) ? 0 : 1;
    row.values[step] = 1;
  }
  return row.present.includes(1) ? [row] : [];
}

function parsed(query: string, options: QueryOptions): { readonly expr: Expression } | QueryError {
  const read = parseExpression(query, options);
  if ('expr' in read) return read;
  const [first] = read.problems;
  return {
    error: `${textPosition(query, first.start)}: parse error: ${first.message}`,
    when: 'parse',
    problems: read.problems,
  };
}

function answered(query: string, evaluator: Evaluator, compute: () => QueryData): QueryResult {
  try {
    const data = compute();
    return { ...data, ...evaluator.annotations.texts(query) };
  } catch (error) {
    if (error instanceof QueryProblem) return { error: error.message, when: 'exec' };
    throw error;
  }
}

/** An expression at one time, in milliseconds. */
export function instantQuery(
  source: SeriesSource,
  query: string,
  atMs: number,
  options: QueryOptions = {},
): QueryResult {
  const read = parsed(query, options);
  return 'error' in read ? read : instantValue(source, read.expr, query, atMs, options);
}

/** The same for an expression that was read before: rules are read once. `query` is its text. */
export function instantValue(
  source: SeriesSource,
  expr: Expression,
  query: string,
  atMs: number,
  options: QueryOptions = {},
): QueryResult {
  const evaluator = new Evaluator(source, options);
  const steps: Steps = { times: Float64Array.of(atMs), queryStartMs: atMs, queryEndMs: atMs };
  return answered(query, evaluator, () => {
    const bare = unwrapped(expr);
    if (bare.kind === 'range' || bare.kind === 'subquery')
      return {
        type: 'matrix',
        result: sortedByLabels(evaluator.matrix(bare, steps)).map(({ labels, times, values }) => ({
          metric: labels,
          times,
          values,
        })),
      };
    const value = evaluator.evaluate(expr, steps);
    if (value.type === 'scalar') return { type: 'scalar', value: value.values[0] as number };
    if (value.type === 'string') return { type: 'string', value: value.text };
    const result = value.rows
      .filter(({ present }) => present[0] === 1)
      .map(({ labels, values }) => ({ metric: labels, value: values[0] as number }));
    return { type: 'vector', result };
  });
}

const DOCUMENTED: Readonly<Record<string, string>> = lookupTable({
  matrix: 'range vector',
  string: 'string',
});

/** An expression from `startMs` to `endMs`, every `stepInMs`. */
export function rangeQuery(
  source: SeriesSource,
  query: string,
  span: { readonly startMs: number; readonly endMs: number; readonly stepInMs: number },
  options: QueryOptions = {},
): QueryResult {
  const read = parsed(query, options);
  if ('error' in read) return read;
  const type = typeOf(read.expr);
  if (type === 'matrix' || type === 'string')
    return {
      error: `invalid expression type "${DOCUMENTED[type]}" for range query, must be Scalar or instant Vector`,
      when: 'parse',
    };
  const { startMs, endMs, stepInMs } = span;
  const count = endMs < startMs ? 0 : Math.floor((endMs - startMs) / stepInMs) + 1;
  const times = Float64Array.from({ length: count }, (_, i) => startMs + i * stepInMs);
  const evaluator = new Evaluator(source, options);
  return answered(query, evaluator, () => {
    if (count === 0) return { type: 'matrix', result: [] };
    const value = evaluator.evaluate(read.expr, { times, queryStartMs: startMs, queryEndMs: endMs });
    const all = new Uint8Array(count).fill(1);
    const rows =
      value.type === 'vector'
        ? value.rows
        : value.type === 'scalar'
          ? [{ labels: NO_LABELS, values: value.values, present: all }]
          : [];
    const result = sortedByLabels(rows.filter(({ present }) => present.includes(1))).map(
      ({ labels, values, present }): SeriesResult => {
        const [from, to] = [present.indexOf(1), present.lastIndexOf(1) + 1];
        const gap = present.indexOf(0, from);
        if (gap < 0 || gap >= to)
          return { metric: labels, times: times.subarray(from, to), values: values.subarray(from, to) };
        const isPresent = (_: number, step: number) => present[step] === 1;
        return { metric: labels, times: times.filter(isPresent), values: values.filter(isPresent) };
      },
    );
    return { type: 'matrix', result };
  });
}
