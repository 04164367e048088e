import { type ChangeEvent, type ClipboardEvent, type KeyboardEvent, useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { useText } from '../../../kit/i18n.ts';
import { useIsTouch } from '../../../kit/use-is-touch.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import { useCurrentLesson, useStepIndex } from '../../../lesson-state/current-lesson.ts';
import { startDetour } from '../../../lesson-state/detour.ts';
import { useSession, useViewState, useAtPlayhead } from '../../../session/hooks.ts';
import { openTerminal } from '../../../session/open-terminal.ts';
import type { TerminalInput } from '../../../widgets/terminal-input/terminal-input.ts';
import { KeyRow } from '../touch/key-row.tsx';
import { PasteButton } from '../touch/paste-button.tsx';
import touchCss from '../touch/touch.module.css';
import css from './prompt.module.css';
import { isInShell } from '../../../widgets/kubectl/run-in-terminal.ts';
import { CTRL_R } from '../../../widgets/terminal-input/history-search.ts';

/** What a terminal sends for a key that a text field cannot handle. Tab leaves an empty line. */
function sequenceOf({
  key,
  ctrlKey,
  shiftKey,
  currentTarget: field,
}: KeyboardEvent<HTMLInputElement>): string | undefined {
  if (key === 'Tab') return shiftKey || field.value === '' ? undefined : '\t';
  if (key === 'r' && ctrlKey) return CTRL_R;
  if (key === 'c' && ctrlKey) return field.selectionStart === field.selectionEnd ? '\x03' : undefined;
  return { Enter: '\r', ArrowUp: '\x1b[A', ArrowDown: '\x1b[B' }[key];
}

const isMultiline = (text: string): boolean => text.trimEnd().includes('\n');

/** Edits the same line as the open terminal, with its history and completion. */
export function PromptInput({ input }: { readonly input: TerminalInput }) {
  const t = useText();
  const session = useSession();
  const text = useStore(input.store, ({ line }) => line.text);
  const lesson = useCurrentLesson();
  const step = useStepIndex(lesson);
  const field = useRef<HTMLInputElement>(null);
  const isTouch = useIsTouch();
  useUnfoldWhenNeeded(input);
  const copyLine = ({ value, selectionStart }: HTMLInputElement) =>
    input.store.setState({ line: { text: value, cursor: selectionStart ?? value.length }, candidates: [] });
  // Until the terminal has unfolded, the keys for a search or an editor arrive here.
  const isKeyByKey = () => (input.state.search ?? input.state.heldKeys) !== null;
  const onChange = ({ currentTarget, nativeEvent }: ChangeEvent<HTMLInputElement>) =>
    isKeyByKey() ? input.press((nativeEvent as InputEvent).data ?? '\x7f') : copyLine(currentTarget);
  const submit = (sequence: string) => {
    // At a task, the command is the answer and belongs to the lesson.
    if (lesson !== null && lesson.steps[step]?.kind !== 'try') void startDetour(session);
    input.press(sequence);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Escape' && isKeyByKey()) return input.press('\x1b');
    if (event.key === 'Escape') {
      if (session.state.replay !== null) session.player.leave();
      document.querySelector<HTMLElement>('#map')?.focus();
    }
    const sequence = sequenceOf(event);
    if (sequence === undefined) return;
    event.preventDefault();
    copyLine(event.currentTarget);
    if (sequence === '\r' && text.trim() !== '') submit(sequence);
    else input.press(sequence);
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text');
    if (!isMultiline(pasted)) return;
    event.preventDefault();
    copyLine(event.currentTarget);
    submit(pasted);
  };
  const press = (sequence: string) => {
    if (field.current === null) return;
    copyLine(field.current);
    flushSync(() => input.press(sequence));
    const { cursor } = input.state.line;
    field.current?.setSelectionRange(cursor, cursor);
  };
  const focus = () => field.current?.focus();
  const paste = (pasted: string) => {
    focus();
    if (isMultiline(pasted)) submit(pasted);
    else press(pasted);
  };
  return (
    <>
      <input
        ref={field}
        className={css.input}
        aria-label={t('terminal.open')}
        placeholder={t(isTouch ? 'terminal.tapToType' : 'terminal.clickToType')}
        value={text}
        {...LITERAL_INPUT}
        onChange={onChange}
        onKeyDown={onKeyDown}
        onPaste={onPaste}
      />
      {isTouch && (
        <div className={`${touchCss.abovePrompt} ${css.keys}`}>
          <KeyRow onKey={press} prepare={focus}>
            <PasteButton onPaste={paste} />
          </KeyRow>
        </div>
      )}
    </>
  );
}

/** One line has no room for vi, a shell, a download's question, the help, a search or input of several lines. */
function useUnfoldWhenNeeded(input: TerminalInput): void {
  const session = useSession();
  const detail = useViewState('kubectl')?.detail;
  const isEditing =
    detail?.kind === 'kubectl' && detail.sessions.some(({ id, editor }) => id === 't1' && editor);
  const hasShell = useAtPlayhead(() => isInShell(session, 't1'));
  const isAsking = useStore(input.downloads.store, ({ question }) => question !== null);
  const isLong = useStore(
    input.store,
    ({ earlierLines, search }) => earlierLines.length > 0 || search !== null,
  );
  const isTyping = useStore(input.store, ({ line }) => line.text !== '');
  const isNeeded = isEditing || hasShell || isAsking || isLong;
  useEffect(() => {
    if (isNeeded && document.activeElement?.matches('[data-prompt] input')) openTerminal(session);
  }, [session, isNeeded, isTyping]);
  useEffect(
    () =>
      input.store.subscribe(({ local }, before) => {
        if (local !== before.local && local.at(-1)?.kind === 'said') openTerminal(session);
      }),
    [session, input],
  );
}
