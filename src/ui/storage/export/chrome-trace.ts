import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { isStream } from '../../narration/hop-labels.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { foregroundIn, type RunSpan } from './run-span.ts';

// The JSON object format of the Trace Event Format, which Perfetto and chrome://tracing open. Times are whole microseconds there, too.

/** One record of the format. `b` and `e` begin and end a span by `cat` and `id`, `s` and `f` the arrow of a message by `id`. */
export interface TraceRecord {
  readonly name: string;
  readonly ph: 'M' | 'X' | 'b' | 'e' | 's' | 'f' | 'i';
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly cat?: string;
  readonly id?: string;
  /** Where an arrow ends: in the slice that is open at that instant. */
  readonly bp?: 'e';
  /** How high the line of an instant is: its part, or all of them. */
  readonly s?: 'p' | 'g';
  readonly args?: Readonly<Record<string, unknown>>;
}

/** Perfetto opens more; a page that writes more at once would stand still. */
export const TRACE_EVENTS_MAX = 150_000;

export interface TraceFile {
  readonly traceEvents: readonly TraceRecord[];
  readonly displayTimeUnit: 'ms';
  readonly otherData: Readonly<Record<string, string>>;
}

interface About {
  readonly roster: readonly RosterEntry[];
  readonly title: string;
  /** More entries for `otherData`. */
  readonly carried?: TraceFile['otherData'];
}

/** A run for Perfetto: one track a part, its work as spans, messages as arrows. Throws RangeError if the span holds too many events. */
export function chromeTrace(trace: TraceWindow, span: RunSpan, { roster, title, carried }: About): TraceFile {
  const events = foregroundIn(trace, span);
  if (events.length > TRACE_EVENTS_MAX) throw new RangeError(`${events.length} events`);
  const tracks = new Tracks(roster);
  const records = [
    ...events.flatMap((event) => recordsOf(trace, event, tracks, span)),
    ...phaseRecords(events, tracks, span),
  ];
  return {
    // Before the events, so that it is found without reading them.
    otherData: { ...carried, title, clock: 'virtual time of the cluster' },
    // Viewers sort by themselves; a reader of the file, and a test, need not.
    traceEvents: [...tracks.names(), ...records.sort((one, two) => one.ts - two.ts)],
    displayTimeUnit: 'ms',
  };
}

/** Each part is a process of the format: a viewer then puts all that belongs to it on one track that unfolds. */
class Tracks {
  private readonly known = new Map<PartId, number>();
  private readonly roster: ReadonlyMap<PartId, RosterEntry>;

  constructor(roster: readonly RosterEntry[]) {
    this.roster = new Map(roster.map((entry) => [entry.id, entry]));
  }

  of(part: PartId): { readonly pid: number; readonly tid: number } {
    const number = this.known.get(part) ?? this.known.size + 1;
    this.known.set(part, number);
    return { pid: number, tid: number };
  }

  /** The tracks' names, in the roster's order; parts that came later stand behind. */
  names(): readonly TraceRecord[] {
    // Whoever asks stands above all who do.
    const order = ['kubectl', ...[...this.roster.keys()].filter((part) => part !== 'kubectl')];
    const rank = new Map(order.map((part, i) => [part, i]));
    return [...this.known].flatMap(([part, pid]) => {
      const entry = this.roster.get(part);
      const name = entry === undefined || entry.machine === '' ? part : `${entry.title} · ${entry.machine}`;
      const record = { ph: 'M', pid, tid: pid, ts: 0 } as const;
      return [
        { ...record, name: 'process_name', args: { name } },
        { ...record, name: 'thread_name', args: { name: 'messages' } },
        {
          ...record,
          name: 'process_sort_index',
          args: { sort_index: rank.get(part) ?? order.length + pid },
        },
      ];
    });
  }
}

