/** Pairs the typed words of a kubectl call as its grammar does. */
import { COMMANDS, type CommandSpec, flagOf, type FlagSpec } from '../../../kube/cli/kubectl-grammar.ts';
import type { Run } from './runs.ts';

export interface Argument {
  /** As it was typed. A flag includes its value. */
  readonly text: string;
  /** The long name of a flag, or `--`. Absent for an operand, and for whatever follows `--`. */
  readonly flag?: string;
}

export const kubectlSpecOf = (command: string): CommandSpec | undefined =>
  COMMANDS.find(({ name }) => `kubectl ${name}` === command);

/** Of `--name=value`, `-nvalue`, or the first of several letters. */
const flagIn = (word: string, spec: CommandSpec): FlagSpec | undefined =>
  word.startsWith('--')
    ? flagOf(spec, word.slice(2).split('=')[0] ?? '', false)
    : flagOf(spec, word.charAt(1), true);

/** The words after `kubectl`, including those of the subcommand. Empty for another program. */
export function argumentsOf({ command, typed }: Run): readonly Argument[] {
  const spec = kubectlSpecOf(command);
  if (spec === undefined) return [];
  const words = typed.slice(1);
  const all: Argument[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--') return [...all, { text: word, flag: word }, ...words.map((text) => ({ text }))];
    if (word === '-' || !word.startsWith('-')) {
      all.push({ text: word });
      continue;
    }
    const flag = flagIn(word, spec);
    const takesNext = flag?.value === 'required' && (word === `--${flag.name}` || word === `-${flag.short}`);
    all.push({ text: takesNext ? `${word} ${words.shift() ?? ''}` : word, flag: flag?.name ?? '' });
  }
  return all;
}
