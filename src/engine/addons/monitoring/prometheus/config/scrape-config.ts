/** An entry of `scrape_configs`: read, completed from `global` and checked. Models config/config.go (ScrapeConfig) of Prometheus. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { intervalError } from '../../../../../base/limits.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { encodeBase64 } from '../../../../../base/encoding/base64.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { readRelabelRules, type RelabelRule } from '../relabel/rule.ts';
import type { MediaType } from '../text/content-type.ts';
import { fieldsProblem, type Shape } from './shape.ts';

/** Limits of what a target may answer; 0 is none. */
export interface ScrapeLimits {
  readonly sampleLimit: number;
  readonly targetLimit: number;
  readonly labelLimit: number;
  readonly labelNameLengthLimit: number;
  readonly labelValueLengthLimit: number;
  readonly bodySizeLimitInBytes: number;
}

export interface ScrapeConfig extends ScrapeLimits {
  readonly jobName: string;
  readonly scrapeIntervalInMs: number;
  readonly scrapeTimeoutInMs: number;
  readonly metricsPath: string;
  readonly scheme: string;
  readonly params: Readonly<Record<string, readonly string[]>>;
  readonly honorLabels: boolean;
  readonly honorTimestamps: boolean;
  readonly trackTimestampsStaleness: boolean;
  readonly hasExtraMetrics: boolean;
  readonly isCompressed: boolean;
  /** Value of the Accept header. */
  readonly accept: string;
  /** How to read answers whose Content-Type is of no use. */
  readonly fallbackType?: MediaType;
  /** Headers that HTTP settings add. */
  readonly headers: Readonly<Record<string, string>>;
  readonly relabelRules: readonly RelabelRule[];
  readonly metricRelabelRules: readonly RelabelRule[];
  /** `kubernetes_sd_configs`, `static_configs` … as they stand there. */
  readonly discoveries: JsonObject;
}

/** What `global` gives to all jobs that say nothing else. */
export type ScrapeDefaults = JsonObject;

const SHAPE: Shape = {
  job_name: 'string',
  honor_labels: 'bool',
  honor_timestamps: 'bool',
  track_timestamps_staleness: 'bool',
  params: 'url.Values',
  scrape_interval: 'string',
  scrape_timeout: 'string',
  scrape_protocols: '[]string',
  fallback_scrape_protocol: 'string',
  scrape_native_histograms: 'bool',
  always_scrape_classic_histograms: 'bool',
  convert_classic_histograms_to_nhcb: 'bool',
  scrape_failure_log_file: 'string',
  metrics_path: 'string',
  scheme: 'string',
  enable_compression: 'bool',
  body_size_limit: 'string',
  sample_limit: 'uint',
  target_limit: 'uint',
  label_limit: 'uint',
  label_name_length_limit: 'uint',
  label_value_length_limit: 'uint',
  native_histogram_bucket_limit: 'uint',
  native_histogram_min_bucket_factor: 'float64',
  keep_dropped_targets: 'uint',
  metric_name_validation_scheme: 'string',
  metric_name_escaping_scheme: 'string',
  extra_scrape_metrics: 'bool',
  relabel_configs: 'list',
  metric_relabel_configs: 'list',
  basic_auth: 'struct',
  authorization: 'struct',
  oauth2: 'struct',
  bearer_token: 'string',
  bearer_token_file: 'string',
  tls_config: 'struct',
  follow_redirects: 'bool',
  enable_http2: 'bool',
  http_headers: 'struct',
  proxy_url: 'string',
  no_proxy: 'string',
  proxy_from_environment: 'bool',
  proxy_connect_header: 'struct',
  static_configs: 'list',
  kubernetes_sd_configs: 'list',
  dns_sd_configs: 'list',
  file_sd_configs: 'list',
  http_sd_configs: 'list',
};
const DISCOVERIES = Object.keys(SHAPE).filter((name) => /_sd_configs$|^static_configs$/.test(name));

