/** A target that is scraped: who it is, how to ask it, and how its samples are named. Models scrape/target.go and scrape.go of Prometheus. */
import { LIMITS } from '../../../../../base/limits.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import type { ScrapeConfig } from '../config/scrape-config.ts';
import { plainFloat } from '../../../../../base/go/float.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type Labels, labelsFrom, METRIC_NAME, valueOf, withLabel } from '../labels.ts';
import { relabel } from '../relabel/relabel.ts';
import type { LabelPairs } from '../text/parse.ts';

export interface Target {
  readonly config: ScrapeConfig;
  /** All, those that begin with `__` too. */
  readonly labels: Labels;
  readonly url: string;
}

export interface ScrapeRequest {
  /** Host and port as the target names them. */
  readonly address: string;
  readonly method: 'GET';
  readonly uri: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The labels that are written to its samples. */
export function publicLabels({ labels }: Pick<Target, 'labels'>): Labels {
  return labels.filter((_, i) => !(labels[i - (i % 2)] as string).startsWith('__'));
}

/** Interval and time-out: relabelling may have changed those of the configuration. */
export function timingOf({ config, labels }: Target): {
  readonly intervalInMs: number;
  readonly timeoutInMs: number;
} {
  const read = (name: string, otherwise: number) => {
    const duration = parseDuration(valueOf(labels, name));
    return 'error' in duration ? otherwise : duration.milliseconds;
  };
  return {
    // Relabeling can set an interval that the configuration may not.
    intervalInMs: Math.max(
      read('__scrape_interval__', config.scrapeIntervalInMs),
      LIMITS.shortestIntervalInMs,
    ),
    timeoutInMs: read('__scrape_timeout__', config.scrapeTimeoutInMs),
  };
}

/** What is asked, or why nothing can be. */
export function requestOf(target: Target): ScrapeRequest | { readonly error: string } {
  const { config, labels, url } = target;
  const scheme = valueOf(labels, '__scheme__');
  if (scheme !== 'http' && scheme !== 'https')
    return { error: `Get ${quote(url)}: unsupported protocol scheme ${quote(scheme)}` };
  const address = valueOf(labels, '__address__');
  return {
    address,
    method: 'GET',
    uri: url.slice(`${scheme}://${address}`.length),
    headers: {
      Accept: config.accept,
      'Accept-Encoding': config.isCompressed ? 'gzip' : 'identity',
      ...config.headers,
      'X-Prometheus-Scrape-Timeout-Seconds': plainFloat(timingOf(target).timeoutInMs / 1000),
    },
  };
}

/** A scraped label that the target has, too, is kept under another name. */
function exportedName(name: string, labels: ReadonlyMap<string, string>): string {
  let exported = `exported_${name}`;
  while (labels.has(exported)) exported = `exported_${exported}`;
  return exported;
}

/** Labels under which a sample is stored; undefined: a rule drops it. */
export function sampleLabels(target: Target, scraped: LabelPairs): Labels | undefined {
  const labels = new Map(scraped.filter(([, value]) => value !== ''));
  const own = publicLabels(target);
  const names = new Set(scraped.map(([name]) => name));
  const conflicting: (readonly [string, string])[] = [];
  for (let i = 0; i < own.length; i += 2) {
    const name = own[i] as string;
    if (target.config.honorLabels && names.has(name)) continue;
    const value = labels.get(name);
    if (value !== undefined) conflicting.push([name, value]);
    labels.set(name, own[i + 1] as string);
  }
  // Short names first, so that each finds the shortest free one.
  conflicting.sort(([a], [b]) => a.length - b.length);
  for (const [name, value] of conflicting) labels.set(exportedName(name, labels), value);
  return relabel(target.config.metricRelabelRules, labels) && labels.size > 0
    ? labelsFrom(labels)
    : undefined;
}

/** Labels of a series about the scrape itself. */
export function reportLabels(own: Labels, metric: string): Labels {
  return withLabel(own, METRIC_NAME, metric);
}
