/** What `kubectl taint` is told to add and take away. Models kubectl pkg/cmd/taint/utils.go. */
import { labelValueErrors, qualifiedNameErrors } from '../../../../kube/notation/names.ts';
import type { Taint } from '../../../../kube/types/node.ts';

export interface TaintChanges {
  readonly add: readonly Taint[];
  /** Without an effect: all taints of that key. */
  readonly remove: readonly Taint[];
}

const EFFECTS: ReadonlySet<string> = new Set(['NoSchedule', 'PreferNoSchedule', 'NoExecute']);

/** A word that speaks of a taint and names no node. */
export function isTaintArg(word: string): boolean {
  return word.includes('=') || word.includes(':') || word.endsWith('-');
}

/** `key=value:effect`, `key:effect` or `key`; the complaint otherwise. */
function parseTaint(text: string): Taint | string {
  const [pair = '', effect, ...more] = text.split(':');
  if (more.length > 0) return `invalid taint spec: ${text}`;
  if (effect !== undefined && !EFFECTS.has(effect))
    return `invalid taint effect: ${effect}, unsupported taint effect`;
  const [key = '', value, ...others] = effect === undefined ? [pair] : pair.split('=');
  if (others.length > 0) return `invalid taint spec: ${text}`;
  const wrong = value === undefined ? [] : labelValueErrors(value);
  const errors = wrong.length > 0 ? wrong : qualifiedNameErrors(key);
  if (errors.length > 0) return `invalid taint spec: ${text}, ${errors.join('; ')}`;
  return { key, ...(value ? { value } : {}), effect: effect ?? '' };
}

const sameAs = (a: Taint) => (b: Taint) => a.key === b.key && a.effect === b.effect;

/** Reads all words; the first that is wrong ends it with its complaint. */
export function parseTaints(words: readonly string[]): TaintChanges | string {
  const add: Taint[] = [];
  const remove: Taint[] = [];
  for (const word of words) {
    const taint = parseTaint(word.endsWith('-') ? word.slice(0, -1) : word);
    if (typeof taint === 'string') return taint;
    if (word.endsWith('-')) remove.push({ key: taint.key, effect: taint.effect });
    else if (taint.effect === '') return `invalid taint spec: ${word}`;
    else if (add.some(sameAs(taint)))
      return `duplicated taints with the same key and effect: {${taint.key} ${taint.value ?? ''} ${taint.effect} <nil>}`;
    else add.push(taint);
  }
  return { add, remove };
}

/** Taints that are to be changed and taken away at once; empty if none. */
export function conflictsOf({ add, remove }: TaintChanges): string {
  return add
    .flatMap((taint) =>
      remove.filter((r) => r.key === taint.key && (r.effect === '' || r.effect === taint.effect)),
    )
    .map(({ key, effect }) => `{"${key}":"${effect}"}`)
    .join(', ');
}

export interface Retainted {
  readonly operation: 'modified' | 'tainted' | 'untainted';
  readonly taints: readonly Taint[];
}

/** The node's taints after the changes, and what to call it; the complaint when a taint is there already, or not there at all. */
export function retaint(
  name: string,
  old: readonly Taint[],
  { add, remove }: TaintChanges,
  overwrite: boolean,
): Retainted | string {
  const known = add.filter((taint) => old.some(sameAs(taint))).map(({ key }) => key);
  if (!overwrite && known.length > 0)
    return `node ${name} already has ${known.join(',')} taint(s) with same effect(s) and --overwrite is false`;
  let taints = [...add, ...old.filter((taint) => !add.some(sameAs(taint)))];
  const added = taints.length !== old.length;
  const missing: string[] = [];
  let removed = false;
  for (const gone of remove) {
    const left = taints.filter(
      (taint) => !(taint.key === gone.key && (gone.effect === '' || taint.effect === gone.effect)),
    );
    removed = left.length !== taints.length;
    taints = left;
    if (!removed) missing.push(`taint "${gone.key}${gone.effect === '' ? '' : `:${gone.effect}`}" not found`);
  }
  if (missing.length > 0) return missing.length === 1 ? (missing[0] as string) : `[${missing.join(', ')}]`;
  return {
    operation: (added && removed) || overwrite ? 'modified' : added ? 'tainted' : 'untainted',
    taints,
  };
}
