import { findJsonError } from '../../base/schema/json-position.ts';
import { text } from '../texts.ts';
import { checkLength, type DocumentSink } from './document.ts';
import { SnapshotError } from './error.ts';
import { parseYaml } from './yaml-document.ts';

const [NEWLINE, QUOTE, BACKSLASH] = [10, 34, 92];
/** Setting this bit turns a bracket into the matching brace. */
const [BRACE_BIT, OPEN, CLOSE] = [32, 123, 125];

function parse(source: string, line: number): unknown {
  // `-o kyaml` has JSON's brackets.
  if (/^\{\s*(?:apiVersion|kind):/.test(source)) return parseYaml(source, line);
  try {
    return JSON.parse(source);
  } catch {
    throw new SnapshotError(text('snapshot.error.json'), line + (findJsonError(source)?.line ?? 1) - 1);
  }
}

/** One JSON value that arrives in pieces. It only finds where items begin and end, and `JSON.parse` does the rest. */
export class JsonDocument {
  line: number;
  readonly #firstLine: number;
  readonly #sink: DocumentSink;
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #isIndented = true;
  /** The depth inside the array of items; 0 outside it. */
  #listDepth = 0;
  #itemLine = 0;
  /** The text of the current item, or of the document without its items. */
  #item = '';
  #outside = '';

  constructor(sink: DocumentSink, line: number) {
    this.#sink = sink;
    this.#firstLine = line;
    this.line = line;
  }

  /** Returns the index after the document's end, or -1 if it needs more text. */
  push(source: string, start: number): number {
    let from = start;
    for (let at = this.#nextBracket(source, start); at >= 0; at = this.#nextBracket(source, at + 1)) {
      const isOpening = (source.charCodeAt(at) | BRACE_BIT) === OPEN;
      const outer = isOpening ? this.#depth : this.#depth - 1;
      if (outer <= Math.max(1, this.#listDepth)) {
        const to = isOpening ? at : at + 1;
        this.#keep(source.slice(from, to));
        from = to;
        const end = this.#readIndentedItem(source, at);
        if (end >= 0) {
          [at, from] = [end, end + 1];
          continue;
        }
        if (isOpening) this.#open(source[at] === '[');
        else this.#close();
      }
      this.#depth += isOpening ? 1 : -1;
      if (this.#depth > 0) continue;
      this.#sink.document(parse(this.#outside, this.#firstLine), this.#firstLine);
      return at + 1;
    }
    this.#keep(source.slice(from));
    return -1;
  }

  /**
   * A shortcut for speed: kubectl closes an item at the indentation at which it opened it. Returns the
   * index of that brace, or -1 if the item must be scanned.
   */
  #readIndentedItem(source: string, at: number): number {
    if (!this.#isIndented || this.#depth === 0 || this.#depth !== this.#listDepth) return -1;
    const indent = /(\n +)\{[\r\n]$/.exec(source.slice(Math.max(0, at - 12), at + 2))?.[1];
    const found = indent === undefined ? -1 : source.indexOf(`${indent}}`, at);
    if (indent === undefined || found < 0) return -1;
    const item = source.slice(at, found + indent.length + 1);
    let value: unknown;
    try {
      value = JSON.parse(item);
    } catch {
      this.#isIndented = false;
      return -1;
    }
    this.#sink.item(value, this.line);
    for (let i = item.indexOf('\n'); i >= 0; i = item.indexOf('\n', i + 1)) this.line += 1;
    return found + indent.length;
  }

  #nextBracket(source: string, from: number): number {
    let isInString = this.#isInString;
    let at = this.#isEscaped ? from + 1 : from;
    for (; at < source.length; at += 1) {
      const code = source.charCodeAt(at);
      if (code === QUOTE) isInString = !isInString;
      else if (code === NEWLINE) {
        if (isInString) throw new SnapshotError(text('snapshot.error.brokenLine'), this.line);
        this.line += 1;
      } else if (code === BACKSLASH) at += 1;
      else if (!isInString && ((code | BRACE_BIT) === OPEN || (code | BRACE_BIT) === CLOSE)) break;
    }
    this.#isInString = isInString;
    this.#isEscaped = at > source.length;
    return at < source.length ? at : -1;
  }

  #keep(piece: string): void {
    if (this.#listDepth === 0) this.#outside += piece;
    else if (this.#depth > this.#listDepth) this.#item += piece;
    // A bare array may hold anything, such as a support bundle's error messages.
    else if (this.#listDepth > 1 && /[^\s,[\]]/.test(piece))
      throw new SnapshotError(text('snapshot.error.json'), this.line);
    checkLength(this.#outside.length + this.#item.length, this.line);
  }

  #open(isArray: boolean): void {
    this.#itemLine = this.line;
    if (!isArray || this.#listDepth > 0) return;
    if (this.#depth > 0 && !/"items"\s*:\s*$/.test(this.#outside.slice(-100))) return;
    this.#listDepth = this.#depth + 1;
    this.#outside += '[]';
  }

  #close(): void {
    if (this.#depth === this.#listDepth) this.#listDepth = 0;
    else if (this.#listDepth > 0) this.#sink.item(parse(this.#item, this.#itemLine), this.#itemLine);
    this.#item = '';
  }
}
