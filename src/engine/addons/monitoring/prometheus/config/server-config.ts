/** prometheus.yml as a whole. Models config/config.go of Prometheus. */
import { ownValue } from '../../../../../base/lookup.ts';
import { intervalError } from '../../../../../base/limits.ts';
import { fromPathGlob } from '../../../../../base/pattern/dialects.ts';
import { tryPattern } from '../../../../../base/pattern/pattern.ts';
import { parseManifestValue } from '../../../../../kube/manifest/manifest.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type Labels, labelsOf } from '../labels.ts';
import { readRelabelRules, type RelabelRule } from '../relabel/rule.ts';
import { readRuleGroups, type RuleGroup } from '../rules/rule-file.ts';
import { readScrapeConfig, type ScrapeConfig } from './scrape-config.ts';
import { fieldsProblem, type Shape } from './shape.ts';

export interface ServerConfig {
  readonly externalLabels: Labels;
  readonly evaluationIntervalInMs: number;
  readonly scrapes: readonly ScrapeConfig[];
  /** Where alerts are sent: a configuration of targets like those of scrapes. */
  readonly alertmanagers: readonly ScrapeConfig[];
  readonly alertRelabelRules: readonly RelabelRule[];
  readonly ruleFiles: readonly RuleFileGroups[];
}

export interface RuleFileGroups {
  readonly file: string;
  readonly groups: readonly RuleGroup[];
}

/** Texts by path, as volumes show them. */
export type Files = Readonly<Record<string, string>>;

const SHAPE: Shape = {
  global: 'struct',
  runtime: 'struct',
  alerting: 'struct',
  rule_files: 'list',
  scrape_config_files: 'list',
  scrape_configs: 'list',
  storage: 'struct',
  tracing: 'struct',
  remote_write: 'list',
  remote_read: 'list',
  otlp: 'struct',
};

const DEFAULT_INTERVAL_IN_MS = 60_000;
/** Of an Alertmanager, where a target of scrapes has /metrics. */
const ALERTS_PATH = '/api/v2/alerts';

class ConfigProblem extends Error {}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function scrapesOf(entries: unknown, defaults: JsonObject): readonly ScrapeConfig[] {
  const names = new Set<string>();
  return listOf(entries).map((entry) => {
    const read = readScrapeConfig(entry, defaults);
    if ('error' in read) throw new ConfigProblem(read.error);
    const { jobName } = read.config;
    if (names.has(jobName))
      throw new ConfigProblem(`found multiple scrape configs with job name ${quote(jobName)}`);
    names.add(jobName);
    return read.config;
  });
}

/** Fields of an Alertmanager that targets of scrapes do not have. */
function alertmanagerOf(entry: unknown, index: number): ScrapeConfig {
  const {
    path_prefix: prefix = '',
    timeout = '10s',
    api_version: _version,
    alert_relabel_configs: _rules,
    ...fields
  } = isObject(entry) ? entry : {};
  const read = readScrapeConfig({
    ...fields,
    job_name: `config-${index}`,
    scrape_timeout: timeout,
    metrics_path: `${String(prefix).replace(/\/$/, '')}${ALERTS_PATH}`,
  });
  if ('error' in read) throw new ConfigProblem(read.error);
  return read.config;
}

/** Names of files may have `*`, `?` and `[…]` in their last part. */
function filesLike(pattern: string, files: Files, folder: string): readonly string[] {
  const path = pattern.startsWith('/') ? pattern : `${folder}/${pattern}`;
  const expression = tryPattern(fromPathGlob(path));
  if (expression === undefined)
    throw new ConfigProblem(`error retrieving rule files for ${quote(path)}: syntax error in pattern`);
  return Object.keys(files)
    .filter((name) => expression.test(name))
    .sort();
}

function ruleFilesOf(patterns: unknown, files: Files, folder: string): readonly RuleFileGroups[] {
  const names = listOf(patterns).flatMap((pattern) => filesLike(String(pattern), files, folder));
  return names.map((file) => {
    const parsed = parseManifestValue(ownValue(files, file) ?? '');
    if ('problem' in parsed) throw new ConfigProblem(`${file}: ${parsed.problem}`);
    const read = readRuleGroups(isObject(parsed.value) ? parsed.value['groups'] : []);
    if ('errors' in read) throw new ConfigProblem(`${file}: ${read.errors.join('\n')}`);
    return { file, groups: read.groups };
  });
}

function intervalOf(value: unknown): number {
  if (value === undefined || value === null) return DEFAULT_INTERVAL_IN_MS;
  const read = parseDuration(String(value));
  if ('error' in read) throw new ConfigProblem(read.error);
  const tooShort = intervalError('evaluation_interval', read.milliseconds);
  if (tooShort !== undefined) throw new ConfigProblem(tooShort);
  return read.milliseconds || DEFAULT_INTERVAL_IN_MS;
}

function completed(fields: JsonObject, files: Files, folder: string): ServerConfig {
  const global = isObject(fields['global']) ? fields['global'] : {};
  const alerting = isObject(fields['alerting']) ? fields['alerting'] : {};
  const { external_labels: external, evaluation_interval: evaluation, ...defaults } = global;
  const rules = readRelabelRules(alerting['alert_relabel_configs']);
  if ('error' in rules) throw new ConfigProblem(rules.error);
  const labels = isObject(external) ? external : {};
  return {
    externalLabels: labelsOf(
      Object.fromEntries(Object.entries(labels).map(([name, value]) => [name, String(value)])),
    ),
    evaluationIntervalInMs: intervalOf(evaluation),
    scrapes: scrapesOf(fields['scrape_configs'], defaults),
    alertmanagers: listOf(alerting['alertmanagers']).map(alertmanagerOf),
    alertRelabelRules: rules.rules,
    ruleFiles: ruleFilesOf(fields['rule_files'], files, folder),
  };
}

/** Reads the file at `path`, with the rule files that it names. */
export function readServerConfig(
  path: string,
  files: Files,
): { readonly config: ServerConfig } | { readonly error: string } {
  const text = ownValue(files, path);
  if (text === undefined) return { error: `open ${path}: no such file or directory` };
  const parsed = parseManifestValue(text);
  const failed = (problem: string) => ({ error: `parsing YAML file ${path}: ${problem}` });
  if ('problem' in parsed) return failed(parsed.problem);
  const problem = fieldsProblem(parsed.value, SHAPE, 'config.plain');
  if (problem !== undefined) return failed(problem);
  try {
    const fields = isObject(parsed.value) ? parsed.value : {};
    return { config: completed(fields, files, path.slice(0, path.lastIndexOf('/'))) };
  } catch (error) {
    if (error instanceof ConfigProblem) return failed(error.message);
    throw error;
  }
}
