/** etcd commits a write even if its client has gone. The trace needs it, or the page would show a stale object. */
import type { EtcdResponse } from '../../wires/etcd.ts';
import { traceWrite } from './etcd-responses.ts';
import type { Env, InFlightRequest } from './types.ts';

/** Some responses never come. */
const ABANDONED_MAX = 100;

export function abandonWrite({ draft }: Env, flight: InFlightRequest): void {
  const { plan, charges } = flight.call;
  if (flight.sent && flight.etcd?.kind === 'txn' && plan.kind === 'write' && charges.length === 0)
    draft.abandoned = [...draft.abandoned, flight].slice(-ABANDONED_MAX);
}

export function onAbandonedResponse(env: Env, answer: EtcdResponse): void {
  const flight = env.draft.abandoned.find(({ id }) => id === answer.id);
  if (flight === undefined) return;
  env.draft.abandoned = env.draft.abandoned.filter((other) => other !== flight);
  const { plan } = flight.call;
  if (answer.kind === 'txn' && answer.succeeded && plan.kind === 'write')
    traceWrite(env, flight, plan, answer.revision);
}
