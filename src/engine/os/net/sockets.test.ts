import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { Packet, Payload } from '../../wires/packet.ts';
import type { Syscall } from '../../wires/syscall.ts';
import { callSocket, NO_SOCKETS, nextWakeUs, receivePacket, wakeSockets } from './sockets.ts';
import type { SocketNotification, SocketStep, SocketTable } from './sockets-table.ts';

const SECOND = 1_000_000;
/** The server closes the connection with its answer to this. */
const LAST = 'last';
const CLIENT = '10.244.1.2';
const SERVER = { address: '10.244.2.3', port: 80 };
const say = (word: string): Payload => ({ verb: word, label: '', body: word });

type End = 'client' | 'server';
const OTHER = { client: 'server', server: 'client' } as const;

interface Sent {
  readonly atUs: number;
  readonly by: End;
  readonly packet: Packet;
}

interface Flying extends Sent {
  readonly dueUs: number;
}

/** Decides over every packet: null = it is lost, else so long it takes. */
type Way = (sent: Sent) => number | null;

/** Two ends and the way between them; on each direction packets keep their order. */
class Wire {
  nowUs = 0;
  losesPackets = true;
  readonly tables: Record<End, SocketTable> = { client: NO_SOCKETS, server: NO_SOCKETS };
  readonly sent: Sent[] = [];
  readonly heard: Record<End, string[]> = { client: [], server: [] };
  private flying: Flying[] = [];
  private readonly lastDueUs = { client: 0, server: 0 };
  private readonly way: Way;
  private readonly answer: (word: string) => string | null;

  constructor(way: Way, answer: (word: string) => string | null = (word) => `re ${word}`) {
    this.way = way;
    this.answer = answer;
    this.call('server', { call: 'listen', protocol: 'tcp', ...SERVER });
  }

  call(end: End, call: Syscall): void {
    this.settle(end, callSocket(this.tables[end], end, call, 1, this));
  }

  ask(word: string, socket = 's'): void {
    this.call('client', { call: 'send', socket, payload: say(word), ends: false });
  }

  connect(word: string, timeoutInUs?: number): void {
    this.call('client', {
      call: 'connect',
      socket: 's',
      protocol: 'tcp',
      address: CLIENT,
      to: SERVER,
      payload: say(word),
      ...(timeoutInUs === undefined ? {} : { timeoutInUs }),
    });
  }

  private settle(end: End, { table, packets, heard }: SocketStep): void {
    this.tables[end] = table;
    for (const packet of packets) {
      const sent = { atUs: this.nowUs, by: end, packet };
      this.sent.push(sent);
      const takesUs = this.way(sent);
      if (takesUs === null) continue;
      const dueUs = Math.max(this.nowUs + takesUs, this.lastDueUs[end]);
      this.lastDueUs[end] = dueUs;
      this.flying.push({ ...sent, dueUs });
    }
    for (const one of heard) this.hear(end, one);
  }

  private hear(end: End, { event }: SocketNotification): void {
    const said =
      event.event === 'data' ? event.payload.verb : event.event === 'failed' ? event.why : 'closed';
    this.heard[end].push(said);
    const reply = end === 'server' && event.event === 'data' ? this.answer(said) : null;
    if (reply !== null)
      this.call('server', {
        call: 'send',
        socket: event.socket,
        payload: say(reply),
        ends: said === LAST,
      });
  }

  run(untilUs: number): void {
    for (;;) {
      const next = this.flying.toSorted((a, b) => a.dueUs - b.dueUs)[0];
      const wakes = (['client', 'server'] as const).map(
        (end) => [nextWakeUs(this.tables[end]), end] as const,
      );
      const [wakeUs, end] = wakes.toSorted(([a], [b]) => a - b)[0] ?? [Number.POSITIVE_INFINITY, 'client'];
      const dueUs = Math.min(next?.dueUs ?? Number.POSITIVE_INFINITY, wakeUs);
      if (dueUs > untilUs) break;
      this.nowUs = dueUs;
      if (next !== undefined && next.dueUs === dueUs) {
        this.flying = this.flying.filter((packet) => packet !== next);
        const to = OTHER[next.by];
        this.settle(to, receivePacket(this.tables[to], next.packet, this));
      } else this.settle(end, wakeSockets(this.tables[end], this));
    }
    this.nowUs = untilUs;
  }

  /** When packets of one kind left, in seconds. */
  times(by: End, segment: Packet['segment']): readonly number[] {
    return this.sent.flatMap((sent) =>
      sent.by === by && sent.packet.segment === segment ? [sent.atUs / SECOND] : [],
    );
  }
}

const LATENCY = 200;
const whole: Way = () => LATENCY;
const cut =
  (by: End, fromUs = 0, untilUs = Number.POSITIVE_INFINITY): Way =>
  (sent) =>
    sent.by === by && sent.atUs >= fromUs && sent.atUs < untilUs ? null : LATENCY;

