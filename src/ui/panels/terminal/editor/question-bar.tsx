import { type KeyboardEvent, useEffect, useRef } from 'react';
import { abbreviateHome } from '../../../../protocol/terminal.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import type { FileBuffer, Question } from './file-buffer.ts';
import css from './file-editor.module.css';

const isCancel = ({ key, ctrlKey }: KeyboardEvent): boolean => key === 'Escape' || (ctrlKey && key === 'c');

/** Asks whether to save before closing, or under which name. */
export function QuestionBar({
  buffer,
  question,
}: {
  readonly buffer: FileBuffer;
  readonly question: Question;
}) {
  return question.kind === 'unsaved' ? (
    <UnsavedChanges buffer={buffer} />
  ) : (
    <FileName buffer={buffer} closes={question.closes} />
  );
}

function UnsavedChanges({ buffer }: { readonly buffer: FileBuffer }) {
  const t = useText();
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => first.current?.focus(), []);
  const save = () => buffer.save({ closes: true });
  const discard = () => buffer.discardAndClose();
  const cancel = () => buffer.ask(null);
  const onKeyDown = (event: KeyboardEvent) => {
    // Single keys are the page's shortcuts elsewhere.
    event.stopPropagation();
    const key = event.ctrlKey || event.metaKey ? '' : event.key.toLowerCase();
    const answer = isCancel(event) ? cancel : key === 'y' ? save : key === 'n' ? discard : undefined;
    if (answer === undefined) return;
    event.preventDefault();
    answer();
  };
  return (
    <div className={css.question} role="group" aria-label={t('terminal.editor.unsaved')}>
      <span>{t('terminal.editor.unsaved')}</span>
      <Button ref={first} size="small" look="fill" onClick={save} onKeyDown={onKeyDown}>
        {t('terminal.editor.unsaved.save')}
      </Button>
      <Button size="small" onClick={discard} onKeyDown={onKeyDown}>
        {t('terminal.editor.unsaved.discard')}
      </Button>
      <Button size="small" onClick={cancel} onKeyDown={onKeyDown}>
        {t('terminal.editor.cancel')}
      </Button>
    </div>
  );
}

function FileName({ buffer, closes }: { readonly buffer: FileBuffer; readonly closes: boolean }) {
  const t = useText();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.focus(), []);
  const save = (andClose: boolean) => buffer.save({ path: input.current?.value.trim(), closes: andClose });
  const onKeyDown = (event: KeyboardEvent) => {
    const isExit = event.ctrlKey && event.key === 'x';
    if (event.nativeEvent.isComposing || !(isExit || isCancel(event) || event.key === 'Enter')) return;
    event.preventDefault();
    if (isCancel(event)) buffer.ask(null);
    else save(closes || isExit);
  };
  return (
    <div className={css.question}>
      <label>
        {t('terminal.editor.name')}
        <input
          ref={input}
          defaultValue={abbreviateHome(buffer.state.file.path)}
          {...LITERAL_INPUT}
          onKeyDown={onKeyDown}
        />
      </label>
      <Button size="small" look="fill" onClick={() => save(closes)}>
        {t('terminal.editor.name.save')}
      </Button>
      <Button size="small" onClick={() => buffer.ask(null)}>
        {t('terminal.editor.cancel')}
      </Button>
    </div>
  );
}
