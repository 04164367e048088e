import { load, YAMLException } from 'js-yaml';
import { text } from '../texts.ts';
import { checkLength, type DocumentSink } from './document.ts';
import { SnapshotError } from './error.ts';

/** kubectl's own messages look like keys. */
const TOP_LEVEL_KEY = /^(?!error:|warning:)([a-z]\w*):(?:\s|$)/;

/** Some prompts start with one space. */
const CONTINUATION = /^(?:#| ?- |\s\s|\s$| [\w./-]+:\s)/;

/** Anonymizers put masks such as `***HIDDEN***` in place of a value, which then reads as an alias. */
const MASK = /(?<=\s)\*{3}/g;

export function parseYaml(source: string, line: number): unknown {
  try {
    // kubectl writes no aliases, and they can make a small text expand without bound.
    return load(source.replace(MASK, 'x$&'), { json: true, maxAliases: 0 });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const code = error.reason.includes('alias') ? 'snapshot.error.alias' : 'snapshot.error.yaml';
    throw new SnapshotError(text(code), line + (error.mark?.line ?? 0));
  }
}

/** One YAML document in block style, line by line. */
export class YamlDocument {
  readonly #sink: DocumentSink;
  readonly #firstLine: number;
  readonly #keys = new Set<string>();
  /** A document that is a sequence has no key. */
  #key = 'items';
  /** What an item's first line starts with. */
  #dash: string | undefined;
  #item = '';
  #itemLine = 0;
  #outside = '';

  constructor(sink: DocumentSink, line: number) {
    this.#sink = sink;
    this.#firstLine = line;
  }

  /** False if the line is not part of this document. A repeated key means that two files were concatenated. */
  push(source: string, line: number): boolean {
    const key = TOP_LEVEL_KEY.exec(source)?.[1];
    if (key === undefined ? !CONTINUATION.test(source) : this.#keys.has(key)) return false;
    if (key !== undefined) {
      this.#keys.add(key);
      this.#key = key;
    }
    if (key !== undefined || this.#key !== 'items') this.#outside += source;
    else this.#pushToItem(source, line);
    checkLength(this.#outside.length + this.#item.length, line);
    return true;
  }

  #pushToItem(source: string, line: number): void {
    this.#dash ??= /^ *- /.exec(source)?.[0];
    if (this.#dash === undefined) return;
    if (source.startsWith(this.#dash)) {
      this.#flush();
      this.#itemLine = line;
    }
    this.#item += source;
  }

  #flush(): void {
    if (this.#item !== '')
      this.#sink.item((parseYaml(this.#item, this.#itemLine) as unknown[])[0], this.#itemLine);
    this.#item = '';
  }

  end(line: number): void {
    // kubectl writes a list's kind after its items, and a Pod's status last. Without its end, a Pod would seem unscheduled.
    const last = this.#key === 'items' ? this.#item : this.#outside;
    const isPodCut =
      /^ {2,4}uid: /m.test(last) &&
      /^(?: {2})?kind: Pod\s|^ {2,4}containers:/m.test(last) &&
      !/\b(?:phase|template):/.test(last);
    if (isPodCut || (this.#keys.has('items') && !this.#keys.has('kind')))
      throw new SnapshotError(text('snapshot.error.truncated'), line);
    if (this.#item !== '' && this.#keys.has('kind') && !this.#keys.has('items'))
      throw new SnapshotError(text('snapshot.error.headless'), line);
    this.#flush();
    this.#sink.document(parseYaml(this.#outside || '[]', this.#firstLine), this.#firstLine);
  }
}
