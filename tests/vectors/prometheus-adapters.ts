/** Plays recorded cases of the real Prometheus against the part's own functions. */
import { STATUS_CODES } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import { readScrapeConfig } from '../../src/engine/addons/monitoring/prometheus/config/scrape-config.ts';
import { apiFloat, apiTime } from '../../src/base/go/float.ts';
import {
  type Labels,
  labelsOf,
  labelsText,
  recordOf,
} from '../../src/engine/addons/monitoring/prometheus/labels.ts';
import {
  instantQuery,
  type QueryResult,
  type SeriesResult,
  rangeQuery,
} from '../../src/engine/addons/monitoring/prometheus/promql/evaluate.ts';
import { parseExpression } from '../../src/engine/addons/monitoring/prometheus/promql/parser.ts';
import {
  prettyExpression,
  printExpression,
} from '../../src/engine/addons/monitoring/prometheus/promql/print.ts';
import type { SeriesSource } from '../../src/engine/addons/monitoring/prometheus/promql/selection.ts';
import { typeOf } from '../../src/engine/addons/monitoring/prometheus/promql/syntax.ts';
import { relabel } from '../../src/engine/addons/monitoring/prometheus/relabel/relabel.ts';
import { readRelabelRules } from '../../src/engine/addons/monitoring/prometheus/relabel/rule.ts';
import { readTarget } from '../../src/engine/addons/monitoring/prometheus/relabel/target.ts';
import type { Alert } from '../../src/engine/addons/monitoring/prometheus/rules/alerting.ts';
import {
  evaluateGroup,
  type RuleStatus,
  startGroup,
  stateOfRule,
} from '../../src/engine/addons/monitoring/prometheus/rules/group.ts';
import {
  readRuleGroups,
  type Rule,
  type RuleGroup,
} from '../../src/engine/addons/monitoring/prometheus/rules/rule-file.ts';
import {
  endTarget,
  NO_MEMORY,
  type ScrapeReply,
  takeScrape,
  targetLimitProblem,
} from '../../src/engine/addons/monitoring/prometheus/scrape/scrape.ts';
import {
  publicLabels,
  requestOf,
  type Target,
} from '../../src/engine/addons/monitoring/prometheus/scrape/target.ts';
import {
  Appender,
  EMPTY_STORE,
  select,
  type Store,
} from '../../src/engine/addons/monitoring/prometheus/store/store.ts';
import { expand } from '../../src/engine/addons/monitoring/prometheus/template/expand.ts';
import { mediaTypeFor } from '../../src/engine/addons/monitoring/prometheus/text/content-type.ts';
import { parseText, type TextEntry } from '../../src/engine/addons/monitoring/prometheus/text/parse.ts';
import { parseDuration, printDuration } from '../../src/protocol/addons/prometheus-operator/duration.ts';
import type { Adapter } from '../../src/kube/testing/vectors.ts';

type Recorded = Readonly<Record<string, unknown>>;

const SPECIAL = new Map([
  ['NaN', Number.NaN],
  ['+Inf', Number.POSITIVE_INFINITY],
  ['-Inf', Number.NEGATIVE_INFINITY],
]);

/** Whether two recorded values say the same: floats may differ in their last digits, lists must not differ in their order. */
function agree(mine: unknown, wanted: unknown, tolerance = 1e-12): boolean {
  if (typeof mine === 'number') {
    const other = typeof wanted === 'string' ? SPECIAL.get(wanted) : wanted;
    if (typeof other !== 'number') return false;
    return (
      Object.is(mine, other) ||
      mine === other ||
      Math.abs(mine - other) <= tolerance * Math.max(Math.abs(mine), Math.abs(other))
    );
  }
  if (Array.isArray(mine))
    return (
      Array.isArray(wanted) &&
      mine.length === wanted.length &&
      mine.every((item, i) => agree(item, wanted[i], tolerance))
    );
  if (typeof mine === 'object' && mine !== null) {
    if (typeof wanted !== 'object' || wanted === null) return false;
    const keys = (value: object) =>
      Object.entries(value)
        .filter(([, inner]) => inner !== undefined)
        .map(([key]) => key)
        .sort();
    const names = keys(mine);
    return (
      isDeepStrictEqual(names, keys(wanted)) &&
      names.every((key) => agree((mine as Recorded)[key], (wanted as Recorded)[key], tolerance))
    );
  }
  return mine === wanted;
}

