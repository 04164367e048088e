/** Describes nftables rules in plain language. */
import { type RuleDescription, ruleSentence, type EndpointRange, type RuleText } from './rule-description.ts';

/** `{ 0 : 10.244.1.3 . 80, 1 : 10.244.2.2 . 80 }`: as many equal slices. */
function slicesOf(text: string): readonly EndpointRange[] {
  const places = /numgen random mod \d+ v?map \{ (.*) \}/.exec(text)?.[1]?.split(', ') ?? [];
  return places.map((place, i) => {
    const [, target = ''] = place.split(' : ');
    // Where a client is to keep its Pod, each has a chain that bears its address: `goto endpoint-…__10.244.1.3/80`.
    const endpoint = /__(.*)\/(\d+)$/.exec(target)?.slice(1).join(':') ?? target.replace(' . ', ':');
    return { to: (i + 1) / places.length, endpoint };
  });
}

function describeMatch(text: string, slices: readonly EndpointRange[]): RuleText {
  if (slices.length > 0) return ruleSentence('oneOf', { n: slices.length });
  const [, map] = /vmap @(\S+)/.exec(text) ?? [];
  if (map !== undefined) return ruleSentence('lookUp', { map });
  const [, range] = /ip6? saddr != (\S+)/.exec(text) ?? [];
  if (range !== undefined) return ruleSentence('notFrom', { address: range });
  const [, state] = /^ct state (\S+)/.exec(text) ?? [];
  if (state !== undefined) return ruleSentence('state', { state });
  if (/^meta mark & \S+ != /.test(text)) return ruleSentence('marked');
  return /^(?:meta mark set|jump|goto|meta l4proto \S+ dnat) /.test(text) ? ruleSentence('every') : text;
}

function describeVerdict(rule: string): string | undefined {
  // A Service's name appears in comments, and within the names of chains and sets.
  const text = rule.replace(/ comment "[^"]*"/, '');
  if (/ dnat /.test(text)) return 'newDestination';
  if (/masquerade fully-random$|(?:^| |mark-for-)masquerade$/.test(text)) return 'newSource';
  if (/ vmap @|(?:^| )(?:jump|goto) /.test(text)) return undefined;
  if (text.includes('meta mark set')) return 'mark';
  return /(?:^| )(accept|drop|reject|return)(?: |$)/.exec(text)?.[1] ?? 'count';
}

export function describeNftablesRule(text: string): RuleDescription {
  const slices = slicesOf(text);
  const done = describeVerdict(text);
  const [, address, port] = /dnat(?: ip6?)? to (\S+?)(?: \. |:)(\d+)$/.exec(text) ?? [];
  return {
    asks: describeMatch(text, slices),
    about: /comment "([^"]*)"/.exec(text)?.[1] ?? '',
    endpoint: address === undefined ? '' : `${address}:${port}`,
    does: done === undefined ? undefined : ruleSentence(done),
    slices,
  };
}
