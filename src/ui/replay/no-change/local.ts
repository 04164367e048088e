/** A command that does its work, or fails, without asking the cluster to change anything. */
import { countOf, fact, type Fact, factsOf, type Variables } from '../../../protocol/cited-text.ts';
import { citeResult } from '../command/call-evidence.ts';
import { type Evidence, observed, observedAll, stateOf } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isApiRequest } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { type ProgramResult, resultOf, resultsOf } from '../../../protocol/program-call.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Command, Exchange } from '../command/command.ts';
import type { Printed } from '../command/printed.ts';
import { firstOf } from '../parts/first-of.ts';
import { linesOf, NOISE, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { isPassedOn } from '../parts/processing.ts';
import { answeredAtUs, citedClientOf, type Picture } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { checkedFieldOf } from './equal-fields.ts';
import { filesView, generatedView, kustomizeView, missingFileView, syntaxView } from './file-view.ts';
import { kubeconfigView } from './kubeconfig-view.ts';
import { limitView } from './limit-view.ts';
import { type LocalEffects, localEffectsOf } from './local-effects.ts';
import { type Local, localDrawing } from './local-step.ts';
import { progressView } from './progress-view.ts';
import { proxyDrawing } from './proxy.ts';
import { chartView, repositoryView } from './repository-view.ts';
import { helpView, programView, usageView } from './usage-view.ts';
import { type LocalRun, NO_FACT, type View, type ViewFinder } from './view.ts';

type Name = Named<'what'> & Named<'why'>;

const EVENTS_MAX = 5000;
const COLOUR = 'var(--w-http)';

/** By the program's result. The first match counts. */
const ERRORS: readonly (readonly [Name, ProgramResult['kind']])[] = [
  ['local.notFound', 'missing-program'],
  ['local.shellSyntax', 'shell-syntax'],
  ['local.noFile', 'missing-file'],
  ['local.syntax', 'bad-manifest'],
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
function onwardOf({ allCalls }: Exchange, { trace, action, exit, exchanges }: Command): readonly HopEvent[] {
  if (allCalls.length > 0 || exchanges.length > 1) return [];
  const own = new Set<EventId>([action.id]);
  return trace
    .eventsBetween(action.atUs - 1, exit?.atUs ?? action.atUs)
    .slice(0, EVENTS_MAX)
    .filter((event) => own.has(event.cause) && own.add(event.id))
    .filter((event): event is HopEvent => event.kind === 'hop' && event.role === 'request');
}

const UNIT_CHANGES = {
  active: 'local.started',
  inactive: 'local.stopped',
  failed: 'local.unitFailed',
  'auto-restart': 'local.unitLoops',
} as const;

function nameOf({ run, error, reads, effects, peer, hasWritten, hasEtcdGap }: Local): Name {
  if (hasEtcdGap) return 'local.etcdData';
  const known = error === '' ? undefined : ERRORS.find(([, kind]) => resultOf(run, kind))?.[0];
  if (known) return known;
  if (hasWritten) return 'local.late';
  if (effects.machines.length > 0) return 'local.machines';
  const [service] = effects.services;
  if (service) return UNIT_CHANGES[service.state];
  if (effects.machine !== '') return peer === '' ? 'local.machine' : 'local.peer';
  if (error !== '') return reads.length > 0 ? 'local.checked' : 'local.error';
  if (run.flags['dry-run'] === 'client') return 'local.dryRun';
  return effects.shell.length > 0 ? 'local.setting' : 'local.shell';
}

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

/** A redirection may have hidden the message. */
function errorOf({ output, run }: Exchange, t: Translate): string {
  if (!run.hasFailed && run.exitCode !== undefined) return '';
  const errors = linesOf(output).flatMap(({ text, isError }) => (isError ? text : []));
  const isHidden =
    errors.length === 0 && run.hasFailed && (run.results.length > 0 || run.command.includes(' '));
  return isHidden ? t('replay.stream.exit', { code: String(run.exitCode ?? 1) }) : errors.join('\n');
}

/** The program that has printed it has reported it as a limit of the model. */
function isGapNotice({ by, stream, text }: Printed, { runs }: Command): boolean {
  const printer = runs.find(({ id }) => id === by);
  if (stream !== 'stderr' || printer === undefined) return false;
  return resultsOf(printer, 'not-simulated').some(({ notice }) => notice && text.startsWith(notice));
}

/** The terminal prints this notice itself, so that no redirection hides it. */
const etcdGapOf = ({ runs }: Command): string | undefined =>
  runs.flatMap((run) => resultsOf(run, 'etcd-data-gap'))[0]?.notice;

function runOf(exchange: Exchange, command: Command, t: Translate): LocalRun {
  const { run } = exchange;
  const gap = etcdGapOf(command);
  const output = exchange.output.filter(({ text }) => gap === undefined || text.trim() !== gap);
  const error = errorOf({ ...exchange, output }, t);
  const notices = error === '' ? output.filter((one) => isGapNotice(one, command)) : [];
  const lines = linesOf(output.filter((one) => !notices.includes(one)));
  const has = (kind: string) => exchange.allCalls.some((call) => call.kind === kind);
  return {
    command,
    fact: command.exit?.local ?? NO_FACT,
    exit: observed(command.exit ?? command.prompt),
    run,
    lines:
      error === ''
        ? withFoldedWarnings(pointedOut(lines, run.command === 'kubectl config view'))
        : lines.flatMap(({ text, stderrOf }) => (stderrOf ? [] : { text, isWrapped: true })),
    error,
    sent: firstOf<LocalRun['sent']>(
      [
        [has('write'), 'writes'],
        [has('read'), 'reads'],
      ],
      'nothing',
    ),
    notice: gap ? t('replay.local.etcdData.notice') : (notices[0]?.text.split('\n')[0] ?? ''),
    t,
  };
}

/** A view that points at no word leaves the command out. */
const culpritOf = ({ run }: LocalRun, view: View | undefined): string =>
  view
    ? (view.culprit ?? '')
    : (resultOf(run, 'missing-program')?.name ?? resultOf(run, 'missing-file')?.path ?? '');

function captionOf(local: Local): Pick<View, 'what' | 'why'> {
  const { view, effects, reads, error } = local;
  const name = nameOf(local);
  // Files on a node are not on the user's computer.
  const isOwn = error === '' ? effects.machine === '' : name !== 'local.syntax';
  const { what, why } = view && isOwn && !local.hasEtcdGap ? view : { what: name, why: name };
  return { what, why: why === 'local.dryRun' && reads.length > 0 ? 'local.dryRead' : why };
}

/** The stored field that the client has checked. */
function mismatchOf({ reads: [read], run, cluster, t }: Local, command: Command): Variables | undefined {
  const key = resultOf(run, 'mismatch')?.key ?? read?.request.subject ?? '';
  const [object, field] = [cluster.get(key), checkedFieldOf(run, key, cluster, t)];
  if (!object || !field) return undefined;
  return {
    ...factsOf({ kind: object.kind, name: object.metadata.name ?? '' }, cluster.evidenceOf(key)),
    field: fact(field.name, citeResult(command, field.result)),
    value: fact(field.value, field.evidence),
  };
}

function programOf(exchange: Exchange, command: Command, t: Translate): Fact<string> {
  const error = resultOf(exchange.run, 'shell-error');
  if (error) return fact('bash', citeResult(command, error));
  const { value, evidence } = citedClientOf(exchange, command);
  return fact(value.slice(0, 20) || t('replay.local.shellName'), evidence);
}

function machineVariablesOf({ effects, peer, peerCall, cluster }: Local): Variables {
  const { machine, evidence, machines, services } = effects;
  if (machines.length > 0) return { n: countOf(machines.map((one) => one.evidence)) };
  const service = services[0]?.name;
  return {
    machine: fact(machine, evidence),
    ...(peerCall && { peer: fact(peer, peerCall) }),
    ...(service && { service: fact(service, stateOf(`${service}/${machine}`, cluster.us)) }),
  };
}

/** The file that a lone `cat` prints, or empty. */
const sourceOf = ({ runs: [only, other] }: Command): string =>
  only?.command === 'cat' && other === undefined && only.args.length === 1 ? only.args.join() : '';

/** The exit carries the line's files, kubeconfig entries and repositories, and confirms its effects. */
function reportOf(
  exchange: Exchange,
  { prompt, exit, exchanges }: Command,
  { shell, services }: LocalEffects,
): Evidence {
  const isInExit = exit?.local !== undefined || shell.length + services.length > 0;
  const isLast = exchange === exchanges.at(-1);
  return observed(prompt, ...exchange.output, exit && isInExit && isLast ? exit : undefined);
}

export const localPicture: Picture = (exchange, command, t) => {
  const { allCalls, run } = exchange;
  const atUs = answeredAtUs(exchange, command);
  const work = runOf(exchange, command, t);
  const { lines, error, notice } = work;
  const effects = localEffectsOf(command, run);
  const report = reportOf(exchange, command, effects);
  const listening = resultOf(run, 'listening');
  if (listening !== undefined) {
    const address = `${listening.host}:${listening.port}`;
    const draw = proxyDrawing(address, run, lines.slice(-1), report, clusterAt(command.trace, atUs), t);
    return [{ atUs, chapter: 'local', ...caption('local.proxy', 'local.proxy'), draw }];
  }
  const view = VIEWS.reduce<View | undefined>((found, find) => found ?? find(work), undefined);
  const hasWritten = work.sent === 'writes';
  const onward = onwardOf(exchange, command);
  const program = programOf(exchange, command, t);
  const line = command.prompt.text.trim();
  const local: Local = {
    cluster: clusterAt(command.trace, atUs),
    t,
    run,
    report,
    program: program.value,
    command: effects.machine === '' || effects.machines.length > 0 ? line : line.replace(/^ssh \S+ +/, ''),
    lines,
    error,
    notice,
    source: sourceOf(command),
    hasWritten,
    hasEtcdGap: etcdGapOf(command) !== undefined,
    view,
    culprit: culpritOf(work, view),
    reads: hasWritten || (view && !view.showsReads) ? [] : allCalls.filter(({ kind }) => kind === 'read'),
    hasRequests: allCalls.length > 0 || onward.some(isApiRequest),
    peer: onward[0]?.to.split('/')[0] ?? '',
    peerCall: observedAll([onward[0]]),
    effects,
    isPiped: isPassedOn(exchange),
  };
  const { what, why } = captionOf(local);
  const mismatch = what === 'local.checked' && mismatchOf(local, command);
  const variables = { ...mismatch, ...machineVariablesOf(local), program, ...view?.variables };
  return [
    {
      atUs,
      chapter: 'local',
      ...caption(mismatch ? 'local.mismatch' : what, why, variables),
      draw: localDrawing(local),
    },
  ];
};
