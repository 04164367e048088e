/** Parses a plain kubectl command line. */
import { commandOf, flagOf } from '../../../kube/cli/kubectl-grammar.ts';

/** One command of kubectl, taken apart. */
export interface ParsedCommand {
  /** `get`, `create deployment`. */
  readonly command: string;
  readonly args: readonly string[];
  /** By their long names, in the order in which they stand. */
  readonly flags: readonly (readonly [name: string, value: string])[];
}

const WORD = /(?:'[^']*'|"[^"]*"|[^\s'"])+/g;
const QUOTED = /'([^']*)'|"([^"]*)"/g;
/** What only a shell can make sense of. */
const OF_A_SHELL = /[;&|$<>]/;

function splitArgs(line: string): readonly string[] {
  if (OF_A_SHELL.test(line.replaceAll(QUOTED, ''))) return [];
  const words = (line.match(WORD) ?? []).map((word) => word.replaceAll(QUOTED, '$1$2'));
  return words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
}

/** Undefined for a line that is not one plain command of kubectl. */
export function parseCommand(line: string): ParsedCommand | undefined {
  const [program, ...all] = splitArgs(line);
  // The page puts the cluster in front of the command where there are several.
  const words = all[0] === '--context' ? all.slice(2) : all;
  const spec = program === 'kubectl' ? commandOf(words) : undefined;
  if (spec === undefined) return undefined;
  const rest = words.slice(spec.name.split(' ').length);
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
  return { command: spec.name, args, flags };
}

export const flagIn = ({ flags }: ParsedCommand, name: string): string | undefined =>
  flags.findLast(([one]) => one === name)?.[1];
