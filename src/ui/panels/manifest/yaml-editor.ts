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
import { editorTheme } from '../../widgets/editor/editor-theme.ts';
import { completeField } from './schema-completion.ts';
import { yamlHighlighting } from '../../widgets/editor/yaml-highlighting.ts';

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
        editorTheme,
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