const PROTOCOLS: Readonly<Record<string, string>> = lookupTable({
  'OpenMetricsText0.0.1': 'application/openmetrics-text;version=0.0.1',
  'OpenMetricsText1.0.0': 'application/openmetrics-text;version=1.0.0',
  'OpenMetricsText2.0.0': 'application/openmetrics-text;version=2.0.0',
  PrometheusProto:
    'application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited',
  'PrometheusText0.0.4': 'text/plain;version=0.0.4',
  'PrometheusText1.0.0': 'text/plain;version=1.0.0',
});
const DEFAULT_PROTOCOLS = [
  'OpenMetricsText1.0.0',
  'OpenMetricsText0.0.1',
  'PrometheusText1.0.0',
  'PrometheusText0.0.4',
];
const PROTO_FIRST = ['PrometheusProto', ...DEFAULT_PROTOCOLS];
/** Formats that can say how names with unusual characters are to be written. */
const WITH_ESCAPING: ReadonlySet<string> = new Set([
  'PrometheusText1.0.0',
  'OpenMetricsText1.0.0',
  'OpenMetricsText2.0.0',
]);

class ConfigProblem extends Error {}

function protocolProblem(name: string): string | undefined {
  if (Object.hasOwn(PROTOCOLS, name)) return undefined;
  return `unknown scrape protocol ${name}, supported: [${Object.keys(PROTOCOLS).sort().join(' ')}]`;
}

function acceptHeader(protocols: readonly string[], escaping: string): string {
  const first = Object.keys(PROTOCOLS).length + 1;
  const values = protocols.map(
    (name, i) =>
      `${PROTOCOLS[name]}${WITH_ESCAPING.has(name) ? `;escaping=${escaping}` : ''};q=0.${first - i}`,
  );
  return [...values, `*/*;q=0.${first - protocols.length}`].join(',');
}

function checkedProtocols(value: unknown, otherwise: readonly string[], job: string): readonly string[] {
  if (!Array.isArray(value)) return otherwise;
  const names = value.map(String);
  const problem = (text: string) =>
    new ConfigProblem(`${text} for scrape config with job name ${quote(job)}`);
  if (names.length === 0) throw problem('scrape_protocols cannot be empty');
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name.toLowerCase()))
      throw problem(`duplicated protocol in scrape_protocols, got [${names.join(' ')}]`);
    const unknown = protocolProblem(name);
    if (unknown !== undefined) throw problem(`scrape_protocols: ${unknown}`);
    seen.add(name.toLowerCase());
  }
  return names;
}

function durationOf(value: unknown, otherwiseInMs: number): number {
  if (value === undefined || value === null) return otherwiseInMs;
  const read = parseDuration(String(value));
  if ('error' in read) throw new ConfigProblem(read.error);
  return read.milliseconds === 0 ? otherwiseInMs : read.milliseconds;
}

const SIZE_UNITS = ['', 'K', 'M', 'G', 'T', 'P', 'E'];

/** `10MB` and `10MiB` are both counted in powers of 1024. */
function sizeOf(value: unknown): number {
  const text = String(value ?? 0);
  const match = /^(\d+(?:\.\d+)?)([KMGTPE]?)(?:i?B)?$/.exec(text);
  if (match === null) throw new ConfigProblem(`units: invalid ${text}`);
  let size = Number(match[1]);
  for (let i = SIZE_UNITS.indexOf(match[2] ?? ''); i > 0; i -= 1) size *= 1024;
  return size;
}

function rulesOf(entries: unknown, what: string): readonly RelabelRule[] {
  if (Array.isArray(entries) && entries.includes(null))
    throw new ConfigProblem(`empty or null ${what} relabeling rule in scrape config`);
  const read = readRelabelRules(entries);
  if ('error' in read) throw new ConfigProblem(read.error);
  return read.rules;
}

function paramsOf(value: unknown): Readonly<Record<string, readonly string[]>> {
  if (!isObject(value)) return {};
  return Object.fromEntries(
    Object.entries(value).map(([name, values]) => [name, Array.isArray(values) ? values.map(String) : []]),
  );
}

/** How the target is asked to write names that are no plain ones. */
function escapingOf(fields: JsonObject): string {
  const chosen = fields['metric_name_escaping_scheme'];
  if (chosen !== undefined) return String(chosen);
  return fields['metric_name_validation_scheme'] === 'legacy' ? 'underscores' : 'allow-utf-8';
}

function headersOf(fields: JsonObject): Readonly<Record<string, string>> {
  const basic = fields['basic_auth'];
  const authorization = fields['authorization'];
  const headers: Record<string, string> = {};
  if (isObject(basic))
    headers['Authorization'] =
      `Basic ${encodeBase64(`${basic['username'] ?? ''}:${basic['password'] ?? ''}`)}`;
  if (isObject(authorization) && authorization['credentials'] !== undefined)
    headers['Authorization'] = `${authorization['type'] ?? 'Bearer'} ${String(authorization['credentials'])}`;
  if (fields['bearer_token'] !== undefined)
    headers['Authorization'] = `Bearer ${String(fields['bearer_token'])}`;
  return headers;
}

