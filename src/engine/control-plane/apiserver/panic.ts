/** Answers a request whose handler has thrown. Models k8s.io/apiserver pkg/server/filters/wrap.go. */
import { BUG_NOTICE, reportBug } from '../../../base/bug.ts';
import { plainError } from '../../../kube/api/status.ts';
import type { HttpResponse } from '../../wires/http.ts';
import type { Call, Env } from './types.ts';

/** Bypasses `respond`, which may be the code that threw. */
export function recoverFromPanic(
  { context }: Env,
  { client, exchange, request }: Pick<Call, 'client' | 'exchange' | 'request'>,
  error: unknown,
): void {
  reportBug(error);
  context.note('apiserver.panic', { path: request.path });
  const body: HttpResponse = {
    kind: 'response',
    id: request.id,
    code: 500,
    contentType: 'application/json',
    warnings: [`Kube Orrery: ${BUG_NOTICE}`],
    body: plainError('This request caused apiserver to panic. Look in the logs for details.'),
  };
  context.send({
    to: client,
    wire: 'http',
    verb: '500',
    label: request.path,
    body,
    role: 'answer',
    exchange,
  });
}
