/** Shows why a link or file failed to open, and what could be read from it. */
import { useRef } from 'react';
import { Button } from '../../ui/kit/button.tsx';
import { useText } from '../../ui/kit/i18n.ts';
import type { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { copyText } from '../../ui/kit/copy-text.ts';
import { OpenFileButton } from './open-file-button.tsx';
import css from './share.module.css';

/** Why an address or a file does not open, and what could be read of it. */
export function MomentLoadErrorView({
  problem,
  onProblem,
}: {
  readonly problem: UnreadableLinkError;
  readonly onProblem: () => void;
}) {
  const t = useText();
  const log = useRef<HTMLTextAreaElement>(null);
  return (
    <div className={css.main}>
      <p className={css.what} role="alert">
        {t.say(problem.text)}
      </p>
      <p className={css.hint}>{t('share.bad.kept')}</p>
      {problem.log !== '' && (
        <textarea
          ref={log}
          className={css.log}
          readOnly
          rows={8}
          value={problem.log}
          aria-label={t('share.bad.log')}
        />
      )}
      <div className={css.files}>
        {problem.log !== '' && (
          <Button onClick={() => log.current !== null && void copyText(log.current)}>
            {t('share.bad.copy')}
          </Button>
        )}
        <OpenFileButton onProblem={onProblem} />
      </div>
    </div>
  );
}
