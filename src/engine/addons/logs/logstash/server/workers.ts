/**
 * Workers take batches from the queue, through the filters, to the outputs. A worker whose output rejects its
 * batch retries and takes no other, so the queue fills and Beats are no longer acknowledged. Models
 * logstash-core org/logstash/execution/WorkerLoop.java.
 */
import type { Context } from '../../../../sim/part.ts';
import type { Output } from '../config/inputs-outputs.ts';
import { type Event, interpolated } from '../event.ts';
import { encoded } from './codecs.ts';
import { print } from './log.ts';
import { fillQueue, runningPipeline } from './receiving.ts';
import { sendBulk, withWorker } from './sending.ts';
import type { Bulk, LogstashOptions, LogstashState, Worker } from './types.ts';

export const BATCH_TIMER = 'batch';
export const WORK_TIMER = 'work/';

/** CPU time of an event in the filters. */
const FILTER_IN_US = 60;

export const IDLE: Worker = { phase: 'idle', sinceUs: 0, events: [], bulks: [], failures: 0 };

/** Gives batches to workers that have none. A small one waits a little, in case more comes. */
export function assignBatches(
  options: LogstashOptions,
  state: LogstashState,
  context: Context,
  isDue = false,
): LogstashState {
  let now = fillQueue(options, state, context);
  const { batchMax, batchDelayInUs } = now.settings;
  for (const [i, worker] of now.workers.entries()) {
    if (worker.phase !== 'idle' || now.queue.size === 0) continue;
    if (now.queue.size < batchMax && !isDue && now.phase === 'running') {
      context.timer({ name: BATCH_TIMER, afterInUs: batchDelayInUs, periodic: true, background: true });
      break;
    }
    const { first } = now.queue;
    const events = now.queue.slice(first, first + batchMax);
    const afterInUs = context.work(events.length * FILTER_IN_US);
    context.timer({ name: WORK_TIMER + i, afterInUs, data: i, periodic: true, background: true });
    const busy = withWorker(now, i, {
      ...IDLE,
      phase: 'filtering',
      sinceUs: context.nowUs,
      events,
    });
    now = fillQueue(options, { ...busy, queue: now.queue.dropBefore(first + events.length) }, context);
  }
  return now;
}

const documentOf = (event: Event, { index, documentId }: Extract<Output, { to: 'elasticsearch' }>) => ({
  index: interpolated(event, index),
  id: interpolated(event, documentId),
  event,
});

/** A batch has gone through the filters: its events go to their outputs. */
export function onFiltered(
  options: LogstashOptions,
  state: LogstashState,
  i: number,
  context: Context,
): LogstashState {
  const worker = state.workers[i];
  if (worker?.phase !== 'filtering') return state;
  const { filter, outputs, outputsFor } = runningPipeline(state);
  const clock = {
    nowUnixUs: context.epochSeconds * 1_000_000 + context.nowUs,
    chance: () => context.random.next(),
  };
  const events = worker.events.map((event) => filter(event, clock)).filter((event) => event !== null);
  const dropped = worker.events.length - events.length;
  let now: LogstashState = { ...state, counts: { ...state.counts, dropped: state.counts.dropped + dropped } };
  const bulks = new Map<number, Bulk['documents'][number][]>();
  let printedCount = 0;
  for (const event of events)
    for (const at of outputsFor(event)) {
      const output = outputs[at] as Output;
      if (output.to === 'stdout') {
        now = print(options, now, encoded(event, output.codec), context);
        printedCount += 1;
      } else {
        const documents = bulks.get(at) ?? [];
        documents.push(documentOf(event, output));
        bulks.set(at, documents);
      }
    }
  now = { ...now, counts: { ...now.counts, out: now.counts.out + printedCount } };
  const sending: Worker = {
    phase: 'sending',
    sinceUs: context.nowUs,
    events,
    bulks: [...bulks].map(([output, documents]) => ({ output, documents })),
    failures: 0,
  };
  return sendNext(options, withWorker(now, i, sending), i, context);
}

/** Sends the next of a worker's bulks, or lets it take another batch. */
export function sendNext(
  options: LogstashOptions,
  state: LogstashState,
  i: number,
  context: Context,
): LogstashState {
  const worker = state.workers[i];
  if (worker === undefined || worker.bulks.length === 0)
    return assignBatches(options, withWorker(state, i, IDLE), context, true);
  return sendBulk(options, state, i, context);
}
