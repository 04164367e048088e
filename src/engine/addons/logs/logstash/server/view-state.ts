/** Logstash's view state: how full its queue is, what its workers do, and what happened to the events. */
import type { ViewState, LogstashDetail } from '../../../../../protocol/view-state.ts';
import { pipelineOf } from '../config/pipeline.ts';
import { queueCapacityOf } from './receiving.ts';
import type { LogstashOptions, LogstashState } from './types.ts';

function outputsOf(state: LogstashState): readonly string[] {
  const pipeline = pipelineOf(state.pipeline);
  if ('error' in pipeline) return [];
  return pipeline.outputs.map((output) => (output.to === 'stdout' ? 'stdout' : output.hosts.join(', ')));
}

function detailOf(state: LogstashState): LogstashDetail {
  const { queue, workers, counts, incoming } = state;
  return {
    kind: 'logstash',
    waiting: incoming.reduce((sum, { events, taken }) => sum + events.length - taken, 0),
    queue: { events: queue.size, max: queueCapacityOf(state) },
    workers: workers.map(({ phase, sinceUs, events, failures }) => ({
      phase,
      sinceUs,
      events: events.length,
      failures,
    })),
    outputs: outputsOf(state),
    inEvents: counts.in,
    outEvents: counts.out,
    droppedEvents: counts.dropped,
    refusedEvents: counts.refused,
  };
}

const STATUS = { running: 'ready', ending: 'terminating', ended: 'failed' } as const;

export function logstashViewState({ id, kind, place }: LogstashOptions, state: LogstashState): ViewState {
  const { phase, failure, workers } = state;
  const isStuck = workers.length > 0 && workers.every((worker) => worker.phase === 'resting');
  const isTroubled = phase === 'running' && (isStuck || failure !== '');
  return {
    id,
    kind,
    title: 'Logstash',
    place: place.machine,
    status: isTroubled ? 'warning' : STATUS[phase],
    waitingFor: isStuck ? { code: 'waiting.logOutput' } : null,
    badges: [],
    gauges: [],
    rows: failure === '' ? [] : [{ name: 'logProblem', value: failure }],
    charts: [],
    timers: [],
    detail: detailOf(state),
  };
}
