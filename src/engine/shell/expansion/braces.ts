/** bash's brace expansion: `a{b,c}` and `{1..5}`. */
import { countSteps } from '../interpreter/errors.ts';
import type { Machine } from '../interpreter/state.ts';
import type { Word, WordPart } from '../syntax/ast.ts';

/** Unquoted text, with each brace and comma on its own, or any other part of the word. */
type Atom = string | WordPart;

const SEQUENCE = /^(?:(-?\d+)\.\.(-?\d+)|([A-Za-z])\.\.([A-Za-z]))(?:\.\.(-?\d+))?$/;

function sequenceOf(machine: Machine, text: string): Atom[][] | undefined {
  const match = SEQUENCE.exec(text);
  if (!match) return undefined;
  const [, from = '', to = '', firstLetter, lastLetter, increment = '1'] = match;
  const first = firstLetter?.charCodeAt(0) ?? Number(from);
  const last = lastLetter?.charCodeAt(0) ?? Number(to);
  const step = (Math.abs(Number(increment)) || 1) * (last < first ? -1 : 1);
  const length = Math.floor((last - first) / step) + 1;
  countSteps(machine, Number.isNaN(length) ? Number.POSITIVE_INFINITY : length);
  const width = /^-?0\d/.test(from) || /^-?0\d/.test(to) ? Math.max(from.length, to.length) : 0;
  return Array.from({ length }, (_, i) => {
    const value = first + i * step;
    if (firstLetter) return [String.fromCharCode(value)];
    return [value < 0 ? `-${String(-value).padStart(width - 1, '0')}` : String(value).padStart(width, '0')];
  });
}

/** The alternatives of the braces that open at `start`, and the position after them. */
function groupAt(machine: Machine, atoms: readonly Atom[], start: number) {
  const alternatives: Atom[][] = [[]];
  let depth = 0;
  for (let at = start + 1; at < atoms.length; at += 1) {
    const atom = atoms[at] as Atom;
    if (atom === '}' && depth === 0) {
      if (alternatives.length > 1) return { alternatives, end: at + 1 };
      const only = at === start + 2 ? atoms[start + 1] : undefined;
      const sequence = typeof only === 'string' ? sequenceOf(machine, only) : undefined;
      return sequence && { alternatives: sequence, end: at + 1 };
    }
    depth += Number(atom === '{') - Number(atom === '}');
    if (atom === ',' && depth === 0) alternatives.push([]);
    else alternatives.at(-1)?.push(atom);
  }
  return undefined;
}

/** Expands the first group of braces, if there is one. */
function expandFirst(machine: Machine, atoms: readonly Atom[]): Atom[][] | undefined {
  for (const [start, atom] of atoms.entries()) {
    if (atom !== '{') continue;
    countSteps(machine, atoms.length >> 4);
    const group = groupAt(machine, atoms, start);
    if (!group) continue;
    countSteps(machine, group.alternatives.length * (atoms.length >> 3));
    return group.alternatives.map((middle) => [
      ...atoms.slice(0, start),
      ...middle,
      ...atoms.slice(group.end),
    ]);
  }
  return undefined;
}

function wordOf(atoms: readonly Atom[]): Word {
  const parts: WordPart[] = [];
  let text = '';
  for (const atom of [...atoms, undefined]) {
    if (typeof atom === 'string') {
      text += atom;
      continue;
    }
    if (text !== '') parts.push({ kind: 'text', text, isQuoted: false });
    text = '';
    if (atom) parts.push(atom);
  }
  return parts;
}

export function expandBraces(machine: Machine, word: Word): readonly Word[] {
  if (!word.some((part) => part.kind === 'text' && !part.isQuoted && part.text.includes('{'))) return [word];
  const pending = [
    word.flatMap((part): Atom[] =>
      part.kind === 'text' && !part.isQuoted ? (part.text.match(/[{},]|[^{},]+/g) ?? []) : [part],
    ),
  ];
  const words: Word[] = [];
  for (let atoms = pending.pop(); atoms; atoms = pending.pop()) {
    const expanded = expandFirst(machine, atoms);
    if (expanded) for (const next of expanded.reverse()) pending.push(next);
    else words.push(wordOf(atoms));
  }
  return words;
}
