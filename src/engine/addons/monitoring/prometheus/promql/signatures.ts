/** What the functions of PromQL take and return. Models promql/parser/functions.go of Prometheus. */

export type ValueType = 'scalar' | 'vector' | 'matrix' | 'string';

export interface FunctionSignature {
  readonly name: string;
  readonly takes: readonly ValueType[];
  /** How many more of the last kind may follow, if all but that one are there; -1: any number. 0: exactly these arguments. */
  readonly variadic: number;
  readonly returns: ValueType;
  /** Needs a feature flag. */
  readonly isExperimental: boolean;
}

type Group = readonly [
  names: string,
  takes: readonly ValueType[],
  returns?: ValueType,
  variadic?: number,
  isExperimental?: boolean,
];

const GROUPS: readonly Group[] = [
  [
    `abs absent acos acosh asin asinh atan atanh ceil cos cosh deg exp floor histogram_avg histogram_count histogram_stddev histogram_stdvar
    histogram_sum ln log10 log2 rad sgn sin sinh sort sort_desc sqrt tan tanh timestamp`,
    ['vector'],
  ],
  [
    `absent_over_time avg_over_time changes count_over_time delta deriv first_over_time idelta increase irate last_over_time max_over_time
    min_over_time present_over_time rate resets stddev_over_time stdvar_over_time sum_over_time`,
    ['matrix'],
  ],
  ['day_of_month day_of_week day_of_year days_in_month hour minute month year', ['vector'], 'vector', 1],
  ['clamp', ['vector', 'scalar', 'scalar']],
  ['clamp_max clamp_min', ['vector', 'scalar']],
  ['round', ['vector', 'scalar'], 'vector', 1],
  ['predict_linear', ['matrix', 'scalar']],
  ['quantile_over_time', ['scalar', 'matrix']],
  ['histogram_fraction', ['scalar', 'scalar', 'vector']],
  ['histogram_quantile', ['scalar', 'vector']],
  ['label_join', ['vector', 'string', 'string', 'string'], 'vector', -1],
  ['label_replace', ['vector', 'string', 'string', 'string', 'string']],
  ['pi time', [], 'scalar'],
  ['scalar', ['vector'], 'scalar'],
  ['vector', ['scalar']],
  ['start end step range', [], 'scalar', 0, true],
  ['max_of min_of', ['scalar', 'scalar'], 'scalar', 0, true],
  ['double_exponential_smoothing', ['matrix', 'scalar', 'scalar'], 'vector', 0, true],
  [
    'mad_over_time ts_of_first_over_time ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time',
    ['matrix'],
    'vector',
    0,
    true,
  ],
  ['histogram_quantiles', ['vector', 'string', 'scalar', 'scalar'], 'vector', 9, true],
  ['info', ['vector', 'vector'], 'vector', 1, true],
  ['sort_by_label sort_by_label_desc', ['vector', 'string'], 'vector', -1, true],
  ['start_timestamp', ['vector'], 'vector', 0, true],
];

export const FUNCTIONS: ReadonlyMap<string, FunctionSignature> = new Map(
  GROUPS.flatMap(([names, takes, returns = 'vector', variadic = 0, isExperimental = false]) =>
    names.split(/\s+/).map((name) => [name, { name, takes, variadic, returns, isExperimental }] as const),
  ),
);
