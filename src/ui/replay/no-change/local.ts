/** A command that does its work, or fails, without asking the cluster to change anything. */
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import { explainKubectlError } from '../../narration/story/kubectl-error.ts';
import type { Command } from '../command/exchanges.ts';
import { linesOf } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { printedLinesOf, wordsOf } from './arguments.ts';
import { localEffectsOf } from './local-effects.ts';
import { type Local, localDrawing } from './local-step.ts';

type Name = Named<'what'> & Named<'why'>;

const EVENTS_MAX = 5000;

/** By the error. The first match counts. */
const ERRORS: readonly (readonly [Name, RegExp])[] = [
  ['local.unsupported', /not simulated|^kube-orrery: /im],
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

export const localPicture: Picture = (exchange, command, t) => {
  const { trace, prompt, exit } = command;
  const atUs = answeredAtUs(exchange, command);
  const [line, lines] = [prompt.text.trim(), linesOf(exchange.output)];
  const errors = lines.filter(({ isError }) => isError).map(({ text }) => text);
  const error = exit?.text === '0' && !exchange.isFollowed ? '' : errors.join('\n');
  const onward = exchange.allCalls.length > 0 ? [] : onwardOf(command);
  const isGenerated = error === '' && /\s--dry-run\b|^helm template\b/.test(line);
  const program = exchange.program.split(' ')[0] || programOf(line).replace(/^k$/, 'kubectl');
  const local: Local = {
    cluster: clusterAt(trace, atUs),
    t,
    program,
    command: line,
    lines: error === '' ? lines.map(({ text }) => ({ text })) : lines.filter(({ isError }) => !isError),
    error,
    culprit: explainKubectlError(error, false).params['word'] ?? '',
    printed:
      isGenerated && lines.some(({ text }) => text.startsWith('kind:')) ? printedLinesOf(line, lines) : [],
    reads: exchange.allCalls.filter(({ kind }) => kind === 'read'),
    hasRequests: exchange.allCalls.length > 0 || onward.some(isApiRequest),
    peer: onward[0]?.to.split('/')[0] ?? '',
    effects: localEffectsOf(command),
    isPiped: exchange.isFollowed,
  };
  const name = nameOf(local);
  const params = { program, word: local.culprit, machine: local.effects.machine, peer: local.peer };
  const why = name === 'local.dryRun' && local.reads.length > 0 ? 'local.dryRead' : name;
  return [{ atUs, chapter: 'local', ...caption(name, why, params), draw: localDrawing(local) }];
};