function recordsOf(
  trace: TraceWindow,
  event: TraceEvent,
  tracks: Tracks,
  span: RunSpan,
): readonly TraceRecord[] {
  if (event.kind === 'hop')
    return [...messageRecords(event, tracks), ...requestRecords(trace, event, tracks, span)];
  return event.kind === 'note' ? [noteRecord(event, tracks)] : [];
}

/** Both ends of a message as the shortest slices there are: an arrow needs something to begin and to end in. */
function messageRecords(hop: HopEvent, tracks: Tracks): readonly TraceRecord[] {
  const { id, verb, wire, label, subject, sizeInBytes } = hop;
  const flow = { name: verb, cat: 'message', id: String(id) };
  const sent = { ...tracks.of(hop.from), ts: hop.atUs };
  const received = { ...tracks.of(hop.to), ts: Math.max(hop.dueAtUs, hop.atUs) };
  const args = { event: id, cause: hop.cause, wire, about: label, object: subject, bytes: sizeInBytes };
  return [
    { ...sent, name: `${verb} →`, cat: wire, ph: 'X', dur: 1, args },
    { ...sent, ...flow, ph: 's' },
    { ...received, name: `→ ${verb}`, cat: wire, ph: 'X', dur: 1, args },
    { ...received, ...flow, ph: 'f', bp: 'e' },
  ];
}

/** A request is work of whoever received it, until the answer leaves. Watches stay open for ever and are no work. */
function requestRecords(
  trace: TraceWindow,
  hop: HopEvent,
  tracks: Tracks,
  span: RunSpan,
): readonly TraceRecord[] {
  if (hop.role !== 'request' || isStream(hop)) return [];
  const answer = trace.answerOf(hop.exchange);
  const endUs = Math.min(answer?.atUs ?? span.toUs, span.toUs);
  if (hop.dueAtUs > endUs) return [];
  const record = {
    ...tracks.of(hop.to),
    name: `${hop.verb} ${hop.label}`,
    cat: hop.wire,
    id: `request ${hop.id}`,
  };
  return spanOf(record, hop.dueAtUs, endUs, { answer: answer?.verb ?? '', event: hop.id });
}

function noteRecord(note: NoteEvent, tracks: Tracks): TraceRecord {
  const isRoot = note.cause === 0;
  return {
    ...tracks.of(note.part),
    name: note.code,
    cat: 'note',
    ph: 'i',
    ts: note.atUs,
    s: isRoot ? 'g' : 'p',
    args: { ...note.params, event: note.id },
  };
}

/** A state lasts until the next one of the same thing, or as long as was known when it began. The last one is where the thing rests. */
function phaseRecords(events: readonly TraceEvent[], tracks: Tracks, span: RunSpan): readonly TraceRecord[] {
  const records: TraceRecord[] = [];
  const open = new Map<string, PhaseEvent>();
  const close = (phase: PhaseEvent, endUs: number): void => {
    const { part, chart, subject, to, atUs } = phase;
    const toUs = Math.min(phase.untilUs ?? endUs, span.toUs);
    if (toUs <= atUs || AT_REST.test(to)) return;
    const name = subject === '' ? to : `${to} ${subject}`;
    const id = `phase ${phase.id}`;
    records.push(...spanOf({ ...tracks.of(part), name, cat: chart, id }, atUs, toUs, { event: phase.id }));
  };
  for (const event of events) {
    if (event.kind !== 'phase') continue;
    const key = `${event.part} ${event.chart} ${event.subject}`;
    const before = open.get(key);
    if (before !== undefined) close(before, event.atUs);
    open.set(key, event);
  }
  for (const phase of open.values()) close(phase, phase.atUs);
  return records;
}

const AT_REST = /^(idle|queued|finished|bound|failed)$/i;

function spanOf(
  record: Pick<TraceRecord, 'name' | 'cat' | 'id' | 'pid' | 'tid'>,
  fromUs: number,
  toUs: number,
  args: Readonly<Record<string, unknown>>,
): readonly TraceRecord[] {
  return [
    { ...record, ph: 'b', ts: fromUs, args },
    { ...record, ph: 'e', ts: toUs },
  ];
}
