import { useState } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { Replay } from './replay.ts';
import { snapshotOf } from './snapshot.ts';
import css from './store-comparison.module.css';

const SHOWN = 600;

/** The beginning of the file that the old store wrote: made when somebody wants to see it, since it is the whole state. */
export function SnapshotText({ replay }: { readonly replay: Replay }) {
  const t = useText();
  const session = useSession();
  const epochSeconds = useSessionState((s) => s.epochSeconds);
  const [text, setText] = useState('');
  const look = (isOpen: boolean) =>
    setText(isOpen ? snapshotOf(replay.at(session.playhead.us), epochSeconds) : '');
  return (
    <details className={css.file} onToggle={(event) => look(event.currentTarget.open)}>
      <summary>{t('xray.etcd.v2.look')}</summary>
      {text !== '' && (
        <>
          <pre>{text.slice(0, SHOWN)}…</pre>
          <p>{t('xray.etcd.v2.length', { size: Math.round(text.length / 1024) })}</p>
        </>
      )}
    </details>
  );
}
