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

export function typedOf({ program }: Exchange, { prompt }: Command): Typed {
  const verb = program.split(' ')[1] ?? program;
  const commands = prompt.text.split(/; |&&/).filter((one) => one.includes(verb));
  const text = commands.join('; ') || prompt.text;
  const unquoted = text.replaceAll(/'[^']*'|"[^"]*"/g, (quoted) => '"'.repeat(quoted.length));
  const start = Math.max(0, unquoted.indexOf(verb));
  const pipe = unquoted.slice(start).search(/(?<!\|)\|[^|]/);
  return {
    text,
    format: [...text.matchAll(/\s(?:-o|--output)[= ]?\s*['"]?([a-z][\w-]*)/g)].at(-1)?.[1] ?? '',
    isPiped: pipe >= 0,
    filter: pipe < 0 ? '' : text.slice(start + pipe + 1).trim(),
    isSubstituted: /\$\(|`/.test(text),
    file: /[^2>]>+\s*([\w./~-]+)/.exec(unquoted)?.[1] ?? '',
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
