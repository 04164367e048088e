/** Dispatches transport requests from members, and the responses to them, to their handlers. */
import { docOf } from '../documents/segment.ts';
import { onGathered } from './api.ts';
import { onIndexReady, onShardBulkWritten } from './bulk.ts';
import { onCoordination, onJoined, onPeers, onVote } from './coordination.ts';
import { onFollowerChecked, onPublished, submit } from './master.ts';
import type { TransportResponse, TransportRequest } from './messages.ts';
import { onSearch, onShardSearched } from './searching.ts';
import { onRecovered, refreshNow, sendDocuments, statsOf, takeCopies } from './shards.ts';
import { reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { ReplyTo, Continuation } from './types.ts';
import { enqueue, onReplicated } from './writing.ts';

const COPY_IN_US = 400;

export function onTransportRequest(turn: Dispatch, asked: TransportRequest, replyTo: ReplyTo): void {
  switch (asked.do) {
    case 'task':
      return submit(turn, asked.task, replyTo);
    case 'write':
      return enqueue(turn, { ...asked, replyTo });
    case 'replicate':
      takeCopies(turn, asked.key, asked.docs, asked.refreshes);
      return reply(turn, replyTo, { body: null }, turn.context.work(COPY_IN_US));
    case 'recover':
      return sendDocuments(turn, asked.key, asked.seqNo, replyTo);
    case 'search':
      return onSearch(turn, asked, replyTo);
    case 'refresh':
      refreshNow(turn, asked.keys);
      return reply(turn, replyTo, { body: null });
    case 'get': {
      const own = turn.state.shards.get(asked.key);
      return reply(turn, replyTo, { body: own === undefined ? null : docOf(own.store, asked.id) });
    }
    case 'stats':
      return reply(turn, replyTo, { body: statsOf(turn) });
    default:
      return onCoordination(turn, asked, replyTo);
  }
}

function onPiece(
  turn: Dispatch,
  { work, piece }: Extract<Continuation, { for: 'work' }>,
  answer: TransportResponse,
): void {
  const kind = turn.state.works.get(work)?.kind;
  if (kind === 'bulk') onShardBulkWritten(turn, work, piece, answer);
  else if (kind === 'search') onShardSearched(turn, work, piece, answer);
  else onGathered(turn, work, piece, answer);
}

export function onTransportResponse(turn: Dispatch, then: Continuation, answer: TransportResponse): void {
  switch (then.for) {
    case 'peers':
      return onPeers(turn, then, answer);
    case 'vote':
      return onVote(turn, then, answer);
    case 'publish':
      return onPublished(turn, then, answer);
    case 'check':
      return onFollowerChecked(turn, then, answer);
    case 'join':
      return onJoined(turn, answer);
    case 'recovery':
      return onRecovered(turn, then, answer);
    case 'replica':
      return onReplicated(turn, then, answer);
    case 'bulk-index':
      return onIndexReady(turn, then, answer);
    case 'work':
      return onPiece(turn, then, answer);
    case 'nothing':
  }
}
