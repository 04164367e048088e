/** `:>`, `:<` and `:retab`, and the blanks that they and the Tab key insert. */
import type { Call } from './command.ts';
import { Unsupported } from './errors.ts';
import type { Options } from './options.ts';
import { withCount } from './range.ts';
import { type ExState, indentOf, moveCursor, type Range, setText, textAt } from './state.ts';

/** The screen column after a text. Chinese characters take two. */
function widthOf(text: string, tabstop: number): number {
  let width = 0;
  for (const char of text)
    width += char === '\t' ? tabstop - (width % tabstop) : /[\u2e80-\ud7a3\uff01-\uff60]/.test(char) ? 2 : 1;
  return width;
}

/** The blanks that lead from one screen column to another. */
function blanks(from: number, to: number, { expandtab, tabstop }: Options): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return '\t'.repeat(tabs) + ' '.repeat(tabs > 0 ? to % tabstop : to - from);
}

/** What the Tab key inserts after a text. */
export function tabAfter(text: string, options: Options): string {
  const from = widthOf(text, options.tabstop);
  const stop = options.softtabstop || options.tabstop;
  return blanks(from, from + stop - (from % stop), options);
}

export function shiftLines(state: ExState, { first, last }: Range, steps: number): void {
  const { options } = state;
  for (let line = first; line <= last; line += 1) {
    const text = textAt(state, line);
    const indent = indentOf(text);
    const width = widthOf(indent, options.tabstop) + steps * (options.shiftwidth || options.tabstop);
    if (text !== '') setText(state, line, blanks(0, Math.max(0, width), options) + text.slice(indent.length));
  }
}

export function shift({ state, input, range }: Call, sign: '>' | '<'): void {
  const steps = 1 + input.take(sign === '>' ? /^>+/ : /^<+/).length;
  const lines = withCount(state, input, range);
  input.endCommand();
  shiftLines(state, lines, sign === '>' ? steps : -steps);
  moveCursor(state, lines.last);
}

export function retab({ state, input, range, isForced }: Call): void {
  const { tabstop } = state.options;
  const argument = input.token(/^[^|"]*/).trim();
  if (!/^\d{0,2}$/.test(argument)) throw new Unsupported(`:retab ${argument}`);
  const options = { ...state.options, tabstop: Number(argument) || tabstop };
  for (let line = range.first; line <= range.last; line += 1) {
    const text = textAt(state, line);
    const replace = (run: string, at: number) => {
      const from = widthOf(text.slice(0, at), tabstop);
      const result = blanks(from, widthOf(text.slice(0, at + run.length), tabstop), options);
      return run.includes('\t') || (isForced && result.length < run.length) ? result : run;
    };
    setText(state, line, text.replace(/[ \t]+/g, replace));
  }
  state.options = options;
}
