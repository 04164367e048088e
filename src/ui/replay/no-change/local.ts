/** A command that does its work, or fails, without asking the cluster to change anything. */
import type { EventId } from '../../../protocol/ids.ts';
import type { Text } from '../../../protocol/text.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf, NOISE, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, hasSucceeded, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { firstOf } from '../parts/typed.ts';
import { wordsOf } from './arguments.ts';
import { checkedFieldOf } from './equal-fields.ts';
import {
  filesView,
  generatedView,
  kustomizeView,
  missingFileView,
  namedWordOf,
  NO_FILE,
  syntaxView,
} from './file-view.ts';
import { kubeconfigView } from './kubeconfig-view.ts';
import { limitView } from './limit-view.ts';
import { localEffectsOf } from './local-effects.ts';
import { type Local, localDrawing } from './local-step.ts';
import { progressView } from './progress-view.ts';
import { proxyAddressOf, proxyDrawing } from './proxy.ts';
import { chartView, repositoryView } from './repository-view.ts';
import { helpView, programView, usageView } from './usage-view.ts';
import { type LocalRun, NO_FACT, type View, type ViewFinder } from './view.ts';

type Name = Named<'what'> & Named<'why'>;

const EVENTS_MAX = 5000;
const COLOUR = 'var(--w-http)';

/** By the error. The first match counts. */
const ERRORS: readonly (readonly [Name, RegExp])[] = [
  ['local.notFound', /command not found/],
  ['local.shellSyntax', /^bash: (?:syntax error|unexpected EOF)/],
  ['local.noFile', NO_FILE],
  ['local.syntax', /error parsing|error converting YAML|error validating|unable to decode/],
];