/** Nothing when the answer is right, else the answer. */
function judged(mine: unknown, wanted: unknown, tolerance?: number): unknown {
  return agree(mine, wanted, tolerance) ? undefined : mine;
}

function shownEntry(entry: TextEntry): unknown {
  if (entry.entry !== 'sample') return entry;
  const { exemplar: _, labels, ...rest } = entry;
  const names = labels.map(([name]) => name);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  return {
    ...rest,
    labels: Object.fromEntries(labels),
    ...(twice === undefined ? {} : { duplicateLabel: twice }),
  };
}

const exposition: Adapter = (
  input: { readonly text: string; readonly contentType: string },
  output: never,
) => {
  const media = mediaTypeFor(input.contentType);
  if ('error' in media) return judged({ error: media.error }, output);
  if (media.type === 'application/vnd.google.protobuf') return judged({ format: 'protobuf' }, output);
  const { entries, error } = parseText(input.text, media.type);
  return judged(
    error === undefined ? { entries: entries.map(shownEntry) } : { error, entriesBefore: entries.length },
    output,
  );
};

interface RecordedSeries {
  readonly labels: Readonly<Record<string, string>>;
  readonly samples: readonly (readonly [seconds: number, value: number | string])[];
}

function numberFrom(value: number | string): number {
  return typeof value === 'number' ? value : (SPECIAL.get(value) ?? Number.NaN);
}

function storeOf(
  series: readonly RecordedSeries[],
  untilMs = Number.POSITIVE_INFINITY,
  before: Store = EMPTY_STORE,
): Store {
  const appender = new Appender(before);
  for (const { labels, samples } of series) {
    const number = appender.numberOf(labelsOf(labels));
    for (const [seconds, value] of samples) {
      const ms = Math.round(seconds * 1000);
      if (ms <= untilMs) appender.append(number, ms, value === 'stale' ? 'stale' : numberFrom(value));
    }
  }
  return appender.store();
}

function sourceOf(store: Store): SeriesSource {
  return (matchers, fromMs, toMs) => select(store, matchers, fromMs, toMs);
}

interface QueryCase {
  readonly expr: string;
  readonly time?: number;
  readonly start: number;
  readonly end: number;
  readonly step: number;
  readonly series: readonly RecordedSeries[];
  readonly experimental?: boolean;
  readonly lookback?: number;
}

/** Positions as the recordings have them: in bytes. */
function inBytes(text: string, at: number): number {
  return Buffer.byteLength(text.slice(0, at));
}

/** The recordings list what has no order of its own by its printed labels. */
function byText(a: Labels, b: Labels): number {
  const [left, right] = [labelsText(a), labelsText(b)];
  return left < right ? -1 : left > right ? 1 : 0;
}

function shownEntryOf(entry: SeriesResult | { readonly metric: Labels; readonly value: number }): unknown {
  const metric = recordOf(entry.metric);
  if (!('times' in entry)) return { metric, value: entry.value };
  return { metric, values: Array.from(entry.times, (ms, i) => [ms / 1000, entry.values[i]]) };
}

function shownResult(result: QueryResult, expr: string, isOrdered: boolean): unknown {
  if ('error' in result) {
    const errors = result.problems?.map(({ start, end, message }) => ({
      start: inBytes(expr, start),
      end: inBytes(expr, end),
      message,
    }));
    return { error: result.error, when: result.when, errors };
  }
  const { warnings, infos, ...data } = result;
  const notes = {
    warnings: warnings.length > 0 ? warnings : undefined,
    infos: infos.length > 0 ? infos : undefined,
    ordered: isOrdered ? true : undefined,
  };
  if (data.type === 'scalar' || data.type === 'string') return { ...data, ...notes };
  const entries = isOrdered ? data.result : [...data.result].sort((a, b) => byText(a.metric, b.metric));
  return { type: data.type, result: entries.map(shownEntryOf), ...notes };
}

