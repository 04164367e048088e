/** Field splitting (POSIX XCU 2.6.5). */
import { escapeGlob } from './patterns.ts';

/** A stretch of an expanded word. */
export interface Piece {
  readonly text: string;
  /**
   * - `quoted`: taken as it is.
   * - `literal`: unquoted source text, which may be a pattern.
   * - `expanded`: the result of an unquoted expansion, which is also split.
   * - `separator`: between two elements of `$@`. Its text joins them where there are no fields.
   */
  readonly kind: 'quoted' | 'literal' | 'expanded' | 'separator';
}

export interface Field {
  readonly text: string;
  /** The same text with its quoted characters escaped. */
  readonly pattern: string;
}

export const isIfsWhitespace = (character: string, ifs: string): boolean =>
  (character === ' ' || character === '\t' || character === '\n') && ifs.includes(character);

class FieldBuilder {
  readonly fields: Field[] = [];
  private field: Field | undefined;
  /** White space ended the last field, so a delimiter that follows belongs to it. */
  private isAfterWhitespace = false;

  add(text: string, pattern: string): void {
    this.field = { text: (this.field?.text ?? '') + text, pattern: (this.field?.pattern ?? '') + pattern };
    this.isAfterWhitespace = false;
  }

  end(): void {
    if (this.field) this.fields.push(this.field);
    this.field = undefined;
  }

  split(text: string, ifs: string): void {
    let from = 0;
    for (let at = 0; at <= text.length; at += 1) {
      const character = text[at];
      if (character !== undefined && !ifs.includes(character)) continue;
      if (at > from) this.add(text.slice(from, at), text.slice(from, at));
      from = at + 1;
      if (character !== undefined) this.delimit(isIfsWhitespace(character, ifs));
    }
  }

  private delimit(isWhitespace: boolean): void {
    if (!isWhitespace && !this.isAfterWhitespace) this.add('', '');
    this.isAfterWhitespace = isWhitespace && (this.isAfterWhitespace || this.field !== undefined);
    this.end();
  }
}

export function splitFields(pieces: readonly Piece[], ifs: string): readonly Field[] {
  const builder = new FieldBuilder();
  const mayGlob = pieces.some(({ text, kind }) => kind !== 'quoted' && /[*?[]/.test(text));
  for (const { text, kind } of pieces) {
    if (kind === 'separator') builder.end();
    else if (kind === 'expanded') builder.split(text, ifs);
    else builder.add(text, kind === 'literal' ? text : mayGlob ? escapeGlob(text) : '');
  }
  builder.end();
  return builder.fields;
}
