/** Operators between vectors: which series belong together, and what comes of them. Models VectorBinop and its kin in promql/engine.go of Prometheus. */
import {
  keeping,
  keyOf,
  type Labels,
  labelsText,
  METRIC_NAME,
  valueOf,
  withLabel,
  without,
  withoutMetric,
} from '../labels.ts';
import { arithmeticOf, comparisonOf, type NumberOperation } from './arithmetic.ts';
import { merged, newRow, QueryProblem, type Row } from './rows.ts';
import type { Binary, VectorMatching } from './syntax.ts';

type Operation = Pick<Binary, 'operator' | 'returnsBool' | 'matching'>;

/** The labels by which two series belong together. */
function matchLabels({ isOn, labels }: VectorMatching): (metric: Labels) => Labels {
  const names = new Set(isOn ? labels : [...labels, METRIC_NAME]);
  return (metric) => (isOn ? keeping(metric, names) : without(metric, names));
}

/** A number for each row, the same for those that belong together; and how many numbers there are. */
function groupsOf(matching: VectorMatching, left: readonly Row[], right: readonly Row[]) {
  const numbers = new Map<string, number>();
  const match = matchLabels(matching);
  const numberOf = ({ labels }: Row) => {
    const key = keyOf(match(labels));
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, numbers.size);
    return numbers.size - 1;
  };
  return { left: left.map(numberOf), right: right.map(numberOf), count: numbers.size };
}

/** `and`, `or`, `unless`: values of the left side, or of the right where the left has none of the kind. */
export function combineSets(
  { operator, matching }: Operation,
  left: readonly Row[],
  right: readonly Row[],
): readonly Row[] {
  const steps = (left[0] ?? right[0])?.values.length ?? 0;
  const groups = groupsOf(matching, left, right);
  const [others, rows, otherGroups, ownGroups] =
    operator === 'or' ? [left, right, groups.left, groups.right] : [right, left, groups.right, groups.left];
  const isThere = new Uint8Array(groups.count * steps);
  others.forEach(({ present }, i) => {
    const from = (otherGroups[i] as number) * steps;
    for (let step = 0; step < steps; step += 1) if (present[step] === 1) isThere[from + step] = 1;
  });
  const wanted = operator === 'and' ? 1 : 0;
  const kept = rows.flatMap((row, i) => {
    const from = (ownGroups[i] as number) * steps;
    const present = row.present.map((value, step) => (isThere[from + step] === wanted ? value : 0));
    return present.includes(1) ? [{ ...row, present }] : [];
  });
  return operator === 'or' ? merged([...left, ...kept]) : kept;
}

/** Labels of a result, from a series of the side that may have many and one of the other. */
function resultLabels({ operator, returnsBool, matching }: Operation): (many: Labels, one: Labels) => Labels {
  const losesName = returnsBool || arithmeticOf(operator) !== undefined;
  const names = new Set(matching.labels);
  return (many, one) => {
    let labels = losesName ? withoutMetric(many) : many;
    if (matching.many === undefined) labels = matching.isOn ? keeping(labels, names) : without(labels, names);
    for (const name of matching.include) labels = withLabel(labels, name, valueOf(one, name));
    return labels;
  };
}

/** What an operator makes of two values; undefined: nothing. */
function pairOperation({
  operator,
  returnsBool,
}: Operation): (left: number, right: number) => number | undefined {
  const compare = comparisonOf(operator);
  if (compare === undefined) return arithmeticOf(operator) as NumberOperation;
  if (returnsBool) return (left, right) => (compare(left, right) ? 1 : 0);
  return (left, right) => (compare(left, right) ? left : undefined);
}

interface Output {
  readonly row: Row;
  /** Step and group of the newest pair that has led here. */
  step: number;
  group: number;
}

class Matcher {
  private readonly outputs = new Map<string, Output>();
  /** What the newest pair of each row of the `many` side has led to, and the other row of that pair. */
  private readonly newest: Output[] = [];
  private readonly partners: Int32Array;
  private readonly operation: Operation;
  private readonly many: readonly Row[];
  private readonly one: readonly Row[];
  private readonly labels: (many: Labels, one: Labels) => Labels;
  private readonly steps: number;

  constructor(operation: Operation, many: readonly Row[], one: readonly Row[]) {
    this.operation = operation;
    this.many = many;
    this.one = one;
    this.labels = resultLabels(operation);
    this.steps = (many[0] as Row).values.length;
    this.partners = new Int32Array(many.length).fill(-1);
  }