const promql: Adapter = (input: QueryCase, output: { readonly ordered?: boolean }) => {
  const source = sourceOf(storeOf(input.series));
  const options = {
    hasExperimentalFunctions: input.experimental === true,
    ...(input.lookback === undefined ? {} : { lookbackInMs: input.lookback * 1000 }),
  };
  const toMs = (seconds: number) => Math.round(seconds * 1000);
  const result =
    input.time === undefined
      ? rangeQuery(
          source,
          input.expr,
          { startMs: toMs(input.start), endMs: toMs(input.end), stepInMs: toMs(input.step) },
          options,
        )
      : instantQuery(source, input.expr, toMs(input.time), options);
  const isLoose = /deriv|predict_linear|stddev/.test(input.expr);
  return judged(shownResult(result, input.expr, output.ordered === true), output, isLoose ? 1e-9 : undefined);
};

interface TextCase {
  readonly function: string;
  readonly value?: number | string;
  readonly string?: string;
  readonly text?: string;
  readonly milliseconds?: number;
}

const NO_CONTEXT = { atMs: 0, externalUrl: '', query: () => [] };

function durationAnswer(text: string): unknown {
  const read = parseDuration(text);
  return 'error' in read
    ? read
    : { milliseconds: read.milliseconds, printed: printDuration(read.milliseconds) };
}

function expressionAnswer(text: string): unknown {
  const read = parseExpression(text);
  if (!('expr' in read)) return { error: read.problems[0].message };
  return {
    printed: printExpression(read.expr),
    pretty: prettyExpression(read.expr),
    type: typeOf(read.expr),
  };
}

function textAnswer(input: TextCase): unknown {
  const data = input.string ?? numberFrom(input.value ?? 0);
  switch (input.function) {
    case '{{ . }} as in $value':
      return expand('t', '{{ . }}', data, NO_CONTEXT);
    case 'the string of a value in the HTTP API':
      return { text: apiFloat(numberFrom(input.value ?? 0)) };
    case 'a timestamp in the HTTP API':
      return { text: apiTime(input.milliseconds ?? 0) };
    case 'parse and print a duration of a configuration file':
      return durationAnswer(input.text ?? '');
    case 'print a duration':
      return { printed: printDuration(input.milliseconds ?? 0) };
    case 'print an expression as parsed':
      return expressionAnswer(input.text ?? '');
    default:
      return expand('t', `{{ ${input.function} . }}`, data, NO_CONTEXT);
  }
}

const promtext: Adapter = (input: TextCase, output: never) => judged(textAnswer(input), output);

interface RelabelCase {
  readonly op: 'relabel' | 'target';
  readonly labels: Readonly<Record<string, string>>;
  readonly configs: readonly unknown[];
  readonly scrapeConfig: unknown;
  readonly target: Readonly<Record<string, string>>;
  readonly group: Readonly<Record<string, string>>;
}

function relabelAnswer(input: RelabelCase): unknown {
  if (input.op === 'target') {
    const read = readScrapeConfig(input.scrapeConfig);
    if ('error' in read) return read;
    const target = readTarget(read.config, input.target, input.group);
    return 'labels' in target ? { labels: recordOf(target.labels), url: target.url } : target;
  }
  const read = readRelabelRules(input.configs);
  if ('error' in read) return read;
  const labels = new Map(Object.entries(input.labels).filter(([, value]) => value !== ''));
  return relabel(read.rules, labels) ? { labels: Object.fromEntries(labels) } : { dropped: true };
}

const relabelling: Adapter = (input: RelabelCase, output: never) => judged(relabelAnswer(input), output);

interface AlertCase {
  readonly group: unknown;
  readonly externalLabels?: Readonly<Record<string, string>>;
  readonly externalURL?: string;
  readonly start: number;
  readonly every: number;
  readonly rounds: number;
  readonly restartBefore?: number;
  readonly series: readonly RecordedSeries[];
}

