/** Copies the text, cursor, marks and registers between the editor and the working copy of the ex commands. */
import { type CodeMirror, Vim } from '@replit/codemirror-vim';
import { Unsupported, VimError } from './ex/errors.ts';
import { compilePattern } from './ex/pattern.ts';
import { type ExState, indentOf, joinLines, type Line, type Memory, textAt } from './ex/state.ts';

const register = (name: string) => Vim.getRegisterController().getRegister(name);

/** The keymap's `*` and `#` store a word in JavaScript's notation. */
const lastSearch = (): string =>
  register('/')
    .toString()
    .replace(/^\\b(.+)\\b$/, '\\<$1\\>');

/** The named marks, and the two that `gv` returns to. */
function marksOf({ state: { vim } }: CodeMirror) {
  const last = vim?.lastSelection;
  return new Map(
    Object.entries({ ...vim?.marks, ...(last && { anchor: last.anchorMark, head: last.headMark }) }),
  );
}

export function readState(cm: CodeMirror, memory: Memory, path: string): ExState {
  const lines = cm.cm6.state.doc.toJSON().map((text) => ({ text }));
  const marks = new Map<string, Line>();
  for (const [name, mark] of marksOf(cm)) {
    const line = lines[mark.find()?.line ?? -1];
    if (line !== undefined) marks.set(name, line);
  }
  const { line, ch } = cm.getCursor();
  return {
    ...memory,
    lastPattern: lastSearch(),
    path,
    lines,
    line: line + 1,
    column: ch,
    marks,
    registers: new Map(
      Array.from('"0abcdefghijklmnopqrstuvwxyz', (name) => [name, register(name).toString()]),
    ),
    answers: [],
    effects: [],
    message: '',
  };
}

/** Replaces only the part that differs, so that the view keeps its scroll position. */
export function writeText(cm: CodeMirror, state: ExState, startsUndoStep: boolean): void {
  const before = cm.getValue();
  const after = joinLines(state);
  let from = 0;
  let kept = 0;
  const shorter = Math.min(before.length, after.length);
  while (from < shorter && before[from] === after[from]) from += 1;
  while (from + kept < shorter && before.at(-1 - kept) === after.at(-1 - kept)) kept += 1;
  if (before !== after)
    cm.cm6.dispatch({
      changes: { from, to: before.length - kept, insert: after.slice(from, after.length - kept) },
      userEvent: startsUndoStep ? 'input.ex' : 'input.type.compose',
    });
  const text = textAt(state, state.line);
  cm.setCursor(state.line - 1, Math.max(0, Math.min(state.column ?? indentOf(text).length, text.length - 1)));
  cm.scrollIntoView();
}

/** Puts each mark on the line that it has followed. `columns` are from before the text changed. */
export function writeMarks(cm: CodeMirror, state: ExState, columns: ReadonlyMap<string, number>): void {
  const marks = marksOf(cm);
  for (const [name, marked] of state.marks) {
    const mark = marks.get(name);
    const line = state.lines.indexOf(marked);
    const ch = Math.min(columns.get(name) ?? 0, marked.text.length);
    if (mark !== undefined) mark.offset = line < 0 ? null : cm.indexFromPos({ line, ch });
  }
}

export const markColumns = (cm: CodeMirror): ReadonlyMap<string, number> =>
  new Map(Array.from(marksOf(cm), ([name, mark]) => [name, mark.find()?.ch ?? 0]));

/** Lets `n` and `N` continue with the pattern of the last command. */
export function writePattern({ lastPattern, options }: ExState): void {
  if (!lastPattern || lastPattern === lastSearch()) return;
  register('/').setText(lastPattern);
  try {
    const { source, ignoresCase } = compilePattern(lastPattern, options.ignorecase);
    // The keymap searches with JavaScript's engine, which can hang on a repeat within a repeat.
    const isSafe = !/\\\)(?:\*|\\[+{])|\)[*+{]/.test(lastPattern);
    Vim.getVimGlobalState_().query = isSafe ? new RegExp(source, ignoresCase ? 'im' : 'm') : null;
  } catch (error) {
    // The command has already reported what is wrong with the pattern.
    if (!(error instanceof VimError || error instanceof Unsupported)) throw error;
  }
}
