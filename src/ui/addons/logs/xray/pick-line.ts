/** Chooses the log line that the X-ray follows. */
import type { LogEvent } from '../../../../protocol/trace.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

type LogTrace = Pick<TraceWindow, 'logSources' | 'logCount' | 'logsOf'>;

export interface PickedLine {
  /** The Pod's object key. */
  readonly key: string;
  /** The ID of the event with that line. Undefined until the Pod has printed it. */
  readonly event: number | undefined;
  /** Counts from 1. */
  readonly number: number;
  readonly lineCount: number;
}

/** Filebeat's configuration excludes its own namespace. */
const UNCOLLECTED = 'pods/logging/';

const podOf = (source: string): string => source.slice(0, source.lastIndexOf('/'));

const splitEvents = new WeakMap<LogEvent, readonly string[]>();

/** Cached, because a busy Pod's lines are counted several times a second. Filebeat skips empty lines. */
function linesOf(event: LogEvent): readonly string[] {
  const lines = splitEvents.get(event) ?? event.text.split('\n').filter(Boolean);
  splitEvents.set(event, lines);
  return lines;
}

function eventOfLine(events: readonly LogEvent[], number: number): number | undefined {
  let left = number;
  for (const event of events) {
    left -= linesOf(event).length;
    if (left <= 0) return event.id;
  }
  return undefined;
}

const isCollected = (key: string): boolean => !key.startsWith(UNCOLLECTED);

/** The keys of the Pods that have printed something, with the user's own before the system's. */
export function podsWithLogs(trace: LogTrace, us: number): readonly string[] {
  const sources = trace
    .logSources()
    .filter((source) => source.startsWith('pods/') && trace.logCount(source, us) > 0);
  const isSystem = (key: string) => Number(!key.startsWith('pods/default/'));
  return [...new Set(sources.map(podOf))].filter(isCollected).sort((a, b) => isSystem(a) - isSystem(b));
}

/** `about` is a Pod's key, optionally followed by `#N` or `#last`. The default is the first line of the first Pod. */
export function pickLine(trace: LogTrace, us: number, about: string): PickedLine | undefined {
  const [named = '', position = '1'] = about.startsWith('pods/') ? about.split('#') : [];
  const key = named || podsWithLogs(trace, us)[0];
  if (key === undefined) return undefined;
  const events = trace
    .logSources()
    .filter((source) => podOf(source) === key)
    .flatMap((source) => trace.logsOf(source, us))
    .sort((a, b) => a.id - b.id);
  const lineCount = events.reduce((sum, event) => sum + linesOf(event).length, 0);
  const number = Math.max(1, position === 'last' ? lineCount : Math.trunc(Number(position)) || 1);
  return { key, event: eventOfLine(events, number), number, lineCount };
}
