/** errors: a line for every question that a plugin behind it could not answer. Models plugin/errors/errors.go. */
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

const CODES = { SERVFAIL: 2, REFUSED: 5 };

export function serveErrors(request: DnsRequest, next: Next, run: Run): Outcome {
  const outcome = next(request);
  if (outcome.kind === 'written' || outcome.error === null) return outcome;
  const { name = '.', type = '' } = request.message.questions[0] ?? {};
  run.logs.push(
    `[ERROR] plugin/errors: ${CODES[outcome.rcode]} ${name.toLowerCase()} ${type}: ${outcome.error}`,
  );
  return outcome;
}
