import type { HopEvent, NoteEvent, TraceEvent } from '../../../protocol/trace.ts';
import { isStream } from '../../narration/hop-labels.ts';
import { incrementalReader } from '../../trace/incremental-reader.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isTraffic } from '../../trace/traffic/traffic-log.ts';

/** Requests that have arrived and wait for their answer. */
export type PendingRequestsAt = (us: number) => readonly HopEvent[];

/** Longer than any client waits for an answer (kube-apiserver ends a request after 60 s): what is older is not looked at. */
const LOOK_BACK_IN_US = 120_000_000;

/**
 * Reads what waits at an instant. Looks back over the foreground only, and goes on from the answer before while time runs forward, so that
 * a long session costs no more per frame than a short one.
 */
export function pendingRequestReader(
  trace: TraceWindow,
  isLost: (hop: HopEvent) => boolean,
): PendingRequestsAt {
  const isOver = overReader(trace);
  let cuts = -1;
  let version = -1;
  let upTo = 0;
  let lastUs = Number.POSITIVE_INFINITY;
  let open: readonly HopEvent[] = [];
  return (us) => {
    const isGone = (hop: HopEvent): boolean => isLost(hop) || isOver(hop, us);
    const count = countUpTo(trace.foreground, us, timeOf);
    const onward = cuts === trace.cuts && us >= lastUs && count >= upTo;
    if (!onward) open = openAmong(trace, us, isGone, trace.foreground.slice(firstToLookAt(trace, us), count));
    else if (count > upTo || version !== trace.version || us !== lastUs)
      open = openAmong(trace, us, isGone, [...open, ...trace.foreground.slice(upTo, count)]);
    cuts = trace.cuts;
    version = trace.version;
    upTo = count;
    lastUs = us;
    return open.filter((hop) => hop.dueAtUs <= us);
  };
}

const firstToLookAt = (trace: TraceWindow, us: number): number =>
  countUpTo(trace.foreground, us - LOOK_BACK_IN_US, timeOf);

const openAmong = (
  trace: TraceWindow,
  us: number,
  isGone: (hop: HopEvent) => boolean,
  events: readonly TraceEvent[],
): readonly HopEvent[] =>
  events.filter(
    (event): event is HopEvent => isRequest(event) && !isAnswered(trace, event, us) && !isGone(event),
  );

const timeOf = (event: TraceEvent): number => event.atUs;

/** Requests from outside are a road's own (external-requests.ts). */
const isRequest = (event: TraceEvent): event is HopEvent =>
  event.kind === 'hop' && event.role === 'request' && !isTraffic(event.wire) && !isStream(event);

/** An exchange that brings events stays open on purpose, whatever its verb is: it does not wait either. */
const isAnswered = (trace: TraceWindow, hop: HopEvent, us: number): boolean =>
  trace
    .byExchange(hop.id)
    .some((other) => other.role === 'event' || (other.role === 'answer' && other.atUs <= us));

/** Something after which a request between two parts waits no more, although no answer came. */
interface End {
  readonly pair: string;
  readonly atUs: number;
  /** Who knows of it at that instant; the other learns it at `dueAtUs`. */
  readonly from: string;
  readonly dueAtUs: number;
  /** A request that was given up alone; empty when the whole connection ended. */
  readonly label: string;
}

/** Tells whether a request is over: a process at one end of it ended, the connection was given up, or its sender gave the request up. */
function overReader(trace: TraceWindow): (hop: HopEvent, us: number) => boolean {
  const hangUps = incrementalReader(trace, trace.foreground, endOfHop);
  const giveUps = incrementalReader(trace, trace.notes, endOfNote);
  let version = -1;
  let ends = new Map<string, readonly End[]>();
  return (hop, us) => {
    if (version !== trace.version) {
      version = trace.version;
      ends = byPair([...hangUps(), ...giveUps()]);
    }
    return (ends.get(pairOf(hop.from, hop.to)) ?? []).some(
      (end) =>
        end.atUs >= hop.atUs &&
        (end.from === hop.from ? end.atUs : end.dueAtUs) <= us &&
        (end.label === '' || (end.from === hop.from && end.label === hop.label)),
    );
  };
}

/** Whether a request, or the stream that it has opened, ends with this event. */
export function endsRequest(event: TraceEvent, request: HopEvent): boolean {
  if (event.kind === 'hop' && event.role === 'answer') return event.exchange === request.id;
  const end = event.kind === 'note' ? endOfNote(event) : endOfHop(event);
  return end?.pair === pairOf(request.from, request.to) && (end.label === '' || end.label === request.label);
}

function byPair(all: readonly End[]): Map<string, readonly End[]> {
  const ends = new Map<string, End[]>();
  for (const end of all) {
    const known = ends.get(end.pair);
    if (known === undefined) ends.set(end.pair, [end]);
    else known.push(end);
  }
  return ends;
}

const pairOf = (a: string, b: string): string => (a < b ? `${a}|${b}` : `${b}|${a}`);

function endOfHop(hop: TraceEvent): End | null {
  if (hop.kind !== 'hop' || hop.role !== 'event' || isTraffic(hop.wire)) return null;
  const { atUs, dueAtUs, from, to, label, verb } = hop;
  const pair = pairOf(from, to);
  if (verb === 'RST') return { pair, atUs, dueAtUs, from, label: '' };
  return verb === 'CANCEL' && label !== '' ? { pair, atUs, dueAtUs, from, label } : null;
}

function endOfNote({ code, atUs, params }: NoteEvent): End | null {
  if (code !== 'fault.gave-up') return null;
  return { pair: pairOf(String(params['a']), String(params['b'])), atUs, dueAtUs: atUs, from: '', label: '' };
}

/** Notes of messages that nobody will get any more. */
const LOST = new Set(['fault.lost', 'fault.withdrawn']);

/** Tells which messages a fault has taken, from the notes that say so. */
export function lostMessageReader(trace: TraceWindow): (hop: HopEvent) => boolean {
  const read = incrementalReader(trace, trace.notes, (note) => (LOST.has(note.code) ? note.of : null));
  let known: readonly number[] = [];
  let lost = new Set<number>();
  return (hop) => {
    const now = read();
    if (now !== known) {
      known = now;
      lost = new Set(now);
    }
    return lost.has(hop.id) || (trace.closeSpan !== null && trace.effectsOf(hop.id).some(isLoss));
  };
}

/** Of what is only seen closely the notes are not in the trace's own list. */
const isLoss = (event: TraceEvent): boolean => event.kind === 'note' && LOST.has(event.code);

/** It came as far as a cut, and went no further yet. */
export function isStuck(trace: TraceWindow, hop: HopEvent, us: number): boolean {
  const met = trace.effectsOf(hop.id).filter((effect) => effect.atUs <= us);
  return met.length > 0 && met.every((effect) => effect.kind === 'note' && effect.code === 'fault.held');
}
