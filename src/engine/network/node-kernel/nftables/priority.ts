/** Priorities of chains have names near which they are listed by them. Models src/rule.c of nftables (std_prios, prio2str). */
import type { BaseHook } from './rules.ts';

const NAMED = { raw: -300, mangle: -150, dstnat: -100, filter: 0, security: 50, srcnat: 100 } as const;
/** A priority at most so far from a named one is listed by it. */
const REACH = 10;

/** `-110`, `dstnat`, or `dstnat-10` written in one word; undefined when it is no priority. */
export function priorityOf(word: string): number | undefined {
  const [, name, offset = '0'] = /^([a-z]*)([+-]?\d+)?$/u.exec(word) ?? [];
  if (name === undefined || word === '') return undefined;
  if (name === '') return Number(offset);
  return Object.hasOwn(NAMED, name) ? NAMED[name as keyof typeof NAMED] + Number(offset) : undefined;
}

/** Destinations are translated on arrival, sources on leaving: elsewhere these names mean nothing. */
function hasName(name: string, hook: BaseHook['hook']): boolean {
  if (name === 'dstnat') return hook === 'prerouting';
  return name !== 'srcnat' || hook === 'postrouting';
}

export function priorityText({ hook, priority }: BaseHook): string {
  const near = Object.entries(NAMED).find(
    ([name, named]) => hasName(name, hook) && Math.abs(priority - named) <= REACH,
  );
  if (near === undefined) return String(priority);
  const offset = priority - near[1];
  return offset === 0 ? near[0] : `${near[0]} ${offset < 0 ? '-' : '+'} ${Math.abs(offset)}`;
}