const DEFAULT_INTERVAL_IN_MS = 60_000;
const DEFAULT_TIMEOUT_IN_MS = 10_000;

function completed(entry: JsonObject, defaults: ScrapeDefaults): ScrapeConfig {
  const jobName = String(entry['job_name'] ?? '');
  if (jobName === '') throw new ConfigProblem('job_name is empty');
  const fields: JsonObject = { ...defaults, ...entry };
  const intervalInMs = durationOf(
    entry['scrape_interval'],
    durationOf(defaults['scrape_interval'], DEFAULT_INTERVAL_IN_MS),
  );
  const tooShort = intervalError(`scrape_interval of job ${quote(jobName)}`, intervalInMs);
  if (tooShort !== undefined) throw new ConfigProblem(tooShort);
  const ownTimeoutInMs = durationOf(entry['scrape_timeout'], 0);
  if (ownTimeoutInMs > intervalInMs)
    throw new ConfigProblem(
      `scrape timeout greater than scrape interval for scrape config with job name ${quote(jobName)}`,
    );
  const globalTimeoutInMs = durationOf(defaults['scrape_timeout'], DEFAULT_TIMEOUT_IN_MS);
  const isNative = fields['scrape_native_histograms'] === true;
  const protocols = checkedProtocols(
    fields['scrape_protocols'],
    isNative ? PROTO_FIRST : DEFAULT_PROTOCOLS,
    jobName,
  );
  const fallback = String(entry['fallback_scrape_protocol'] ?? '');
  const wrong = fallback === '' ? undefined : protocolProblem(fallback);
  if (wrong !== undefined)
    throw new ConfigProblem(
      `invalid fallback_scrape_protocol for scrape config with job name ${quote(jobName)}: ${wrong}`,
    );
  const limit = (name: string) => Number(fields[name] ?? 0);
  return {
    jobName,
    scrapeIntervalInMs: intervalInMs,
    scrapeTimeoutInMs: ownTimeoutInMs || Math.min(globalTimeoutInMs, intervalInMs),
    metricsPath: String(entry['metrics_path'] ?? '/metrics'),
    scheme: String(entry['scheme'] ?? 'http'),
    params: paramsOf(entry['params']),
    honorLabels: entry['honor_labels'] === true,
    honorTimestamps: entry['honor_timestamps'] !== false,
    trackTimestampsStaleness: entry['track_timestamps_staleness'] === true,
    hasExtraMetrics: fields['extra_scrape_metrics'] === true,
    isCompressed: entry['enable_compression'] !== false,
    accept: acceptHeader(protocols, escapingOf(fields)),
    ...(fallback === '' ? {} : { fallbackType: (PROTOCOLS[fallback] as string).split(';')[0] as MediaType }),
    headers: headersOf(entry),
    sampleLimit: limit('sample_limit'),
    targetLimit: limit('target_limit'),
    labelLimit: limit('label_limit'),
    labelNameLengthLimit: limit('label_name_length_limit'),
    labelValueLengthLimit: limit('label_value_length_limit'),
    bodySizeLimitInBytes: sizeOf(fields['body_size_limit']),
    relabelRules: rulesOf(entry['relabel_configs'], 'target'),
    metricRelabelRules: rulesOf(entry['metric_relabel_configs'], 'metric'),
    discoveries: Object.fromEntries(
      DISCOVERIES.filter((name) => entry[name] !== undefined).map((name) => [name, entry[name]]),
    ),
  };
}

/** Reads one entry, as YAML gave it; refused in Prometheus' words. */
export function readScrapeConfig(
  entry: unknown,
  defaults: ScrapeDefaults = {},
): { readonly config: ScrapeConfig } | { readonly error: string } {
  if (entry === null || entry === undefined) return { error: 'empty or null scrape config section' };
  const problem = fieldsProblem(entry, SHAPE, 'config.ScrapeConfig');
  if (problem !== undefined) return { error: problem };
  try {
    return { config: completed(entry as JsonObject, defaults) };
  } catch (error) {
    if (error instanceof ConfigProblem) return { error: error.message };
    throw error;
  }
}
