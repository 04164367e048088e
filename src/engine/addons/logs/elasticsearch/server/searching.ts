/** Searches for clients: one copy of every shard is asked, another one where it does not answer. */
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { IncomingWebRequest } from '../../../../os/net/web-server.ts';
import { causeOf, jsonResponse } from '../rest/responses.ts';
import { QueryProblem } from '../search/read-query.ts';
import { type SearchRequest, searchJson, searchShard, type ShardResult } from '../search/search.ts';
import { shardKey } from '../cluster/types.ts';
import { respondToClient as answerClient } from './client.ts';
import type { TransportResponse, TransportRequest, Problem } from './messages.ts';
import { problemOf } from './problem.ts';
import { indexOf } from './shards.ts';
import { addressOfMember, sendTransportRequest, reply } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { ReplyTo, SearchedShard, Work } from './types.ts';

type Search = Extract<Work, { kind: 'search' }>;

const SEARCH_LIMIT_IN_US = 30_000_000;
const SEARCH_IN_US = 900;

interface Options {
  readonly isCount: boolean;
  readonly isTotalExact: boolean;
}

export function beginSearch(
  turn: Dispatch,
  asked: IncomingWebRequest,
  indices: readonly string[],
  request: SearchRequest,
  options: Options,
): void {
  const id = turn.state.lastWork + 1;
  const shards = indices.flatMap((index) =>
    (indexOf(turn.state, index)?.shards ?? []).map(
      (_, shard): SearchedShard => ({ index, shard, tried: [], result: null }),
    ),
  );
  const work: Search = { kind: 'search', asked, sinceUs: turn.context.nowUs, request, shards, ...options };
  turn.set({ lastWork: id, works: turn.state.works.with(id, work) });
  shards.forEach((_, piece) => askCopy(turn, id, piece));
  finish(turn, id);
}

const searchOf = ({ state }: Dispatch, id: number): Search | undefined => {
  const work = state.works.get(id);
  return work?.kind === 'search' ? work : undefined;
};

function change(turn: Dispatch, id: number, piece: number, change: Partial<SearchedShard>): void {
  const search = searchOf(turn, id);
  if (search === undefined) return;
  const shards = search.shards.map((shard, i) => (i === piece ? { ...shard, ...change } : shard));
  turn.set({ works: turn.state.works.with(id, { ...search, shards }) });
}

/** Copies take turns. */
function askCopy(turn: Dispatch, id: number, piece: number): void {
  const search = searchOf(turn, id);
  const shard = search?.shards[piece];
  if (search === undefined || shard === undefined) return;
  const copies = indexOf(turn.state, shard.index)?.shards[shard.shard]?.copies ?? [];
  const able = copies.filter(({ state }) => state === 'STARTED');
  const left = able.filter(({ member }) => !shard.tried.includes(member));
  const copy = left[(id + shard.shard) % Math.max(1, left.length)];
  const address = copy === undefined ? undefined : addressOfMember(turn, copy.member);
  if (copy === undefined || address === undefined) {
    change(turn, id, piece, {
      result: problemOf(
        503,
        'no_shard_available_action_exception',
        `no active copy of [${shard.index}][${shard.shard}]`,
      ),
    });
    return;
  }
  change(turn, id, piece, { tried: [...shard.tried, copy.member] });
  const body: TransportRequest = {
    do: 'search',
    index: shard.index,
    shard: shard.shard,
    request: search.request,
  };
  sendTransportRequest(turn, address, body, { for: 'work', work: id, piece }, SEARCH_LIMIT_IN_US);
}

/** A member searches one of its shards. */
export function onSearch(
  turn: Dispatch,
  { index, shard, request }: Extract<TransportRequest, { do: 'search' }>,
  replyTo: ReplyTo,
): void {
  const own = turn.state.shards.get(shardKey(index, shard));
  const mapping = indexOf(turn.state, index)?.rules.mapping;
  if (own === undefined || own.isRecovering || mapping === undefined) {
    reply(turn, replyTo, {
      problem: problemOf(503, 'illegal_index_shard_state_exception', `[${index}][${shard}] is not here`),
    });
    return;
  }
  try {
    const result = searchShard({ index, mapping, segments: own.store.segments }, request, turn.nowMs);
    reply(turn, replyTo, { body: result }, turn.context.work(SEARCH_IN_US));
  } catch (error) {
    if (!(error instanceof QueryProblem)) throw error;
    reply(turn, replyTo, { problem: problemOf(400, error.type, error.message, index) });
  }
}

export function onShardSearched(turn: Dispatch, id: number, piece: number, answer: TransportResponse): void {
  if ('body' in answer) change(turn, id, piece, { result: answer.body as ShardResult });
  else if (answer.problem.status === 503) askCopy(turn, id, piece);
  else change(turn, id, piece, { result: answer.problem });
  finish(turn, id);
}

const isProblem = (result: SearchedShard['result']): result is Problem =>
  result !== null && 'reason' in result;

function finish(turn: Dispatch, id: number): void {
  const search = searchOf(turn, id);
  if (search === undefined || search.shards.some(({ result }) => result === null)) return;
  turn.set({ works: turn.state.works.without(id) });
  const { asked, shards, request, sinceUs, isCount, isTotalExact } = search;
  const failures = shards.flatMap(({ index, shard, result }) =>
    isProblem(result) ? [{ shard, index, node: null, reason: causeOf(result), status: result.status }] : [],
  );
  const told: JsonObject = {
    total: shards.length,
    successful: shards.length - failures.length,
    skipped: 0,
    failed: failures.length,
    ...(failures.length === 0
      ? {}
      : { failures: failures.map(({ status: _status, ...failure }) => failure) }),
  };
  const [first] = failures;
  if (first !== undefined && failures.length === shards.length) {
    const status = Math.min(...failures.map((failure) => failure.status));
    const error = {
      root_cause: status === 503 ? [] : [first.reason],
      type: 'search_phase_execution_exception',
      reason: 'all shards failed',
      phase: 'query',
      grouped: true,
      failed_shards: told['failures'],
    };
    answerClient(turn, asked, jsonResponse(asked.request, { error, status }, status));
    return;
  }
  const results = shards.flatMap(({ result }) => (result === null || isProblem(result) ? [] : [result]));
  const took = Math.round((turn.context.nowUs - sinceUs) / 1000);
  const count = results.reduce((sum, { total }) => sum + total, 0);
  const body = isCount
    ? { count, _shards: told }
    : { took, timed_out: false, _shards: told, ...searchJson(request, results, isTotalExact) };
  answerClient(turn, asked, jsonResponse(asked.request, body));
}
