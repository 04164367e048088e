/** Logs the requests that kube-apiserver denies, so that `kubectl logs` shows which permission is missing. */
import { goQuote } from '../../../../kube/api/field-error.ts';
import type { Context, Delivery } from '../../../sim/part.ts';
import type { HttpMessage } from '../../../wires/http.ts';
import type { ContainerInfo } from './container-info.ts';
import { klogLine, printProblem } from './log-format.ts';
import type { IngressState } from './types.ts';

type Line = readonly [severity: 'W' | 'E', source: string, text: string];

function lineOf(
  { informers, election, reporting }: IngressState,
  id: number,
  error: string,
): Line | undefined {
  const withError = (message: string) => `"${message}" err=${goQuote(error)}`;
  if (informers.client.pending.has(id)) return ['E', 'reflector.go:204', withError('Failed to watch')];
  const method = election?.client.pending.get(id)?.spec.method;
  if (method !== undefined)
    return [
      'E',
      'leaderelection.go:452',
      withError(method === 'GET' ? 'Error retrieving lease lock' : 'Failed to update lease'),
    ];
  const step = reporting.client.pending.get(id)?.spec.purpose['step'];
  if (step === 'node') return ['E', 'main.go:49', withError('Error getting node')];
  if (step === 'written') return ['W', 'status.go:315', `error updating ingress rule: ${error}`];
  return step === 'pods' || step === 'service' ? ['E', 'queue.go:137', withError('requeuing')] : undefined;
}

/** Call it before the clients handle the delivery, while the request is still pending. */
export function logDenial(
  config: ContainerInfo,
  state: IngressState,
  delivery: Delivery,
  context: Context,
): void {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return;
  const response = delivery.body as HttpMessage;
  if (response.kind !== 'response' || response.code !== 403) return;
  const line = lineOf(state, response.id, (response.body as { readonly message: string }).message);
  if (line !== undefined) printProblem(config, klogLine(context, ...line), context);
}
