/** A watch, in two clicks: the request, and the changes that arrive while the connection is open. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citeRequests } from '../command/call-evidence.ts';
import type { Cited } from '../../../protocol/evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Tone } from '../../shapes/poses/pose.ts';
import { resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import type { Command, Exchange } from '../command/command.ts';
import { firstOf } from '../parts/first-of.ts';
import { isHeader, linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { terminalOf } from '../parts/processing.ts';
import { answeredAtUs, citedClientOf, type Picture, type Shot } from '../parts/shot.ts';
import { caption } from '../parts/texts.ts';
import { withoutSecrets, wordsOf } from '../read/lines.ts';
import { summaryOf } from '../read/records.ts';
import { requestShot } from '../read/request-step.ts';
import { callsOf, nameIn, type Source, sourcesOf } from '../read/sources.ts';
import {
  type Change,
  changeEventsOf,
  changesOf,
  closingOf,
  type Comparison,
  comparisonsOf,
  goalOf,
  initialEventsOf,
  isMet,
  partitionOf,
  writerOf,
} from './changes.ts';
import { streamDrawing } from './stream-step.ts';

const NEW_LINES_MAX = 4;
const DEFAULT_TIMEOUT = '30s';

/** `open` and `closed` are watches that print. The others wait for a condition. */
type State = 'open' | 'closed' | 'waiting' | 'met' | 'unmet' | 'timedOut' | 'failed';

const TONE_OF: Readonly<Record<State, Tone>> = {
  open: 'plain',
  closed: 'plain',
  waiting: 'warning',
  met: 'good',
  unmet: 'warning',
  timedOut: 'bad',
  failed: 'bad',
};

function stateOf({ program, run }: Exchange, lines: readonly OutputLine[]): State {
  if (run.hasFailed || lines.some(({ isError }) => isError))
    return resultOf(run, 'timeout') ? 'timedOut' : 'failed';
  const isRunning = run.exitCode === undefined;
  if (/^kubectl (?:get|events)$/.test(program)) return isRunning ? 'open' : 'closed';
  if (isRunning) return 'waiting';
  return run.exitCode !== 0 || resultOf(run, 'unfinished') ? 'unmet' : 'met';
}

/** Of the older lines, those at the start show what has changed since. */
const earlierLine = (line: OutputLine, isRow: boolean, colour: string | undefined): OutputLine =>
  isRow && colour ? { ...line, isRow, isFaint: true, colour } : { ...line, isWrapped: !isRow };

const isWarning = ({ stderrOf, isError }: OutputLine): boolean => stderrOf !== undefined && !isError;

/** The latest lines that arrived over the watch are highlighted, and stay when older ones are left out. */
function streamedLines(
  lines: readonly OutputLine[],
  start: number,
  changes: readonly Change[],
  cluster: Snapshot,
  t: Translate,
): readonly OutputLine[] {
  const from = Math.max(start, lines.length - NEW_LINES_MAX);
  const last = lines.findLastIndex((line) => !isWarning(line));
  const streamed = (line: OutputLine, i: number): OutputLine => {
    const isRow = / {2}/.test(line.text);
    if (isHeader(line) || line.isError) return line;
    const words = wordsOf(line);
    const own = changes.find((one) => words.includes(nameIn(one)));
    if (i < from) return earlierLine(line, isRow, own && cluster.colourOf(own.object));
    const { object } = own ?? changes.at(-1) ?? {};
    const isLatest = i === last || line.text.endsWith('condition met');
    const text = object && i === last && summaryOf(object, cluster, t)?.value;
    return {
      ...line,
      isRow,
      isWrapped: !isRow,
      rank: -1 - (i - from) / 10,
      ...(object && (isRow || isLatest) && { colour: cluster.colourOf(object) }),
      ...(isRow && text && { stamp: { text, tone: 'plain' } }),
    };
  };
  return lines.map((line, i) => (isWarning(line) ? { ...line, isWrapped: true } : streamed(line, i)));
}

/** kubectl judges each kind's rollout by different fields. */
function rolloutConditionOf(workload: KubeObject | undefined, t: Translate): string {
  if (workload?.kind === 'DaemonSet') return t('replay.watch.rolledOutDaemonSet');
  if (workload?.kind !== 'StatefulSet') return t('replay.watch.rolledOut');
  const n = partitionOf(workload);
  return n > 0 ? t('replay.watch.rolledOutPartition', { n }) : t('replay.watch.rolledOutStatefulSet');
}

/** The client checks its condition itself, so only the command line has it. */
function conditionOf({ program }: Exchange, goal: string, changes: readonly Change[], t: Translate): string {
  if (program === 'kubectl rollout status') return rolloutConditionOf(changes.at(-1)?.object, t);
  const { form, name, value = t('replay.watch.set') } = goalOf(goal);
  if (form === 'delete' || form === 'create') return t(`replay.watch.${form}d`);
  const subject = form === 'condition' ? t('replay.watch.condition', { type: name }) : name;
  return form && t('replay.watch.is', { name: subject, value });
}

