import type { EventId, PartId, Wire } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import { countUpTo, insertSorted, lastUpTo } from '../sorted-index.ts';

/** The part that stands for all people outside the cluster. */
export const CLIENTS: PartId = 'clients';

const timeOf = (entry: { readonly atUs: number }) => entry.atUs;

/** The wires that a request takes: between kernels, and between a program and the kernel below it. */
export const isTraffic = (wire: Wire): boolean => wire === 'packet' || wire === 'syscall';

const HANDSHAKE = new Set(['SYN', 'SYN-ACK', 'ACK', 'FIN', 'listen', 'close', 'closed']);

/** True for what only opens or closes a connection and carries nothing that anybody asked or answered. */
export const isHandshake = (hop: HopEvent): boolean => HANDSHAKE.has(hop.verb);

/** A connection is open sooner than this; a handshake that lasts longer has met nobody. */
const HANDSHAKE_MAX_IN_US = 3_000;
/** Of what waits, only so much is looked at: a picture has room for no more, and who waits in all is counted by the clients. */
const LOOK_BACK_MAX = 600;

/** Everything that went over the cluster's network, by time, apart from the rest: at a thousand requests a second nothing else is to be searched for them. */
export class TrafficLog {
  readonly hops: HopEvent[] = [];
  /** When people outside began to send something else, or stopped. */
  readonly #acts: NoteEvent[] = [];
  /** What is missing here between two instants, where only a sample of the requests is told. */
  closeUp: { readonly fromUs: number; readonly toUs: number; readonly log: TrafficLog } | null = null;
  /** Messages to parts of the control plane that belong to a request from outside. */
  readonly #strays: HopEvent[] = [];

  /** `opener`: the hop that began the exchange, if it is known. */
  addHop(hop: HopEvent, opener: HopEvent | undefined): void {
    if (isTraffic(hop.wire)) insertSorted(this.hops, hop, timeOf);
    else if (opener !== undefined && opener.from === CLIENTS) insertSorted(this.#strays, hop, timeOf);
  }

  addNote(note: NoteEvent): void {
    if (note.part === CLIENTS && note.code === 'root.action') insertSorted(this.#acts, note, timeOf);
  }

  /** Since when people send what they send at an instant; 0 if they never did. */
  sinceUs(us: number): number {
    return lastUpTo(this.#acts, us, timeOf)?.atUs ?? 0;
  }

  /** How many messages of requests from outside came to the control plane between two instants. */
  strayCount(fromUs: number, toUs: number): number {
    return countUpTo(this.#strays, toUs, timeOf) - countUpTo(this.#strays, fromUs, timeOf);
  }

  /**
   * Where each request from outside is at an instant: the last message that carried it, while it is on its way or waits. What opens a connection is left out,
   * unless nobody answers it.
   */
  carriersAt(us: number, isFromOutside: (exchange: EventId) => boolean): readonly HopEvent[] {
    const found: HopEvent[] = [];
    const seen = new Set<EventId>();
    const last = countUpTo(this.hops, us, timeOf) - 1;
    for (let i = last; i >= 0 && i > last - LOOK_BACK_MAX; i -= 1) {
      const hop = this.hops[i] as HopEvent;
      if (seen.has(hop.exchange) || !isFromOutside(hop.exchange)) continue;
      seen.add(hop.exchange);
      const isOver = hop.to === CLIENTS && hop.dueAtUs <= us && hop.verb !== 'SYN-ACK';
      const isOpening = hop.verb === 'SYN' || hop.verb === 'SYN-ACK';
      const isPassing = isHandshake(hop) && (!isOpening || us - hop.atUs < HANDSHAKE_MAX_IN_US);
      if (!isOver && !isPassing) found.push(hop);
    }
    found.reverse();
    const { closeUp } = this;
    if (closeUp === null || us < closeUp.fromUs || us > closeUp.toUs) return found;
    return [...found, ...closeUp.log.carriersAt(us, isFromOutside)].sort((one, two) => one.id - two.id);
  }

  /** Forgets what happened at or behind `us`. */
  cut(us: number): void {
    for (const list of [this.hops, this.#acts, this.#strays])
      list.length = countUpTo<TimedEvent>(list, us - 1, timeOf);
  }
}

interface TimedEvent {
  readonly atUs: number;
}
