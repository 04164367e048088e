import { type Status, timeout } from '../../../kube/api/status.ts';
import { refuseWaiting } from './response.ts';
import { closeWatches, loseConnection, readTimeoutError } from './etcd-connections.ts';
import { endpointOf, TCP_TIMEOUT_IN_US } from './etcd-client.ts';
import { isGranting } from './event-lease.ts';
import { deadlineOf, removeInFlight, SWEEP_IN_US } from './in-flight.ts';
import { onKubeletGone } from './kubelet-proxy.ts';
import { DIAL_TIMEOUT_IN_US, failProxy } from './pod-proxy.ts';
import { releaseSeat, resumeLeased } from './requests.ts';
import { noSeat, takeOverdue } from './seats.ts';
import type { Call, Env, InFlightRequest } from './types.ts';

/**
 * What a client is told whose request took too long. A read's answer comes from a filter that writes a Status without saying that it is one.
 * Models handlers/finisher and server/filters/timeout.go.
 */
function timeoutOf({ info }: Call): Status {
  const reads = info.verb === 'get' || info.verb === 'list' || info.verb === 'watch';
  if (!reads) return timeout('request did not complete within requested timeout - context deadline exceeded');
  const {
    kind: _kind,
    apiVersion: _version,
    ...bare
  } = timeout('request did not complete within the allotted timeout');
  return bare as Status;
}

const LONG_RUNNING: ReadonlySet<string> = new Set(['attach', 'exec', 'log', 'portforward']);

/** The request timeout does not apply to these. Models LongRunningFunc in pkg/controlplane/apiserver/config.go. */
const isLongRunning = ({ waitsFor, call }: InFlightRequest): boolean =>
  call.plan.kind === 'proxy' || (waitsFor === 'kubelet' && LONG_RUNNING.has(call.info.subresource));

/** Ends a request whose node could not be reached within the dial timeout. */
function failDial(env: Env, flight: InFlightRequest): void {
  if (env.context.nowUs < flight.sentAtUs + DIAL_TIMEOUT_IN_US) return;
  const { plan } = flight.call;
  const silence = env.context.silenceOf(flight.kubelet);
  if (plan.kind === 'proxy') {
    if (plan.isLost || silence !== null) failProxy(env, flight, 'i/o timeout');
  } else if (silence?.kind === 'cut' && silence.sinceUs <= flight.sentAtUs) onKubeletGone(env, flight, true);
}

/** Once a second while something waits: ends what is too late, and leaves an etcd member that says nothing at all. */
export function sweep(env: Env): void {
  const { draft, context } = env;
  for (const call of takeOverdue(draft, context.nowUs)) refuseWaiting(call, env, noSeat());
  for (const flight of draft.flights.filter(isLongRunning))
    context.withCause(flight.call.exchange, () => failDial(env, flight));
  const late = (flight: InFlightRequest) =>
    flight.deadlineUs <= context.nowUs && !flight.streaming && !isLongRunning(flight);
  for (const flight of draft.flights.filter(late)) {
    removeInFlight(env, flight);
    refuseWaiting(flight.call, env, timeoutOf(flight.call));
    releaseSeat(env, flight.call);
  }
  // Who had asked for the lease may be gone.
  if (!isGranting(draft)) resumeLeased(env);
  const tooEarly = draft.early.filter((call) => deadlineOf(call) <= context.nowUs);
  if (tooEarly.length > 0) draft.early = draft.early.filter((call) => !tooEarly.includes(call));
  for (const call of tooEarly) refuseWaiting(call, env, timeoutOf(call));
  if (!draft.reconnecting && isSilent(env)) {
    const member = endpointOf(draft, env.config);
    context.note('apiserver.etcd-silent', { seconds: TCP_TIMEOUT_IN_US / 1_000_000 });
    closeWatches(env, member);
    loseConnection(env, member, readTimeoutError(env, member), false);
  }
  draft.sweeping =
    draft.flights.some((flight) => !flight.streaming) || draft.early.length > 0 || draft.reconnecting;
  if (draft.sweeping)
    context.timer({ name: 'sweep', afterInUs: SWEEP_IN_US, periodic: true, background: true });
}

function isSilent({ draft, context }: Env): boolean {
  const since = context.nowUs - TCP_TIMEOUT_IN_US;
  return (
    draft.lastHeardUs < since &&
    (draft.early.some((call) => call.receivedAtUs < since) ||
      draft.flights.some((flight) => flight.waitsFor === 'etcd' && flight.sent && flight.sentAtUs < since))
  );
}
