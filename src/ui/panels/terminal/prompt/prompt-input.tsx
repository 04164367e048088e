import { type ChangeEvent, type ClipboardEvent, type KeyboardEvent, useEffect } from 'react';
import { useStore } from 'zustand';
import { useText } from '../../../kit/i18n.ts';
import { useCurrentLesson, useStepIndex } from '../../../lesson-state/current-lesson.ts';
import { startDetour } from '../../../lesson-state/detour.ts';
import { useSession, useViewState, useAtPlayhead } from '../../../session/hooks.ts';
import { openTerminal } from '../../../session/open-terminal.ts';
import type { TerminalInput } from '../../../widgets/terminal-input/terminal-input.ts';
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

/** Edits the same line as the open terminal, with its history and completion. */
export function PromptInput({ input }: { readonly input: TerminalInput }) {
  const t = useText();
  const session = useSession();
  const text = useStore(input.store, ({ line }) => line.text);
  const lesson = useCurrentLesson();
  const step = useStepIndex(lesson);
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
    if (event.key === 'Escape') document.querySelector<HTMLElement>('#map')?.focus();
    const sequence = sequenceOf(event);
    if (sequence === undefined) return;
    event.preventDefault();
    copyLine(event.currentTarget);
    if (sequence === '\r' && text.trim() !== '') submit(sequence);
    else input.press(sequence);
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const pasted = event.clipboardData.getData('text');
    if (!pasted.trimEnd().includes('\n')) return;
    event.preventDefault();
    copyLine(event.currentTarget);
    submit(pasted);
  };
  return (
    <input
      className={css.input}
      aria-label={t('terminal.open')}
      placeholder={t('terminal.clickToType')}
      value={text}
      autoCapitalize="none"
      autoComplete="off"
      autoCorrect="off"
      spellCheck={false}
      onChange={onChange}
      onKeyDown={onKeyDown}
      onPaste={onPaste}
    />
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
