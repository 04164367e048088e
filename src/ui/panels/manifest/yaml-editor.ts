import { autocompletion, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentUnit } from '@codemirror/language';
import { type Diagnostic, lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { EditorState, type Text } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { readText } from '../../../base/encoding/user-text.ts';
import { normalizeYaml } from '../../../base/encoding/user-yaml.ts';
import { completeField } from './schema-completion.ts';
import { yamlHighlighting } from './yaml-highlighting.ts';

/** A problem as the editor marks it. */
export interface EditorDiagnostic {
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** The API server would accept it, but it would not work. */
  readonly isWarning?: boolean;
}

interface EditorOptions {
  readonly host: HTMLElement;
  readonly text: string;
  readonly label: string;
  readonly onChange: (text: string) => void;
}

const look = EditorView.theme({
  '&': { height: '100%', color: 'var(--t1)', backgroundColor: 'var(--s1)', fontSize: 'var(--fs-row)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '18px' },
  '.cm-content': { caretColor: 'var(--now)', padding: '4px 0' },
  '.cm-cursor': { borderLeftColor: 'var(--now)', borderLeftWidth: '2px' },
  '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--line2) !important',
  },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--nowdim)' },
  '.cm-gutters': { backgroundColor: 'var(--s1)', color: 'var(--t3)', border: 'none' },
  // CodeMirror runs a regular expression on the page's thread, where one pattern can freeze the tab.
  '.cm-search label:has([name=re])': { display: 'none' },
  '.cm-tooltip': {
    backgroundColor: 'var(--s2)',
    color: 'var(--t1)',
    border: '1px solid var(--line2)',
    borderRadius: '8px',
  },
  '.cm-tooltip-autocomplete ul li': { padding: '3px 8px', minHeight: '24px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    backgroundColor: 'var(--s3)',
    color: 'var(--t1)',
    boxShadow: 'inset 2px 0 0 var(--focus)',
  },
  '.cm-completionDetail': { color: 'var(--t3)', fontStyle: 'normal' },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--st-failed)' },
  '.cm-lintRange-error': { backgroundImage: 'none', textDecoration: 'underline wavy var(--st-failed)' },
  '.cm-diagnostic-warning': { borderLeftColor: 'var(--st-warning)' },
  '.cm-lintRange-warning': { backgroundImage: 'none', textDecoration: 'underline wavy var(--st-warning)' },
  '.cm-key': { color: 'var(--t1)', fontWeight: '600' },
  '.cm-value': { color: 'var(--t2)' },
  '.cm-remark': { color: 'var(--t3)' },
  '.cm-matchingBracket': { backgroundColor: 'var(--s3) !important' },
});

/** CodeMirror's own handler would ignore a UTF-16 file that has no byte order mark. */
function dropFile(event: DragEvent, view: EditorView): boolean {
  const files = [...(event.dataTransfer?.files ?? [])];
  if (files.length === 0) return false;
  const at = view.posAtCoords({ x: event.clientX, y: event.clientY }, false);
  void Promise.all(files.map(readText)).then((texts) => {
    const insert = texts.map(normalizeYaml).join('\n');
    if (insert.includes('\0')) return;
    view.dispatch({
      changes: { from: Math.min(at, view.state.doc.length), insert },
      userEvent: 'input.drop',
    });
    view.focus();
  });
  return true;
}

/** A single line may be meant for a quoted value, so it is pasted unchanged. */
const repairPaste = (text: string): string => (/[\r\n]/.test(text) ? normalizeYaml(text) : text);

/** A YAML editor with line numbers, history, search, completion from the schemas and marks for problems. Tab leaves it. */
export function createYamlEditor({ host, text, label, onChange }: EditorOptions): EditorView {
  return new EditorView({
    parent: host,
    state: EditorState.create({
      doc: text,
      extensions: [
        lineNumbers(),
        lintGutter(),
        history(),
        drawSelection({ cursorBlinkRate: 0 }),
        bracketMatching(),
        highlightActiveLine(),
        indentUnit.of('  '),
        yaml(),
        yamlHighlighting,
        autocompletion({ override: [completeField], icons: false }),
        keymap.of([...completionKeymap, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap]),
        EditorView.domEventHandlers({ drop: dropFile }),
        EditorView.clipboardInputFilter.of(repairPaste),
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged) onChange(update.state.doc.toString());
        }),
        look,
      ],
    }),
  });
}

/** Puts a whole other text in. */
export function replaceText(view: EditorView, text: string): void {
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text }, selection: { anchor: 0 } });
}

/** Marks problems at their lines, from the column to the end of the word. */
export function showDiagnostics(view: EditorView, marks: readonly EditorDiagnostic[]): void {
  const diagnostics = marks.map(
    (mark): Diagnostic => ({
      ...rangeOf(view.state.doc, mark),
      severity: mark.isWarning ? 'warning' : 'error',
      message: mark.message,
    }),
  );
  view.dispatch(
    setDiagnostics(
      view.state,
      diagnostics.sort((a, b) => a.from - b.from),
    ),
  );
}

/** Puts the cursor at a problem. */
export function goToDiagnostic(view: EditorView, mark: EditorDiagnostic): void {
  view.dispatch({ selection: { anchor: rangeOf(view.state.doc, mark).from }, scrollIntoView: true });
  view.focus();
}

function rangeOf(
  doc: Text,
  { line, column }: EditorDiagnostic,
): { readonly from: number; readonly to: number } {
  const found = doc.line(Math.min(Math.max(1, line), doc.lines));
  const from = Math.min(found.from + Math.max(0, column - 1), found.to);
  const rest = doc.sliceString(from, found.to);
  const end = rest.search(/[\s:]/);
  return {
    from,
    to:
      from + Math.max(1, end < 0 ? rest.length : end) > found.to
        ? found.to
        : from + Math.max(1, end < 0 ? rest.length : end),
  };
}
