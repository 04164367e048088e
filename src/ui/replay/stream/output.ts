/** The terminal of a stream. What the Pod sent has the Pod's colour. */
import { resultOf } from '../../../protocol/program-call.ts';
import { type Box, row } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { noteBox } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { Command, Exchange } from '../command/command.ts';
import { textOf } from '../command/runs.ts';
import { linesOf, NOISE, type OutputLine } from '../parts/output.ts';
import { isGrepped, isPassedOn } from '../parts/processing.ts';
import { clientOf } from '../parts/shot.ts';
import { type Terminal, terminalPanel } from '../parts/terminal.ts';
import type { Rooms } from './stage.ts';

const ERROR_LETTERS_MAX = 140;
const ERROR_START_LETTERS = 36;
/** The kubelet adds several for each Service. They fold before the container's own variables. */
const SERVICE_VARIABLE = /^\w+_(?:SERVICE_PORT\w*=|PORT_\d+_\w+=|PORT=\w+:)/;
const JOB_NUMBER = /^\[\d+\] \d+$/;
const CLIENT_NOTICE = /^(?:Found \d|Default(?:ed|ing)|Handling connection|pod ".*" deleted|warning:)/;

/** These only repeat that the terminal is attached, or qualify the output of `env`. */
const BOILERPLATE =
  /^(?:All commands and output|If you don't see|Session ended, resume|\(Kube Orrery: the real image may set)/;
/** Of a web page, and of the end of `kubectl run --rm`. */
const TELLING = /^\s*<(?:title|h1)>|^Connecting to |^HTTP\/|^pod ".*" deleted/;

/** Go wraps its errors, so the cause is at the end. */
const shortError = (text: string): string =>
  text.length <= ERROR_LETTERS_MAX || text.includes('kube-orrery:')
    ? text
    : `${text.slice(0, ERROR_START_LETTERS).replace(/ \S*$/, '')} … ${text.slice(ERROR_START_LETTERS - ERROR_LETTERS_MAX).replace(/^\S* /, '')}`;

export function terminalOf(
  exchange: Exchange,
  command: Command,
  t: Translate,
  colour: string,
): StreamTerminal {
  const { run } = exchange;
  // These two pass on a container's stdout, and add nothing to it.
  const isRelayed = run.command === 'kubectl logs' || run.command === 'kubectl exec';
  const mayBeOwn = ({ stderrOf }: OutputLine) => stderrOf !== undefined || !isRelayed;
  const isPage = exchange.output.some(({ text }) => text.includes('<title>'));
  const lines = linesOf(exchange.output)
    .filter((line) => !(mayBeOwn(line) && (JOB_NUMBER.test(line.text) || BOILERPLATE.test(line.text))))
    .map((line): OutputLine => {
      const { text, isError } = line;
      const rank = TELLING.test(text) ? { rank: -1.5 } : isPage && { rank: NOISE };
      if (mayBeOwn(line) && CLIENT_NOTICE.test(text)) return { text, ...rank };
      return isError
        ? { text: shortError(text), isError }
        : { text, colour, ...rank, ...(SERVICE_VARIABLE.test(text) && { rank: 0 }) };
    });
  const filter = isPassedOn(exchange) ? '' : run.stages.map(textOf).join(' | ');
  return {
    ...(filter !== '' && { filter }),
    ...(isGrepped(run) && { note: t('replay.read.noLine') }),
    name: clientOf(exchange),
    command: command.prompt.text,
    lines,
    t,
    ...(run.command === 'kubectl run' && 'rm' in run.flags && { removesPod: true }),
    ...(run.file !== '' && { note: t('replay.read.saved', { file: run.file }) }),
    ...(isPassedOn(exchange) && { note: t('replay.piped') }),
  };
}

export interface StreamTerminal extends Terminal {
  /** Its command has not exited. */
  readonly isOpen?: boolean;
  /** The command will delete its Pod, which is not in the trace yet. */
  readonly removesPod?: boolean;
}

export const staysOpen = (terminal: Terminal): StreamTerminal => ({ ...terminal, isOpen: true });

/** The prompt of the shell that a command has opened in a container, or empty. */
export function shellPromptOf({ trace, prompt }: Command): string {
  const next = trace
    .logsOf(prompt.source, trace.frontierUs)
    .find(({ id, stream }) => id > prompt.id && (stream === 'shell' || stream === 'prompt'));
  return next?.stream === 'shell' ? next.text.trim() : '';
}

/** A shell's prompt keeps the connection open too. */
export function withPrompt(
  terminal: Terminal,
  command: Command,
  colour: string,
  isOpen: boolean,
): StreamTerminal {
  const prompt = shellPromptOf(command);
  if (prompt === '') return isOpen ? staysOpen(terminal) : terminal;
  return staysOpen({ ...terminal, lines: [...terminal.lines, { text: `${prompt} _`, colour }] });
}

/** The simulator said that it cannot do this. */
export const isBeyondModel = ({ run }: Exchange): boolean =>
  (resultOf(run, 'not-simulated') ?? resultOf(run, 'remote-gap')) !== undefined;

/** Beside the other places, long lines wrap. Columns would not survive that. */
export function terminalBox(
  terminal: StreamTerminal,
  sketch: Sketch,
  { client: width, clientHeight: height }: Pick<Rooms, 'client' | 'clientHeight'>,
): Box {
  const lines = terminal.lines.map((line) => ({
    ...line,
    isWrapped: !sketch.isNarrow && !/\S {2}/.test(line.text),
  }));
  const { t, isOpen = false, removesPod = false } = terminal;
  const note = (text: string, tone: 'good' | 'plain') =>
    isOpen && !sketch.isNarrow && row({ justify: 'end' }, noteBox({ text, tone }, sketch.scale.label));
  return terminalPanel(
    { ...terminal, lines },
    sketch,
    { width, height, cue: 0.86 },
    note(t('replay.stream.open'), 'good'),
    removesPod && note(t('replay.stream.removes'), 'plain'),
  );
}
