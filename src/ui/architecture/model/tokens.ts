/** Chooses the messages that are shown at an instant, and how far each has come. */
import type { Flow } from './components.ts';
import { type Leg, linkId } from './links.ts';
import { type Message, SECOND_IN_US } from './messages.ts';

export const TOKENS_MAX = 6;
/** In Live, a message takes this long on screen instead of a fraction of a millisecond. */
const STAGE_IN_US = 1_100_000;
const STAGES_MAX = 12;
const LOOK_BACK_IN_SECONDS = Math.ceil((STAGES_MAX * STAGE_IN_US) / SECOND_IN_US);

export interface Token {
  readonly message: Message;
  readonly legs: readonly Leg[];
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
}

export type Stage = Omit<Token, 'progress'>;

/** The wires of a message, or none if it is not to be shown. */
export type LegsOf = (message: Message) => readonly Leg[];

/** In slow motion: the messages that are on their way, at most one per wire. */
export function tokensInFlight(messages: readonly Message[], us: number, legsOf: LegsOf): readonly Token[] {
  const wires = new Set<string>();
  const isFirstOnWire = ({ legs: [leg] }: Token) =>
    leg !== undefined && !wires.has(linkId(leg)) && Boolean(wires.add(linkId(leg)));
  return messages
    .filter(({ atUs, dueAtUs }) => atUs <= us && us < dueAtUs)
    .toSorted((a, b) => Number(a.isBackground) - Number(b.isBackground))
    .map((message) => ({
      message,
      legs: legsOf(message),
      progress: (us - message.atUs) / (message.dueAtUs - message.atUs),
    }))
    .filter(isFirstOnWire)
    .slice(0, TOKENS_MAX);
}

const flowOf = ({ legs }: Stage): Flow | undefined => legs[0]?.flow;
const isStorage = (stage: Stage): boolean => flowOf(stage) === 'etcd' || flowOf(stage) === 'raft';

/** A long chain, such as the start of a Pod, loses its responses and then its trips to etcd. */
function shorten(chain: readonly Stage[]): readonly Stage[] {
  if (chain.length <= STAGES_MAX) return chain;
  const requests = chain.filter(({ message }) => message.role !== 'answer');
  const kept = requests.length <= STAGES_MAX ? requests : requests.filter((stage) => !isStorage(stage));
  return kept.slice(0, STAGES_MAX);
}

/**
 * One chain of cause and effect among the messages of a second: one of the longest, so that a write wins over a
 * heartbeat. `turn` rotates among them.
 */
export function chainOf(messages: readonly Message[], turn: number, legsOf: LegsOf): readonly Stage[] {
  const chains = new Map<number, readonly Stage[]>();
  const roots = new Map<number, readonly Stage[]>();
  for (const message of messages) {
    const before = chains.get(message.parent) ?? [];
    const legs = legsOf(message);
    const chain = legs.length === 0 ? before : [...before, { message, legs }];
    chains.set(message.id, chain);
    const root = chain[0]?.message.id;
    if (root !== undefined && chain.length > (roots.get(root)?.length ?? 0)) roots.set(root, chain);
  }
  const longest = Math.max(...[...roots.values()].map(({ length }) => length));
  const candidates = [...roots.values()].filter(({ length }) => length * 2 > longest);
  return shorten(candidates[turn % candidates.length] ?? []);
}

/**
 * In Live: each second's chain is replayed from the end of that second, one message after the other. The oldest
 * chains keep their place, so that no message vanishes halfway.
 */
export function tokensReplayed(us: number, chainIn: (second: number) => readonly Stage[]): readonly Token[] {
  const tokens: Token[] = [];
  const now = Math.floor(us / SECOND_IN_US);
  for (let second = Math.max(0, now - 1 - LOOK_BACK_IN_SECONDS); second < now; second += 1) {
    const chain = chainIn(second);
    // Long chains in every second would exceed the limit, so only every other one is shown.
    const isCrowded = second % 2 === 1 && chain.length + chainIn(second - 1).length > 2 * TOKENS_MAX;
    if (isCrowded && chain.length <= chainIn(second - 1).length) continue;
    const stages = (us - (second + 1) * SECOND_IN_US) / STAGE_IN_US;
    const stage = chain[Math.floor(stages)];
    if (stage !== undefined) tokens.push({ ...stage, progress: stages % 1 });
  }
  return tokens.slice(0, TOKENS_MAX);
}
