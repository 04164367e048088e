import { useEffect, useState } from 'react';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { type CommandMistake, commandMistakes } from './command-mistakes.ts';
import css from './mistakes-notice.module.css';

const SHOWN_MAX = 3;

/** Below kubectl's own error: where the manifest is wrong, and what to do. Give it the prompt's id as its key. */
export function MistakesNotice({ prompt, endUs }: { readonly prompt: LogEvent; readonly endUs: number }) {
  const t = useText();
  const session = useSession();
  const [mistakes, setMistakes] = useState<readonly CommandMistake[]>([]);
  useEffect(() => {
    void commandMistakes(session, prompt, endUs).then(setMistakes);
  }, [session, prompt, endUs]);
  if (mistakes.length === 0) return null;
  return (
    <div className={css.notice} role="status" aria-label={t('mistake.notice')}>
      {mistakes.slice(0, SHOWN_MAX).map(({ place, text }, i) => (
        <p key={i}>
          <StatusShape status="warning" size={13} /> <b>{t.say(place)}</b> <CodeText text={text} />
          {i === SHOWN_MAX - 1 && mistakes.length > SHOWN_MAX && (
            <small> {t('mistake.more', { n: mistakes.length - SHOWN_MAX })}</small>
          )}
        </p>
      ))}
    </div>
  );
}
