/** What the typed line says about a program's output, which no request shows. */
import type { Translate } from '../../kit/i18n.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { OutputLine } from './output.ts';
import { clientOf } from './shot.ts';
import type { Terminal } from './terminal.ts';

export interface Typed {
  /** The commands of the line that run this program. */
  readonly text: string;
  /** The value of -o, up to its argument. */
  readonly format: string;
  readonly isPiped: boolean;
  /** The commands after the first pipe, or empty. */
  readonly filter: string;
  readonly isSubstituted: boolean;
  /** Where the shell writes the output, or empty. */
  readonly file: string;
}

const unquoted = (text: string): string =>
  text.replaceAll(/'[^']*'|"[^"]*"/g, (quoted) => '"'.repeat(quoted.length));

/** The commands after the first pipe that follows the word, or empty. */
function afterPipe(text: string, word: string): string {
  const start = Math.max(0, unquoted(text).indexOf(word));
  const pipe = unquoted(text)
    .slice(start)
    .search(/(?<!\|)\|[^|]/);
  return pipe < 0 ? '' : text.slice(start + pipe + 1).trim();
}

/** The first command of a filter, and the last. Any between them stay with the first. */
export function stagesOf(filter: string): readonly string[] {
  const text = unquoted(filter);
  const pipe = /[;&(]/.test(text) ? -1 : text.search(/(?<!\|)\|[^|]+$/);
  return pipe < 0 ? [filter] : [filter.slice(0, pipe).trim(), filter.slice(pipe + 1).trim()];
}

/** What a line that is one pipeline does to the output of its kubectl. */
export function filterOf(line: string): string {
  const filter = /^k(?:ubectl)? /.test(line) && !/[;&\n]/.test(unquoted(line)) ? afterPipe(line, '') : '';
  return filter.includes('kubectl') ? '' : filter;
}

/** The plain words that a filter's grep or jq searches for, or empty. */
export function searchOf(filter: string): string {
  if (filter.startsWith('jq ') && !/\bnot\b/.test(filter))
    return /select\([^()]*(?:contains|test)\("([\w :=/-]+)"\)/.exec(filter)?.[1] ?? '';
  const [, flags = '', , word = ''] =
    /^e?grep((?: +-(?:[ABC] *\d+|[a-zA-Z]+))*) +(["']?)([\w][\w :=/-]*?)\2(?: +-(?:[ABC] *\d+|i))* *$/.exec(
      filter,
    ) ?? [];
  return /[vcqlL]/.test(flags) ? '' : word;
}

/** The file that the output is redirected to, or empty. */
export const fileOf = (text: string): string => /[^2>]>+\s*([\w./~-]+)/.exec(unquoted(text))?.[1] ?? '';

export function typedOf({ program }: Exchange, { prompt }: Command): Typed {
  const verb = program.split(' ')[1] ?? program;
  const commands = prompt.text.split(/; |&&/).filter((one) => one.includes(verb));
  const text = commands.join('; ') || prompt.text;
  const filter = afterPipe(text, verb);
  return {
    text,
    format: [...text.matchAll(/\s(?:-o|--output)[= ]?\s*['"]?([a-z][\w-]*)/g)].at(-1)?.[1] ?? '',
    isPiped: filter !== '',
    filter,
    isSubstituted: /\$\(|`/.test(text),
    file: fileOf(text),
  };
}

/** Without output, a note says where it went. */
export function terminalOf(
  exchange: Exchange,
  command: Command,
  lines: readonly OutputLine[],
  t: Translate,
): Terminal {
  const { file, isSubstituted, isPiped } = typedOf(exchange, command);
  const isPassedOn = isSubstituted || (isPiped && exchange.isFollowed);
  const note = file === '' ? isPassedOn && t('replay.piped') : t('replay.read.saved', { file });
  return { name: clientOf(exchange, command), command: command.prompt.text, lines, t, ...(note && { note }) };
}

/** The error says that the simulator lacks a feature. */
export const isModelLimit = (lines: readonly OutputLine[]): boolean =>
  lines.some(({ text }) => text.includes('kube-orrery:'));

/** The value of the first rule that applies. */
export const firstOf = <Value>(rules: readonly (readonly [boolean, Value])[], otherwise: Value): Value =>
  rules.find(([applies]) => applies)?.[1] ?? otherwise;
