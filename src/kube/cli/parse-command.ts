/** Parses kubectl command lines that have not run yet. A line that has run reports its own facts (`ProgramCall`). */
import { commandOf, flagOf, GLOBAL_FLAGS } from './kubectl-grammar.ts';

/** One command of kubectl, taken apart. */
export interface ParsedCommand {
  /** `get`, `create deployment`. */
  readonly command: string;
  readonly args: readonly string[];
  /** By their long names, in the order in which they stand. */
  readonly flags: readonly (readonly [name: string, value: string])[];
  /** Where kubectl's own words end in the line: before `--`, a redirection or the next command. */
  readonly end: number;
}

/** An operator of the shell, or a word. */
const TOKEN = /(?<separator>[;&|\n]+)|(?<redirection>\d?[<>]+&?)|(?:'[^']*'|"[^"]*"|\\.|[^\s'";&|<>])+/g;
const QUOTED = /'([^']*)'|"([^"]*)"/g;
/** What only a shell can make sense of. */
const OF_A_SHELL = /[;&|$<>]/;

interface Words {
  readonly words: string[];
  end: number;
}

function splitCommands(line: string): readonly Words[] {
  let current: Words = { words: [], end: 0 };
  const commands = [current];
  let isOwn = true;
  for (const { 0: token, index, groups } of line.matchAll(TOKEN)) {
    if (groups?.['separator']) {
      current = { words: [], end: 0 };
      commands.push(current);
      isOwn = true;
    } else if (groups?.['redirection'] || token === '--') isOwn = false;
    else if (isOwn) {
      current.words.push(token.replaceAll(QUOTED, '$1$2'));
      current.end = index + token.length;
    }
  }
  return commands;
}

const takesValue = (word: string | undefined): boolean =>
  GLOBAL_FLAGS.some(
    ({ name, short, value }) => value === 'required' && (word === `--${name}` || word === `-${short}`),
  );

function parseWords({ words: [program, ...rest], end }: Words): ParsedCommand | undefined {
  // Global flags may come before the command.
  const plain = rest.filter((word, i) => !word.startsWith('-') && !takesValue(rest[i - 1]));
  const spec = program === 'kubectl' ? commandOf(plain) : undefined;
  if (spec === undefined) return undefined;
  const args: string[] = [];
  const flags: (readonly [string, string])[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', given] = /^(--?)([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (dashes === undefined) {
      args.push(word);
      continue;
    }
    const flag = flagOf(spec, name, dashes === '-');
    const value = given ?? (flag?.value === 'required' ? rest.shift() : flag?.bare);
    flags.push([flag?.name ?? name, value ?? '']);
  }
  return { command: spec.name, args: args.slice(spec.name.split(' ').length), flags, end };
}

/** The kubectl commands of a list or a pipeline. */
export const parseCommands = (line: string): readonly ParsedCommand[] =>
  splitCommands(line).flatMap((words) => parseWords(words) ?? []);

/** Undefined for a line that is not one plain command of kubectl. */
export const parseCommand = (line: string): ParsedCommand | undefined =>
  OF_A_SHELL.test(line.replaceAll(QUOTED, '')) ? undefined : parseCommands(line)[0];

export const flagIn = ({ flags }: ParsedCommand, name: string): string | undefined =>
  flags.findLast(([one]) => one === name)?.[1];
