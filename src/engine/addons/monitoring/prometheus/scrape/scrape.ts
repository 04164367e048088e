/**
 * Takes in what a target has answered: its samples, the ends of series that it no longer serves, and the series about the scrape itself. Models the
 * scrape loop of scrape/scrape.go of Prometheus. A scrape counts as a whole: one mistake, and nothing of it is stored.
 */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { keyOf, type Labels, labelsText, METRIC_NAME, valueOf } from '../labels.ts';
import type { SampleValue } from '../store/chunk.ts';
import { Appender, type Store } from '../store/store.ts';
import { mediaTypeFor } from '../text/content-type.ts';
import { parseText, type SampleEntry } from '../text/parse.ts';
import { labelLimitProblem } from './limits.ts';
import { publicLabels, reportLabels, sampleLabels, type Target, timingOf } from './target.ts';

export type ScrapeReply =
  | { readonly status: number; readonly reason: string; readonly contentType: string; readonly body: string }
  | { readonly error: string };

/** A series as it is stored, with the key of its labels. */
interface KnownSeries {
  readonly labels: Labels;
  readonly key: string;
}

/** What is remembered of a target from one scrape to the next. */
export interface ScrapeMemory {
  /** Series by the text in which the target writes them, so that relabelling is done once. Undefined: a rule drops it. */
  readonly known: ReadonlyMap<string, KnownSeries | undefined>;
  /** Those that the last scrape has brought, by their keys: one that does not come again is ended. */
  readonly current: ReadonlyMap<string, KnownSeries>;
}

export const NO_MEMORY: ScrapeMemory = { known: new Map(), current: new Map() };

export interface Scraped {
  readonly store: Store;
  readonly memory: ScrapeMemory;
  /** Why the scrape has failed. */
  readonly error?: string;
}

/** Samples that say they are older than that, or from the future, are left out. */
const OLDEST_IN_MS = 3_600_000;
const NEWEST_IN_MS = 600_000;

interface Counts {
  scraped: number;
  /** What relabelling has left. */
  kept: number;
  /** Series that were not there before. */
  added: number;
}

class ScrapeProblem extends Error {}

/** The samples of one answer. */
class Intake {
  readonly counts: Counts = { scraped: 0, kept: 0, added: 0 };
  readonly known = new Map<string, KnownSeries | undefined>();
  readonly current = new Map<string, KnownSeries>();
  private isOverLimit = false;
  private taken = 0;
  private readonly written = new Set<number>();
  private readonly target: Target;
  private readonly memory: ScrapeMemory;
  private readonly appender: Appender;
  private readonly atMs: number;

  constructor(target: Target, memory: ScrapeMemory, appender: Appender, atMs: number) {
    this.target = target;
    this.memory = memory;
    this.appender = appender;
    this.atMs = atMs;
  }

  read(body: string, contentType: string): void {
    const media = mediaTypeFor(contentType, this.target.config.fallbackType);
    if ('error' in media) throw new ScrapeProblem(media.error);
    if (media.type === 'application/vnd.google.protobuf')
      throw new ScrapeProblem('the protobuf format is not part of this model');
    const { entries, error } = parseText(body, media.type, this.memory.known);
    for (const entry of entries) if (entry.entry === 'sample') this.sample(entry);
    if (error !== undefined) throw new ScrapeProblem(error);
    if (this.isOverLimit) throw new ScrapeProblem('sample limit exceeded');
  }

  private seriesOf(entry: SampleEntry): KnownSeries | undefined {
    const labels = sampleLabels(this.target, entry.labels);
    if (labels === undefined) return undefined;
    if (valueOf(labels, METRIC_NAME) === '') throw new ScrapeProblem('missing metric name (__name__ label)');
    const problem = labelLimitProblem(labels, this.target.config);
    if (problem !== undefined) throw new ScrapeProblem(problem);
    const names = entry.labels.map(([name]) => name).sort();
    const twice = names.find((name, i) => name === names[i + 1]);
    if (twice !== undefined)
      throw new ScrapeProblem(`label name ${quote(twice)} is not unique: invalid sample`);
    if (labels.some((name, i) => i % 2 === 0 && name === ''))
      throw new ScrapeProblem(`invalid metric name or label names: ${labelsText(labels)}`);
    return { labels, key: keyOf(labels) };
  }

  private sample(entry: SampleEntry): void {
    this.counts.scraped += 1;
    const isRepeated = this.known.has(entry.raw);
    const isKnown = isRepeated || this.memory.known.has(entry.raw);
    const series = isRepeated
      ? this.known.get(entry.raw)
      : isKnown
        ? this.memory.known.get(entry.raw)
        : this.seriesOf(entry);
    this.known.set(entry.raw, series);
    if (series === undefined) return;
    const ownMs = this.target.config.honorTimestamps ? entry.timestampMs : undefined;
    const isStored =
      !(isRepeated && ownMs === undefined) && this.append(series, ownMs ?? this.atMs, entry.value);
    this.counts.kept += 1;
    if (!isStored) {
      // A series that never got a sample is new again next time.
      if (!isKnown) this.known.delete(entry.raw);
      return;
    }
    if (!isKnown && !this.isOverLimit) this.counts.added += 1;
    if (ownMs === undefined || this.target.config.trackTimestampsStaleness)
      this.current.set(series.key, series);
  }

