/** Each name and number in a caption occurs in what its variable cites, or is a count or a duration of that. */
import type { Evidence } from '../../../src/protocol/evidence.ts';
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import type { EtcdDetail } from '../../../src/protocol/view-state.ts';
import { objectsIn, sourcesOf } from './history.ts';
import type { Problem } from './input.ts';
import { type Check, occursIn, type Picture } from './picture.ts';

/** A duration may be given in minutes, seconds or milliseconds. */
const UNITS_IN_US = [60_000_000, 1_000_000, 1000];
/** Bounds the pairs of instants. */
const INSTANTS_MAX = 20;
const NOISE =
  /^(?:id|cause|exchange|of|atUs|dueAtUs|sizeInBytes|uid|resourceVersion|generation|observedGeneration)$|Time(?:stamp)?$/;

/** A request comes with its response, and with what kube-apiserver recorded while it handled it. */
function contextOf(event: TraceEvent, { history }: Picture): readonly TraceEvent[] {
  if (event.kind !== 'hop') return [event];
  const request = history.requestOf(event);
  const answer = history.answerOf(event);
  return [
    event,
    request,
    ...(answer ? [answer] : []),
    ...history.effectsOf(request).filter(({ kind }) => kind !== 'hop'),
  ];
}

/** A fault's note names the fault, whose settings the run keeps beside it. A caption puts an offset's sign in words. */
const faultsOf = (event: TraceEvent, { history: { record } }: Picture): readonly unknown[] =>
  event.kind === 'note' && event.code === 'root.fault'
    ? [record.faultsAt(event.atUs - 1), record.faultsAt(event.atUs), Math.abs(Number(event.params['offset']))]
    : [];

function contentsOf(source: Evidence, picture: Picture): readonly unknown[] {
  const { history, frame } = picture;
  if (source.kind === 'observed')
    return history.eventsIn(source).map((event) => [contextOf(event, picture), faultsOf(event, picture)]);
  if (source.kind === 'state')
    return [source.part, history.record.viewStateAt(source.part, source.atUs ?? frame.atUs)];
  return source.kind === 'object' ? [source.key, history.version(source)?.object] : [source];
}

/** The load balancer lists its servers by their IDs. */
const isPartId = (value: unknown): boolean => typeof value === 'string' && /^[\w-]+\/[\w.-]+$/.test(value);

const textOf = (evidence: Evidence, picture: Picture): string =>
  JSON.stringify(
    sourcesOf(evidence).map((source) => contentsOf(source, picture)),
    (key, value: unknown) => (NOISE.test(key) && !isPartId(value) ? undefined : value),
  );

/** A sentence that is built from several facts may have several counts. */
function countsIn(evidence: Evidence): readonly number[] {
  if (evidence.kind === 'inferred') return evidence.from.flatMap(countsIn);
  if (!('of' in evidence)) return [];
  return evidence.kind === 'count' ? [evidence.of.length] : evidence.of.flatMap(countsIn);
}

function instantsOf(source: Evidence, picture: Picture): readonly number[] {
  const { history, frame } = picture;
  if (source.kind === 'object') return [history.version(source)?.fromUs ?? frame.atUs];
  if (source.kind === 'state' || source.kind === 'absent') return [source.atUs ?? frame.atUs];
  return history.eventsIn(source).flatMap((event) => {
    const answer = event.kind === 'hop' ? history.answerOf(event) : undefined;
    return event.kind === 'hop'
      ? [event.atUs, event.dueAtUs, ...(answer ? [answer.dueAtUs] : [])]
      : event.atUs;
  });
}

function meanLatencyInUsOf(evidence: Evidence, { history }: Picture): number {
  const latenciesInUs = history.eventsIn(evidence).flatMap((event) => {
    const answer = event.kind === 'hop' ? history.answerOf(event) : undefined;
    return answer ? answer.dueAtUs - event.atUs : [];
  });
  return latenciesInUs.reduce((sum, one) => sum + one, 0) / latenciesInUs.length;
}

