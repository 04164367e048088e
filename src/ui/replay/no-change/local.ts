/** A command that does its work, or fails, without asking the cluster to change anything. */
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { explainKubectlError } from '../../narration/story/kubectl-error.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, hasSucceeded, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { firstOf } from '../parts/typed.ts';
import { type PrintedLine, printedLinesOf, renderedLinesOf, wordsOf } from './arguments.ts';
import { localEffectsOf } from './local-effects.ts';
import { type Local, localDrawing, UNSUPPORTED } from './local-step.ts';

type Name = Named<'what'> & Named<'why'>;

const EVENTS_MAX = 5000;
const COLOUR = 'var(--w-http)';

const NO_FILE = /path ".*" (?:does not exist|not found)|no such file or directory/i;
const NO_ARGUMENT =
  /must (?:either )?(?:provide|specify)|required flag|is required|requires at least|resource not specified/i;

/** By the error. The first match counts. */
const ERRORS: readonly (readonly [Name, RegExp])[] = [
  ['local.unsupported', UNSUPPORTED],
  ['local.notFound', /command not found/],
  ['local.shellSyntax', /^bash: (?:syntax error|unexpected EOF)/],
  ['local.flag', /unknown (?:shorthand )?flag/],
  ['local.subcommand', /unknown command "/],
  ['local.noFile', NO_FILE],
  ['local.syntax', /error parsing|error converting YAML|error validating|unable to decode/],
];

/** By the command line, for one that has succeeded. */
const PURPOSES: readonly (readonly [Name, RegExp])[] = [
  ['local.help', /\s--help\b|^(?:kubectl|helm|k)(?: help\b|\s.*-h$|$)/],
  ['local.dryRun', /\s--dry-run\b/],
  ['local.kustomize', /^(?:kubectl|k) kustomize\b/],
  ['local.template', /^helm template\b/],
  ['local.search', /^helm search\b/],
  ['local.repo', /^helm repo\b/],
  ['local.chart', /^helm (?:show|inspect)\b/],
  ['local.helm', /^helm /],
  ['local.proxy', /^(?:kubectl|k) proxy\b/],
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

function nameOf({ command, error, reads, effects, peer, hasWritten, slot }: Local): Name {
  const known = error === '' ? undefined : ERRORS.find(([, pattern]) => pattern.test(error))?.[0];
  if (known) return known;
  if (slot !== '') return 'local.incomplete';
  if (hasWritten) return 'local.late';
  const [service] = effects.services;
  if (service) return service.value === 'active' ? 'local.started' : 'local.stopped';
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

/** The objects that the command prints instead of sending them, joined to what they come from. */
function printedOf(line: string, program: string, lines: readonly OutputLine[]): readonly PrintedLine[] {
  if (program === 'helm') return renderedLinesOf(lines);
  const isGenerated = /\s--dry-run\b/.test(line) && lines.some(({ text }) => text.startsWith('kind:'));
  return isGenerated ? printedLinesOf(line, lines) : [];
}

const KUBECONFIG_NOTES = [
  ['server', /^ {4}server: /],
  ['cluster', /^ {4}cluster: /],
  ['user', /^ {4}user: /],
  ['namespace', /^ {4}namespace: /],
  ['current', /^current-context: /],
  ['credential', /^ {4}(?:client-certificate(?:-data)?|token): /],
] as const;

/** Points out the lines of a kubeconfig that matter, and where each object begins. Warnings are no errors. */
function pointedOut(
  lines: readonly OutputLine[],
  isKubeconfig: boolean,
  t: Translate,
): readonly OutputLine[] {
  return lines.map(({ text }) => {
    if (!isKubeconfig)
      return { text, isWrapped: lines.length < 6, ...(text.startsWith('kind: ') && { colour: COLOUR }) };
    const name = KUBECONFIG_NOTES.find(([, pattern]) => pattern.test(text))?.[0];
    if (text.startsWith('* ')) return { text, colour: COLOUR };
    return name
      ? { text, colour: COLOUR, note: t(`replay.local.kubeconfig.${name}`) }
      : { text, rank: Number(!text.includes('name:')) };
  });
}

/** What the output is read from, or empty. */
function sourceOf(line: string, t: Translate): string {
  if (/\sconfig (?:view|get-|current-)/.test(line)) return 'kubeconfig';
  if (line.startsWith('helm search ')) return t('replay.local.index');
  const chart = /^helm (?:show|inspect) \w+ ([\w./-]+)/.exec(line)?.[1];
  return chart ? t('replay.local.chartName', { chart }) : (/^cat ([\w./~-]+)$/.exec(line)?.[1] ?? '');
}

function errorOf({ output, allCalls }: Exchange, command: Command): string {
  const errors = linesOf(output)
    .filter(({ isError }) => isError)
    .map(({ text }) => text);
  return hasSucceeded(command) || (command.exit?.text === '0' && allCalls.length === 0)
    ? ''
    : errors.join('\n');
}

/** The argument, or the value of a flag, that the error quotes or names as a path. */
function culpritOf(line: string, error: string): string {
  const named = new Set(error.split(/[\s"']+/).map((one) => one.replace(/[:,]$/, '')));
  const isNamed = (one: string) =>
    error.includes(`"${one}"`) ||
    error.includes(` ${one} is not simulated`) ||
    (/\w[./]|[./]\w/.test(one) && named.has(one));
  const values = wordsOf(line)
    .slice(1)
    .flatMap((one) => one.split('=').toReversed());
  const isProgram = (one: string) => /^(?:kubectl|helm)$/.test(one);
  return (
    explainKubectlError(error, false).params['word'] ||
    (values.find((one) => one !== '' && !isProgram(one) && isNamed(one)) ?? '')
  );
}

/** What the error asks for, if an argument is missing. Otherwise empty. */
function slotOf(line: string, error: string): string {
  const [first = ''] = error.split('\n');
  if (
    !/^(?:kubectl|helm|k) /.test(line) ||
    !NO_ARGUMENT.test(first) ||
    /only|got [1-9]|cannot|both/.test(first)
  )
    return '';
  if (/ a name|NAME/.test(first)) return 'NAME';
  const flag = /flag\(s\) "([\w-]+)/.exec(first)?.[1];
  return flag
    ? `--${flag}`
    : (first.match(/(?<= )--?[a-z][\w-]*/g)?.find((one) => !line.includes(one)) ?? '?');
}

function mistakeOf(
  { allCalls }: Exchange,
  line: string,
  error: string,
): Pick<Local, 'culprit' | 'slot' | 'absentPath'> {
  const culprit = culpritOf(line, error);
  return {
    culprit,
    slot: allCalls.length > 0 ? '' : slotOf(line, error),
    absentPath: NO_FILE.test(error) ? culprit : '',
  };
}

const whyOf = (name: Name, { command, effects, reads }: Local): Named<'why'> =>
  firstOf<Named<'why'>>(
    [
      [name === 'local.dryRun' && effects.files.length > 0, 'local.files'],
      [name === 'local.dryRun' && reads.length > 0, 'local.dryRead'],
      [
        name === 'local.configEdit' && !/\sconfig use|--current\b|current-context/.test(command),
        'local.configEntry',
      ],
    ],
    name,
  );

export const localPicture: Picture = (exchange, command, t) => {
  const { trace, prompt } = command;
  const atUs = answeredAtUs(exchange, command);
  const [line, error] = [prompt.text.trim(), errorOf(exchange, command)];
  const notices = exchange.output.filter(({ text }) => error === '' && text.startsWith('kube-orrery: '));
  const lines = linesOf(exchange.output.filter((one) => !notices.includes(one)));
  const [source, hasWritten] = [sourceOf(line, t), exchange.allCalls.some(({ kind }) => kind === 'write')];
  const onward = exchange.allCalls.length > 0 ? [] : onwardOf(command);
  const typed = error.startsWith('bash: ') ? 'bash' : programOf(line).replace(/^k$/, 'kubectl');
  const program = exchange.program.split(' ')[0] || typed;
  const effects = localEffectsOf(command);
  const local: Local = {
    cluster: clusterAt(trace, atUs),
    t,
    program,
    command: effects.machine === '' ? line : line.replace(/^ssh \S+ +/, ''),
    lines:
      error === '' ? pointedOut(lines, source === 'kubeconfig', t) : lines.filter(({ isError }) => !isError),
    error,
    notice: notices[0]?.text.split('\n')[0] ?? '',
    source,
    hasWritten,
    ...mistakeOf(exchange, line, error),
    printed: error === '' ? printedOf(line, program, lines) : [],
    reads: exchange.allCalls.filter(({ kind }) => kind === 'read' && !hasWritten),
    hasRequests: exchange.allCalls.length > 0 || onward.some(isApiRequest),
    peer: onward[0]?.to.split('/')[0] ?? '',
    effects,
    isPiped: exchange.isFollowed,
  };
  const name = nameOf(local);
  const params = {
    program,
    word: local.culprit,
    machine: local.effects.machine,
    peer: local.peer,
    service: effects.services[0]?.name ?? '',
  };
  return [
    { atUs, chapter: 'local', ...caption(name, whyOf(name, local), params), draw: localDrawing(local) },
  ];
};
