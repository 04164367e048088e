/** Writes for clients: each document to the primary of its shard, in an index that is made when it is missing. */
import { fnv1a32 } from '../../../../../base/hashing/hash.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';
import type { IncomingWebRequest } from '../../../../os/net/web-server.ts';
import type { Index } from '../cluster/types.ts';
import {
  type Mapping,
  MappingProblem,
  mappingWith,
  problemOf as documentProblem,
} from '../documents/mapping.ts';
import type { BulkOp } from '../rest/bulk-body.ts';
import { causeOf, jsonResponse, problemResponse } from '../rest/responses.ts';
import { respondToClient as answerClient } from './client.ts';
import type { TransportResponse, Problem, WriteResult } from './messages.ts';
import { problemOf } from './problem.ts';
import { indexOf } from './shards.ts';
import { addressOfMember, sendTransportRequest, sendToMaster } from './transport.ts';
import type { Dispatch } from './dispatch.ts';
import type { BulkItem, Continuation, Work } from './types.ts';

type Bulk = Extract<Work, { kind: 'bulk' }>;

export const WORK_TIMEOUT_TIMER = 'work-limit/';
export const RETRY = 'retry/';
const RETRY_IN_US = 500_000;
/** How long a write waits for a master and a primary, `timeout`. */
const PATIENCE_IN_US = 60_000_000;

interface Options {
  readonly refreshes: boolean;
  readonly isSingle: boolean;
}

export function beginBulk(
  turn: Dispatch,
  asked: IncomingWebRequest,
  ops: readonly BulkOp[],
  { refreshes, isSingle }: Options,
): void {
  const id = turn.state.lastWork + 1;
  const items = ops.map(
    ({ action, index, op, problem }): BulkItem => ({ action, index, op, result: problem, piece: 0 }),
  );
  const sinceUs = turn.context.nowUs;
  const work: Bulk = { kind: 'bulk', asked, sinceUs, items, lastPiece: 0, wanted: [], refreshes, isSingle };
  turn.set({ lastWork: id, works: turn.state.works.with(id, work) });
  turn.context.timer({ name: WORK_TIMEOUT_TIMER + id, afterInUs: PATIENCE_IN_US });
  continueBulk(turn, id);
}

const bulkOf = ({ state }: Dispatch, id: number): Bulk | undefined => {
  const work = state.works.get(id);
  return work?.kind === 'bulk' ? work : undefined;
};

const keep = (turn: Dispatch, id: number, bulk: Bulk): void =>
  turn.set({ works: turn.state.works.with(id, bulk) });

const READ_ONLY =
  'blocked by: [TOO_MANY_REQUESTS/12/disk usage exceeded flood-stage watermark, index has read-only-allow-delete block];';

/** What a document needs before it can be written: nothing, more fields in its index, or it cannot be. */
function checked(index: Index, mapping: Mapping, { action, op }: BulkItem): Mapping | Problem {
  if (index.isReadOnly && action !== 'delete')
    return problemOf(429, 'cluster_block_exception', `index [${index.name}] ${READ_ONLY}`, index.name);
  if (op.source === null) return mapping;
  try {
    const next = mappingWith({ ...index.rules, mapping }, op.source);
    const problem = documentProblem(next, op.source);
    return problem === undefined ? next : problemOf(400, 'document_parsing_exception', problem);
  } catch (error) {
    if (error instanceof MappingProblem) return problemOf(400, error.type, error.message);
    throw error;
  }
}

const isProblem = (value: Mapping | Problem): value is Problem =>
  'reason' in value && typeof value['reason'] === 'string';

interface Group {
  readonly index: string;
  readonly shard: number;
  readonly address: string;
  readonly places: number[];
}

/** Sends what can be sent, and asks the master for what is missing. */
export function continueBulk(turn: Dispatch, id: number): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined) return;
  const items = [...bulk.items];
  const groups = new Map<string, Group>();
  const mappings = new Map<string, Mapping>();
  const missing = new Set<string>();
  const isMastered = turn.state.leader !== '';
  items.forEach((item, place) => {
    if (item.result !== null || item.piece !== 0 || !isMastered) return;
    const index = indexOf(turn.state, item.index);
    if (index === undefined) {
      missing.add(item.index);
      return;
    }
    const before = mappings.get(item.index) ?? index.rules.mapping;
    const mapping = checked(index, before, item);
    if (isProblem(mapping)) items[place] = { ...item, result: mapping };
    else {
      mappings.set(item.index, mapping);
      // Fields that are new to the index come first.
      if (mapping !== index.rules.mapping) return;
      const shard = fnv1a32(item.op.id) % index.shards.length;
      const primary = index.shards[shard]?.copies[0];
      const address = primary?.state === 'STARTED' ? addressOfMember(turn, primary.member) : undefined;
      if (address === undefined) return;
      const key = `${item.index}/${shard}`;
      const group = groups.get(key) ?? { index: item.index, shard, address, places: [] };
      groups.set(key, group);
      group.places.push(place);
    }
  });
  let { lastPiece } = bulk;
  const sent: (readonly [Group, number])[] = [];
  for (const group of groups.values()) {
    lastPiece += 1;
    for (const place of group.places) items[place] = { ...(items[place] as BulkItem), piece: lastPiece };
    sent.push([group, lastPiece]);
  }
  keep(turn, id, { ...bulk, items, lastPiece });
  for (const name of missing) want(turn, id, name, undefined);
  for (const [name, mapping] of mappings)
    if (mapping !== indexOf(turn.state, name)?.rules.mapping) want(turn, id, name, mapping);
  for (const [{ index, shard, address, places }, piece] of sent) {
    const ops = places.map((place) => (items[place] as BulkItem).op);
    const body = { do: 'write', index, shard, ops, refreshes: bulk.refreshes } as const;
    sendTransportRequest(turn, address, body, { for: 'work', work: id, piece });
  }
  finish(turn, id);
}