/** The first view that applies is drawn. */
const VIEWS: readonly ViewFinder[] = [
  repositoryView,
  limitView,
  usageView,
  helpView,
  programView,
  kubeconfigView,
  missingFileView,
  syntaxView,
  kustomizeView,
  generatedView,
  filesView,
  chartView,
  progressView,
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

function nameOf({ command, error, reads, effects, peer, hasWritten }: Local): Name {
  const known = error === '' ? undefined : ERRORS.find(([, pattern]) => pattern.test(error))?.[0];
  if (known) return known;
  if (hasWritten) return 'local.late';
  const [service] = effects.services;
  if (service) return service.value === 'active' ? 'local.started' : 'local.stopped';
  if (effects.machine !== '') return peer === '' ? 'local.machine' : 'local.peer';
  if (error !== '') return reads.length > 0 ? 'local.checked' : 'local.error';
  if (/\s--dry-run\b/.test(command)) return 'local.dryRun';
  return effects.shell.length > 0 ? 'local.setting' : 'local.shell';
}

/** The first word that is neither `sudo`, an assignment, nor the way to a machine. */
const programOf = (line: string): string =>
  wordsOf(line.replace(/^ssh \S+ ["']?/, ''))
    .find((one) => one !== 'sudo' && !one.includes('='))
    ?.slice(0, 20) ?? 'shell';

/** Points out where each object begins, and a kubeconfig's current context. Warnings are no errors. */
const pointedOut = (lines: readonly OutputLine[], isKubeconfig: boolean): readonly OutputLine[] =>
  lines.map(({ text }, i) => ({
    text,
    isWrapped: lines.length < 6,
    ...(isKubeconfig && { rank: 1 }),
    ...(/^\s*#|: (?:\{\}|\[\]|"")$/.test(text) && { rank: NOISE }),
    // A fold is marked at the line before it.
    ...(i === 0 && { rank: -1 }),
    ...(text.startsWith(isKubeconfig ? 'current-context: ' : 'kind: ') && { colour: COLOUR, rank: -1 }),
  }));

/** Warnings that differ only in a quoted name become one line, with their count. */
function withFoldedWarnings(lines: readonly OutputLine[]): readonly OutputLine[] {
  const groups = groupBy(lines, (line) =>
    /^warning/i.test(line.text) ? line.text.replaceAll(/"[^"]*"/g, '"…"') : line,
  );
  return [...groups].flatMap(([text, same]) =>
    same.length > 1
      ? { text: `${text as string} ×${same.length}`, colour: TONES.warning, isWrapped: true }
      : same,
  );
}

function errorOf({ output, allCalls }: Exchange, command: Command): string {
  const errors = linesOf(output)
    .filter(({ isError }) => isError)
    .map(({ text }) => text);
  return hasSucceeded(command) || (command.exit?.text === '0' && allCalls.length === 0)
    ? ''
    : errors.join('\n');
}

function runOf(exchange: Exchange, command: Command, t: Translate): LocalRun {
  const error = errorOf(exchange, command);
  const notices = exchange.output.filter(({ text }) => error === '' && text.startsWith('kube-orrery: '));
  const lines = linesOf(exchange.output.filter((one) => !notices.includes(one)));
  const has = (kind: string) => exchange.allCalls.some((call) => call.kind === kind);
  const fact = command.exit?.local ?? NO_FACT;
  return {
    command,
    fact,
    line: command.prompt.text.trim(),
    lines:
      error === ''
        ? withFoldedWarnings(
            pointedOut(
              lines,
              lines.some(({ text }) => text === 'kind: Config'),
            ),
          )
        : lines.flatMap(({ text, isError }) =>
            isError || text.startsWith('Warning') ? [] : { text, isWrapped: true },
          ),
    error,
    sent: firstOf<LocalRun['sent']>(
      [
        [has('write'), 'writes'],
        [has('read'), 'reads'],
      ],
      'nothing',
    ),
    notice: notices[0]?.text.split('\n')[0] ?? '',
    t,
  };
}

/** A view that points at no word leaves the command out. */
const culpritOf = ({ line, error }: LocalRun, view: View | undefined): string =>
  view ? (view.culprit ?? '') : (/(\S+): command not found/.exec(error)?.[1] ?? namedWordOf(line, error));

function captionOf(local: Local): Pick<View, 'what' | 'why'> {
  const { view, effects, reads, error } = local;
  const name = nameOf(local);
  // Files on a node are not on the user's computer.
  const isOwn = error === '' ? effects.machine === '' : name !== 'local.syntax';
  const { what, why } = view && isOwn ? view : { what: name, why: name };
  return { what, why: why === 'local.dryRun' && reads.length > 0 ? 'local.dryRead' : why };
}

/** The stored field that the client has checked. */
function mismatchOf({ reads: [read], error, cluster, t }: Local): Text['params'] {
  const key = read?.request.subject ?? '';
  const [object, field] = [cluster.get(key), checkedFieldOf(error, key, cluster, t)];
  return (
    object &&
    field && { kind: object.kind, name: object.metadata.name ?? '', field: field.name, value: field.value }
  );
}

const clientNameOf = ({ program }: Exchange, { error, line }: LocalRun): string =>
  program.split(' ')[0] || (error.startsWith('bash: ') ? 'bash' : programOf(line).replace(/^k$/, 'kubectl'));

export const localPicture: Picture = (exchange, command, t) => {
  const { allCalls } = exchange;
  const [atUs, run] = [answeredAtUs(exchange, command), runOf(exchange, command, t)];
  const { line, lines, error, notice } = run;
  const address = proxyAddressOf(line, lines);
  if (address !== undefined) {
    const draw = proxyDrawing(address, line, lines.slice(-1), clusterAt(command.trace, atUs), t);
    return [{ atUs, chapter: 'local', ...caption('local.proxy', 'local.proxy'), draw }];
  }
  const view = VIEWS.reduce<View | undefined>((found, find) => found ?? find(run), undefined);
  const hasWritten = run.sent === 'writes';
  const onward = allCalls.length > 0 ? [] : onwardOf(command);
  const program = clientNameOf(exchange, run);
  const effects = localEffectsOf(command);
  const local: Local = {
    cluster: clusterAt(command.trace, atUs),
    t,
    program,
    command: effects.machine === '' ? line : line.replace(/^ssh \S+ +/, ''),
    lines,
    error,
    notice,
    source: /^cat [\w./~-]+$/.test(line) ? line.slice('cat '.length) : '',
    hasWritten,
    view,
    culprit: culpritOf(run, view),
    reads: hasWritten || (view && !view.showsReads) ? [] : allCalls.filter(({ kind }) => kind === 'read'),
    hasRequests: allCalls.length > 0 || onward.some(isApiRequest),
    peer: onward[0]?.to.split('/')[0] ?? '',
    effects,
    isPiped: exchange.isFollowed,
  };
  const { what, why } = captionOf(local);
  const mismatch = what === 'local.checked' && mismatchOf(local);
  const params = {
    ...mismatch,
    program,
    machine: effects.machine,
    peer: local.peer,
    service: effects.services[0]?.name ?? '',
    ...view?.params,
  };
  return [
    {
      atUs,
      chapter: 'local',
      ...caption(mismatch ? 'local.mismatch' : what, why, params),
      draw: localDrawing(local),
    },
  ];
};