/** Between two of the cited instants, from one of them until now, or the mean latency of the cited requests. */
function isDuration(text: string, evidence: Evidence, picture: Picture): boolean {
  const value = Number(text);
  const precision = 10 ** -(text.split('.')[1]?.length ?? 0);
  // A number of microseconds is rounded to seconds, tenths of a second or milliseconds.
  const stepInUs = [1_000_000, 100_000, 1000].find((step) => value % step === 0) ?? 1;
  const isClose = (us: number) =>
    UNITS_IN_US.some((unit) => Math.abs(us / unit - value) <= precision / 2) ||
    (value >= 1000 && Math.abs(us - value) <= stepInUs * 0.6);
  const cited = sourcesOf(evidence).flatMap((source) => instantsOf(source, picture));
  const instantsUs = [picture.frame.atUs, ...cited.slice(0, INSTANTS_MAX)];
  const meanInUs = meanLatencyInUsOf(evidence, picture);
  return (
    isClose(meanInUs) ||
    Math.abs(meanInUs - value) <= meanInUs / 50 ||
    instantsUs.some((a) => instantsUs.some((b) => a > b && isClose(a - b)))
  );
}

/** The ready or succeeded Pods that the cited workloads report together, and the cited Pods. */
function podTallyOf(evidence: Evidence, { history }: Picture): number {
  return objectsIn(evidence).reduce((sum, source) => {
    const { kind, status } = history.version(source)?.object ?? {};
    const { readyReplicas, numberReady, succeeded = 0 } = status ?? {};
    return sum + (kind === 'Pod' ? 1 : (readyReplicas ?? numberReady ?? succeeded));
  }, 0);
}

/** If it cites only members of etcd: their majority, and how far the last one's log is behind the first one's. */
function raftNumbersIn(evidence: Evidence, { history: { record }, frame }: Picture): readonly number[] {
  const sources = sourcesOf(evidence);
  const members = sources.filter((one) => one.kind === 'state').filter(({ part }) => /etcd-\d+$/.test(part));
  if (members.length < 2 || members.length < sources.length) return [];
  const logs = members.map(({ part, atUs = frame.atUs }) => {
    const state = record.viewStateAt(part, atUs) as { readonly detail?: EtcdDetail } | undefined;
    return state?.detail;
  });
  // A member that has stopped keeps only what was on its disk.
  const ends = [logs.at(-1)?.lastIndex, logs.at(-1)?.onDiskIndex];
  return [Math.floor(members.length / 2) + 1, ...ends.map((end = 0) => (logs[0]?.lastIndex ?? 0) - end)];
}

function hasNumber(text: string, evidence: Evidence, picture: Picture): boolean {
  const value = Number(text);
  if (evidence.kind === 'count') return evidence.of.length === value;
  if (evidence.kind === 'object' && evidence.resourceVersion === text) return true;
  // The end of a generated name may have only digits.
  if (text.length === 5 && hasName(`-${text}`, evidence, picture)) return true;
  if (countsIn(evidence).includes(value)) return true;
  if (evidence.kind === 'all' && value > 0 && podTallyOf(evidence, picture) === value) return true;
  if (raftNumbersIn(evidence, picture).includes(value)) return true;
  // CPUs are stored in thousandths, durations in microseconds, and percentages as shares.
  const stored = [value, value / 100, value * 1000, value * 1_000_000].map((one) =>
    String(Math.round(one * 1000) / 1000),
  );
  const contents = textOf(evidence, picture);
  return (
    stored.some((one) => new RegExp(`(?<![\\w.-])${one.replace('.', '\\.')}(?![\\d.])`).test(contents)) ||
    isDuration(text, evidence, picture)
  );
}

function hasName(word: string, evidence: Evidence, picture: Picture): boolean {
  const contents = textOf(evidence, picture);
  return word.split(/[=/:]|\.(?!\d)/).every((piece) => occursIn(piece, contents));
}

/** A sentence is translated prose, of which only the words with digits are data. */
const dataIn = (value: string): readonly string[] =>
  value
    .split(/[\s,;()`"']+/)
    .map((word) => word.replace(/[.:]$/, ''))
    .filter((word, _, words) => /\d/.test(word) || (words.length === 1 && /^[a-z…]/.test(word)));

function problemOf(word: string, evidence: Evidence | undefined, picture: Picture): string | undefined {
  if (evidence === undefined) return `"${word}" has no evidence`;
  const has = /^\+?\d+(?:\.\d+)?$/.test(word) ? hasNumber : hasName;
  return has(word, evidence, picture) ? undefined : `what it cites does not have "${word}"`;
}

export const checkCaptions: Check = (picture) =>
  picture.frame.captions.flatMap(({ code, params = {}, sources }) =>
    Object.entries(params).flatMap(([name, value]) =>
      dataIn(String(value)).flatMap((word): readonly Problem[] => {
        const problem = problemOf(word, sources[name], picture);
        return problem === undefined ? [] : [[`${code} {${name}}`, problem]];
      }),
    ),
  );
