/** What becomes of a discovered target: its labels after relabelling, and the address to scrape. Models scrape/target.go (PopulateLabels) of Prometheus. */
import { percentEncode } from '../../../../../base/go/url.ts';
import { parseDuration, printDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import type { ScrapeConfig } from '../config/scrape-config.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type Labels, labelsFrom, valueOf } from '../labels.ts';
import { type LabelMap, relabel } from './relabel.ts';

const ADDRESS = '__address__';
const PARAMETER = '__param_';

export type TargetRead =
  | {
      /** All but the `__meta_` ones; those that begin with `__` are not written to samples. */
      readonly labels: Labels;
      readonly url: string;
    }
  | { readonly dropped: true }
  | { readonly error: string };

/** Labels as they were discovered, completed from the scrape configuration, before any rule. */
function discoveredLabels(
  config: ScrapeConfig,
  target: Readonly<Record<string, string>>,
  group: Readonly<Record<string, string>>,
): LabelMap {
  const labels: LabelMap = new Map(
    Object.entries({ ...group, ...target }).filter(([, value]) => value !== ''),
  );
  const completed: readonly (readonly [string, string])[] = [
    ['job', config.jobName],
    ['__scrape_interval__', printDuration(config.scrapeIntervalInMs)],
    ['__scrape_timeout__', printDuration(config.scrapeTimeoutInMs)],
    ['__metrics_path__', config.metricsPath],
    ['__scheme__', config.scheme],
    ['__convert_classic_histograms_to_nhcb__', 'false'],
    ['__always_scrape_classic_histograms__', 'false'],
    ['__scrape_native_histograms__', 'false'],
    ...Object.entries(config.params).map(([name, values]) => [PARAMETER + name, values[0] ?? ''] as const),
  ];
  for (const [name, value] of completed) if (!labels.has(name) && value !== '') labels.set(name, value);
  return labels;
}

/** What makes a target impossible to scrape. */
function targetProblem(labels: LabelMap): string | undefined {
  const address = labels.get(ADDRESS) ?? '';
  if (address === '') return 'no address';
  if (address.includes('/')) return `${quote(address)} is not a valid hostname`;
  const texts = {
    interval: labels.get('__scrape_interval__') ?? '',
    timeout: labels.get('__scrape_timeout__') ?? '',
  };
  const durations: number[] = [];
  for (const [name, text] of Object.entries(texts)) {
    const read = parseDuration(text);
    if ('error' in read) return `error parsing scrape ${name}: ${read.error}`;
    if (read.milliseconds === 0) return `scrape ${name} cannot be 0`;
    durations.push(read.milliseconds);
  }
  if ((durations[1] as number) > (durations[0] as number))
    return `scrape timeout cannot be greater than scrape interval (${quote(texts.timeout)} > ${quote(texts.interval)})`;
  return undefined;
}

const escapeQuery = (text: string): string =>
  percentEncode(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');

function urlOf(labels: Labels, params: ScrapeConfig['params']): string {
  const query = new Map(Object.entries(params).map(([name, values]) => [name, [...values]]));
  for (let i = 0; i < labels.length; i += 2) {
    const name = labels[i] as string;
    if (!name.startsWith(PARAMETER)) continue;
    const key = name.slice(PARAMETER.length);
    query.set(key, [labels[i + 1] as string, ...(query.get(key) ?? []).slice(1)]);
  }
  const pairs = [...query]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, values]) => values.map((value) => `${escapeQuery(name)}=${escapeQuery(value)}`));
  const path = valueOf(labels, '__metrics_path__');
  const slashed = path === '' || path.startsWith('/') ? path : `/${path}`;
  return `${valueOf(labels, '__scheme__')}://${valueOf(labels, ADDRESS)}${encodeURI(slashed).replaceAll('?', '%3F')}${pairs.length > 0 ? `?${pairs.join('&')}` : ''}`;
}

export function readTarget(
  config: ScrapeConfig,
  target: Readonly<Record<string, string>>,
  group: Readonly<Record<string, string>>,
): TargetRead {
  const labels = discoveredLabels(config, target, group);
  if (!relabel(config.relabelRules, labels)) return { dropped: true };
  const problem = targetProblem(labels);
  if (problem !== undefined) return { error: problem };
  if (!labels.has('instance')) labels.set('instance', labels.get(ADDRESS) as string);
  const final = labelsFrom([...labels].filter(([name]) => !name.startsWith('__meta_')));
  return { labels: final, url: urlOf(final, config.params) };
}
