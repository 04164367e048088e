/** The terminal of a stream. What the Pod sent has the Pod's colour. */
import { type Box, row } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { noteBox } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clientOf } from '../parts/shot.ts';
import { type Terminal, terminalPanel } from '../parts/terminal.ts';
import type { Rooms } from './stage.ts';

const ERROR_LETTERS_MAX = 140;
const ERROR_START_LETTERS = 36;
/** The kubelet adds several for each Service. They fold before the container's own variables. */
const SERVICE_VARIABLE = /^\w+_(?:SERVICE_PORT\w*=|PORT_\d+_\w+=|PORT=\w+:)/;
const JOB_NUMBER = /^\[\d+\] \d+$/;
const CLIENT_NOTICE =
  /^(?:Found \d|Default(?:ed|ing)|All commands and output|If you don't see|Handling connection|pod ".*" deleted|warning:)/;

/** Go wraps its errors, so the cause is at the end. */
const shortError = (text: string): string =>
  text.length <= ERROR_LETTERS_MAX || text.includes('kube-orrery:')
    ? text
    : `${text.slice(0, ERROR_START_LETTERS).replace(/ \S*$/, '')} … ${text.slice(ERROR_START_LETTERS - ERROR_LETTERS_MAX).replace(/^\S* /, '')}`;

export function terminalOf(exchange: Exchange, command: Command, t: Translate, colour: string): Terminal {
  const hasSucceeded = command.exit?.text === '0';
  const lines = linesOf(exchange.output)
    .filter(({ text }) => !JOB_NUMBER.test(text))
    .map(({ text, isError }): OutputLine => {
      if (CLIENT_NOTICE.test(text)) return { text };
      // Many programs report their progress on stderr.
      return isError && (!hasSucceeded || /error/i.test(text))
        ? { text: shortError(text), isError }
        : { text, colour, ...(SERVICE_VARIABLE.test(text) && { rank: 0 }) };
    });
  return {
    name: clientOf(exchange, command),
    command: command.prompt.text,
    lines,
    t,
    ...(exchange.isFollowed && { note: t('replay.piped') }),
  };
}

/** A terminal whose command has not exited. */
export interface StreamTerminal extends Terminal {
  readonly isOpen?: boolean;
}

export const staysOpen = (terminal: Terminal): StreamTerminal => ({ ...terminal, isOpen: true });

/** The simulator said that it cannot do this. */
export const isBeyondModel = ({ output }: Exchange): boolean =>
  output.some(({ text }) => /kube-orrery:|\(Kube Orrery\b/.test(text));

/** Beside the other places, long lines wrap. Columns would not survive that. */
export function terminalBox(
  terminal: StreamTerminal,
  sketch: Sketch,
  { client: width, clientHeight: height }: Rooms,
): Box {
  const lines = terminal.lines.map((line) => ({
    ...line,
    isWrapped: !sketch.isNarrow && !/\S {2}/.test(line.text),
  }));
  const { t, isOpen = false, command } = terminal;
  const note = (text: string, tone: 'good' | 'plain') =>
    isOpen && !sketch.isNarrow && row({ justify: 'end' }, noteBox({ text, tone }, sketch.scale.label));
  return terminalPanel(
    { ...terminal, lines },
    sketch,
    { width, height, cue: 0.86 },
    note(t('replay.stream.open'), 'good'),
    // The deletion is not in the trace yet. After `--`, a flag is the container's.
    /\srun\s(?:(?! -- ).)*--rm(?!=false)/.test(command) && note(t('replay.stream.removes'), 'plain'),
  );
}
