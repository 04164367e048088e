/** Makes the editor follow the options of `:set`. */
import { indentLess, insertNewlineKeepIndent } from '@codemirror/commands';
import { indentUnit } from '@codemirror/language';
import { Compartment, EditorState, type Extension, Prec } from '@codemirror/state';
import { EditorView, highlightWhitespace, keymap } from '@codemirror/view';
import { getCM } from '@replit/codemirror-vim';
import { DEFAULT_OPTIONS, type Options } from './ex/options.ts';
import { tabAfter } from './ex/whitespace.ts';

const compartment = new Compartment();
const withoutNumbers = EditorView.theme({ '& .cm-gutters': { display: 'none !important' } });

const isInserting = (view: EditorView): boolean => getCM(view)?.state.vim?.insertMode === true;

function insertTab(view: EditorView, options: Options): boolean {
  const { doc, selection } = view.state;
  const before = doc.sliceString(doc.lineAt(selection.main.from).from, selection.main.from);
  view.dispatch(view.state.replaceSelection(tabAfter(before, options)), { userEvent: 'input' });
  return true;
}

function extensionOf(options: Options): Extension {
  const shiftwidth = options.shiftwidth || options.tabstop;
  return [
    EditorState.tabSize.of(options.tabstop),
    Prec.high(
      indentUnit.of(!options.expandtab && shiftwidth === options.tabstop ? '\t' : ' '.repeat(shiftwidth)),
    ),
    options.number ? [] : withoutNumbers,
    options.list ? highlightWhitespace() : [],
    keymap.of([
      {
        key: 'Enter',
        run: (view) => options.autoindent && isInserting(view) && insertNewlineKeepIndent(view),
      },
      // Outside insert mode, Tab moves the focus.
      {
        key: 'Tab',
        run: (view) => isInserting(view) && insertTab(view, options),
        shift: (view) => isInserting(view) && indentLess(view),
      },
    ]),
  ];
}

export const defaultOptions: Extension = compartment.of(extensionOf(DEFAULT_OPTIONS));

export function applyOptions(view: EditorView, options: Options): void {
  view.dispatch({ effects: compartment.reconfigure(extensionOf(options)) });
}
