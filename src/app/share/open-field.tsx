import { type FormEvent, useState } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import { LITERAL_INPUT } from '../../ui/kit/literal-input.ts';
import { useSession } from '../../ui/session/hooks.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { openSharedState } from './open-state.ts';
import css from './share.module.css';

/** Where somebody puts what they were given: an address, a lesson's step, or letters that were read aloud. */
export function OpenField() {
  const t = useText();
  const session = useSession();
  const [text, setText] = useState('');
  const [problem, setProblem] = useState<UnreadableLinkError | null>(null);
  const open = async (event: FormEvent) => {
    event.preventDefault();
    try {
      await openSharedState(session, text);
    } catch (error) {
      if (!(error instanceof UnreadableLinkError)) throw error;
      setProblem(error);
    }
  };
  return (
    <form className={css.open} onSubmit={(event) => void open(event)}>
      <label>
        <span>{t('state.open')}</span>
        <input
          value={text}
          placeholder={t('state.open.hint')}
          {...LITERAL_INPUT}
          onChange={(event) => {
            setText(event.currentTarget.value);
            setProblem(null);
          }}
        />
      </label>
      <Button type="submit" size="large" disabled={text.trim() === ''}>
        {t('state.open.go')}
      </Button>
      {problem !== null && (
        <p role="alert" className={css.warn}>
          {t.say(problem.text)}
        </p>
      )}
    </form>
  );
}
