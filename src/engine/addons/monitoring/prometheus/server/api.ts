/** The server's own port: its health, its metrics and /api/v1. Models web/web.go and web/api/v1/api.go of Prometheus. */
import { parseQuery } from '../../../../../base/go/url.ts';
import { parseDuration, printDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { formatSeconds, parseTimeUs } from '../../../../../kube/notation/time.ts';
import { METRICS_TYPE, metricsText } from '../../../../os/metrics.ts';
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';
import { apiFloat, apiTime } from '../../../../../base/go/float.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type Labels, recordOf } from '../labels.ts';
import type { QueryResult } from '../promql/evaluate.ts';
import { parseExpression } from '../promql/parser.ts';
import { printExpression } from '../promql/print.ts';
import type { Alert } from '../rules/alerting.ts';
import { timingOf } from '../scrape/target.ts';
import {
  alertsOf,
  labelNamesOf,
  labelValuesOf,
  queryAt,
  queryOver,
  type RuleView,
  rulesOf,
  seriesOf,
  targetsOf,
  type TargetView,
} from './queries.ts';
import { ownMetrics } from './own-metrics.ts';
import type { PrometheusState } from './types.ts';

const POINTS_MAX = 11_000;

class BadParameter extends Error {}

/** A piece of JSON that is written already: numbers of times have their own form. */
type Json = string;

const responseOf = (code: number, type: string, body: string): WebResponse => ({
  code,
  headers: [['Content-Type', type]],
  body,
});

const plain = (code: number, text: string) => responseOf(code, 'text/plain; charset=utf-8', text);
const json = (code: number, body: Json) => responseOf(code, 'application/json', body);
const success = (data: unknown) => json(200, `{"status":"success","data":${JSON.stringify(data)}}`);
const failure = (code: number, errorType: string, error: string) =>
  json(code, JSON.stringify({ status: 'error', errorType, error }));

const labelsJson = (labels: Labels): Json => JSON.stringify(recordOf(labels));
const pointJson = (atMs: number, value: number): Json =>
  `[${apiTime(atMs)},${JSON.stringify(apiFloat(value))}]`;

function dataJson(result: Exclude<QueryResult, { error: string }>, atMs: number): Json {
  switch (result.type) {
    case 'scalar':
      return `{"resultType":"scalar","result":${pointJson(atMs, result.value)}}`;
    case 'string':
      return `{"resultType":"string","result":[${apiTime(atMs)},${JSON.stringify(result.value)}]}`;
    case 'vector': {
      const rows = result.result.map(
        ({ metric, value }) => `{"metric":${labelsJson(metric)},"value":${pointJson(atMs, value)}}`,
      );
      return `{"resultType":"vector","result":[${rows.join(',')}]}`;
    }
    case 'matrix': {
      const rows = result.result.map(({ metric, times, values }) => {
        const points = Array.from(times, (time, i) => pointJson(time, values[i] as number));
        return `{"metric":${labelsJson(metric)},"values":[${points.join(',')}]}`;
      });
      return `{"resultType":"matrix","result":[${rows.join(',')}]}`;
    }
  }
}

function queryJson(result: QueryResult, atMs: number): WebResponse {
  if ('error' in result)
    return result.when === 'parse'
      ? failure(400, 'bad_data', `invalid parameter "query": ${result.error}`)
      : failure(422, 'execution', result.error);
  const notes = Object.entries({ warnings: result.warnings, infos: result.infos })
    .filter(([, texts]) => texts.length > 0)
    .map(([name, texts]) => `,"${name}":${JSON.stringify(texts)}`);
  return json(200, `{"status":"success","data":${dataJson(result, atMs)}${notes.join('')}}`);
}

type Parameters = ReadonlyMap<string, string>;

function timeOf(parameters: Parameters, name: string, otherwiseMs?: number): number {
  const text = parameters.get(name) ?? '';
  if (text === '' && otherwiseMs !== undefined) return otherwiseMs;
  const timeUs = text !== '' && Number.isFinite(Number(text)) ? Number(text) * 1e6 : parseTimeUs(text);
  if (timeUs === undefined)
    throw new BadParameter(`invalid parameter "${name}": cannot parse ${quote(text)} to a valid timestamp`);
  return Math.round(timeUs / 1000);
}

function stepOf(parameters: Parameters): number {
  const text = parameters.get('step') ?? '';
  const read = parseDuration(text);
  const inMs =
    text !== '' && Number.isFinite(Number(text))
      ? Number(text) * 1000
      : 'error' in read
        ? Number.NaN
        : read.milliseconds;
  if (Number.isNaN(inMs))
    throw new BadParameter(`invalid parameter "step": cannot parse ${quote(text)} to a valid duration`);
  if (inMs <= 0)
    throw new BadParameter(
      'invalid parameter "step": zero or negative query resolution step widths are not accepted. Try a positive integer',
    );
  return inMs;
}

function rangeAnswer(state: PrometheusState, parameters: Parameters): WebResponse {
  const startMs = timeOf(parameters, 'start');
  const endMs = timeOf(parameters, 'end');
  if (endMs < startMs)
    throw new BadParameter('invalid parameter "end": end timestamp must not be before start time');
  const stepInMs = stepOf(parameters);
  if ((endMs - startMs) / stepInMs > POINTS_MAX)
    throw new BadParameter(
      'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
    );
  return queryJson(queryOver(state, parameters.get('query') ?? '', { startMs, endMs, stepInMs }), endMs);
}

const timeText = (atMs: number) =>
  atMs === 0 ? '0001-01-01T00:00:00Z' : formatSeconds(Math.floor(atMs / 1000));

function targetJson({ job, target, labels, error, scrapedAtMs, durationInS, health }: TargetView) {
  const { intervalInMs, timeoutInMs } = timingOf(target);
  return {
    labels: recordOf(labels),
    scrapePool: job,
    scrapeUrl: target.url,
    globalUrl: target.url,
    lastError: error,
    lastScrape: timeText(scrapedAtMs),
    lastScrapeDuration: durationInS,
    health,
    scrapeInterval: printDuration(intervalInMs),
    scrapeTimeout: printDuration(timeoutInMs),
  };
}

function alertJson({ labels, annotations, state, activeAtMs, value }: Alert) {
  const text = Number.isFinite(value)
    ? value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2')
    : apiFloat(value);
  return { labels: recordOf(labels), annotations, state, activeAt: timeText(activeAtMs), value: text };
}

function ruleJson({ rule, state, alerts, error, evaluatedAtMs }: RuleView) {
  const common = {
    name: rule.name,
    query: printExpression(rule.expr),
    labels: rule.labels,
    health: evaluatedAtMs === 0 ? 'unknown' : error === '' ? 'ok' : 'err',
    ...(error === '' ? {} : { lastError: error }),
    lastEvaluation: timeText(evaluatedAtMs),
    type: rule.kind,
  };
  if (rule.kind === 'recording') return common;
  return {
    state,
    duration: rule.holdInMs / 1000,
    keepFiringFor: rule.keepFiringInMs / 1000,
    annotations: rule.annotations,
    alerts: alerts.map(alertJson),
    ...common,
  };
}

function groupsJson(state: PrometheusState) {
  const views = rulesOf(state);
  return [...state.groups.values()].map(({ file, state: { group }, evaluatedAtMs }) => ({
    name: group.name,
    file,
    rules: views.filter((view) => view.file === file && view.group === group.name).map(ruleJson),
    interval: (group.intervalInMs ?? state.config.evaluationIntervalInMs) / 1000,
    limit: group.limit,
    lastEvaluation: timeText(evaluatedAtMs),
  }));
}

/** Series for `match[]`, each once. */
function seriesAnswer(state: PrometheusState, selectors: readonly string[]): WebResponse {
  if (selectors.length === 0) throw new BadParameter('no match[] parameter provided');
  const found = new Map<string, Labels>();
  for (const selector of selectors) {
    const read = parseExpression(selector);
    if ('problems' in read)
      throw new BadParameter(`invalid parameter "match[]": ${read.problems[0].message}`);
    if (read.expr.kind !== 'selector')
      throw new BadParameter(`invalid parameter "match[]": expected selector in ${quote(selector)}`);
    for (const labels of seriesOf(state, read.expr.matchers)) found.set(labels.join('\0'), labels);
  }
  return success([...found.values()].map(recordOf));
}

const LABEL_VALUES = /^\/api\/v1\/label\/([^/]+)\/values$/;

function apiAnswer(
  state: PrometheusState,
  path: string,
  pairs: readonly (readonly [string, string])[],
  nowMs: number,
): WebResponse {
  const parameters: Parameters = new Map(pairs);
  const label = LABEL_VALUES.exec(path)?.[1];
  if (label !== undefined) return success(labelValuesOf(state, label));
  switch (path.slice('/api/v1/'.length)) {
    case 'query': {
      const atMs = timeOf(parameters, 'time', nowMs);
      return queryJson(queryAt(state, parameters.get('query') ?? '', atMs), atMs);
    }
    case 'query_range':
      return rangeAnswer(state, parameters);
    case 'series':
      return seriesAnswer(
        state,
        pairs.filter(([name]) => name === 'match[]').map(([, value]) => value),
      );
    case 'labels':
      return success(labelNamesOf(state));
    case 'targets':
      return success({
        activeTargets: targetsOf(state).map(targetJson),
        droppedTargets: [],
        droppedTargetCounts: Object.fromEntries(state.jobs.map(({ name, dropped }) => [name, dropped])),
      });
    case 'rules':
      return success({ groups: groupsJson(state) });
    case 'alerts':
      return success({ alerts: alertsOf(state).map(alertJson) });
    case 'alertmanagers':
      return success({
        activeAlertmanagers: state.alertmanagers.map(({ url }) => ({ url })),
        droppedAlertmanagers: [],
      });
    default:
      return plain(404, '404 page not found\n');
  }
}

/** Answers what changes nothing. */
export function handleApiRequest(state: PrometheusState, request: WebRequest, nowMs: number): WebResponse {
  const [path = '', query = ''] = request.path.split('?');
  if (path === '/-/healthy') return plain(200, 'Prometheus Server is Healthy.\n');
  if (path === '/-/ready') return plain(200, 'Prometheus Server is Ready.\n');
  if (path === '/metrics') return responseOf(200, METRICS_TYPE, metricsText(ownMetrics(state)));
  if (path === '/') return { ...plain(302, ''), headers: [['Location', '/query']] };
  if (!path.startsWith('/api/v1/')) return plain(404, '404 page not found\n');
  const form = request.method === 'POST' ? request.body : '';
  try {
    return apiAnswer(state, path, [...parseQuery(query), ...parseQuery(form)], nowMs);
  } catch (error) {
    if (error instanceof BadParameter) return failure(400, 'bad_data', error.message);
    throw error;
  }
}
