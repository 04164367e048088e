/** What becomes of a program's output on the user's computer, which no request shows. */
import type { Translate } from '../../kit/i18n.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Run } from '../command/runs.ts';
import type { OutputLine } from './output.ts';
import { clientOf } from './shot.ts';
import type { Terminal } from './terminal.ts';

const PLAIN_WORDS = /^\w[\w :=/-]*$/;
/** With these, grep does not simply print the lines that have its pattern. */
const OTHER_SEARCHES = ['v', 'c', 'q', 'l', 'L', 'f', 'w', 'x'];

/** The value of -o, up to its argument. minikube prints its own text in place of what kubectl gives it. */
export function formatOf({ flags, caller }: Run): string {
  if (caller === 'minikube') return 'text';
  return flags['output']?.split('=')[0] || (flags['template'] ? 'go-template' : '');
}

/** A grep is all that stands between the program and the screen. */
export const isGrepped = ({ stages: [first, second], file }: Run): boolean =>
  /^[ef]?grep$/.test(first?.command ?? '') && second === undefined && file === '';

/** The plain words that a grep after the program searches for, or empty. */
export function searchOf(run: Run): string {
  const { args: [first = ''] = [], flags = {} } = run.stages[0] ?? {};
  const pattern = flags['e'] ?? first;
  const isSearch = isGrepped(run) && !OTHER_SEARCHES.some((name) => name in flags);
  return isSearch && PLAIN_WORDS.test(pattern) ? pattern : '';
}

/** Another program gets the output, and none of it may reach the screen. */
export const isPassedOn = ({ run, isFollowed }: Exchange): boolean =>
  run.isSubstituted || ((run.stages.length > 0 || run.caller !== '') && isFollowed);

/** Without output, a note says where it went. */
export function terminalOf(
  exchange: Exchange,
  command: Command,
  lines: readonly OutputLine[],
  t: Translate,
): Terminal {
  const { file } = exchange.run;
  const note = file === '' ? isPassedOn(exchange) && t('replay.piped') : t('replay.read.saved', { file });
  return { name: clientOf(exchange), command: command.prompt.text, lines, t, ...(note && { note }) };
}
