/**
 * Bulks of documents for Elasticsearch. What it is too busy for is sent again, later and later; what it refuses for good is told of and dropped. Models logstash-output-elasticsearch
 * lib/logstash/plugin_mixins/elasticsearch/common.rb.
 */
import type { Context } from '../../../../sim/part.ts';
import { callWeb, type WebReply, type WebResult } from '../../../../os/net/web-client.ts';
import type { Output } from '../config/inputs-outputs.ts';
import { withoutMetadata } from './codecs.ts';
import { writeLogLine } from './log.ts';
import { runningPipeline } from './receiving.ts';
import type { Bulk, LogstashOptions, LogstashState, Worker } from './types.ts';

export const RETRY_TIMER = 'retry/';
const BULK = 'bulk/';

const TIMEOUT_IN_US = 60_000_000;
const RETRY_IN_SECONDS = 2;
const RETRY_MAX_IN_SECONDS = 64;
const LOGGER = 'logstash.outputs.elasticsearch';
/** Of refused documents the log names so many at a time. */
const COMPLAINTS_MAX = 5;

type Elasticsearch = Extract<Output, { to: 'elasticsearch' }>;

export const withWorker = (state: LogstashState, i: number, worker: Worker): LogstashState => ({
  ...state,
  workers: state.workers.map((one, at) => (at === i ? worker : one)),
});

function bodyOf({ documents }: Bulk, { action }: Elasticsearch): string {
  const lines = documents.flatMap(({ index, id, event }) => [
    JSON.stringify({ [action]: { _index: index, ...(id === '' ? {} : { _id: id }) } }),
    JSON.stringify(withoutMetadata(event)),
  ]);
  return `${lines.join('\n')}\n`;
}

const outputOf = (state: LogstashState, { output }: Bulk) =>
  runningPipeline(state).outputs[output] as Elasticsearch;

/** Hosts are asked in turn. */
const hostOf = ({ hosts }: Elasticsearch, failures: number): string =>
  hosts[failures % hosts.length] as string;

export function sendBulk(
  options: LogstashOptions,
  state: LogstashState,
  i: number,
  context: Context,
): LogstashState {
  const worker = state.workers[i] as Worker;
  const [bulk] = worker.bulks as readonly [Bulk];
  const output = outputOf(state, bulk);
  const to = hostOf(output, worker.failures);
  const { client, result } = callWeb(
    state.web,
    options.place,
    {
      id: BULK + i,
      to,
      timeoutInUs: TIMEOUT_IN_US,
      request: {
        method: 'POST',
        host: to,
        path: '/_bulk',
        headers: [['Content-Type', 'application/x-ndjson']],
        body: bodyOf(bulk, output),
      },
    },
    context,
  );
  const next = {
    ...withWorker(state, i, { ...worker, phase: 'sending', sinceUs: context.nowUs }),
    web: client,
  };
  return result === null ? next : failed(options, next, i, result.reply, context);
}

/** Tries the first bulk again later: after two seconds, then after twice as long. */
function failed(
  options: LogstashOptions,
  state: LogstashState,
  i: number,
  reply: WebReply,
  context: Context,
): LogstashState {
  const worker = state.workers[i] as Worker;
  const [bulk] = worker.bulks as readonly [Bulk];
  let pauseInSeconds = RETRY_IN_SECONDS;
  for (let n = 0; n < worker.failures && pauseInSeconds < RETRY_MAX_IN_SECONDS; n += 1) pauseInSeconds *= 2;
  context.timer({
    name: RETRY_TIMER + i,
    afterInUs: pauseInSeconds * 1_000_000,
    data: i,
    periodic: true,
    background: true,
  });
  const url = `http://${hostOf(outputOf(state, bulk), worker.failures)}/_bulk`;
  const message =
    'error' in reply
      ? `Attempted to send a bulk request but Elasticsearch appears to be unreachable or down {:message=>"Elasticsearch Unreachable: [${url}] ${reply.error}", :will_retry_in_seconds=>${pauseInSeconds}}`
      : `Encountered a retryable error (will retry with exponential backoff) {:code=>${reply.response.code}, :url=>"${url}", :content_length=>${bulk.documents.length}}`;
  const told = writeLogLine(options, state, 'ERROR', LOGGER, message, context);
  const counts = { ...told.counts, retried: told.counts.retried + bulk.documents.length };
  return withWorker({ ...told, counts }, i, {
    ...worker,
    phase: 'resting',
    sinceUs: context.nowUs,
    failures: worker.failures + 1,
  });
}

interface Item {
  readonly status: number;
  readonly error?: { readonly type?: string; readonly reason?: string };
}

function itemsOf(body: string): readonly Item[] | null {
  try {
    const { items } = JSON.parse(body) as { readonly items?: readonly Readonly<Record<string, Item>>[] };
    return Array.isArray(items) ? items.map((item) => Object.values(item)[0] as Item) : null;
  } catch {
    return null;
  }
}

const isBusy = (status: number): boolean => status === 429 || status === 503;

/** Sorts the documents of a bulk by what became of each. */
function sorted(bulk: Bulk, items: readonly Item[]) {
  const again: Bulk['documents'][number][] = [];
  const refused: (readonly [Bulk['documents'][number], Item])[] = [];
  let takenCount = 0;
  bulk.documents.forEach((document, at) => {
    const item = items[at];
    if (item === undefined || isBusy(item.status)) again.push(document);
    // One that is there already, under its own name, was taken by an earlier try.
    else if (item.status < 300 || item.status === 409) takenCount += 1;
    else refused.push([document, item]);
  });
  return { again, refused, takenCount };
}

/** The answer to a bulk. `isDone`: the worker may go on with the next one. */
export function onBulkAnswered(
  options: LogstashOptions,
  state: LogstashState,
  { id, reply }: WebResult,
  context: Context,
): { readonly state: LogstashState; readonly worker: number; readonly isDone: boolean } {
  const i = Number(id.slice(BULK.length));
  const worker = state.workers[i];
  const bulk = worker?.bulks[0];
  if (worker === undefined || bulk === undefined) return { state, worker: i, isDone: false };
  const items = 'response' in reply && reply.response.code < 300 ? itemsOf(reply.response.body) : null;
  if (items === null) return { state: failed(options, state, i, reply, context), worker: i, isDone: false };
  const { again, refused, takenCount } = sorted(bulk, items);
  const { counts } = state;
  let now: LogstashState = {
    ...state,
    counts: { ...counts, out: counts.out + takenCount, refused: counts.refused + refused.length },
  };
  for (const [{ index }, { status, error }] of refused.slice(0, COMPLAINTS_MAX)) {
    const message = `Could not index event to Elasticsearch. {:status=>${status}, :action=>["index", {:_index=>"${index}"}], :response=>{"type"=>"${error?.type ?? ''}", "reason"=>"${error?.reason ?? ''}"}}`;
    now = writeLogLine(options, now, 'WARN', LOGGER, message, context);
  }
  if (again.length > 0) {
    const rest = { ...worker, bulks: [{ ...bulk, documents: again }, ...worker.bulks.slice(1)] };
    const busy: WebReply = { response: { code: 429, headers: [], body: '' } };
    return { state: failed(options, withWorker(now, i, rest), i, busy, context), worker: i, isDone: false };
  }
  return {
    state: withWorker(now, i, { ...worker, bulks: worker.bulks.slice(1), failures: 0 }),
    worker: i,
    isDone: true,
  };
}