/** Those of the record that decides: one that fails the condition, if there is any. None if they contradict the result. */
function decisiveOf(
  changes: readonly Change[],
  state: State,
  goal: string,
  t: Translate,
): readonly (Comparison & Cited)[] {
  const all = changes.map((change) =>
    comparisonsOf(change, goal, t).map((one) => ({ ...one, evidence: change.evidence })),
  );
  return all.findLast((own) => own.every(isMet) === (state === 'met')) ?? [];
}

const timeoutOf = (state: State, { run }: Exchange): string =>
  state === 'timedOut' ? (run.flags['timeout']?.slice(0, 8) ?? DEFAULT_TIMEOUT) : '';

/** The records that the watch covers: those that it names, or that the list before it returned. */
function watchedOf({ calls, allCalls }: Exchange, cluster: Snapshot): readonly KeyedObject[] {
  const resources = new Set(calls.map(resourceKeyOf));
  const reads = allCalls.filter((call) => call.kind === 'read' && resources.has(resourceKeyOf(call)));
  const listed = reads.length > 0 ? sourcesOf(reads, cluster).flatMap(({ returned }) => returned) : [];
  const named = calls.flatMap(({ request: { subject: key } }) => {
    const object = cluster.get(key);
    return object ? { key, object } : [];
  });
  return [...new Map([...listed, ...named].map((one) => [one.key, one])).values()];
}

/** A watch returns no list, so its records are those that it covers. */
function covering(source: Source, watched: readonly KeyedObject[]): Source {
  const returned = watched.filter(({ key }) => key.startsWith(`${source.resource}/`));
  const keys = new Set(returned.map(({ key }) => key));
  return { ...source, returned, others: source.others.filter(({ key }) => !keys.has(key)) };
}

/** The changes that have arrived, the client's closing message, and the instant at which all of it has happened. */
function trafficOf(exchange: Exchange, command: Command, isOpen: boolean) {
  const { trace, exit } = command;
  const untilUs = (isOpen ? undefined : exit?.atUs) ?? trace.frontierUs;
  const events = changeEventsOf(trace, exchange.calls, untilUs);
  const latest = exchange.calls.at(-1);
  const closing = latest && !isOpen ? closingOf(trace, latest, untilUs) : undefined;
  const instants = [latest?.request.dueAtUs, events.at(-1)?.dueAtUs, closing?.atUs];
  return {
    events,
    closing,
    atUs: Math.max(answeredAtUs(exchange, command), ...instants.map((us) => us ?? 0)),
  };
}

export const watchPicture: Picture = (exchange, command, t) => {
  const { calls, output } = exchange;
  const { trace } = command;
  const openedUs = calls[0]?.request.dueAtUs ?? command.prompt.atUs;
  const printed = linesOf(output);
  const state = stateOf(exchange, printed);
  const isOpen = state === 'open' || state === 'waiting';
  const isWaiting = state !== 'open' && state !== 'closed';
  const { events, closing, atUs } = trafficOf(exchange, command, isOpen);
  const [before, cluster] = [clusterAt(trace, openedUs), clusterAt(trace, atUs)];
  const watched = watchedOf(exchange, before);
  const changes = changesOf(watched, events, cluster);
  const sources = sourcesOf(calls, before).map((one) => covering(one, watched)) as [Source];
  const shown = printed.some(isHeader)
    ? printed
    : withoutSecrets(printed, [{ ...sources[0], returned: changes }]);
  const start = linesOf(output.filter((log) => log.atUs <= openedUs)).length;
  const terminal = terminalOf(exchange, command, streamedLines(shown, start, changes, cluster, t), t);
  const client = citedClientOf(exchange, command);
  const last = events.at(-1);
  const goal = exchange.run.flags['for'] ?? '';
  const name = firstOf<State | 'streamed' | 'metAtOnce'>(
    [
      [!isWaiting && last !== undefined, 'streamed'],
      [state === 'met' && last === undefined, 'metAtOnce'],
    ],
    state,
  );
  const answer: Shot = {
    atUs,
    chapter: 'stream',
    ...caption(`watch.${name}`, `watch.${name}`, { client }),
    subjects: changes.slice(-1).map(({ key }) => key),
    draw: streamDrawing({
      cluster,
      terminal,
      goal,
      condition: conditionOf(exchange, goal, changes, t),
      comparisons: decisiveOf(changes, state, goal, t),
      timeout: timeoutOf(state, exchange),
      source: sources[0],
      changes,
      count: events.length,
      request: citeRequests(callsOf(sources)),
      received: events.length > 0 ? events : initialEventsOf(trace, calls),
      closing,
      writer: last && writerOf(trace, last),
      isWaiting,
      isOpen,
      verdict: { text: t(`replay.watch.verdict.${state}`), tone: TONE_OF[state] },
    }),
  };
  const request = {
    client,
    command: terminal.command,
    calls: callsOf(sources),
    sources,
    origin: 'watched',
    cluster: before,
    t,
  } as const;
  return command.exchanges.length > 1 ? [answer] : [requestShot(request), answer];
};
