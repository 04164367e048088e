/** alertmanager.yml: the tree of routes, receivers, and rules of inhibition. Models config/config.go and dispatch/route.go of Alertmanager. */
import { intervalError } from '../../../../../base/limits.ts';
import { parseManifestValue } from '../../../../../kube/manifest/manifest.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { type Matcher, matcherProblem, matcherText, parseMatcher } from '../alerts/matcher.ts';

export interface Route {
  /** Begins the keys of its groups: `{}/{severity="page"}`. */
  readonly key: string;
  readonly receiver: string;
  readonly matchers: readonly Matcher[];
  /** Names of labels; null: all. */
  readonly groupBy: ReadonlySet<string> | null;
  readonly groupWaitInMs: number;
  readonly groupIntervalInMs: number;
  readonly repeatIntervalInMs: number;
  /** Routes behind it are asked as well. */
  readonly goesOn: boolean;
  readonly routes: readonly Route[];
}

export interface Webhook {
  readonly url: string;
  readonly sendsResolved: boolean;
  /** 0: all. */
  readonly maxAlerts: number;
}

export interface Receiver {
  readonly name: string;
  readonly webhooks: readonly Webhook[];
  /** Kinds of messages that the model does not send: `email`, `slack`. */
  readonly others: readonly string[];
}

export interface InhibitRule {
  readonly source: readonly Matcher[];
  readonly target: readonly Matcher[];
  readonly equal: readonly string[];
}

export interface AlertmanagerConfig {
  readonly resolveTimeoutInMs: number;
  readonly route: Route;
  readonly receivers: ReadonlyMap<string, Receiver>;
  readonly inhibitRules: readonly InhibitRule[];
}

class ConfigProblem extends Error {}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function durationOf(value: unknown, otherwiseInMs: number): number {
  if (value === undefined || value === null) return otherwiseInMs;
  const parsed = parseDuration(String(value));
  if ('error' in parsed) throw new ConfigProblem(parsed.error);
  return parsed.milliseconds;
}

/** `matchers: [a="b"]`, and the older forms `match` and `match_re`. */
function matchersOf(fields: JsonObject, prefix = ''): readonly Matcher[] {
  const found: Matcher[] = [];
  for (const text of listOf(fields[`${prefix}matchers`])) {
    const read = parseMatcher(String(text));
    if ('error' in read) throw new ConfigProblem(read.error);
    found.push(read);
  }
  for (const [field, isRegex] of [
    [`${prefix}match`, false],
    [`${prefix}match_re`, true],
  ] as const) {
    const entries = isObject(fields[field]) ? fields[field] : {};
    for (const [name, value] of Object.entries(entries))
      found.push({ name, value: String(value), isRegex, isEqual: true });
  }
  const problem = found.map(matcherProblem).find((each) => each !== '');
  if (problem !== undefined) throw new ConfigProblem(problem);
  return found.sort((a, b) => (matcherText(a) < matcherText(b) ? -1 : 1));
}

const ROOT: Omit<Route, 'routes'> = {
  key: '',
  receiver: '',
  matchers: [],
  groupBy: new Set(),
  groupWaitInMs: 30_000,
  groupIntervalInMs: 300_000,
  repeatIntervalInMs: 14_400_000,
  goesOn: false,
};

/** What a route does not say it has from the one above. */
function routeOf(value: unknown, parent: Omit<Route, 'routes'>): Route {
  const fields = isObject(value) ? value : {};
  const matchers = matchersOf(fields);
  const names = listOf(fields['group_by']).map(String);
  const route = {
    key: `${parent.key === '' ? '' : `${parent.key}/`}{${matchers.map(matcherText).join(',')}}`,
    receiver: String(fields['receiver'] ?? parent.receiver),
    matchers,
    groupBy:
      fields['group_by'] === undefined ? parent.groupBy : names.includes('...') ? null : new Set(names),
    groupWaitInMs: durationOf(fields['group_wait'], parent.groupWaitInMs),
    groupIntervalInMs: durationOf(fields['group_interval'], parent.groupIntervalInMs),
    repeatIntervalInMs: durationOf(fields['repeat_interval'], parent.repeatIntervalInMs),
    goesOn: fields['continue'] === true,
  };
  if (route.groupIntervalInMs === 0) throw new ConfigProblem('group_interval cannot be zero');
  const tooShort = intervalError('group_interval', route.groupIntervalInMs);
  if (tooShort !== undefined) throw new ConfigProblem(tooShort);
  if (route.repeatIntervalInMs === 0) throw new ConfigProblem('repeat_interval cannot be zero');
  return { ...route, routes: listOf(fields['routes']).map((each) => routeOf(each, route)) };
}

function webhookOf(value: unknown): Webhook {
  const fields = isObject(value) ? value : {};
  const url = String(fields['url'] ?? '');
  if (url === '') throw new ConfigProblem('one of url or url_file must be configured');
  const maxAlerts = Number(fields['max_alerts'] ?? 0);
  return { url, sendsResolved: fields['send_resolved'] !== false, maxAlerts };
}

function receiverOf(value: unknown): Receiver {
  const fields = isObject(value) ? value : {};
  const name = String(fields['name'] ?? '');
  if (name === '') throw new ConfigProblem('missing name in receiver');
  const kinds = Object.keys(fields).filter((field) => field.endsWith('_configs'));
  return {
    name,
    webhooks: listOf(fields['webhook_configs']).map(webhookOf),
    others: kinds.map((kind) => kind.replace('_configs', '')).filter((kind) => kind !== 'webhook'),
  };
}

function* allRoutes(route: Route): Iterable<Route> {
  yield route;
  for (const each of route.routes) yield* allRoutes(each);
}

function completed(fields: JsonObject): AlertmanagerConfig {
  const { global, route: top, receivers: given, inhibit_rules: rules } = fields;
  if (!isObject(top)) throw new ConfigProblem('no routes provided');
  const receivers = new Map<string, Receiver>();
  for (const receiver of listOf(given).map(receiverOf)) {
    if (receivers.has(receiver.name))
      throw new ConfigProblem(`notification config name ${JSON.stringify(receiver.name)} is not unique`);
    receivers.set(receiver.name, receiver);
  }
  const route = routeOf(top, ROOT);
  if (route.receiver === '') throw new ConfigProblem('root route must specify a default receiver');
  if (route.matchers.length > 0) throw new ConfigProblem('root route must not have any matchers');
  for (const { receiver } of allRoutes(route))
    if (!receivers.has(receiver))
      throw new ConfigProblem(`undefined receiver ${JSON.stringify(receiver)} used in route`);
  return {
    resolveTimeoutInMs: durationOf(isObject(global) ? global['resolve_timeout'] : undefined, 300_000),
    route,
    receivers,
    inhibitRules: listOf(rules).map((each) => {
      const rule = isObject(each) ? each : {};
      return {
        source: matchersOf(rule, 'source_'),
        target: matchersOf(rule, 'target_'),
        equal: listOf(rule['equal']).map(String),
      };
    }),
  };
}

export function readConfig(
  text: string,
): { readonly config: AlertmanagerConfig } | { readonly error: string } {
  const parsed = parseManifestValue(text);
  if ('problem' in parsed) return { error: parsed.problem };
  try {
    return { config: completed(isObject(parsed.value) ? parsed.value : {}) };
  } catch (error) {
    if (error instanceof ConfigProblem) return { error: error.message };
    throw error;
  }
}
