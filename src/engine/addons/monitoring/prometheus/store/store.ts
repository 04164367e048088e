/**
 * The storage: series by their labels, their samples in chunks. Plain data that is never changed; a scrape gives a new store that shares nearly
 * everything with the last. Models the head of tsdb of Prometheus: samples of a series come in the order of their times.
 */
import { type Labels, valueOf } from '../labels.ts';
import { type Chunk, type Samples, type SampleValue, sealed, unpack, withSample } from './chunk.ts';
import { SeriesDirectory } from './directory.ts';
import { type Matcher, compileMatcher } from './matcher.ts';

/** Newest chunk last; only that one grows. */
type SeriesData = readonly Chunk[];

export interface Store {
  readonly directory: SeriesDirectory;
  /** Chunks by number of series, in pages: a scrape copies those it touches. */
  readonly pages: readonly (readonly SeriesData[])[];
}

export interface StoredSeries extends Samples {
  readonly labels: Labels;
}

export const EMPTY_STORE: Store = { directory: SeriesDirectory.EMPTY, pages: [] };

const PAGE = 128;
const SAMPLES_IN_CHUNK = 120;

/** Why a sample was not taken. */
export type Refusal = 'out of order' | 'duplicate';

/** Samples that are written together. Nothing of them is in any store until `store` is asked for. */
export class Appender {
  private directory: SeriesDirectory;
  private readonly pages: (readonly SeriesData[])[];
  private readonly owned = new Set<number>();

  constructor(store: Store) {
    this.directory = store.directory;
    this.pages = [...store.pages];
  }

  store(): Store {
    return { directory: this.directory, pages: this.pages };
  }

  /** The number under which samples of a series are written; a new one when there is none. */
  numberOf(labels: Labels, key?: string): number {
    const known = this.directory.numberOf(labels, key);
    if (known !== undefined) return known;
    const number = this.directory.size;
    this.directory = this.directory.with(labels);
    this.page(Math.floor(number / PAGE)).push([]);
    return number;
  }

  append(number: number, timeMs: number, value: SampleValue): Refusal | undefined {
    const page = this.page(Math.floor(number / PAGE));
    const chunks = page[number % PAGE] as SeriesData;
    const last = chunks.at(-1);
    if (last !== undefined && timeMs <= last.lastMs) {
      if (timeMs < last.lastMs) return 'out of order';
      return value !== 'stale' && Object.is(value, last.lastValue) ? undefined : 'duplicate';
    }
    const isFull = last !== undefined && last.count >= SAMPLES_IN_CHUNK;
    const newest = withSample(isFull ? undefined : last, timeMs, value);
    // Nearly all series have one chunk, and get another once in many scrapes.
    if (!isFull && chunks.length <= 1) page[number % PAGE] = [newest];
    else page[number % PAGE] = [...chunks.slice(0, -1), ...(isFull ? [sealed(last)] : []), newest];
    return undefined;
  }

  private page(index: number): SeriesData[] {
    if (!this.owned.has(index)) {
      this.owned.add(index);
      this.pages[index] = [...(this.pages[index] ?? [])];
    }
    return this.pages[index] as SeriesData[];
  }
}

function chunksOf(store: Store, number: number): SeriesData {
  return store.pages[Math.floor(number / PAGE)]?.[number % PAGE] ?? [];
}

/** Samples of a series from `fromMs` to `toMs`, both included. A few more may come with them. */
function samplesOf(store: Store, number: number, fromMs: number, toMs: number): Samples | undefined {
  const chunks = chunksOf(store, number).filter((chunk) => chunk.lastMs >= fromMs && chunk.firstMs <= toMs);
  const count = chunks.reduce((sum, chunk) => sum + chunk.count, 0);
  if (count === 0) return undefined;
  const times = new Float64Array(count);
  const values = new Float64Array(count);
  const stale = new Uint8Array(count);
  let at = 0;
  let hasStale = false;
  for (const chunk of chunks) {
    hasStale = unpack(chunk, times, values, stale, at) || hasStale;
    at += chunk.count;
  }
  return hasStale ? { times, values, stale } : { times, values };
}

/** The shortest list of numbers that holds all series a matcher lets through; undefined when it also lets through series without the label. */
function candidates(
  directory: SeriesDirectory,
  matcher: Matcher,
  test: (text: string) => boolean,
): readonly number[] | undefined {
  if (test('')) return undefined;
  if (matcher.operator === '=') return directory.withLabel(matcher.name, matcher.value);
  const numbers = directory
    .values(matcher.name)
    .filter(test)
    .map((value) => directory.withLabel(matcher.name, value));
  return numbers.length === 1 ? (numbers[0] as readonly number[]) : numbers.flat().sort((a, b) => a - b);
}

/** Numbers of the series that all matchers let through. */
export function findSeries({ directory }: Store, matchers: readonly Matcher[]): readonly number[] {
  const tests = matchers.map((matcher) => ({ name: matcher.name, test: compileMatcher(matcher) }));
  let shortest: readonly number[] | undefined;
  matchers.forEach((matcher, i) => {
    const found = candidates(directory, matcher, (tests[i] as { test: (text: string) => boolean }).test);
    if (found !== undefined && (shortest === undefined || found.length < shortest.length)) shortest = found;
  });
  const numbers = shortest ?? Array.from({ length: directory.size }, (_, number) => number);
  return numbers.filter((number) => {
    if (number >= directory.size) return false;
    const labels = directory.labelsOf(number);
    return tests.every(({ name, test }) => test(valueOf(labels, name)));
  });
}

/** Series with samples in a span of time. */
export function select(
  store: Store,
  matchers: readonly Matcher[],
  fromMs: number,
  toMs: number,
): readonly StoredSeries[] {
  const found: StoredSeries[] = [];
  for (const number of findSeries(store, matchers)) {
    const samples = samplesOf(store, number, fromMs, toMs);
    if (samples !== undefined) found.push({ labels: store.directory.labelsOf(number), ...samples });
  }
  return found;
}

/** The store without chunks that ended before `beforeMs`, nor series that have none left. Numbers change when a series goes. */
export function truncate(store: Store, beforeMs: number): Store {
  const labels: Labels[] = [];
  const data: SeriesData[] = [];
  let isChanged = false;
  for (let number = 0; number < store.directory.size; number += 1) {
    const chunks = chunksOf(store, number);
    const kept = chunks.filter((chunk) => chunk.lastMs >= beforeMs);
    isChanged ||= kept.length < chunks.length || kept.length === 0;
    if (kept.length === 0) continue;
    labels.push(store.directory.labelsOf(number));
    data.push(kept.length < chunks.length ? kept : chunks);
  }
  if (!isChanged) return store;
  const pages = Array.from({ length: Math.ceil(data.length / PAGE) }, (_, i) =>
    data.slice(i * PAGE, (i + 1) * PAGE),
  );
  return {
    directory: labels.length === store.directory.size ? store.directory : SeriesDirectory.of(labels),
    pages,
  };
}

/** What the storage holds, for a person to see. */
export function storeSize({ directory, pages }: Store): {
  readonly series: number;
  readonly samples: number;
  readonly bytes: number;
} {
  const chunks = pages.flat(2);
  return {
    series: directory.size,
    samples: chunks.reduce((sum, { count }) => sum + count, 0),
    bytes: chunks.reduce((sum, { size }) => sum + size, 0),
  };
}
