/** Parses the requests that a host page sends to an embedded page. See docs/guide/sharing-and-embedding.md. */
import type { TranslatableText } from '../../ui/kit/i18n.ts';

/** A request from the host page, such as `{ orrery: 'seek', seconds: 12.5 }`. */
export type EmbedRequest =
  | { readonly orrery: 'play' | 'pause' | 'next' | 'back' }
  | { readonly orrery: 'seek'; readonly seconds: number }
  | { readonly orrery: 'step'; readonly number: number };

const PLAIN = ['play', 'pause', 'next', 'back'] as const;
/** Nobody counts further, and a search for such a step would end nowhere. */
const STEP_MAX = 1_000;
/** As long as the engine may be asked to compute: an hour of the cluster. */
const SECONDS_MAX = 3_600;

/** The wish in a message; what is wrong with it; or null for a message that is meant for somebody else. */
export function parseEmbedRequest(
  data: unknown,
): EmbedRequest | { readonly problem: TranslatableText } | null {
  if (typeof data !== 'object' || data === null || !('orrery' in data)) return null;
  const { orrery, seconds, number } = data as Readonly<Record<string, unknown>>;
  const plain = PLAIN.find((word) => word === orrery);
  if (plain !== undefined) return { orrery: plain };
  if (orrery === 'seek')
    return typeof seconds === 'number' && seconds >= 0 && seconds <= SECONDS_MAX
      ? { orrery, seconds }
      : { problem: { code: 'embed.bad.seconds', params: { most: SECONDS_MAX, given: shown(seconds) } } };
  if (orrery === 'step')
    return isStepNumber(number)
      ? { orrery, number }
      : { problem: { code: 'embed.bad.number', params: { most: STEP_MAX, given: shown(number) } } };
  return { problem: { code: 'embed.bad.word', params: { given: shown(orrery) } } };
}

export const isStepNumber = (value: unknown): value is number =>
  Number.isInteger(value) && Number(value) >= 1 && Number(value) <= STEP_MAX;

/** Enough of a value to know it again. */
function shown(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value).slice(0, 40) : typeof value;
}
