/** Evaluates rule groups in turn and sends alerts to Alertmanagers. Models rules/manager.go and notifier/. */
import { SmallMap } from '../../../../../base/collections/small-map.ts';
import { percentEncode } from '../../../../../base/go/url.ts';
import { microTimeText } from '../../../../../kube/notation/time.ts';
import type { Context } from '../../../../sim/part.ts';
import { callWeb, type WebResult } from '../../../../os/net/web-client.ts';
import { type Labels, recordOf, valueOf, withLabel } from '../labels.ts';
import { printExpression } from '../promql/print.ts';
import { relabel } from '../relabel/relabel.ts';
import type { Alert } from '../rules/alerting.ts';
import { evaluateGroup, startGroup } from '../rules/group.ts';
import { endSeries, regroup, seriesOfGroup } from '../rules/regroup.ts';
import type { RuleGroup } from '../rules/rule-file.ts';
import { requestOf, timingOf } from '../scrape/target.ts';
import { offsetInMs } from './interval-offset.ts';
import { nowMsOf, printSlogLine } from '../../../../os/slog.ts';
import type { PrometheusOptions, PrometheusState, RunningGroup } from './types.ts';

export const RULES_TIMER = 'rules/';
export const ALERT_CALL = 'alerts/';

const textOfTime = (atMs: number): string => `${microTimeText(atMs * 1000, 0).slice(0, 23)}Z`;

export function graphLink(externalUrl: string, expression: string): string {
  const query = percentEncode(expression)
    .replaceAll('%20', '+')
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${externalUrl}/graph?g0.expr=${query}&g0.tab=1`;
}

/** External labels come last: an alert's own ones win. */
function withExternal(labels: Labels, external: Labels): Labels {
  let next = labels;
  for (let i = 0; i < external.length; i += 2) {
    const name = external[i] as string;
    if (valueOf(labels, name) === '') next = withLabel(next, name, external[i + 1] as string);
  }
  return next;
}

/** An alert as the API of Alertmanager takes it; undefined: a rule drops it. */
function messageOf(
  { flags }: PrometheusOptions,
  { config }: PrometheusState,
  { rules }: RuleGroup,
  { labels, annotations, activeAtMs, firedAtMs, resolvedAtMs, validUntilMs }: Alert,
): object | undefined {
  const own = new Map(Object.entries(recordOf(withExternal(labels, config.externalLabels))));
  if (!relabel(config.alertRelabelRules, own)) return undefined;
  const rule = rules.find(({ kind, name }) => kind === 'alerting' && name === valueOf(labels, 'alertname'));
  return {
    annotations,
    endsAt: textOfTime(resolvedAtMs ?? validUntilMs ?? activeAtMs),
    startsAt: textOfTime(firedAtMs ?? activeAtMs),
    generatorURL: graphLink(flags.externalUrl, rule === undefined ? '' : printExpression(rule.expr)),
    labels: Object.fromEntries([...own].sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

function notify(
  options: PrometheusOptions,
  before: PrometheusState,
  group: RuleGroup,
  sent: readonly Alert[],
  context: Context,
): PrometheusState {
  const messages = sent
    .map((alert) => messageOf(options, before, group, alert))
    .filter((each) => each !== undefined);
  if (messages.length === 0) return before;
  const body = JSON.stringify(messages);
  let state = before;
  for (const target of state.alertmanagers) {
    const asked = requestOf(target);
    if ('error' in asked) continue;
    const { notifications } = state;
    const { client, result } = callWeb(
      state.web,
      options.place,
      {
        id: `${ALERT_CALL}${notifications.sent}`,
        to: asked.address,
        timeoutInUs: timingOf(target).timeoutInMs * 1000,
        request: {
          method: 'POST',
          host: asked.address,
          path: asked.uri,
          headers: [
            ['Content-Type', 'application/json'],
            ['Connection', 'close'],
          ],
          body,
        },
      },
      context,
    );
    state = { ...state, web: client, notifications: { ...notifications, sent: notifications.sent + 1 } };
    if (result !== null) state = onNotified(options, state, result, context);
  }
  return state;
}

/** An Alertmanager has answered, or could not be reached. */
export function onNotified(
  options: PrometheusOptions,
  state: PrometheusState,
  { reply }: WebResult,
  context: Context,
): PrometheusState {
  const problem =
    'error' in reply
      ? reply.error
      : reply.response.code >= 300
        ? `bad response status ${reply.response.code}`
        : '';
  if (problem === '') return state;
  printSlogLine(
    options.place,
    'ERROR',
    'sendloop.go:239',
    'Error sending alerts',
    { component: 'notifier', err: problem },
    context,
  );
  const { sent, failed } = state.notifications;
  return { ...state, notifications: { sent, failed: failed + 1 } };
}

const intervalOf = ({ config }: PrometheusState, { intervalInMs }: RuleGroup) =>
  intervalInMs ?? config.evaluationIntervalInMs;

/** Begins the groups of the configuration. One that is as it was goes on as if nothing had happened. */
export function startGroups(state: PrometheusState, context: Context): PrometheusState {
  const groups = new Map<string, RunningGroup>();
  const ended: Labels[] = [];
  const nowMs = nowMsOf(context);
  for (const { file, groups: inFile } of state.config.ruleFiles)
    for (const group of inFile) {
      const key = `${file};${group.name}`;
      const known = state.groups.get(key);
      if (known !== undefined && JSON.stringify(known.state.group) === JSON.stringify(group)) {
        groups.set(key, known);
        continue;
      }
      const next = known === undefined ? undefined : regroup(group, known.state);
      ended.push(...(next?.ended ?? []));
      groups.set(key, { file, state: next?.state ?? startGroup(group, state.isRestart), evaluatedAtMs: 0 });
      context.timer({
        name: RULES_TIMER + key,
        afterInUs: offsetInMs(key, intervalOf(state, group), nowMs) * 1000,
        periodic: true,
        background: true,
      });
    }
  for (const [key, { state: old }] of state.groups) {
    if (groups.has(key)) continue;
    context.cancel(RULES_TIMER + key);
    ended.push(...seriesOfGroup(old));
  }
  const store = endSeries(state.store, ended, nowMs);
  // What was before a restart is looked for once.
  return { ...state, store, groups: SmallMap.from(groups), isRestart: false };
}

export function evaluate(
  options: PrometheusOptions,
  state: PrometheusState,
  key: string,
  context: Context,
): PrometheusState {
  const running = state.groups.get(key);
  if (running === undefined) return state;
  const { group } = running.state;
  const atMs = Math.floor(nowMsOf(context));
  const { config, store } = state;
  const evaluated = evaluateGroup(
    store,
    running.state,
    {
      externalLabels: config.externalLabels,
      externalUrl: options.flags.externalUrl,
      intervalInMs: config.evaluationIntervalInMs,
    },
    atMs,
  );
  context.timer({
    name: RULES_TIMER + key,
    afterInUs: intervalOf(state, group) * 1000,
    periodic: true,
    background: true,
  });
  const groups = state.groups.with(key, { ...running, state: evaluated.state, evaluatedAtMs: atMs });
  return notify(options, { ...state, store: evaluated.store, groups }, group, evaluated.sent, context);
}
