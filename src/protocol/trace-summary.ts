/** What remains of a trace once its old events are dropped: enough to draw the cluster from there on. */
import { HASH_START, type Hash64, Hasher } from '../base/hashing/hash.ts';
import type { EventId } from './ids.ts';
import type { HopEvent, LogEvent, TraceEvent } from './trace.ts';
import type { FaultsAt, ObjectAt, WindowStart } from './update.ts';

export interface TraceContent {
  readonly events: readonly TraceEvent[];
  readonly objects: readonly ObjectAt[];
  readonly faults: readonly FaultsAt[];
}

export interface TraceSummary extends TraceContent, WindowStart {
  /** How many events it stands for, not counting those that sampling left out. */
  readonly sentCount: number;
}

export const EMPTY_SUMMARY: TraceSummary = {
  startUs: 0,
  lastEvent: 0,
  fingerprint: HASH_START,
  sentCount: 0,
  events: [],
  objects: [],
  faults: [],
};

const TERMINAL_LINES_KEPT = 2_000;
export const CONTAINER_LINES_KEPT = 50;

/** Mixes an event into a run's fingerprint. Links store the result, so this must not change. */
export function mixIntoFingerprint(hasher: Hasher, event: TraceEvent): void {
  if (event.background) return;
  if (event.kind === 'hop') hasher.text(`${event.from} ${event.to} ${event.verb}`);
  else if (event.kind === 'object') hasher.text(`${event.verb} ${event.key}`);
  else return;
  hasher.long(event.atUs);
}

/** Extends a summary by what happened after it and before `startUs`. */
export function extendSummary(before: TraceSummary, added: TraceContent, startUs: number): TraceSummary {
  const objects = summarizeObjects([...before.objects, ...added.objects]);
  const keys = new Set(objects.map(({ key }) => key));
  return {
    startUs,
    lastEvent: Math.max(before.lastEvent, added.events.at(-1)?.id ?? 0),
    fingerprint: fingerprintAfter(before, added.events),
    sentCount: before.sentCount + added.events.length,
    events: summarizeEvents([...before.events, ...added.events], keys, startUs),
    objects,
    faults: added.faults.length === 0 ? before.faults : [...before.faults, ...added.faults],
  };
}

function fingerprintAfter({ fingerprint, lastEvent }: WindowStart, events: readonly TraceEvent[]): Hash64 {
  const hasher = new Hasher(fingerprint);
  for (const event of events) if (event.id > lastEvent) mixIntoFingerprint(hasher, event);
  return hasher.value();
}

/** The first and the latest version of each object that still exists. */
function summarizeObjects(versions: readonly ObjectAt[]): readonly ObjectAt[] {
  const first = new Map<string, ObjectAt>();
  const latest = new Map<string, ObjectAt>();
  for (const version of versions) {
    const { key, object } = version;
    if (object === null) {
      first.delete(key);
      latest.delete(key);
    } else if (first.has(key)) latest.set(key, version);
    else first.set(key, version);
  }
  return versions.filter(
    (version) => first.get(version.key) === version || latest.get(version.key) === version,
  );
}

/**
 * Keeps the user's actions and faults, the start of each running part, open watches, work in progress and
 * the last lines of each log. It reads backwards, so that it sees each end before its beginning.
 */
function summarizeEvents(
  events: readonly TraceEvent[],
  keys: ReadonlySet<string>,
  startUs: number,
): readonly TraceEvent[] {
  const seen = new Set<string>();
  const answered = new Set<EventId>();
  const left = new Set<string>();
  const lineCounts = new Map<string, number>();
  const isLatest = (key: string): boolean => seen.size < seen.add(key).size;
  const keepsLine = ({ source, stream }: LogEvent): boolean => {
    if (stream !== 'stdout' && stream !== 'stderr') return true;
    const count = (lineCounts.get(source) ?? 0) + 1;
    lineCounts.set(source, count);
    if (!source.includes('/')) return count <= TERMINAL_LINES_KEPT;
    return count <= CONTAINER_LINES_KEPT && keys.has(source.split('/', 3).join('/'));
  };
  const keeps = (event: TraceEvent): boolean => {
    switch (event.kind) {
      case 'hop':
        if (event.role === 'answer') answered.add(event.exchange);
        if (event.dueAtUs >= startUs || isStreamStart(event)) return true;
        if (event.role !== 'request' || !event.label.includes('watch=true')) return false;
        return isLatest(watchOf(event.from, event.label)) && !answered.has(event.id) && !left.has(event.from);
      case 'phase':
        return (event.untilUs ?? -1) >= startUs;
      case 'log':
        return keepsLine(event);
      case 'note':
        if (event.code === 'part.left') left.add(event.part);
        if (event.code === 'part.joined') return !left.has(event.part);
        return event.code.startsWith('root.') && event.code !== 'root.timer';
      default:
        return false;
    }
  };
  const kept = events.toReversed().filter(keeps).reverse();
  const ids = new Set(kept.map(({ id }) => id));
  return kept.filter((event) => event.kind !== 'hop' || event.dueAtUs >= startUs || ids.has(event.exchange));
}

/** A watch gets its status code as the first event of the stream. */
const isStreamStart = ({ role, verb }: HopEvent): boolean => role === 'event' && verb === '200';

/** A client's renewals of one watch differ only in the parameters that this leaves out. */
function watchOf(client: string, uri: string): string {
  return [client, uri.split('?', 1), uri.match(/Selector=[^&]*/g)].join(' ');
}
