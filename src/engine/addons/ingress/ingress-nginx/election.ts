/** Every replica serves traffic, but only the leader updates Ingress statuses. Models internal/ingress/controller/status.go. */
import { handleElection, leaveElection, startElection } from '../../../client-go/lease-election.ts';
import type { Context, Delivery } from '../../../sim/part.ts';
import { isBuiltIn } from './built-in.ts';
import { syncIngressStatus } from './lifecycle.ts';
import type { IngressOptions, IngressState } from './types.ts';

export function joinElection(options: IngressOptions, state: IngressState, context: Context): IngressState {
  const { flags, namespace, podName } = options;
  if (isBuiltIn(state.reporting.pod)) return syncIngressStatus(options, state, context);
  // As upstream: without an election, no replica updates statuses.
  if (!flags.hasElection) return state;
  const client = { ...state.reporting.client.config, name: 'election', channel: 2 };
  const lease = `${namespace}/${flags.electionId}`;
  return {
    ...state,
    election: startElection(client, lease, podName, context, state.election?.client.nextId),
  };
}

export function onElection(
  options: IngressOptions,
  state: IngressState,
  delivery: Delivery,
  context: Context,
): IngressState {
  if (state.election === undefined) return state;
  const { election, outcome } = handleElection(state.election, delivery, context);
  if (outcome === 'lost')
    return joinElection(options, { ...state, election: leaveElection(election, context) }, context);
  const next = election === state.election ? state : { ...state, election };
  const isActive = state.phase === 'starting' || state.phase === 'serving';
  return outcome === 'won' && isActive ? syncIngressStatus(options, next, context) : next;
}
