import { describeLimit, LIMITS } from '../../../../../base/limits.ts';

/** The error for an interval that would keep the engine busy. Zero selects the default. */
export function intervalError(field: string, intervalInMs: number): string | undefined {
  return intervalInMs > 0 && intervalInMs < LIMITS.shortestIntervalInMs
    ? `${field} is shorter than ${describeLimit(LIMITS.shortestIntervalInMs, 'ms')}`
    : undefined;
}
