import type { EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import { useSession } from '../../session/hooks.ts';
import { createYamlEditor } from './yaml-editor.ts';

/** A CodeMirror in a host element; made once. */
export function useYamlEditor(text: string, onChange: (text: string) => void, label: string) {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const latest = useRef({ text, onChange, label });
  useEffect(() => {
    latest.current = { text, onChange, label };
    view.current?.contentDOM.setAttribute('aria-label', label);
  });
  useEffect(() => {
    if (host.current === null) return;
    const made = createYamlEditor({
      session,
      host: host.current,
      text: latest.current.text,
      label: latest.current.label,
      onChange: (next) => latest.current.onChange(next),
    });
    view.current = made;
    return () => {
      made.destroy();
      view.current = null;
    };
  }, [session]);
  return { host, view };
}
