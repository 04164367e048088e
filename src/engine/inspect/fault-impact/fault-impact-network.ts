/**
 * The impact of faults on packets between nodes, and to and from external clients. It is measured with a few
 * pings in both directions on a copy of the world.
 */
import { clusterOf } from '../../../protocol/cluster-id.ts';
import { ANYONE, type FaultImpactRow, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { transmitMessage } from '../../sim/network.ts';
import type { Packet } from '../../wires/packet.ts';
import { CLIENTS, CLIENTS_ADDRESS } from '../../world/network/pod-network.ts';

/** Enough to see a loss of one packet in ten. */
const PINGS = 100;
/** So many ways are tried; each gives a row or two. */
const WAYS_MAX = 4;

interface Way {
  readonly from: PartId;
  readonly to: PartId;
}

/** What became of the pings on one way. */
export interface PingResult extends Way {
  /** How many arrived, and how many of the answers to those did. */
  readonly arrived: number;
  readonly answered: number;
  /** From the first ping to the answer that came first; 0 = none did. */
  readonly roundTripInUs: number;
}

const isOnNetwork = (simulator: Simulator, part: PartId): boolean => {
  const kind = simulator.kindOf(part);
  return kind === 'node-kernel' || kind === 'clients';
};

/** Who is tried for a fault: the two that it names, or the one with another node and with people outside. */
function pairsOf(simulator: Simulator, fault: Fault): readonly Way[] {
  const ends = fault.kind === 'isolate' ? { a: fault.part, b: ANYONE } : endsOfFault(fault);
  if (ends === null) return [];
  const [one, other] = ends.a === ANYONE ? [ends.b, ends.a] : [ends.a, ends.b];
  if (!isOnNetwork(simulator, one)) return [];
  if (other !== ANYONE) return isOnNetwork(simulator, other) ? [{ from: one, to: other }] : [];
  const node = simulator
    .present()
    .find(
      ([, { id, kind }]) => kind === 'node-kernel' && id !== one && clusterOf(id) === clusterOf(one),
    )?.[1].id;
  return [...new Set([node, CLIENTS])].flatMap((to) =>
    to === undefined || to === one || !simulator.hasPart(to) ? [] : [{ from: one, to }],
  );
}

/** The ways that are to be tried, each in both directions. Nobody pings people outside: they have no address that nodes would be asked at. */
export function pathsToPing(simulator: Simulator): readonly Way[] {
  const known = new Map<string, Way>();
  for (const { fault } of simulator.faults.active)
    for (const { from, to } of pairsOf(simulator, fault))
      for (const way of [
        { from, to },
        { from: to, to: from },
      ])
        if (way.to !== CLIENTS) known.set(`${way.from} ${way.to}`, way);
  return [...known.values()].slice(0, WAYS_MAX);
}

/** The address that the kernel of a node tells of itself. */
function addressOf(simulator: Simulator, part: PartId): string {
  if (part === CLIENTS) return CLIENTS_ADDRESS;
  const number = simulator.indexOf(part);
  const { rows } = simulator.partAt(number).viewState(simulator.states[number], simulator.nowUs);
  return rows.find(({ name }) => name === 'address')?.value ?? '';
}

/** Sends the pings; answers the hops with which they began, by way. */
export function sendPings(copy: Simulator, ways: readonly Way[]): readonly (readonly number[])[] {
  return ways.map(({ from, to }) => {
    const isUp = copy.runningOf(copy.indexOf(from)).status === 'running';
    if (!isUp || copy.runningOf(copy.indexOf(to)).status !== 'running') return [];
    return Array.from({ length: PINGS }, (_, port) => {
      const body: Packet = {
        protocol: 'icmp',
        source: { address: addressOf(copy, from), port: port + 1 },
        destination: { address: addressOf(copy, to), port: 0 },
        segment: 'echo',
        payload: null,
        endsStream: false,
        flow: 0,
      };
      return transmitMessage(copy, {
        kind: 'depart',
        dueUs: copy.nowUs,
        sequence: 0,
        from: copy.indexOf(from),
        incarnation: 0,
        address: copy.indexOf(to),
        wire: 'packet',
        verb: 'echo',
        label: '',
        body,
        role: 'request',
        exchange: 0,
        subject: '',
        cause: 0,
        background: true,
        mayBeLost: true,
      });
    });
  });
}

/** Reads what became of them from the copy's trace. */
export function readPings(
  { trace, nowUs }: Simulator,
  before: number,
  ways: readonly Way[],
  hops: readonly (readonly number[])[],
): readonly PingResult[] {
  const sent = new Set(hops.flat());
  if (sent.size === 0) return [];
  const lost = new Set<number>();
  /** Arrivals of pings and of answers, by the ping. */
  const arrivals: { readonly ping: number; readonly hop: number; readonly atUs: number }[] = [];
  for (let place = before; place < trace.size; place += 1) {
    const event = trace.at(place);
    if (event?.kind === 'note' && event.code === 'fault.lost') lost.add(event.of);
    if (event?.kind !== 'hop' || !sent.has(event.exchange) || event.dueAtUs > nowUs) continue;
    arrivals.push({ ping: event.exchange, hop: event.id, atUs: event.dueAtUs });
  }
  const real = arrivals.filter(({ hop }) => !lost.has(hop));
  return ways.flatMap((way, i): readonly PingResult[] => {
    const [first = 0, ...others] = hops[i] ?? [];
    if (first === 0) return [];
    const own = new Set([first, ...others]);
    const mine = real.filter(({ ping }) => own.has(ping));
    const answers = mine.filter(({ ping, hop }) => hop !== ping).map(({ atUs }) => atUs);
    const roundTripInUs = answers.length === 0 ? 0 : Math.min(...answers) - trace.eventOf(first).atUs;
    return [{ ...way, arrived: mine.length - answers.length, answered: answers.length, roundTripInUs }];
  });
}

/** What the pings say, one row a way. */
export function networkImpactRows(pinged: readonly PingResult[]): readonly FaultImpactRow[] {
  return pinged.map(({ from, to, arrived, answered, roundTripInUs }) => {
    const params = { a: from, b: to };
    if (arrived === 0) return { effect: 'stopped', code: 'blast.request', params };
    if (answered === 0) return { effect: 'stopped', code: 'blast.answer', params };
    const share = Math.round((100 * (PINGS - answered)) / PINGS);
    const inMs = Math.max(1, Math.round(roundTripInUs / 1000));
    return share > 0
      ? { effect: 'works', code: 'blast.lossy', params: { ...params, share } }
      : { effect: 'works', code: 'blast.answer', params: { ...params, inMs } };
  });
}