const inSeconds = (ms: number | undefined) => (ms === undefined ? undefined : ms / 1000);

function byLabels<T extends { readonly labels: Labels }>(items: readonly T[]): readonly T[] {
  return [...items].sort((a, b) => byText(a.labels, b.labels));
}

function shownRule(rule: Rule, status: RuleStatus): unknown {
  const common = { name: rule.name, health: status.error === undefined ? 'ok' : 'err', error: status.error };
  if (rule.kind === 'recording') return common;
  const alerts = byLabels([...status.alerts.values()].filter((alert) => alert.state !== 'inactive'));
  return {
    ...common,
    state: stateOfRule(status),
    alerts: alerts.map((alert) => ({
      activeAt: inSeconds(alert.activeAtMs),
      annotations: alert.annotations,
      keepFiringSince: inSeconds(alert.keepFiringSinceMs),
      labels: recordOf(alert.labels),
      state: alert.state,
      value: alert.value,
    })),
  };
}

function shownMessage(alert: Alert): unknown {
  const isResolved = alert.resolvedAtMs !== undefined;
  return {
    startsAt: inSeconds(alert.firedAtMs),
    endsAt: inSeconds(isResolved ? alert.resolvedAtMs : alert.validUntilMs),
    labels: recordOf(alert.labels),
    resolved: isResolved ? true : undefined,
  };
}