  private append({ labels, key }: KnownSeries, timeMs: number, value: number): boolean {
    const { sampleLimit } = this.target.config;
    this.taken += 1;
    if (sampleLimit > 0 && this.taken > sampleLimit) {
      this.isOverLimit = true;
      return false;
    }
    if (timeMs > this.atMs + NEWEST_IN_MS || timeMs < this.atMs - OLDEST_IN_MS) return false;
    const number = this.appender.numberOf(labels, key);
    const refusal = this.appender.append(number, timeMs, value);
    // Two that became one by relabelling: the first counts, and nobody complains.
    const isTaken = refusal === undefined || (refusal === 'duplicate' && this.written.has(number));
    if (isTaken) this.written.add(number);
    return isTaken;
  }
}

function writeAll(appender: Appender, series: Iterable<Labels>, atMs: number, value: SampleValue): void {
  for (const labels of series) appender.append(appender.numberOf(labels), atMs, value);
}

/** Ends all series of `before` that `now` does not have. */
function endMissing(
  appender: Appender,
  before: ScrapeMemory['current'],
  now: ScrapeMemory['current'],
  atMs: number,
): void {
  const missing: Labels[] = [];
  for (const [key, { labels }] of before) if (!now.has(key)) missing.push(labels);
  writeAll(appender, missing, atMs, 'stale');
}

interface Report extends Counts {
  readonly isUp: boolean;
  readonly durationInS: number;
  /** −1: more than the limit. */
  readonly bytes: number;
}

function reportValues(
  { config, ...target }: Target,
  report: Report,
): readonly (readonly [metric: string, value: number])[] {
  const values: (readonly [string, number])[] = [
    ['up', report.isUp ? 1 : 0],
    ['scrape_duration_seconds', report.durationInS],
    ['scrape_samples_scraped', report.scraped],
    ['scrape_samples_post_metric_relabeling', report.kept],
    ['scrape_series_added', report.added],
  ];
  if (config.hasExtraMetrics)
    values.push(
      ['scrape_timeout_seconds', timingOf({ config, ...target }).timeoutInMs / 1000],
      ['scrape_sample_limit', config.sampleLimit],
      ['scrape_body_size_bytes', report.bytes],
    );
  return values;
}

function writeReport(store: Store, target: Target, report: Report, atMs: number): Store {
  const appender = new Appender(store);
  const own = publicLabels(target);
  for (const [metric, value] of reportValues(target, report))
    appender.append(appender.numberOf(reportLabels(own, metric)), atMs, value);
  return appender.store();
}

const BODY_TOO_LARGE = 'body size limit exceeded';

/** What is wrong with the answer, before it is read. */
function replyProblem(reply: ScrapeReply, limitInBytes: number): string | undefined {
  if ('error' in reply) return reply.error;
  if (reply.status !== 200) return `server returned HTTP status ${reply.status} ${reply.reason}`.trimEnd();
  return limitInBytes > 0 && utf8Bytes(reply.body).length >= limitInBytes ? BODY_TOO_LARGE : undefined;
}

/** Stores an answer that came for a scrape of `atMs`, after `durationInS`. */
export function takeScrape(
  store: Store,
  target: Target,
  memory: ScrapeMemory,
  reply: ScrapeReply,
  atMs: number,
  durationInS: number,
): Scraped {
  const problem = replyProblem(reply, target.config.bodySizeLimitInBytes);
  const body = problem === undefined && 'body' in reply ? reply.body : '';
  const bytes = problem === BODY_TOO_LARGE ? -1 : target.config.hasExtraMetrics ? utf8Bytes(body).length : 0;
  const appender = new Appender(store);
  const intake = new Intake(target, memory, appender, atMs);
  let error = problem;
  if (body !== '' && 'body' in reply)
    try {
      intake.read(body, reply.contentType);
    } catch (caught) {
      if (!(caught instanceof ScrapeProblem)) throw caught;
      error = caught.message;
    }
  const { counts, known, current } = intake;
  const report = { ...counts, isUp: error === undefined, durationInS, bytes };
  const isRead = body !== '' && error === undefined;
  // Samples of a scrape that failed are forgotten; that they were seen is not.
  const writer = isRead ? appender : new Appender(store);
  endMissing(writer, memory.current, current, atMs);
  const next = { known: isRead ? known : new Map([...memory.known, ...known]), current };
  const written = writeReport(writer.store(), target, report, atMs);
  return { store: written, memory: next, ...(error === undefined ? {} : { error }) };
}

/** A target is gone: all its series end. */
export function endTarget(store: Store, target: Target, memory: ScrapeMemory, atMs: number): Store {
  const appender = new Appender(store);
  endMissing(appender, memory.current, new Map(), atMs);
  const own = publicLabels(target);
  const report = { scraped: 0, kept: 0, added: 0, isUp: false, durationInS: 0, bytes: 0 };
  const reports = reportValues(target, report).map(([metric]) => reportLabels(own, metric));
  writeAll(appender, reports, atMs, 'stale');
  return appender.store();
}

/** Why no target of a job is scraped; undefined: they are. */
export function targetLimitProblem(count: number, limit: number): string | undefined {
  return limit > 0 && count > limit
    ? `target_limit exceeded (number of targets: ${count}, limit: ${limit})`
    : undefined;
}
