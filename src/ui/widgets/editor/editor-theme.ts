import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

export const editorTheme: Extension = EditorView.theme({
  '&': { height: '100%', color: 'var(--t1)', backgroundColor: 'var(--s1)', fontSize: 'var(--fs-editor)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: 'calc(18 * var(--screen-px))' },
  '.cm-content': { caretColor: 'var(--now)', padding: '4px 0' },
  '.cm-cursor': { borderLeftColor: 'var(--now)', borderLeftWidth: '2px' },
  '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--line2) !important',
  },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--nowdim)' },
  '.cm-gutters': { backgroundColor: 'var(--s1)', color: 'var(--t3)', border: 'none' },
  '.cm-panels': { backgroundColor: 'var(--s2)', color: 'var(--t1)', borderColor: 'var(--line)' },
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
