/**
 * Handles requests to etcd when a member is unreachable or its connection is lost. Models clientv3's balancer
 * and its retries (client/v3/retry.go).
 */
import type { PartId } from '../../../protocol/ids.ts';
import { plainError } from '../../../kube/api/status.ts';
import type { EtcdRequest } from '../../wires/etcd.ts';
import { withCause } from './refusal-cause.ts';
import { refuseWaiting } from './response.ts';
import { resumeCacheFeeds } from './caches.ts';
import { endpointOf, isSentWrite, leaveMember, resendAll, takeId } from './etcd-client.ts';
import { removeInFlight } from './in-flight.ts';
import { releaseSeat } from './requests.ts';
import { noteEtcdLost } from './stacked.ts';
import type { Env } from './types.ts';

const BROKEN = 'rpc error: code = Unavailable desc = error reading from server: ';
/** The member's process ended. */
const EOF = 'EOF';

/** What Go says of a connection whose other end acknowledges nothing any more. */
export function readTimeoutError({ draft, config }: Env, member: PartId): string {
  const port = 32_768 + (draft.nextId % 28_232);
  return `read tcp 192.0.2.1:${port}->192.0.2.${config.etcd.indexOf(member) + 1}:2379: read: connection timed out`;
}

/** A member that is left because it was silent still holds the watches, and those that are on their way to it: it hears of their end when it hears anything. */
export function closeWatches({ draft, context }: Env, member: PartId): void {
  const body: EtcdRequest = { kind: 'watch-cancel', id: takeId(draft), watch: 0 };
  context.send({ to: member, wire: 'etcd', verb: 'WatchCancel', label: 'all', body, role: 'event' });
}

/**
 * The connection to a member is over. Writes that went over it are over, too: they may or may not have taken place, so the client is told and
 * nothing is repeated. Reads and watches go on with another member. `refused`: the member does not even listen.
 */
export function loseConnection(env: Env, member: PartId, why: string, refused: boolean): void {
  const { draft, config, context } = env;
  const isOver = member === endpointOf(draft, config) && !draft.reconnecting;
  if (isOver) noteEtcdLost(env);
  const anyLeft = isOver && leaveMember(draft, config, context, refused);
  for (const flight of draft.flights) {
    if (flight.member !== member || !isSentWrite(flight)) continue;
    removeInFlight(env, flight);
    const status = withCause(plainError(`${BROKEN}${why}`), { kind: refused ? 'server' : 'timeout' });
    refuseWaiting(flight.call, env, status);
    releaseSeat(env, flight.call);
  }
  if (anyLeft) resumeCacheFeeds(env);
  resendAll(draft, config, context, (flight) => flight.member === member || !flight.sent);
}

/** Goes on with another member: watches where they were, and every request that never left. */
export function reconnect(env: Env): void {
  resumeCacheFeeds(env);
  resendAll(env.draft, env.config, env.context, (flight) => !flight.sent);
}

export function onEtcdReset(env: Env, member: PartId, isSilent: boolean): void {
  if (isSilent && member === endpointOf(env.draft, env.config)) closeWatches(env, member);
  loseConnection(env, member, EOF, true);
}

/** Nobody listens at the member: nothing was sent, so the next one is tried with everything that waits. */
export function onRefused(env: Env, member: PartId, request: Pick<EtcdRequest, 'id'>): void {
  const { draft, config, context } = env;
  if (member === endpointOf(draft, config) && !draft.reconnecting) {
    noteEtcdLost(env);
    if (leaveMember(draft, config, context, true)) resumeCacheFeeds(env);
    return resendAll(draft, config, context, (flight) => flight.member === member || !flight.sent);
  }
  // The member was left already; what was sent to it in the meantime goes the same way.
  if (!draft.reconnecting) resendAll(draft, config, context, (flight) => flight.id === request.id);
}