/** Asks the master for an index, or for fields of it, once at a time. */
function want(turn: Dispatch, id: number, index: string, mapping: Mapping | undefined): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined || bulk.wanted.includes(index)) return;
  const task =
    mapping === undefined
      ? ({ do: 'create', index, body: {}, isAuto: true } as const)
      : ({ do: 'map', index, mapping } as const);
  if (sendToMaster(turn, task, { for: 'bulk-index', work: id, index }))
    keep(turn, id, { ...(bulkOf(turn, id) as Bulk), wanted: [...bulk.wanted, index] });
}

/** What is wrong may pass: the primary has moved, or there is no master just now. */
const isPassing = ({ status, type }: Problem) => status === 503 && type !== 'unavailable_shards_exception';

export function onIndexReady(
  turn: Dispatch,
  { work: id, index }: Extract<Continuation, { for: 'bulk-index' }>,
  answer: TransportResponse,
): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined) return;
  const problem = 'problem' in answer && !isPassing(answer.problem) ? answer.problem : null;
  const items =
    problem === null
      ? bulk.items
      : bulk.items.map((item) =>
          item.index === index && item.result === null && item.piece === 0
            ? { ...item, result: problem }
            : item,
        );
  keep(turn, id, { ...bulk, items, wanted: bulk.wanted.filter((name) => name !== index) });
  if (problem === null) continueBulk(turn, id);
  else finish(turn, id);
}

export function onShardBulkWritten(
  turn: Dispatch,
  id: number,
  piece: number,
  answer: TransportResponse,
): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined) return;
  let next = 0;
  const items = bulk.items.map((item): BulkItem => {
    if (item.piece !== piece || item.result !== null) return item;
    if ('body' in answer) {
      next += 1;
      return { ...item, result: (answer.body as readonly WriteResult[])[next - 1] as WriteResult };
    }
    // It may have been written all the same: from now on its id counts.
    if (isPassing(answer.problem)) return { ...item, piece: 0, op: { ...item.op, isNew: false } };
    return { ...item, result: answer.problem };
  });
  keep(turn, id, { ...bulk, items });
  // The new state may have come before the failure: then nothing else would wake it.
  if (items.some((item) => item.result === null && item.piece === 0))
    turn.context.timer({ name: RETRY + id, afterInUs: RETRY_IN_US });
  finish(turn, id);
}

/** The cluster has changed: what waited may go on. */
export function continueAllBulks(turn: Dispatch): void {
  for (const [id, work] of turn.state.works) if (work.kind === 'bulk') continueBulk(turn, id);
}

/** Nobody waits for ever. */
export function onWorkTimeout(turn: Dispatch, id: number): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined) return;
  const items = bulk.items.map((item) => {
    if (item.result !== null) return item;
    const shard = fnv1a32(item.op.id) % (indexOf(turn.state, item.index)?.shards.length ?? 1);
    const reason = `[${item.index}][${shard}] primary shard is not active Timeout: [1m]`;
    return { ...item, result: problemOf(503, 'unavailable_shards_exception', reason) };
  });
  keep(turn, id, { ...bulk, items });
  finish(turn, id);
}

const CODES: Readonly<Record<WriteResult['result'], number>> = {
  created: 201,
  updated: 200,
  deleted: 200,
  not_found: 404,
  conflict: 409,
};

function itemJson(turn: Dispatch, { index, op, result }: BulkItem): JsonObject {
  const about = { _index: index, _id: op.id };
  if (result === null) return about;
  if ('reason' in result) return { ...about, status: result.status, error: causeOf(result) };
  const status = CODES[result.result];
  if (result.result === 'conflict') {
    const reason = `[${op.id}]: version conflict, document already exists (current version [${result.version}])`;
    return { ...about, status, error: { type: 'version_conflict_engine_exception', reason, index } };
  }
  const found = indexOf(turn.state, index);
  const shard = found?.shards[fnv1a32(op.id) % found.shards.length];
  const copies = shard?.copies ?? [];
  const successful = copies.filter(({ state }) => state === 'STARTED').length;
  return {
    ...about,
    _version: result.version,
    result: result.result,
    _shards: { total: copies.length, successful, failed: 0 },
    _seq_no: result.seqNo,
    _primary_term: shard?.term ?? 1,
    status,
  };
}

/** Answers when every document has its result. */
function finish(turn: Dispatch, id: number): void {
  const bulk = bulkOf(turn, id);
  if (bulk === undefined || bulk.items.some(({ result }) => result === null)) return;
  turn.set({ works: turn.state.works.without(id) });
  turn.context.cancel(WORK_TIMEOUT_TIMER + id);
  const { asked, items, sinceUs } = bulk;
  const [first] = items;
  if (bulk.isSingle && first !== undefined) {
    const { status, error, ...rest } = itemJson(turn, first) as Record<string, unknown>;
    const { result } = first;
    const response =
      result !== null && 'reason' in result
        ? problemResponse(asked.request, result)
        : error === undefined
          ? jsonResponse(asked.request, rest, Number(status))
          : jsonResponse(
              asked.request,
              { error: { root_cause: [error], ...(error as JsonObject) }, status },
              Number(status),
            );
    answerClient(turn, asked, response);
    return;
  }
  const all = items.map((item) => ({ [item.action]: itemJson(turn, item) }));
  const errors = items.some(
    ({ result }) => result !== null && ('reason' in result || result.result === 'conflict'),
  );
  const took = Math.round((turn.context.nowUs - sinceUs) / 1000);
  answerClient(turn, asked, jsonResponse(asked.request, { errors, took, items: all }));
}
