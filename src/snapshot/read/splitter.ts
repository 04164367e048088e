/** Finds the JSON and YAML documents in a text, between prompts, warnings and the logs of `cluster-info dump`. */
import { text } from '../texts.ts';
import { checkLength, type DocumentSink } from './document.ts';
import { SnapshotError } from './error.ts';
import { JsonDocument } from './json-document.ts';
import { YamlDocument } from './yaml-document.ts';

/** Not a prompt such as `[me@host ~]$`. */
const JSON_START = /^\s*(?:\{\s*(?:"|$)|\[\s*(?:\{|$))/;
const YAML_START = /^(?:- )?(?:allow\w+|addressType|action|apiVersion|kind|items|metadata):(?:\s|$)/;
const LIST_END = /^\s*\],?\s*$/;
/** Minified JSON is one long line, so its start must decide. */
const HEAD_LENGTH = 200;

export class Splitter {
  readonly #sink: DocumentSink;
  #line = 1;
  #rest = '';
  #json: JsonDocument | undefined;
  #yaml: YamlDocument | undefined;
  #isInLog = false;
  /** A folder may also have broken JSON files that are no part of the dump. */
  #hasObjects = false;

  constructor(sink: DocumentSink) {
    this.#sink = sink;
  }

  get isInLog(): boolean {
    return this.#isInLog;
  }

  push(piece: string): void {
    // With `+`, Node 20's optimized code copies the whole piece for every line.
    const source = [this.#rest, piece].join('');
    this.#hasObjects ||= source.includes('"metadata"');
    this.#rest = '';
    for (let at = 0; at >= 0 && at < source.length;)
      at = this.#json ? this.#readJson(this.#json, source, at) : this.#readLine(source, at);
  }

  end(): void {
    if (this.#rest.trim() !== '' && !this.#startsJson(this.#rest)) this.push('\n');
    else if (this.#rest.trim() !== '') this.push(' '.repeat(HEAD_LENGTH));
    if (this.#json || this.#isInLog) throw new SnapshotError(text('snapshot.error.truncated'), this.#line);
    this.#endYaml();
  }

  #readJson(json: JsonDocument, source: string, at: number): number {
    const end = json.push(source, at);
    this.#line = json.line;
    if (end >= 0) this.#json = undefined;
    return end;
  }

  /** Indented JSON in a YAML document is the value of an annotation. */
  #startsJson(line: string): boolean {
    return !this.#isInLog && !(this.#yaml && line.startsWith(' ')) && JSON_START.test(line);
  }

  #readLine(source: string, at: number): number {
    const end = source.indexOf('\n', at) + 1;
    const line = source.slice(at, end || undefined);
    if ((end > 0 || line.length >= HEAD_LENGTH) && this.#startsJson(line)) {
      this.#endYaml();
      this.#json = new JsonDocument(this.#sink, this.#line);
      return at + line.search(/[{[]/);
    }
    if (end === 0) {
      this.#rest = this.#isInLog ? line.slice(-10 * HEAD_LENGTH) : line;
      checkLength(this.#rest.length, this.#line);
      return -1;
    }
    // A log's last line may lack its line break.
    if (this.#isInLog) this.#isInLog = !line.includes('==== END logs for ');
    else if (!this.#yaml?.push(line, this.#line)) this.#startAt(line);
    this.#line += 1;
    return end;
  }

  #startAt(line: string): void {
    this.#endYaml();
    if (line.includes('\0')) throw new SnapshotError(text('snapshot.error.binary'), this.#line);
    if (this.#hasObjects && LIST_END.test(line))
      throw new SnapshotError(text('snapshot.error.headless'), this.#line);
    this.#isInLog = line.startsWith('==== START logs for ');
    if (!YAML_START.test(line)) return;
    this.#yaml = new YamlDocument(this.#sink, this.#line);
    this.#yaml.push(line, this.#line);
  }

  #endYaml(): void {
    this.#yaml?.end(this.#line);
    this.#yaml = undefined;
  }
}
