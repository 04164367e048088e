/**
 * Reads what a target serves, in the classic text format and in OpenMetrics. Models model/textparse (promparse.go, openmetricsparse.go) of Prometheus,
 * with its errors word for word.
 */
import { quote } from '../../../../../base/go/quote.ts';
import { openMetricsFloat, parseFloat64 } from '../../../../../base/go/float.ts';
import { fromByteText, hasForeignBytes, toByteText } from './bytes.ts';
import { CLASSIC, OPEN_METRICS, Scanner, type TokenKind } from './tokens.ts';

export type MetricType =
  'counter' | 'gauge' | 'histogram' | 'summary' | 'gaugehistogram' | 'info' | 'stateset' | 'unknown';

/** Names and values as they came: a name may come twice, which is for the reader to refuse. The metric's name is `__name__`. */
export type LabelPairs = readonly (readonly [name: string, value: string])[];

export interface Exemplar {
  readonly labels: LabelPairs;
  readonly value: number;
  readonly timestampMs?: number;
}

export interface SampleEntry {
  readonly entry: 'sample';
  /** The series as it was written. */
  readonly raw: string;
  readonly labels: LabelPairs;
  readonly value: number;
  readonly timestampMs?: number;
  readonly exemplar?: Exemplar;
}

export type TextEntry =
  | { readonly entry: 'help'; readonly name: string; readonly text: string }
  | { readonly entry: 'type'; readonly name: string; readonly type: MetricType }
  | { readonly entry: 'unit'; readonly name: string; readonly unit: string }
  | { readonly entry: 'comment'; readonly text: string }
  | SampleEntry;

/** An error ends the reading; entries before it stand, though a scrape with an error counts as failed. */
export interface TextRead {
  readonly entries: readonly TextEntry[];
  readonly error?: string;
}

const CLASSIC_TYPES: Readonly<Record<string, MetricType>> = {
  counter: 'counter',
  gauge: 'gauge',
  histogram: 'histogram',
  summary: 'summary',
  untyped: 'unknown',
};
const OPEN_METRICS_TYPES: Readonly<Record<string, MetricType>> = {
  counter: 'counter',
  gauge: 'gauge',
  histogram: 'histogram',
  gaugehistogram: 'gaugehistogram',
  summary: 'summary',
  info: 'info',
  stateset: 'stateset',
  unknown: 'unknown',
};

const NONE: ReadonlySet<string> = new Set();

class ParseProblem extends Error {}

