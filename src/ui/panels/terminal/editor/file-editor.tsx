import type { Extension } from '@codemirror/state';
import { Download, Save, X } from 'lucide-react';
import { useEffect, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { abbreviateHome, type OpenFile } from '../../../../protocol/terminal.ts';
import { Button } from '../../../kit/button.tsx';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { saveFile } from '../../../kit/save-file.ts';
import { useLeaveWarning } from '../../../kit/use-leave-warning.ts';
import { useIsTouch } from '../../../kit/use-is-touch.ts';
import { useSession } from '../../../session/hooks.ts';
import { useDrafts } from '../../../widgets/editor/use-drafts.ts';
import { terminalInputOf } from '../../../widgets/terminal-input/terminal-input.ts';
import { type BufferState, FileBuffer, isModified } from './file-buffer.ts';
import css from './file-editor.module.css';
import { useHeldKeys } from './held-keys.ts';
import { nanoKeys } from './nano-keys.ts';
import { QuestionBar } from './question-bar.tsx';
import { useEditorView } from './use-editor-view.ts';

export interface FileEditorProps {
  /** The terminal session whose command has the file open. */
  readonly terminal: string;
  readonly file: OpenFile;
  /** nano's by default. */
  readonly keysFor?: (buffer: FileBuffer, t: Translate) => Extension;
}

/**
 * Counts the open editors in `data-editing` of the panels around them, which then grow. With `:has()` instead, each
 * change in the terminal would restyle the page.
 */
function markPanels(editor: HTMLElement): () => void {
  const panels = editor.parentElement?.closest('section');
  const add = (change: number) => {
    const count = Number(panels?.getAttribute('data-editing')) + change;
    if (count > 0) panels?.setAttribute('data-editing', String(count));
    else panels?.removeAttribute('data-editing');
  };
  add(1);
  return () => add(-1);
}

/** The editor that `vi`, `vim` and `nano` open over the terminal. */
export function FileEditor({ terminal, file, keysFor = nanoKeys }: FileEditorProps) {
  const t = useText();
  const session = useSession();
  const { drafts, isFailing } = useDrafts();
  const hintId = useId();
  const isTouch = useIsTouch();
  const [buffer] = useState(
    () =>
      new FileBuffer(
        file,
        drafts,
        (request) => void session.act({ kind: 'editor', session: terminal, ...request }),
      ),
  );
  const state = useStore(buffer.store);
  const keys = useMemo(() => keysFor(buffer, t), [keysFor, buffer, t]);
  const { host, view } = useEditorView(buffer, keys);
  useHeldKeys(terminalInputOf(session, terminal), buffer, view);
  const path = abbreviateHome(file.path) || t('terminal.editor.unnamed');
  const name = file.host === '' ? path : `${file.host}:${path}`;
  const label = t('terminal.editor.label', { name });
  useEffect(() => buffer.dropSavedDraft(), [buffer]);
  useEffect(() => buffer.setFile(file), [buffer, file]);
  useEffect(() => {
    view.current?.contentDOM.setAttribute('aria-label', label);
    view.current?.contentDOM.setAttribute('aria-describedby', hintId);
  }, [view, label, hintId]);
  useEffect(
    () =>
      buffer.store.subscribe(({ question }, before) => {
        if (question === null && before.question !== null) view.current?.focus();
      }),
    [buffer, view],
  );
  // Ctrl+W is a key in both editors, but a page cannot stop the browser from closing the tab with it.
  useLeaveWarning(isModified(state));
  const thenFocus = (run: () => void) => () => {
    view.current?.focus();
    run();
  };
  return (
    <section ref={markPanels} className={css.editor} aria-label={label} data-file-editor>
      <div className={css.bar}>
        <code className={css.name}>{name}</code>
        <span className={css.status}>{t(statusCodeOf(state))}</span>
        <Button
          size="small"
          look="quiet"
          icon={Download}
          onClick={() =>
            saveFile(
              file.path.split('/').at(-1) || 'untitled.txt',
              buffer.content,
              'application/octet-stream',
            )
          }
        >
          {t('terminal.editor.download')}
        </Button>
        <Button size="small" icon={Save} onClick={thenFocus(() => buffer.save())}>
          {t('terminal.editor.save')}
        </Button>
        <Button size="small" icon={X} onClick={thenFocus(() => buffer.close('ask'))}>
          {t('terminal.editor.close')}
        </Button>
      </div>
      <div ref={host} className={css.host} />
      <div className={css.notice} role="status">
        {noticeOf(state, t)}
        {state.notice === 'restored' && (
          <Button size="small" onClick={thenFocus(() => buffer.revert())}>
            {t('terminal.editor.revert')}
          </Button>
        )}
        {state.olderDraft !== null && (
          <Button size="small" onClick={thenFocus(() => buffer.restoreOlderDraft())}>
            {t('terminal.editor.restore')}
          </Button>
        )}
      </div>
      {isFailing && isModified(state) && (
        <div className={css.notice} role="alert">
          {t('storage.draft.failed')}
        </div>
      )}
      {state.question !== null && <QuestionBar buffer={buffer} question={state.question} />}
      <p id={hintId} className={css.hint} hidden={state.question !== null}>
        {t(`terminal.editor.hint.${file.keys}${isTouch ? '.touch' : ''}`)}
      </p>
    </section>
  );
}

function statusCodeOf(state: BufferState) {
  if (state.isSaving) return 'terminal.editor.saving';
  if (isModified(state)) return 'terminal.editor.modified';
  const { appliesOnClose, saves, isNew } = state.file;
  if (appliesOnClose) return saves > 0 ? 'terminal.editor.notApplied' : 'terminal.editor.unchanged';
  return isNew ? 'terminal.editor.new' : 'terminal.editor.saved';
}

function noticeOf({ notice, file, olderDraft, isSaving }: BufferState, t: Translate): string | null {
  if (notice !== null) return t(`terminal.editor.${notice}`);
  if (file.error !== '' && !isSaving) return t('terminal.editor.failed', { error: file.error });
  if (olderDraft !== null) return t('terminal.editor.olderDraft');
  return file.appliesOnClose && file.saves > 0 ? t('terminal.editor.appliesOnClose') : null;
}