describe('a connection that loses packets', () => {
  test('nobody answers: SYN again after 1, 3, 7, 15, 31 and 63 s, given up after 127', () => {
    const wire = new Wire(cut('client'));
    wire.connect('GET');
    wire.run(126 * SECOND);
    expect(wire.times('client', 'SYN')).toEqual([0, 1, 3, 7, 15, 31, 63]);
    expect(wire.heard.client).toEqual([]);
    wire.run(128 * SECOND);
    expect(wire.heard.client).toEqual(['ETIMEDOUT']);
  });

  test("the program's own patience ends it earlier", () => {
    const wire = new Wire(cut('client'));
    wire.connect('GET', 5 * SECOND);
    wire.run(60 * SECOND);
    expect(wire.heard.client).toEqual(['ETIMEDOUT']);
    expect(wire.times('client', 'SYN')).toEqual([0, 1, 3]);
  });

  test('answers do not come: the server goes on accepting for 63 s, and its program never hears of it', () => {
    const wire = new Wire(cut('server'));
    wire.connect('GET');
    wire.run(200 * SECOND);
    expect(wire.heard).toEqual({ client: ['ETIMEDOUT'], server: [] });
    expect(wire.tables.server.sockets.size).toBe(0);
  });

  test('what is said on an open connection: again after about 200 ms, doubling, and given up after 15 minutes', () => {
    const wire = new Wire(cut('client', 1));
    wire.losesPackets = false;
    wire.connect('hello');
    wire.run(SECOND);
    expect(wire.heard.client).toEqual([]);
    const open = new Wire(cut('client', SECOND));
    open.connect('hello');
    open.run(SECOND);
    open.ask('GET');
    open.run(1000 * SECOND);
    const times = open.times('client', 'data').filter((at) => at >= 1);
    const pauses = times.slice(1).map((at, i) => Number((at - (times[i] ?? 0)).toFixed(1)));
    expect(pauses.slice(0, 6)).toEqual([0.2, 0.4, 0.8, 1.6, 3.2, 6.4]);
    expect(pauses.at(-1)).toBe(120);
    expect(times).toHaveLength(16);
    expect(open.heard.client).toEqual(['re hello', 'ETIMEDOUT']);
  });

  test('the request came, the answer did not: it comes as soon as the way is whole', () => {
    const wire = new Wire(cut('server', SECOND, 3 * SECOND));
    wire.connect('hello');
    wire.run(SECOND);
    wire.ask('GET');
    wire.run(3 * SECOND);
    expect(wire.heard).toEqual({ client: ['re hello'], server: ['hello', 'GET'] });
    wire.run(6 * SECOND);
    expect(wire.heard).toEqual({ client: ['re hello', 're GET'], server: ['hello', 'GET'] });
  });

  test('on a slow way nothing is sent twice for long', () => {
    const wire = new Wire(() => 2 * SECOND);
    wire.connect('one');
    wire.run(20 * SECOND);
    for (const word of ['two', 'three']) {
      wire.ask(word);
      wire.run(wire.nowUs + 20 * SECOND);
    }
    expect(wire.heard.server).toEqual(['one', 'two', 'three']);
    expect(wire.times('client', 'data').filter((at) => at >= 20)).toHaveLength(2);
  });
});

test('while nothing gets lost there are no numbers, no acknowledgements and no clocks', () => {
  const wire = new Wire(whole);
  wire.losesPackets = false;
  wire.connect('GET');
  wire.run(SECOND);
  wire.call('client', { call: 'close', socket: 's' });
  wire.run(2 * SECOND);
  expect(wire.sent.map(({ packet }) => packet.segment)).toEqual(['SYN', 'SYN-ACK', 'data', 'data', 'FIN']);
  expect(wire.sent.every(({ packet }) => packet.numbered === undefined)).toBe(true);
  expect([wire.tables.client.sockets.size, wire.tables.server.sockets.size]).toEqual([0, 0]);
});

/** Words said at any time over a way that loses a share of all packets, and now and then cuts one direction. */
function anyTalk(seed: number): { readonly wire: Wire; readonly words: readonly string[] } {
  const roll = new WordStream(Int32Array.from(streamSeed(seed, 'talk')), 0);
  const share = roll.next() * 0.35;
  const cuts = Array.from({ length: 3 }, () => {
    const fromUs = roll.between(0, 20 * SECOND);
    return {
      by: roll.pick(['client', 'server'] as const),
      fromUs,
      untilUs: fromUs + roll.between(0, 5 * SECOND),
    };
  });
  const slowUs = roll.pick([0, 0, 3_000, 700_000]);
  const wire = new Wire(({ atUs, by }) => {
    const isCut = cuts.some((one) => one.by === by && atUs >= one.fromUs && atUs < one.untilUs);
    return isCut || roll.next() < share ? null : LATENCY + Math.floor(roll.next() * slowUs);
  });
  const words = Array.from({ length: roll.between(1, 12) }, (_, i) => `w${i}`);
  const [first = '', ...others] = words;
  wire.connect(first);
  while (wire.heard.client.length === 0 && wire.nowUs < 130 * SECOND) wire.run(wire.nowUs + 100_000);
  for (const word of others) {
    wire.ask(word);
    wire.run(wire.nowUs + roll.pick([0, 100, 50_000, 2 * SECOND]));
  }
  return { wire, words };
}

test('every word arrives once and in order, and nothing is left of a connection that is closed', () => {
  for (let seed = 1; seed <= 80; seed += 1) {
    const { wire, words } = anyTalk(seed);
    wire.run(wire.nowUs + 400 * SECOND);
    expect(wire.heard.server, `seed ${seed}`).toEqual(words);
    expect(wire.heard.client, `seed ${seed}`).toEqual(words.map((word) => `re ${word}`));
    if (seed % 2 === 0) wire.call('client', { call: 'close', socket: 's' });
    else wire.ask(LAST);
    wire.run(wire.nowUs + 1000 * SECOND);
    expect(wire.heard.server.at(-1), `seed ${seed}`).toBe(seed % 2 === 0 ? 'closed' : LAST);
    expect(wire.heard.client.at(-1), `seed ${seed}`).toBe(`re ${seed % 2 === 0 ? words.at(-1) : LAST}`);
    for (const { sockets, names, deadlines, resends } of Object.values(wire.tables))
      expect([sockets.size, names.size, deadlines.size, resends.size], `seed ${seed}`).toEqual([0, 0, 0, 0]);
  }
});
