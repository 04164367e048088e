/** How the requests from outside the cluster have ended. */
import { clientsAt } from '../../trace/traffic/responses.ts';
import type { FormReading } from '../form.ts';

export interface Responses {
  readonly ok: number;
  readonly failed: number;
  /** Some failed with an error status or a refused connection, and not by a timeout. */
  readonly hasErrors: boolean;
}

/** Without `sinceUs`, since the traffic began. */
export function responsesOf({ trace, us }: FormReading, sinceUs?: number): Responses {
  const countAt = (atUs: number, pattern: RegExp) =>
    (clientsAt(trace, atUs)?.answers ?? []).reduce(
      (sum, { code, count }) => sum + (pattern.test(code) ? count : 0),
      0,
    );
  const countOf = (pattern: RegExp) =>
    Math.max(0, countAt(us, pattern) - (sinceUs === undefined ? 0 : countAt(sinceUs, pattern)));
  return { ok: countOf(/^[123]/), failed: countOf(/^[^123]/), hasErrors: countOf(/^(?:[45]|ECONN)/) > 0 };
}
