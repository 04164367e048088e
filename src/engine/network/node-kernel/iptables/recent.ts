/** Lists of addresses that `-m recent` keeps: how session affinity remembers a client. Models net/netfilter/xt_recent.c of Linux. */
import type { RecentMatch, SeenAddress } from './rules.ts';

/** Who was seen longest ago makes room for the next. */
const ADDRESSES_MAX = 100;
const INSTANTS_MAX = 20;

export interface RecentResult {
  readonly matched: boolean;
  /** The same list when nothing has changed. */
  readonly list: readonly SeenAddress[];
}

/** Forgets the address that was seen longest ago, if that was too long ago. */
function reaped(list: readonly SeenAddress[], sinceUs: number): readonly SeenAddress[] {
  const [oldest] = list;
  return oldest !== undefined && (oldest.seenUs.at(-1) ?? 0) < sinceUs ? list.slice(1) : list;
}

/** Puts the address at the end, as seen now. */
function seen(list: readonly SeenAddress[], address: string, nowUs: number): readonly SeenAddress[] {
  const known = list.find((entry) => entry.address === address);
  const others = list.filter((entry) => entry !== known);
  const room = known === undefined && others.length >= ADDRESSES_MAX ? others.slice(1) : others;
  return [...room, { address, seenUs: [...(known?.seenUs ?? []), nowUs].slice(-INSTANTS_MAX) }];
}

export function matchRecent(
  match: RecentMatch,
  list: readonly SeenAddress[],
  address: string,
  nowUs: number,
): RecentResult {
  const { action, seconds, hitCount, isInverted } = match;
  if (action === 'set') return { matched: !isInverted, list: seen(list, address, nowUs) };
  const known = list.find((entry) => entry.address === address);
  if (known === undefined) return { matched: isInverted, list };
  if (action === 'remove') return { matched: !isInverted, list: list.filter((entry) => entry !== known) };
  const sinceUs = seconds === 0 ? 0 : nowUs - seconds * 1_000_000;
  const hits = known.seenUs.filter((atUs) => atUs >= sinceUs).length;
  const matched = hits >= Math.max(1, hitCount);
  const kept = match.reap ? reaped(list, sinceUs) : list;
  return {
    matched: matched !== isInverted,
    list: action === 'update' && matched !== isInverted ? seen(kept, address, nowUs) : kept,
  };
}
