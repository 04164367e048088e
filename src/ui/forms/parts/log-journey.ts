/** Follows one log line. Timers separate the stages, so each is the next message of its kind. */
import type { HopEvent, LogEvent } from '../../../protocol/trace.ts';
import { deliveryTo, nextHop, responseTo, SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export const LOG_STAGES = ['stdout', 'file', 'filebeat', 'logstash', 'shard', 'search'] as const;

const REFRESH_IN_US = SECOND_IN_US;

/** Each stage is undefined until the line has reached it. */
export interface LogJourney {
  readonly read: HopEvent | undefined;
  readonly received: HopEvent | undefined;
  readonly indexed: HopEvent | undefined;
  readonly searchableUs: number | undefined;
}

export const linesOfPod = (trace: TraceWindow, pod: string, us: number): readonly LogEvent[] =>
  trace
    .logSources()
    .filter((source) => source.startsWith(`${pod}/`))
    .flatMap((source) => trace.logsOf(source, us))
    .sort((a, b) => a.id - b.id);

export function logJourneyOf(trace: TraceWindow, line: LogEvent | undefined, us: number): LogJourney {
  const [, namespace, name, container] = line?.source.split('/') ?? [];
  // The kubelet links each log as `POD_NAMESPACE_CONTAINER-ID.log`.
  const read = nextHop(
    trace,
    line,
    us,
    ({ verb, label }) =>
      verb === 'read' && label.replace(/-[^-]*$/, '').endsWith(`/${name}_${namespace}_${container}`),
  );
  const shipped = nextHop(trace, read, us, ({ from, verb }) => from === read?.from && verb === 'events');
  const received = deliveryTo(trace, shipped, us);
  const bulk = nextHop(trace, received, us, ({ from, verb }) => from === received?.to && verb === 'POST');
  const done = bulk && responseTo(trace, bulk, us);
  const searchableUs = done?.verb === '200' ? done.atUs + REFRESH_IN_US : Number.POSITIVE_INFINITY;
  return {
    read,
    received,
    indexed: deliveryTo(trace, bulk, us),
    searchableUs: searchableUs <= us ? searchableUs : undefined,
  };
}
