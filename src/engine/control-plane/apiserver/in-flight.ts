/** In-flight requests: those that wait for etcd, a kubelet or a watch cache. */
import { appended } from '../../../base/collections/appended.ts';
import { tracePhases } from './response.ts';
import { endpointOf, type EtcdRequestWithoutId, withRequestId, takeId, transmit } from './etcd-client.ts';
import { takeSeat } from './seats.ts';
import { type Call, type Env, type InFlightRequest, workingCallOf } from './types.ts';

/** Requests that change something give up after 34 s, others after 60 s (handlers/rest.go requestTimeoutUpperBound, --request-timeout). */
const WRITE_LIMIT_IN_US = 34_000_000;
const READ_LIMIT_IN_US = 60_000_000;

/** How often it is looked whether something has waited too long. */
export const SWEEP_IN_US = 1_000_000;

/** The request with a seat. */
function seated(call: Call): Call {
  const copy = workingCallOf(call);
  copy.seated = true;
  return copy;
}

type Waiting = Pick<InFlightRequest, 'id' | 'call' | 'waitsFor'> & Partial<InFlightRequest>;

/** When a request has waited long enough. */
export function deadlineOf(call: Call): number {
  const reads = call.info.verb === 'get' || call.info.verb === 'list' || call.info.verb === 'watch';
  return call.receivedAtUs + (reads ? READ_LIMIT_IN_US : WRITE_LIMIT_IN_US);
}

/** Keeps a request that waits, and the seat it sits on. */
export function addInFlight({ draft, config, context }: Env, waiting: Waiting): void {
  const {
    id,
    waitsFor,
    etcd = null,
    label = '',
    sent = true,
    sentAtUs = context.nowUs,
    cache = '',
    kubelet = '',
  } = waiting;
  const call = waiting.call.seated ? waiting.call : seated(waiting.call);
  const flight: InFlightRequest = {
    id,
    call,
    waitsFor,
    etcd,
    label,
    sent,
    member: endpointOf(draft, config),
    sentAtUs,
    deadlineUs: deadlineOf(call),
    cache,
    kubelet,
    streaming: false,
  };
  if (call !== waiting.call) takeSeat(draft, call.level);
  draft.flights = appended(draft.flights, flight);
  armTimeoutSweep({ draft, context });
}

/** From now on somebody looks every second whether something has waited too long. */
export function armTimeoutSweep({ draft, context }: Pick<Env, 'draft' | 'context'>): void {
  if (draft.sweeping) return;
  draft.sweeping = true;
  context.timer({ name: 'sweep', afterInUs: SWEEP_IN_US, periodic: true, background: true });
}

/** Takes a request out of those that wait; its seat it keeps until it is over. */
export function removeInFlight({ draft }: Env, flight: InFlightRequest): void {
  const at = draft.flights.indexOf(flight);
  if (at >= 0) draft.flights = draft.flights.toSpliced(at, 1);
}

function describe(question: EtcdRequestWithoutId): string {
  if (question.kind === 'range') return question.key;
  if (question.kind !== 'txn') return '';
  const first = question.success[0];
  return first === undefined ? '' : `${first.op} ${first.key}`;
}

/** Sends a question to etcd and keeps the request until the answer comes. */
export function sendToEtcd(
  env: Env,
  call: Call,
  question: EtcdRequestWithoutId,
  afterInUs: number,
  fromState: string,
): void {
  const { draft, config, context } = env;
  const id = takeId(draft);
  const etcd = withRequestId(question, id);
  const label = describe(question);
  const cause = tracePhases(call, context, fromState, 'etcd');
  const sent = !draft.reconnecting;
  if (sent) transmit(draft, config, context, etcd, label, afterInUs, cause);
  addInFlight(env, { id, call, waitsFor: 'etcd', etcd, label, sent, sentAtUs: context.nowUs + afterInUs });
}
