import { autocompletion, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { drawSelection, EditorView, keymap, tooltips } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { PromQLExtension } from '@prometheus-io/codemirror-promql';
import { useEffect, useRef } from 'react';
import { useSession } from '../../../session/hooks.ts';
import { fileDrop } from '../../../widgets/editor/file-drop.ts';
import { completionClient } from './completion-client.ts';
import css from './metrics.module.css';
import { QUERY_INPUT_CLASS } from '../../../widgets/server-query/query-panel.tsx';

export interface PromqlEditorProps {
  readonly label: string;
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly onSubmit: () => void;
}

/** Told apart by weight and grey: colour means status and wires elsewhere on the page. */
const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.function(tags.variableName)], color: 'var(--t1)', fontWeight: '600' },
  { tag: tags.labelName, color: 'var(--t2)' },
  { tag: [tags.string, tags.number], color: 'var(--t2)' },
  { tag: tags.comment, color: 'var(--t3)' },
  { tag: tags.invalid, textDecoration: 'underline wavy var(--st-failed)' },
]);

const look = EditorView.theme({
  '&': { color: 'var(--t1)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '16px', overflowX: 'auto' },
  '.cm-content': { caretColor: 'var(--now)', padding: '5px 0' },
  '.cm-line': { padding: '0' },
  '.cm-cursor': { borderLeftColor: 'var(--now)', borderLeftWidth: '2px' },
  '.cm-tooltip': {
    backgroundColor: 'var(--s2)',
    color: 'var(--t1)',
    border: '1px solid var(--line2)',
    borderRadius: '8px',
  },
  '.cm-tooltip-autocomplete ul li': { padding: '3px 8px', minHeight: '24px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--s3)', color: 'var(--t1)' },
  '.cm-completionDetail, .cm-completionInfo': { color: 'var(--t3)', fontStyle: 'normal' },
});

/** One line of PromQL with colours, and with completion from what the world's Prometheus knows. Enter shows the result. */
export function PromqlEditor({ label, text, onChange, onSubmit }: PromqlEditorProps) {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const latest = useRef({ text, label, onChange, onSubmit });
  useEffect(() => {
    latest.current = { text, label, onChange, onSubmit };
  });
  useEffect(() => {
    if (host.current === null) return;
    const submit = () => {
      latest.current.onSubmit();
      return true;
    };
    const promql = new PromQLExtension()
      .activateLinter(false)
      .setComplete({ remote: completionClient(session) });
    const view = new EditorView({
      parent: host.current,
      state: EditorState.create({
        doc: latest.current.text,
        extensions: [
          history(),
          drawSelection({ cursorBlinkRate: 0 }),
          promql.asExtension(),
          syntaxHighlighting(COLOURS),
          autocompletion({ icons: false }),
          tooltips({ parent: document.body }),
          // An expression is one line, also when it is pasted.
          EditorView.clipboardInputFilter.of((pasted) => pasted.trim().replaceAll(/\s*\n\s*/g, ' ')),
          EditorState.transactionFilter.of((change) => (change.newDoc.lines > 1 ? [] : change)),
          keymap.of([...completionKeymap, { key: 'Enter', run: submit }, ...defaultKeymap, ...historyKeymap]),
          EditorView.contentAttributes.of({ 'aria-label': latest.current.label }),
          EditorView.updateListener.of((update) => {
            if (update.docChanged) latest.current.onChange(update.state.doc.toString());
          }),
          fileDrop(session),
          look,
        ],
      }),
    });
    return () => view.destroy();
  }, [session]);
  return <div ref={host} className={`${QUERY_INPUT_CLASS} ${css.query}`} />;
}
