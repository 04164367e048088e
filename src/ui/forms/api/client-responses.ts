/** How the requests from outside the cluster have ended. */
import { statusText } from '../../trace/api-requests/status-text.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import type { FormReading } from '../form.ts';

export interface Responses {
  readonly ok: number;
  /** The status of those responses, or its range if they differ. */
  readonly okStatus: string;
  readonly failed: number;
  /** Some failed with an error status or a refused connection, and not by a timeout. */
  readonly hasErrors: boolean;
}

/** Without `sinceUs`, since the traffic began. */
export function responsesOf({ trace, us }: FormReading, sinceUs?: number): Responses {
  const countAt = (atUs: number, pattern: Pick<RegExp, 'test'>) =>
    (clientsAt(trace, atUs)?.answers ?? []).reduce(
      (sum, { code, count }) => sum + (pattern.test(code) ? count : 0),
      0,
    );
  const countOf = (pattern: Pick<RegExp, 'test'>) =>
    Math.max(0, countAt(us, pattern) - (sinceUs === undefined ? 0 : countAt(sinceUs, pattern)));
  const [status = '200', ...others] = (clientsAt(trace, us)?.answers ?? [])
    .map(({ code }) => code)
    .filter((code) => /^[123]/.test(code) && countOf({ test: (other) => other === code }) > 0);
  return {
    ok: countOf(/^[123]/),
    okStatus: others.length > 0 ? '2xx/3xx' : statusText(status),
    failed: countOf(/^[^123]/),
    hasErrors: countOf(/^(?:[45]|ECONN)/) > 0,
  };
}
