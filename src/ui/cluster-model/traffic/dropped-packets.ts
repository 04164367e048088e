/** Finds a packet between the clients and the cluster that TCP keeps retransmitting in vain. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';

export interface DroppedPacket {
  readonly verb: string;
  readonly isToClients: boolean;
  readonly copies: readonly HopEvent[];
  /** When each dropped copy was sent, counted from the first. */
  readonly offsetsInUs: readonly number[];
}

/** A little longer than a client waits for its response. */
const LOOK_BACK_IN_US = 12_000_000;
const NOTES_MAX = 500;

/** The packet with the most dropped copies; null if none was retransmitted or nothing is broken any more. */
export function droppedPacketAt(trace: TraceWindow, us: number): DroppedPacket | null {
  if (trace.faultsAt(us).length === 0) return null;
  const sinceUs = trace.traffic.sinceUs(us);
  const notesUpTo = (atUs: number) => countUpTo(trace.notes, atUs, (note) => note.atUs);
  const end = notesUpTo(us);
  const dropped = trace.notes
    .slice(Math.max(notesUpTo(us - LOOK_BACK_IN_US), end - NOTES_MAX), end)
    .flatMap(({ code, of }) => (code === 'fault.lost' ? (trace.hopById(of) ?? []) : []))
    .filter(({ from, to }) => from === CLIENTS || to === CLIENTS)
    .filter(({ exchange }) => (trace.hopById(exchange)?.atUs ?? -1) >= sinceUs);
  const packets = groupBy(dropped, ({ exchange, verb, from }) => `${exchange} ${verb} ${from}`);
  const [copies = []] = [...packets.values()].sort((a, b) => b.length - a.length);
  const [first] = copies;
  if (first === undefined || copies.length < 2) return null;
  const offsetsInUs = copies.map(({ atUs }) => atUs - first.atUs);
  return { verb: first.verb, isToClients: first.to === CLIENTS, copies, offsetsInUs };
}
