/** The gRPC client of etcd: requests with their time-outs, change of member, what is sent again. Models clientv3 as storage/etcd3 uses it. */
import type { PartId } from '../../../protocol/ids.ts';
import type { Context } from '../../sim/part.ts';
import type { EtcdRequest } from '../../wires/etcd.ts';
import type { ApiserverConfig, Draft, InFlightRequest, MemberBackoff } from './types.ts';

/** After one round of refusals by all members it waits so long before the next. */
const RECONNECT_IN_US = 1_000_000;
/** TCP gives a connection up when sent data stays unacknowledged so long (gRPC sets TCP_USER_TIMEOUT to the keep-alive time-out). */
export const TCP_TIMEOUT_IN_US = 10_000_000;

type WithoutId<T> = T extends unknown ? Omit<T, 'id'> : never;
export type EtcdRequestWithoutId = WithoutId<EtcdRequest>;

export function endpointOf(draft: Draft, config: ApiserverConfig): PartId {
  return config.etcd[draft.endpoint % config.etcd.length] ?? '';
}

const VERBS: Readonly<Record<EtcdRequest['kind'], string>> = {
  range: 'Range',
  txn: 'Txn',
  watch: 'Watch',
  'watch-cancel': 'WatchCancel',
  'lease-grant': 'LeaseGrant',
  'lease-revoke': 'LeaseRevoke',
  'lease-keep-alive': 'LeaseKeepAlive',
  compact: 'Compact',
  member: 'Member',
  maintenance: 'Maintenance',
};

/** A new id for something sent to etcd or a kubelet. */
export function takeId(draft: Draft): number {
  draft.nextId += 1;
  return draft.nextId;
}

/** The question with its id. What nearly every request asks is written out, see `draftOf`. */
export function withRequestId(question: EtcdRequestWithoutId, id: number): EtcdRequest {
  if (question.kind === 'txn') {
    const { kind, compare, success, failure } = question;
    return { kind, id, compare, success, failure };
  }
  if (question.kind === 'range') {
    const { kind, key, end, limit, revision, serializable, countOnly } = question;
    return { kind, id, key, end, limit, revision, serializable, countOnly };
  }
  return { ...question, id };
}

/** Sends a request that has its id. */
export function transmit(
  draft: Draft,
  config: ApiserverConfig,
  context: Context,
  request: EtcdRequest,
  label: string,
  afterInUs: number,
  cause?: number,
): void {
  context.post({
    to: endpointOf(draft, config),
    wire: 'etcd',
    verb: VERBS[request.kind],
    label,
    body: request,
    role: 'request',
    exchange: undefined,
    subject: undefined,
    afterInUs,
    mayBeLost: undefined,
    background: undefined,
    cause,
  });
}

/** A linearizable read of one key. */
export function rangeOf(key: string): EtcdRequestWithoutId {
  return { kind: 'range', key, end: '', limit: 0, revision: 0, serializable: false, countOnly: false };
}

/** A write that takes place only if the key still has that revision; else the transaction reads it. */
export function putOf(key: string, value: unknown, revision: number, lease = 0): EtcdRequestWithoutId {
  return {
    kind: 'txn',
    compare: [{ key, target: 'mod', result: 'equal', value: revision }],
    success: [{ op: 'put', key, value, lease }],
    failure: revision === 0 ? [] : [{ op: 'range', key, end: '', limit: 0, revision: 0 }],
  };
}

export function deleteOf(key: string, revision: number): EtcdRequestWithoutId {
  return {
    kind: 'txn',
    compare: [{ key, target: 'mod', result: 'equal', value: revision }],
    success: [{ op: 'delete', key, end: '' }],
    failure: [{ op: 'range', key, end: '', limit: 0, revision: 0 }],
  };
}

/** How long gRPC leaves an address in peace that it could not connect to: 1 s, then 1.6 times as long each time, 2 minutes at most (backoff.DefaultConfig). */
function restFor(before: MemberBackoff | undefined, nowUs: number): MemberBackoff {
  const times = (before?.times ?? 0) + 1;
  return { times, untilUs: nowUs + Math.min(120_000_000, Math.round(1_000_000 * 1.6 ** (times - 1))) };
}

/** The next member that nothing is known against, if there is one beside the present. */
export function otherMember(draft: Draft, config: ApiserverConfig, nowUs: number): number | undefined {
  for (let step = 1; step < config.etcd.length; step += 1) {
    const member = (draft.endpoint + step) % config.etcd.length;
    if ((draft.rests[member]?.untilUs ?? 0) <= nowUs) return member;
  }
  return undefined;
}

/** The connection to `member` is of no use: goes on to the next one, or waits when none listens. True when there is one to try now. */
export function leaveMember(
  draft: Draft,
  config: ApiserverConfig,
  context: Context,
  refused: boolean,
): boolean {
  if (refused) {
    const rests = Array.from(config.etcd, (_, member) => draft.rests[member]);
    rests[draft.endpoint] = restFor(draft.rests[draft.endpoint], context.nowUs);
    draft.rests = rests;
  }
  draft.endpoint = otherMember(draft, config, context.nowUs) ?? (draft.endpoint + 1) % config.etcd.length;
  draft.refusals = refused ? draft.refusals + 1 : draft.refusals;
  draft.lastHeardUs = context.nowUs;
  if (draft.refusals < config.etcd.length) return true;
  if (!draft.reconnecting) context.timer({ name: 'etcd-reconnect', afterInUs: RECONNECT_IN_US });
  draft.reconnecting = true;
  return false;
}

/** Whether it asks for a change. One that was sent over a connection is never repeated: it may have taken place (clientv3 retry.go isSafeRetryMutableRPC). */
export function isSentWrite({ waitsFor, etcd, sent }: InFlightRequest): boolean {
  return waitsFor === 'etcd' && sent && etcd?.kind === 'txn';
}

/** Sends again what waits for an answer that cannot come any more. Each gets a new number, so that an answer to what was sent before is nobody's. */
export function resendAll(
  draft: Draft,
  config: ApiserverConfig,
  context: Context,
  which: (flight: InFlightRequest) => boolean,
): void {
  draft.flights = draft.flights.map((flight) => {
    if (flight.waitsFor !== 'etcd' || flight.etcd === null || !which(flight)) return flight;
    if (draft.reconnecting) return { ...flight, sent: false };
    const id = takeId(draft);
    const etcd = { ...flight.etcd, id };
    context.withCause(flight.call.exchange, () => transmit(draft, config, context, etcd, flight.label, 0));
    return { ...flight, id, etcd, sent: true, member: endpointOf(draft, config), sentAtUs: context.nowUs };
  });
}
