/** Shortens a command and its output for kubectl's card. */
import { type ProgramCall, resultOf } from '../../../protocol/program-call.ts';
import type { RefusalKind } from '../../../protocol/refusal-cause.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { elide } from '../../diagram/measure-text.ts';
import { refusalCauseOf } from '../../trace/api-requests/refusal-cause.ts';
import { printerOf, type ReportedCommand, senderOf } from '../../trace/latest-command.ts';
import type { FormReading } from '../form.ts';

const WORD_LETTERS_MAX = 19;
const INVALID = /\S+ \S+ is invalid/;

/** What people search for in the message of each kind of refusal. */
const KEY_PHRASES: Partial<Record<RefusalKind, RegExp>> = {
  webhookDown: /failed calling webhook/,
  webhook: /denied the request/,
  quota: /exceeded quota: [\w.-]+/,
  invalid: INVALID,
  required: INVALID,
  immutable: INVALID,
  selector: INVALID,
};

/** Of the refusals that a program has got before it printed this. */
function refusalPhrasesOf({ trace }: FormReading, program: ProgramCall, log: LogEvent): readonly RegExp[] {
  const startUs = trace.eventById(program.prompt)?.atUs ?? log.atUs;
  return trace.eventsBetween(startUs - 1, log.atUs).flatMap((event) => {
    const sender = event.kind === 'hop' ? senderOf(event) : undefined;
    const response =
      sender?.prompt === program.prompt && sender.id === program.id && trace.answerOf(event.id);
    const cause = response && response.id < log.id ? refusalCauseOf(trace, response) : undefined;
    return (cause && KEY_PHRASES[cause.kind]) ?? [];
  });
}

/** An error shrinks to the key phrase of its cause, or else to its last clause. */
function shortErrorOf(reading: FormReading, program: ProgramCall | undefined, log: LogEvent): string {
  const unknown = program && resultOf(program, 'unknown-kind');
  const phrases = [
    ...(unknown?.version === undefined ? [] : [/no matches for kind \S+/]),
    ...(program ? refusalPhrasesOf(reading, program, log) : []),
  ];
  const phrase = phrases.map((one) => one.exec(log.text)?.[0]).find(Boolean);
  return phrase ?? log.text.split('\n')[0]?.split(': ').at(-1) ?? '';
}

/** Without the namespace, and without a resource type that is too long for a line. */
export function shortResultOf(line: string): string {
  const result = line.replace(/ from \S+ namespace/, '');
  return result.indexOf(' ') > WORD_LETTERS_MAX ? result.replace(/^[^/ ]+[/ ]/, '') : result;
}

/** An ellipsis replaces an image, or a namespace that would fill a line. Of a patch, only a field that it removes is kept. */
const shortCommandOf = (line: string): string =>
  line
    .replace(/ (?:-p|--patch|--type)\b.*/s, (patch) => ` … ${/"\w+":null/.exec(patch)?.[0] ?? ''}`.trimEnd())
    .replaceAll(/ --image=\S+| -n \S{10,}/g, ' …')
    .replaceAll(/\S+/g, (part) => elide(part, WORD_LETTERS_MAX));

/**
 * Output that takes several lines is left out. `finding` is the wording of something that the form knows to have
 * happened, and stands for a description that has it.
 */
export function shortened(reading: FormReading, command: ReportedCommand, finding?: string): ReportedCommand {
  const textOf = (log: LogEvent): string => {
    const program = printerOf(command, log);
    if (log.stream === 'stderr') return shortErrorOf(reading, program, log);
    const isForced = program?.command === 'kubectl delete' && 'force' in program.flags;
    const phrase = isForced ? 'force deleted' : program?.command === 'kubectl describe' && finding;
    return phrase && log.text.includes(phrase) ? phrase : shortResultOf(log.text);
  };
  return {
    ...command,
    prompt: { ...command.prompt, text: shortCommandOf(command.prompt.text) },
    output: command.output
      .map((log) => ({ ...log, text: textOf(log) }))
      .filter(({ text }) => !text.trim().includes('\n')),
  };
}
