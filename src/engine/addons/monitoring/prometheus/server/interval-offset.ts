/**
 * Spreads periodic work over its interval. The offset depends only on the name, so it is the same after a
 * restart.
 */
import { Hasher } from '../../../../../base/hashing/hash.ts';

export function hashOf(text: string): number {
  const hasher = new Hasher();
  hasher.text(text);
  return hasher.value().low >>> 0;
}

/** How long until the next turn of `name`. */
export function offsetInMs(name: string, intervalInMs: number, nowMs: number): number {
  const base = intervalInMs - (nowMs % intervalInMs);
  const next = base + (hashOf(name) % intervalInMs);
  return next > intervalInMs ? next - intervalInMs : next;
}
