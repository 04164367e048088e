/** nano's keys for saving, leaving, and cutting and pasting lines. */
import { indentLess, indentMore } from '@codemirror/commands';
import type { Extension, Text } from '@codemirror/state';
import { type Command, type EditorView, keymap } from '@codemirror/view';
import type { FileBuffer } from './file-buffer.ts';

/** Spaces, because YAML forbids tabs. */
function insertIndent(view: EditorView): boolean {
  if (!view.state.selection.main.empty) return indentMore(view);
  view.dispatch(view.state.replaceSelection('  '), { userEvent: 'input' });
  return true;
}

export function handled(run: (view: EditorView) => void): Command {
  return (view) => {
    run(view);
    return true;
  };
}

export function nanoKeys(buffer: FileBuffer): Extension {
  let cut = '';
  /** Lines that are cut in a row are pasted together. */
  let lastCut: { readonly doc: Text; readonly at: number } | undefined;
  const cutLine = (view: EditorView) => {
    const { doc, selection } = view.state;
    const { from, to, text } = doc.lineAt(selection.main.head);
    cut = `${lastCut?.doc === doc && lastCut.at === from ? cut : ''}${text}\n`;
    view.dispatch({ changes: { from, to: Math.min(to + 1, doc.length) }, userEvent: 'delete.cut' });
    lastCut = { doc: view.state.doc, at: from };
  };
  return keymap.of([
    { key: 'Ctrl-o', run: handled(() => buffer.ask({ kind: 'name', closes: false })) },
    { key: 'Ctrl-x', run: handled(() => buffer.close('ask')) },
    { key: 'Ctrl-k', run: handled(cutLine) },
    { key: 'Ctrl-u', run: handled((view) => view.dispatch(view.state.replaceSelection(cut))) },
    // CodeMirror lets Tab move the focus after Escape.
    { key: 'Tab', run: insertIndent, shift: indentLess },
  ]);
}
