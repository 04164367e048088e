/** Stops a query that is too large, with the errors of `--query.max-samples` and `--query.timeout`. */
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { QueryProblem } from './rows.ts';

export class QueryBudget {
  private samples = 0;
  private windowSamples = 0;

  /** Call this before allocating the samples. */
  load(count: number): void {
    this.samples += count;
    if (this.samples <= LIMITS.querySamples) return;
    const limit = describeLimit(LIMITS.querySamples, 'samples');
    throw new QueryProblem(
      `query processing would load too many samples into memory in query execution (${limit})`,
    );
  }

  /** Windows overlap, so a range function can read each sample many times. */
  read(count: number): void {
    this.windowSamples += count;
    if (this.windowSamples <= LIMITS.queryWindowSamples) return;
    const limit = describeLimit(LIMITS.queryWindowSamples, 'samples in windows');
    throw new QueryProblem(`query timed out in expression evaluation (${limit})`);
  }
}
