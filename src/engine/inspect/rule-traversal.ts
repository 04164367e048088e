/**
 * Explains where a connection was routed: the rules that its first packet matched, with the neighbouring
 * rules that it did not.
 */
import type { TraversedChain, TraversedRule, RuleTraversal } from '../../protocol/view-state.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { Simulator } from '../sim/simulator.ts';
import type { RuleRequest } from '../wires/netlink.ts';
import { endpointText, type Endpoint, type Packet, type Translation } from '../wires/packet.ts';
import type { SocketEvent } from '../wires/syscall.ts';
import { type RuleReplay, replayRules, type ListedChain, listedChain, ruleCountOf } from './rule-replay.ts';

/** Of a chain with more rules than this only those near the ones that matched are told. */
const WHOLE_MAX = 8;
const BEFORE = 3;
const BEHIND = 3;

type Translated = (Packet | SocketEvent) & { readonly translation: Translation };

function isTranslated(payload: unknown): payload is Translated {
  return typeof payload === 'object' && payload !== null && 'translation' in payload;
}

/** What has happened in a kernel since an event: how many later connections matched each rule, and whether rules were written. */
interface Later {
  readonly counts: ReadonlyMap<string, number>;
  readonly isRewritten: boolean;
}

/** Whether a request on netlink changes rules: some only ask which there are. */
function isWriting(request: RuleRequest): boolean {
  if (request.kind === 'iptables-save') return false;
  return request.kind !== 'iptables' || !request.arguments.some((word) => word === '-C' || word === '-S');
}

function laterThan(simulator: Simulator, event: EventId, own: Translation): Later {
  const counts = new Map<string, number>();
  const { from: part } = simulator.trace.eventOf(event) as HopEvent;
  // Packets of one connection share the reason; it matched its rules once.
  const seen = new Set([own]);
  let isRewritten = false;
  for (let id = event + 1; id <= simulator.trace.size; id += 1) {
    const payload = simulator.trace.payloadOf(id);
    if (isTranslated(payload)) {
      const { translation } = payload;
      if (seen.has(translation) || (simulator.trace.eventOf(id) as HopEvent).from !== part) continue;
      seen.add(translation);
      for (const line of translation.matched) counts.set(line, (counts.get(line) ?? 0) + 1);
    } else if (!isRewritten && typeof payload === 'object' && payload !== null && 'kind' in payload) {
      const hop = simulator.trace.eventOf(id);
      isRewritten =
        hop.kind === 'hop' && hop.wire === 'netlink' && hop.to === part && isWriting(payload as RuleRequest);
    }
  }
  return { counts, isRewritten };
}

/** Rules that leave to chance have drawn one after the other. */
const DRAWS = / --probability |numgen random/;

function drawnAt({ asked }: RuleReplay, drawn: readonly number[]): ReadonlyMap<string, number> {
  const draws = new Map<string, number>();
  for (const { table, chain, index, text } of asked)
    if (DRAWS.test(text) && draws.size < drawn.length)
      draws.set(`${table} ${chain} ${index}`, drawn[draws.size] as number);
  return draws;
}

function chainsOf(
  again: RuleReplay,
  { drawn }: Translation,
  later: Later,
  server: Endpoint,
): readonly TraversedChain[] {
  const draws = drawnAt(again, drawn);
  const chains = new Map<string, ListedChain & { readonly read: Map<number, boolean> }>();
  for (const { table, chain, index, matched } of again.asked) {
    const key = `${table} ${chain}`;
    const known = chains.get(key) ?? { ...listedChain(again, table, chain, server), read: new Map() };
    chains.set(key, known);
    known.read.set(index, matched || known.read.get(index) === true);
  }
  const told: TraversedChain[] = [];
  for (const { table, name, rules, read } of chains.values()) {
    const hits = [...read].flatMap(([index, matched]) => (matched ? [index] : []));
    if (hits.length === 0) continue;
    const isNear = (i: number) =>
      rules.length <= WHOLE_MAX || hits.some((hit) => i >= hit - BEFORE && i <= hit + BEHIND);
    const passed: TraversedRule[] = [];
    for (const [i, { text, line, count }] of rules.entries()) {
      if (!isNear(i)) continue;
      const chance = draws.get(`${table} ${name} ${i}`);
      const matched = read.get(i);
      passed.push({
        place: i + 1,
        text,
        outcome: matched === undefined ? 'not-read' : matched ? 'matched' : 'passed-over',
        count: later.isRewritten || count === null ? null : count - (later.counts.get(line) ?? 0),
        ...(chance === undefined ? {} : { drawn: chance }),
      });
    }
    told.push({ table, name, size: rules.length, rules: passed });
  }
  return told;
}

/** Rules that are gone by now: all that is known of them is that they matched. */
const goneChain = (matched: readonly string[]): TraversedChain => ({
  table: '',
  name: '',
  size: matched.length,
  rules: matched.map((text, i) => ({ place: i + 1, text, outcome: 'matched', count: null })),
});

/** The event of an exchange that says why it has other addresses than it was sent with. */
function translatedIn(simulator: Simulator, exchange: EventId): EventId | undefined {
  for (let id = exchange; id <= simulator.trace.size; id += 1)
    if (isTranslated(simulator.trace.payloadOf(id))) {
      const event = simulator.trace.eventOf(id);
      if (event.kind === 'hop' && event.exchange === exchange) return id;
    }
  return undefined;
}

function endsOf(payload: Translated): readonly [source: Endpoint, destination: Endpoint] {
  const { source, destination, isRejected } = payload.translation;
  if (isRejected) return [source, destination];
  if ('source' in payload) return [payload.source, payload.destination];
  return payload.event === 'data' ? [payload.from, payload.to] : [source, destination];
}

/** Undefined if no kernel rewrote or rejected the exchange's connection. */
export function ruleTraversalOf(simulator: Simulator, exchange: EventId): RuleTraversal | undefined {
  const event = translatedIn(simulator, exchange);
  if (event === undefined) return undefined;
  const payload = simulator.trace.payloadOf(event) as Translated;
  const { translation } = payload;
  const { from: part } = simulator.trace.eventOf(event) as HopEvent;
  const isPacket = 'source' in payload;
  const [source, destination] = endsOf(payload);
  const protocol = isPacket ? payload.protocol : payload.socket.startsWith('udp') ? 'udp' : 'tcp';
  const later = laterThan(simulator, event, translation);
  const again = replayRules(simulator, part, protocol, translation);
  return {
    kernel: part,
    event,
    protocol,
    from: endpointText(translation.source),
    to: endpointText(translation.destination),
    newFrom: endpointText(source),
    newTo: endpointText(destination),
    chains:
      again === undefined
        ? [goneChain(translation.matched)]
        : chainsOf(again, translation, later, destination),
    readCount: translation.askedCount,
    ruleCount: ruleCountOf(simulator, part),
    isRewritten: later.isRewritten || again === undefined,
    ...(translation.isRejected && { isRejected: true }),
  };
}
