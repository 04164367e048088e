/** Sums that lose nothing of small numbers among large ones (Kahan's, with Neumaier's change). Models util/kahansum of Prometheus. */
export class Sum {
  /** Without what was lost. */
  sum = 0;
  lost = 0;

  constructor(first = 0) {
    this.sum = first;
  }

  add(value: number): void {
    const sum = this.sum + value;
    if (!Number.isFinite(sum) && !Number.isNaN(sum)) this.lost = 0;
    else if (Math.abs(this.sum) >= Math.abs(value)) this.lost += this.sum - sum + value;
    else this.lost += value - sum + this.sum;
    this.sum = sum;
  }

  get total(): number {
    return this.sum + this.lost;
  }
}

/** The mean; once the sum would be too large, it is carried on by itself. */
export class Mean {
  private readonly sum = new Sum();
  private count = 0;
  private isIncremental = false;

  add(value: number): void {
    this.count += 1;
    if (this.count === 1) {
      this.sum.sum = value;
      return;
    }
    const { sum, lost } = this.sum;
    if (!this.isIncremental) {
      this.sum.add(value);
      if (Math.abs(this.sum.sum) !== Number.POSITIVE_INFINITY) return;
      this.isIncremental = true;
      this.sum.sum = sum / (this.count - 1);
      this.sum.lost = lost / (this.count - 1);
    }
    const part = (this.count - 1) / this.count;
    this.sum.sum *= part;
    this.sum.lost *= part;
    this.sum.add(value / this.count);
  }

  get mean(): number {
    return this.isIncremental ? this.sum.total : this.sum.sum / this.count + this.sum.lost / this.count;
  }
}

/** The quantile of values that are sorted, those that are no number first. Models quantile of promql/quantile.go. */
export function quantileOf(q: number, sorted: ArrayLike<number>): number {
  const count = sorted.length;
  if (count === 0 || Number.isNaN(q)) return Number.NaN;
  if (q < 0) return Number.NEGATIVE_INFINITY;
  if (q > 1) return Number.POSITIVE_INFINITY;
  const rank = q * (count - 1);
  const lower = Math.max(0, Math.floor(rank));
  const upper = Math.min(count - 1, lower + 1);
  const weight = rank - Math.floor(rank);
  return (sorted[lower] as number) * (1 - weight) + (sorted[upper] as number) * weight;
}

export function sortedValues(values: Iterable<number>): Float64Array {
  const sorted = Float64Array.from(values).sort();
  // A typed array puts those that are no number last; PromQL has them first.
  const count = sorted.findIndex((value) => Number.isNaN(value));
  if (count > 0) {
    sorted.copyWithin(sorted.length - count, 0, count);
    sorted.fill(Number.NaN, 0, sorted.length - count);
  }
  return sorted;
}
