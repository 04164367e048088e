/** Remarks that come with a result. Models util/annotations of Prometheus, with its words. */
import { generalFloat, roundedFloat } from '../../../../../base/go/float.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { formatSeconds } from '../../../../../kube/notation/time.ts';
import { textPosition } from './position.ts';

/** What was repaired in the buckets of histograms, over all of them. */
export interface Repair {
  readonly fromMs: number;
  readonly toMs: number;
  readonly lowest: number;
  readonly highest: number;
  readonly difference: number;
  readonly count: number;
}

export class Annotations {
  /** By their text without a position: the last place counts. */
  private readonly warningPlaces = new Map<string, number>();
  private readonly infoPlaces = new Map<string, number>();
  private readonly repairs = new Map<number, Repair>();

  warn(text: string, start: number): void {
    this.warningPlaces.set(text, start);
  }

  inform(text: string, start: number): void {
    this.infoPlaces.set(text, start);
  }

  badQuantile(quantile: number, start: number): void {
    if (!(quantile >= 0 && quantile <= 1))
      this.warn(`quantile value should be between 0 and 1, got ${generalFloat(quantile)}`, start);
  }

  badBucket(le: string, start: number): void {
    this.warn(`bucket label "le" is missing or has a malformed value of ${quote(le)}`, start);
  }

  maybeNoCounter(metric: string, start: number): void {
    if (metric !== '' && !/_(?:total|sum|count|bucket)$/.test(metric))
      this.inform(
        `metric might not be a counter, name does not end in _total/_sum/_count/_bucket: ${quote(metric)}`,
        start,
      );
  }

  repaired(repair: Repair, start: number): void {
    const before = this.repairs.get(start);
    this.repairs.set(
      start,
      before === undefined
        ? repair
        : {
            fromMs: Math.min(before.fromMs, repair.fromMs),
            toMs: Math.max(before.toMs, repair.toMs),
            lowest: Math.min(before.lowest, repair.lowest),
            highest: Math.max(before.highest, repair.highest),
            difference: Math.max(before.difference, repair.difference),
            count: before.count + repair.count,
          },
    );
  }

  /** As the API lists them, with their places in the query. */
  texts(query: string): { readonly warnings: readonly string[]; readonly infos: readonly string[] } {
    const placed = (kind: string, places: ReadonlyMap<string, number>) =>
      [...places].map(([text, start]) => `PromQL ${kind}: ${text} (${textPosition(query, start)})`);
    const repairs = [...this.repairs].map(([start, repair]) => {
      const [from, to] = [repair.fromMs, repair.toMs].map((ms) => formatSeconds(Math.floor(ms / 1000)));
      return (
        'PromQL info: input to histogram_quantile needed to be fixed for monotonicity ' +
        '(see https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile), ' +
        `from buckets ${generalFloat(repair.lowest)} to ${generalFloat(repair.highest)}, with a max diff of ${roundedFloat(repair.difference, 2)}, ` +
        `over ${repair.count} samples from ${from} to ${to} (${textPosition(query, start)})`
      );
    });
    return {
      warnings: placed('warning', this.warningPlaces).sort(),
      infos: [...placed('info', this.infoPlaces), ...repairs].sort(),
    };
  }
}
