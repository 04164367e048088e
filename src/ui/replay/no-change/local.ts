/** A command that does its work, or fails, without asking the cluster to change anything. */
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import { explainKubectlError } from '../../narration/story/kubectl-error.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { printedLinesOf, wordsOf } from './arguments.ts';
import { localEffectsOf } from './local-effects.ts';
import { type Local, localDrawing, UNSUPPORTED } from './local-step.ts';

type Name = Named<'what'> & Named<'why'>;

const EVENTS_MAX = 5000;

/** By the error. The first match counts. */
const ERRORS: readonly (readonly [Name, RegExp])[] = [
  ['local.unsupported', UNSUPPORTED],
  ['local.notFound', /command not found/],
  ['local.flag', /unknown (?:shorthand )?flag/],
  ['local.subcommand', /unknown command "/],
  ['local.noFile', /the path ".*" does not exist|no such file or directory/i],
  ['local.syntax', /error parsing|error converting YAML|error validating|unable to decode/],
];

/** By the command line, for one that has succeeded. */
const PURPOSES: readonly (readonly [Name, RegExp])[] = [
  ['local.help', /\s--help\b|^(?:kubectl|helm|k)(?: help\b|\s.*-h$|$)/],
  ['local.dryRun', /\s--dry-run\b/],
  ['local.kustomize', /^(?:kubectl|k) kustomize\b/],
  ['local.template', /^helm template\b/],
  ['local.helm', /^helm /],
  ['local.configEdit', /^(?:kubectl|k) .*\bconfig (?:use|set|delete|rename)/],
  ['local.config', /^(?:kubectl|k) .*\bconfig /],
];

/** The requests that programs on a machine have sent for the command. */
function onwardOf({ trace, action, exit }: Command): readonly HopEvent[] {
  const own = new Set<EventId>([action.id]);
  return trace
    .eventsBetween(action.atUs - 1, exit?.atUs ?? action.atUs)
    .slice(0, EVENTS_MAX)
    .filter((event) => own.has(event.cause) && own.add(event.id))
    .filter((event): event is HopEvent => event.kind === 'hop' && event.role === 'request');
}

function nameOf({ command, error, reads, effects, peer }: Local): Name {
  const known = error === '' ? undefined : ERRORS.find(([, pattern]) => pattern.test(error))?.[0];
  if (known) return known;
  if (effects.machine !== '') return peer === '' ? 'local.machine' : 'local.peer';
  if (error !== '') return reads.length > 0 ? 'local.checked' : 'local.error';
  const purpose = PURPOSES.find(([, pattern]) => pattern.test(command))?.[0];
  if (purpose) return purpose;
  if (effects.files.length > 0) return 'local.files';
  return effects.shell.length > 0 ? 'local.setting' : 'local.shell';
}

/** The first word that is neither `sudo`, an assignment, nor the way to a machine. */
const programOf = (line: string): string =>
  wordsOf(line.replace(/^ssh \S+ ["']?/, ''))
    .find((one) => one !== 'sudo' && !one.includes('='))
    ?.slice(0, 20) ?? 'shell';

const isGenerated = (line: string, lines: readonly OutputLine[]): boolean =>
  /\s--dry-run\b|^helm template\b/.test(line) && lines.some(({ text }) => text.startsWith('kind:'));

/** Of several objects, each keeps its kind and name. Warnings on stderr are no errors. */
function withHeadings(lines: readonly OutputLine[]): readonly OutputLine[] {
  const hasSeveral = lines.filter(({ text }) => text.startsWith('kind:')).length > 1;
  return lines.map(({ text }) => ({
    text,
    isKept: hasSeveral && /^(?:kind:|metadata:| {2}name:)/.test(text),
  }));
}

/** A program that succeeds may write notes to stderr. The exit code is only that of the line's last program. */
function errorOf({ output, allCalls }: Exchange, { exit }: Command): string {
  const errors = linesOf(output)
    .filter(({ isError }) => isError)
    .map(({ text }) => text);
  return exit?.text === '0' && allCalls.length === 0 ? '' : errors.join('\n');
}

export const localPicture: Picture = (exchange, command, t) => {
  const { trace, prompt } = command;
  const atUs = answeredAtUs(exchange, command);
  const [line, lines] = [prompt.text.trim(), linesOf(exchange.output)];
  const error = errorOf(exchange, command);
  const onward = exchange.allCalls.length > 0 ? [] : onwardOf(command);
  const program = exchange.program.split(' ')[0] || programOf(line).replace(/^k$/, 'kubectl');
  const effects = localEffectsOf(command);
  const local: Local = {
    cluster: clusterAt(trace, atUs),
    t,
    program,
    command: effects.machine === '' ? line : line.replace(/^ssh \S+ +/, ''),
    lines: error === '' ? withHeadings(lines) : lines.filter(({ isError }) => !isError),
    error,
    culprit: explainKubectlError(error, false).params['word'] ?? '',
    printed: error === '' && isGenerated(line, lines) ? printedLinesOf(line, lines) : [],
    reads: exchange.allCalls.filter(({ kind }) => kind === 'read'),
    hasRequests: exchange.allCalls.length > 0 || onward.some(isApiRequest),
    peer: onward[0]?.to.split('/')[0] ?? '',
    effects,
    isPiped: exchange.isFollowed,
  };
  const name = nameOf(local);
  const params = { program, word: local.culprit, machine: local.effects.machine, peer: local.peer };
  const why = name === 'local.dryRun' && local.reads.length > 0 ? 'local.dryRead' : name;
  return [{ atUs, chapter: 'local', ...caption(name, why, params), draw: localDrawing(local) }];
};