  private outputOf(i: number, j: number): Output {
    if (this.partners[i] === j) return this.newest[i] as Output;
    const labels = this.labels((this.many[i] as Row).labels, (this.one[j] as Row).labels);
    const key = keyOf(labels);
    let output = this.outputs.get(key);
    if (output === undefined)
      this.outputs.set(key, (output = { row: newRow(labels, this.steps), step: -1, group: -1 }));
    this.partners[i] = j;
    this.newest[i] = output;
    return output;
  }

  private duplicate(first: Row, second: Row): QueryProblem {
    const { matching } = this.operation;
    const group = labelsText(matchLabels(matching)(second.labels));
    const series = [first, second].map(({ labels }) => labelsText(labels)).sort();
    const side = matching.many === 'right' ? 'left' : 'right';
    return new QueryProblem(
      `found duplicate series for the match group ${group} on the ${side} hand-side of the operation: [${series.join(', ')}]` +
        ';many-to-many matching not allowed: matching labels must be unique on one side',
    );
  }

  /** Writes down which row of the `one` side stands for each group at a step. */
  private findOnes(step: number, groups: readonly number[], found: Int32Array): void {
    found.fill(-1);
    for (let j = 0; j < this.one.length; j += 1) {
      const row = this.one[j] as Row;
      if (row.present[step] !== 1) continue;
      const group = groups[j] as number;
      if (found[group] !== -1) throw this.duplicate(this.one[found[group] as number] as Row, row);
      found[group] = j;
    }
  }

  run(manyGroups: readonly number[], oneGroups: readonly number[], groupCount: number): readonly Row[] {
    const { matching } = this.operation;
    const operate = pairOperation(this.operation);
    const isSwapped = matching.many === 'right';
    const found = new Int32Array(groupCount);
    const matchedAt = new Int32Array(groupCount).fill(-1);
    for (let step = 0; step < this.steps; step += 1) {
      this.findOnes(step, oneGroups, found);
      for (let i = 0; i < this.many.length; i += 1) {
        const row = this.many[i] as Row;
        const group = manyGroups[i] as number;
        const j = found[group] as number;
        if (row.present[step] !== 1 || j < 0) continue;
        const own = row.values[step] as number;
        const other = (this.one[j] as Row).values[step] as number;
        const output = this.outputOf(i, j);
        if (matching.many === undefined && matchedAt[group] === step)
          throw new QueryProblem(
            'multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)',
          );
        if (matching.many !== undefined && output.step === step && output.group === group)
          throw new QueryProblem('multiple matches for labels: grouping labels must ensure unique matches');
        matchedAt[group] = step;
        output.step = step;
        output.group = group;
        const value = isSwapped ? operate(other, own) : operate(own, other);
        if (value === undefined) continue;
        if (output.row.present[step] === 1)
          throw new QueryProblem('vector cannot contain metrics with the same labelset');
        output.row.present[step] = 1;
        output.row.values[step] = value;
      }
    }
    return [...this.outputs.values()].map(({ row }) => row).filter(({ present }) => present.includes(1));
  }
}

/** Arithmetic and comparisons between two vectors. */
export function combineVectors(
  operation: Operation,
  left: readonly Row[],
  right: readonly Row[],
): readonly Row[] {
  if (left.length === 0 || right.length === 0) return [];
  const groups = groupsOf(operation.matching, left, right);
  return operation.matching.many === 'right'
    ? new Matcher(operation, right, left).run(groups.right, groups.left, groups.count)
    : new Matcher(operation, left, right).run(groups.left, groups.right, groups.count);
}

/** Between a vector and a scalar. A comparison keeps values of the vector, on whichever side it stands. */
export function combineWithScalar(
  operation: Operation,
  rows: readonly Row[],
  scalar: Float64Array,
  isScalarLeft: boolean,
): readonly Row[] {
  const { operator, returnsBool } = operation;
  const compare = comparisonOf(operator);
  const losesName = returnsBool || compare === undefined;
  const arithmetic = arithmeticOf(operator);
  const results = rows.map(({ labels, values, present }) => {
    const row = newRow(losesName ? withoutMetric(labels) : labels, values.length);
    for (let step = 0; step < values.length; step += 1) {
      if (present[step] !== 1) continue;
      const value = values[step] as number;
      const other = scalar[step] as number;
      const [left, right] = isScalarLeft ? [other, value] : [value, other];
      if (arithmetic !== undefined) row.values[step] = arithmetic(left, right);
      else {
        const isTrue = compare?.(left, right) === true;
        if (!isTrue && !returnsBool) continue;
        row.values[step] = returnsBool ? (isTrue ? 1 : 0) : value;
      }
      row.present[step] = 1;
    }
    return row;
  });
  return merged(
    compare === undefined || returnsBool ? results : results.filter(({ present }) => present.includes(1)),
  );
}