const escapedValue = (text: string): string =>
  text.includes('\\') ? text.replace(/\\(["\\n])/g, (_, char: string) => (char === 'n' ? '\n' : char)) : text;
const escapedHelp = (text: string): string =>
  text.includes('\\') ? text.replace(/\\([\\n])/g, (_, char: string) => (char === 'n' ? '\n' : char)) : text;

const NO_PAIRS: LabelPairs = [];

interface Series {
  readonly name: string | undefined;
  readonly labels: LabelPairs;
}

/** What both formats share; they differ in words, types and the end of a line. */
abstract class TextParser {
  protected readonly scanner: Scanner;
  /** Where the entry that is read began. */
  protected lineStart = 0;
  /** Of the newest TYPE line: says which labels hold numbers. */
  private type: MetricType | undefined;
  private readonly types: Readonly<Record<string, MetricType>>;

  private readonly known: Pick<ReadonlySet<string>, 'has'>;

  constructor(
    scanner: Scanner,
    types: Readonly<Record<string, MetricType>>,
    known: Pick<ReadonlySet<string>, 'has'>,
  ) {
    this.scanner = scanner;
    this.types = types;
    this.known = known;
  }

  read(): TextRead {
    const entries: TextEntry[] = [];
    try {
      for (;;) {
        const entry = this.knownLine() ?? this.entry();
        if (entry === undefined) return { entries };
        entries.push(entry);
      }
    } catch (error) {
      if (error instanceof ParseProblem) return { entries, error: error.message };
      throw error;
    }
  }

  /** Most lines of most scrapes: another value of a series that was there before. */
  private knownLine(): SampleEntry | undefined {
    PLAIN_LINE.lastIndex = this.scanner.at;
    const line = PLAIN_LINE.exec(this.scanner.bytes);
    if (line === null) return undefined;
    const raw = fromByteText(line[1] as string);
    if (!this.known.has(raw)) return undefined;
    this.scanner.at = PLAIN_LINE.lastIndex;
    return { entry: 'sample', raw, labels: NO_PAIRS, value: Number(line[2]) };
  }

  protected abstract entry(): TextEntry | undefined;
  protected abstract metadataText(keyword: TokenKind): string;
  protected abstract endOfSeries(kind: TokenKind): Omit<SampleEntry, 'entry' | 'raw' | 'labels'>;

  protected soFar(): string {
    return quote(fromByteText(this.scanner.bytes.slice(this.lineStart, this.scanner.at)));
  }

  protected unexpected(expected: string, kind: TokenKind): ParseProblem {
    const { bytes, start, at } = this.scanner;
    const end = Math.min(bytes.length, at + 1);
    const got = quote(fromByteText(bytes.slice(start, end)));
    const line = quote(fromByteText(bytes.slice(this.lineStart, end)));
    return new ParseProblem(`${expected}, got ${got} (${quote(kind)}) while parsing: ${line}`);
  }

  /** `text` stands behind `from` characters of the newest word. */
  protected float(from = 0): number {
    const text = fromByteText(this.scanner.word().slice(from));
    const value = /[pP_]/.test(text) ? { error: 'unsupported character in float' } : parseFloat64(text);
    if (typeof value !== 'number') throw new ParseProblem(`${value.error} while parsing: ${this.soFar()}`);
    return value;
  }

  /** Behind `HELP`, `TYPE` or `UNIT`. */
  protected metadata(keyword: TokenKind): TextEntry {
    const kind = this.scanner.next();
    if (kind !== 'MNAME') throw this.unexpected(`expected metric name after ${keyword}`, kind);
    const word = this.scanner.word();
    const name = fromByteText(word.startsWith('"') ? word.slice(1, -1) : word);
    const text = this.metadataText(keyword);
    if (keyword === 'HELP') {
      const help = fromByteText(text);
      if (hasForeignBytes(help))
        throw new ParseProblem(`help text ${quote(help)} is not a valid utf8 string`);
      return { entry: 'help', name, text: escapedHelp(help) };
    }
    if (keyword === 'UNIT') {
      if (text !== '' && !name.endsWith(`_${text}`))
        throw new ParseProblem(`unit ${quote(text)} not a suffix of metric ${quote(name)}`);
      return { entry: 'unit', name, unit: text };
    }
    const type = Object.hasOwn(this.types, text) ? this.types[text] : undefined;
    if (type === undefined) throw new ParseProblem(`invalid metric type ${quote(fromByteText(text))}`);
    this.type = type;
    return { entry: 'type', name, type };
  }

  /** From the metric's name, or the brace, to the end of the line. */
  protected sample(first: TokenKind): SampleEntry {
    let series: Series = { name: undefined, labels: [] };
    let { at } = this.scanner;
    let kind = first;
    if (first === 'MNAME') {
      series = { name: this.scanner.bytes.slice(this.lineStart, at).trimStart(), labels: [] };
      kind = this.scanner.next();
    }
    if (kind === 'BOPEN') {
      series = this.labels(series.name, false);
      ({ at } = this.scanner);
      kind = this.scanner.next();
    }
    const raw = fromByteText(this.scanner.bytes.slice(this.lineStart, at));
    if (series.name === undefined)
      throw new ParseProblem(`metric name not set while parsing: ${this.soFar()}`);
    const labels: LabelPairs = [['__name__', series.name], ...series.labels];
    return { entry: 'sample', raw, labels, ...this.endOfSeries(kind) };
  }

  /** Between braces. In an exemplar, a text alone names nothing. */
  protected labels(metric: string | undefined, isExemplar: boolean): Series {
    const labels: [string, string][] = [];
    let name = metric;
    let kind = this.scanner.next();
    while (kind !== 'BCLOSE') {
      if (kind !== 'LNAME' && kind !== 'QSTRING') throw this.unexpected('expected label name', kind);
      const word = this.scanner.word();
      const label = escapedValue(fromByteText(kind === 'QSTRING' ? word.slice(1, -1) : word));
      const isQuoted = kind === 'QSTRING';
      kind = this.scanner.next();
      if (isQuoted && (kind === 'COMMA' || kind === 'BCLOSE')) {
        if (isExemplar) throw this.unexpected('expected label name', kind);
        if (name !== undefined)
          throw new ParseProblem(`metric name already set while parsing: ${this.soFar()}`);
        name = label;
        if (kind === 'COMMA') kind = this.scanner.next();
        continue;
      }
      labels.push([label, this.labelValue(label, kind)]);
      kind = this.behindLabel(this.scanner.next());
    }
    return { name, labels };
  }

  protected behindLabel(kind: TokenKind): TokenKind {
    return kind === 'COMMA' ? this.scanner.next() : kind;
  }

  private labelValue(label: string, equal: TokenKind): string {
    if (equal !== 'EQUAL') throw this.unexpected('expected equal', equal);
    const kind = this.scanner.next();
    if (kind !== 'LVALUE') throw this.unexpected('expected label value', kind);
    const value = fromByteText(this.scanner.word());
    if (hasForeignBytes(value)) throw new ParseProblem(`invalid UTF-8 label value: ${quote(value)}`);
    return this.normalized(label, escapedValue(value.slice(1, -1)));
  }

  /** Numbers in `le` and `quantile` are written in one way, whatever the target wrote. */
  private normalized(label: string, value: string): string {
    const isNumber =
      (this.type === 'histogram' && label === 'le') || (this.type === 'summary' && label === 'quantile');
    const number = isNumber ? parseFloat64(value) : undefined;
    return typeof number === 'number' ? openMetricsFloat(number) : value;
  }
}

class ClassicParser extends TextParser {
  constructor(bytes: string, known: Pick<ReadonlySet<string>, 'has'>) {
    super(new Scanner(bytes.endsWith('\n') ? bytes : `${bytes}\n`, CLASSIC), CLASSIC_TYPES, known);
  }

  protected override entry(): TextEntry | undefined {
    for (;;) {
      this.lineStart = this.scanner.at;
      const kind = this.scanner.next();
      switch (kind) {
        case 'EOF':
          return undefined;
        case 'LINEBREAK':
          continue;
        case 'HELP':
        case 'TYPE':
          return this.metadata(kind);
        case 'COMMENT': {
          const text = fromByteText(this.scanner.word());
          this.expectLineBreak('comment');
          return { entry: 'comment', text };
        }
        case 'BOPEN':
        case 'MNAME':
          return this.sample(kind);
        default:
          throw this.unexpected('expected a valid start token', kind);
      }
    }
  }

  private expectLineBreak(after: string): void {
    const kind = this.scanner.next();
    if (kind !== 'LINEBREAK') throw this.unexpected(`linebreak expected after ${after}`, kind);
  }

  protected override metadataText(keyword: TokenKind): string {
    const kind = this.scanner.next();
    if (kind !== 'TEXT') throw new ParseProblem(`expected text in ${keyword}, got ${kind}`);
    const text = this.scanner.word().slice(1);
    if (keyword === 'TYPE' && !Object.hasOwn(CLASSIC_TYPES, text)) return text;
    this.expectLineBreak('metadata');
    return text;
  }

  protected override endOfSeries(kind: TokenKind): Omit<SampleEntry, 'entry' | 'raw' | 'labels'> {
    if (kind !== 'VALUE') throw this.unexpected('expected value after metric', kind);
    const value = this.float();
    const behind = this.scanner.next();
    if (behind === 'LINEBREAK') return { value };
    if (behind !== 'TIMESTAMP') throw this.unexpected('expected timestamp or new record', behind);
    const digits = this.scanner.word();
    const timestampMs = Number(digits);
    if (timestampMs >= 2 ** 63)
      throw new ParseProblem(
        `strconv.ParseInt: parsing ${quote(digits)}: value out of range while parsing: ${this.soFar()}`,
      );
    const end = this.scanner.next();
    if (end !== 'LINEBREAK') throw this.unexpected('expected next entry after timestamp', end);
    return { value, timestampMs };
  }
}

class OpenMetricsParser extends TextParser {
  constructor(bytes: string, known: Pick<ReadonlySet<string>, 'has'>) {
    super(new Scanner(bytes, OPEN_METRICS), OPEN_METRICS_TYPES, known);
  }

  protected override entry(): TextEntry | undefined {
    this.lineStart = this.scanner.at;
    const kind = this.scanner.next();
    switch (kind) {
      case 'EOFWORD':
        if (this.scanner.next() !== 'EOF') throw new ParseProblem('unexpected data after # EOF');
        return undefined;
      case 'EOF':
        throw this.unfinished();
      case 'HELP':
      case 'TYPE':
      case 'UNIT':
        return this.metadata(kind);
      case 'BOPEN':
      case 'MNAME':
        return this.sample(kind);
      default:
        throw this.unexpected('expected a valid start token', kind);
    }
  }

  private unfinished(): ParseProblem {
    return new ParseProblem('data does not end with # EOF');
  }

  protected override metadataText(keyword: TokenKind): string {
    if (this.scanner.next() !== 'TEXT') throw new ParseProblem(`expected text in ${keyword}`);
    return this.scanner.word().slice(1, -1);
  }

  protected override behindLabel(kind: TokenKind): TokenKind {
    if (kind === 'COMMA') return this.scanner.next();
    if (kind !== 'BCLOSE') throw this.unexpected('expected comma or brace close', kind);
    return kind;
  }

  protected override endOfSeries(kind: TokenKind): Omit<SampleEntry, 'entry' | 'raw' | 'labels'> {
    const value = this.value(kind, 'metric');
    const behind = this.scanner.next();
    if (behind === 'EOF') throw this.unfinished();
    if (behind === 'COMMENT') return { value, exemplar: this.exemplar() };
    if (behind !== 'TIMESTAMP') return { value };
    const timestampMs = this.timestamp('timestamp');
    const end = this.scanner.next();
    if (end === 'COMMENT') return { value, timestampMs, exemplar: this.exemplar() };
    if (end !== 'LINEBREAK') throw this.unexpected('expected next entry after timestamp', end);
    return { value, timestampMs };
  }

  private value(kind: TokenKind, after: string): number {
    if (kind !== 'VALUE') throw this.unexpected(`expected value after ${after}`, kind);
    return this.float(1);
  }

  /** Seconds there, milliseconds here. */
  private timestamp(what: string): number {
    const seconds = this.float(1);
    if (!Number.isFinite(seconds))
      throw new ParseProblem(
        `invalid ${what} ${Number.isNaN(seconds) ? 'NaN' : seconds > 0 ? '+Inf' : '-Inf'}`,
      );
    return Math.trunc(seconds * 1000);
  }

  private exemplar(): Exemplar {
    const { labels } = this.labels(undefined, true);
    const value = this.value(this.scanner.next(), 'exemplar labels');
    const behind = this.scanner.next();
    if (behind === 'EOF') throw this.unfinished();
    if (behind === 'LINEBREAK') return { labels, value };
    if (behind !== 'TIMESTAMP') throw this.unexpected('expected timestamp or comment', behind);
    const timestampMs = this.timestamp('exemplar timestamp');
    const end = this.scanner.next();
    if (end !== 'LINEBREAK') throw this.unexpected('expected next entry after exemplar timestamp', end);
    return { labels, value, timestampMs };
  }
}

/** A whole line whose value is an ordinary number, and whose labels hold nothing that is escaped. */
const PLAIN_LINE = /([a-zA-Z_:][\w:]*(?:\{(?:[^\n"\\{}]|"[^\n"\\]*")*\})?) (-?\d+(?:\.\d+)?(?:e[+-]\d+)?)\n/y;

export type TextFormat = 'text/plain' | 'application/openmetrics-text';

/**
 * `known`: series that were read before, by the text in which they were written. Their lines are not taken apart again: their labels come empty.
 */
export function parseText(
  text: string,
  format: TextFormat,
  known: Pick<ReadonlySet<string>, 'has'> = NONE,
): TextRead {
  const bytes = toByteText(text);
  return (
    format === 'text/plain' ? new ClassicParser(bytes, known) : new OpenMetricsParser(bytes, known)
  ).read();
}