/** All series that only rules have written. */
function writtenBy(store: Store, given: readonly RecordedSeries[]): unknown {
  const known = new Set(given.map(({ labels }) => labelsText(labelsOf(labels))));
  const all = select(store, [], Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
  return byLabels(all.filter(({ labels }) => !known.has(labelsText(labels)))).map(
    ({ labels, times, values, stale }) => ({
      labels: recordOf(labels),
      samples: Array.from(times, (ms, i) => [ms / 1000, stale?.[i] === 1 ? 'stale' : values[i]]),
    }),
  );
}

const alerts: Adapter = (input: AlertCase, output: never) => {
  const file = readRuleGroups([input.group]);
  if ('errors' in file) return judged({ errors: file.errors }, output);
  const group = file.groups[0] as RuleGroup;
  const context = {
    externalLabels: labelsOf(input.externalLabels ?? {}),
    externalUrl: input.externalURL ?? '',
    intervalInMs: 60_000,
  };
  let state = startGroup(group, false);
  let store = EMPTY_STORE;
  const rounds: unknown[] = [];
  for (let round = 0; round < input.rounds; round += 1) {
    const seconds = input.start + round * input.every;
    if (round === input.restartBefore) state = startGroup(group, true);
    store = storeOf(input.series, seconds * 1000, store);
    const evaluated = evaluateGroup(store, state, context, seconds * 1000);
    ({ store, state } = evaluated);
    rounds.push({
      t: seconds,
      rules: group.rules.map((rule, i) => shownRule(rule, state.rules[i] as RuleStatus)),
      sent: evaluated.sent.length > 0 ? byLabels(evaluated.sent).map(shownMessage) : undefined,
    });
  }
  return judged({ rounds, written: writtenBy(store, input.series) }, output);
};

interface RecordedReply {
  readonly status?: number;
  readonly contentType: string;
  readonly body: string;
  readonly fault?: 'hang' | 'close';
}

interface ScrapeCase {
  readonly scrapeConfig: unknown;
  readonly targets: readonly {
    readonly labels: Readonly<Record<string, string>>;
    readonly replies: readonly RecordedReply[];
  }[];
}

/** When the first round is; what counts is only the order. */
const FIRST_ROUND_MS = 1_777_636_800_000;
const ROUND_IN_MS = 400;
const AGO = /<ago:(\d+)>/g;

function replyOf(
  { status = 200, contentType, body, fault }: RecordedReply,
  url: string,
  atMs: number,
): ScrapeReply {
  if (fault !== undefined)
    return { error: `Get ${JSON.stringify(url)}: ${fault === 'hang' ? 'context deadline exceeded' : 'EOF'}` };
  const dated = body.replace(AGO, (_, ms: string) => String(atMs - Number(ms)));
  return { status, reason: STATUS_CODES[status] ?? '', contentType, body: dated };
}

/** What was stored under one time. */
function storedAt(store: Store, atMs: number): unknown {
  const samples: { labels: Labels; value: unknown }[] = [];
  const stale: { labels: Labels }[] = [];
  for (const series of select(store, [], atMs, atMs)) {
    const at = series.times.indexOf(atMs);
    if (at < 0) continue;
    const { labels } = series;
    const isDuration = labels.includes('scrape_duration_seconds') && series.values[at] === MEASURED_IN_S;
    if (series.stale?.[at] === 1) stale.push({ labels });
    else samples.push({ labels, value: isDuration ? 'some' : series.values[at] });
  }
  const shownStale = byLabels(stale).map(({ labels }) => recordOf(labels));
  return {
    samples: byLabels(samples).map(({ labels, value }) => ({ labels: recordOf(labels), value })),
    stale: shownStale.length > 0 ? shownStale : undefined,
  };
}

const MEASURED_IN_S = 0.001;

function playTarget(target: Target, replies: readonly RecordedReply[], limitProblem: string | undefined) {
  let store = EMPTY_STORE;
  let memory = NO_MEMORY;
  let error: string | undefined;
  const rounds: unknown[] = [];
  const own: { at: string; labels: unknown; value: unknown }[] = [];
  const request = requestOf(target);
  replies.forEach((reply, round) => {
    const atMs = FIRST_ROUND_MS + round * ROUND_IN_MS;
    const problem = limitProblem ?? ('error' in request ? request.error : undefined);
    const answer = problem === undefined ? replyOf(reply, target.url, atMs) : { error: problem };
    const scraped = takeScrape(store, target, memory, answer, atMs, MEASURED_IN_S);
    ({ store, memory, error } = { error: undefined, ...scraped });
    rounds.push(storedAt(store, atMs));
    for (const [mark, ms] of reply.body.matchAll(AGO))
      for (const { labels, times, values } of select(store, [], atMs - Number(ms), atMs - Number(ms)))
        if (times.includes(atMs - Number(ms)))
          own.push({
            at: `${mark} of round ${round + 1}`,
            labels: recordOf(labels),
            value: values[times.indexOf(atMs - Number(ms))],
          });
  });
  const endMs = FIRST_ROUND_MS + replies.length * ROUND_IN_MS;
  const ended = endTarget(store, target, memory, endMs);
  return {
    shown: {
      labels: recordOf(publicLabels(target)),
      after: { health: error === undefined ? 'up' : 'down', lastError: error },
      rounds,
      afterRemoval: storedAt(ended, endMs),
    },
    own,
    request: limitProblem === undefined && !('error' in request) ? request : undefined,
  };
}

const scrape: Adapter = (input: ScrapeCase, output: never) => {
  const read = readScrapeConfig(input.scrapeConfig);
  if ('error' in read) return judged(read, output);
  const { config } = read;
  const targets = input.targets.flatMap(({ labels, replies }) => {
    const target = readTarget(config, labels, {});
    return 'labels' in target ? [{ target: { config, ...target }, labels: target.labels, replies }] : [];
  });
  const limitProblem = targetLimitProblem(targets.length, config.targetLimit);
  const played = byLabels(targets).map(({ target, replies }) => playTarget(target, replies, limitProblem));
  const own = played.flatMap((one) => one.own);
  const requests = played.flatMap(({ request }) => {
    if (request === undefined) return [];
    const { address, ...shown } = request;
    return [[address, shown] as const];
  });
  const answer = {
    targets: played.map(({ shown }) => shown),
    requests: Object.fromEntries(requests),
    ownTimestamps: own.length > 0 ? own : undefined,
  };
  return judged(answer, output);
};

export const prometheusAdapters: Readonly<Record<string, Adapter>> = {
  scrape,
  alerts,
  exposition,
  promql,
  promtext,
  relabel: relabelling,
};
