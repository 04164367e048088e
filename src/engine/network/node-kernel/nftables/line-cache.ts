/**
 * All nodes of a cluster write nearly the same lines, so each is parsed once and the result is shared. An
 * entry is dropped when nobody has written it for a long time.
 */
import type { Chain, Rule, SetElement } from './rules.ts';

/** A line that adds or empties a chain, adds a rule, or one element to a set. */
export type CachedLine =
  | { readonly kind: 'chain'; readonly table: string; readonly verb: 'add' | 'flush'; readonly chain: Chain }
  | { readonly kind: 'rule'; readonly table: string; readonly chain: string; readonly rule: Rule }
  | {
      readonly kind: 'element';
      readonly table: string;
      readonly set: string;
      /** `typeOfSet` of the set for which it was read. */
      readonly type: string;
      readonly key: string;
      readonly element: SetElement;
    };

/** Lines that are remembered in a generation. The last one and the one before it are kept. */
const GENERATION_MAX = 200_000;
let young = new Map<string, CachedLine>();
let old = new Map<string, CachedLine>();

export function cacheLine(line: string, known: CachedLine): void {
  if (young.size >= GENERATION_MAX) {
    old = young;
    young = new Map();
  }
  young.set(line, known);
}

export function cachedLine(line: string): CachedLine | undefined {
  const known = young.get(line);
  if (known !== undefined) return known;
  const older = old.get(line);
  if (older !== undefined) cacheLine(line, older);
  return older;
}

/** By their last rule. */
const chains = new WeakMap<Rule, Chain>();

/** The same chain, as another node may have it already. */
export function sharedChain(chain: Chain): Chain {
  const last = chain.rules.at(-1);
  if (last === undefined || chain.base !== null) return chain;
  const known = chains.get(last);
  const isSame =
    known !== undefined &&
    known.name === chain.name &&
    known.uses === chain.uses &&
    known.comment === chain.comment &&
    known.rules.length === chain.rules.length &&
    known.rules.every((rule, i) => rule === chain.rules[i]);
  if (isSame) return known;
  chains.set(last, chain);
  return chain;
}
