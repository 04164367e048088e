import { Cable, Columns2 } from 'lucide-react';
import { type KeyboardEvent, lazy, Suspense, useState } from 'react';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { TERMINALS } from '../../trace/terminal-commands.ts';
import css from './terminal.module.css';
import { TerminalView } from './terminal-view.tsx';
import { UploadButton } from './upload/upload-button.tsx';

const ReplayOutline = lazy(async () => ({ default: (await import('./replay-outline.tsx')).ReplayOutline }));

type SessionId = (typeof TERMINALS)[number];

/** Two terminal sessions, shown one at a time or side by side. */
export function Terminal() {
  const t = useText();
  const session = useSession();
  const replay = useSessionState((state) => state.replay);
  const [shown, setShown] = useState<SessionId>('t1');
  const [split, setSplit] = useState(false);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    event.stopPropagation();
    const next = shown === 't1' ? 't2' : 't1';
    setShown(next);
    event.currentTarget.querySelector<HTMLElement>(`[data-session-tab="${next}"]`)?.focus();
  };
  return (
    <div className={css.terminal}>
      <div className={css.sessions} id="terminal-sessions">
        {(split ? TERMINALS : [shown]).map((id) => (
          <TerminalView key={id} id={id} />
        ))}
        <Suspense fallback={null}>{replay !== null && <ReplayOutline replay={replay} />}</Suspense>
      </div>
      <div className={css.side}>
        {!split && (
          <div
            className={css.list}
            role="tablist"
            aria-orientation="vertical"
            aria-label={t('panels.terminal.sessions')}
            tabIndex={-1}
            onKeyDown={onKeyDown}
          >
            {TERMINALS.map((id) => (
              <button
                key={id}
                type="button"
                role="tab"
                className={css.tab}
                data-session-tab={id}
                aria-selected={id === shown}
                aria-controls="terminal-sessions"
                aria-label={t('panels.terminal', { name: id })}
                tabIndex={id === shown ? 0 : -1}
                onClick={() => setShown(id)}
              >
                {id}
              </button>
            ))}
          </div>
        )}
        <div className={css.tools}>
          <IconButton
            size="small"
            icon={Columns2}
            iconSize={14}
            pressed={split}
            label={t(split ? 'panels.terminal.unsplit' : 'panels.terminal.split')}
            onClick={() => setSplit(!split)}
          />
          <UploadButton />
          <IconButton
            size="small"
            icon={Cable}
            iconSize={14}
            label={t('terminal.title')}
            onClick={() => session.set({ overlay: 'connect' })}
          />
        </div>
      </div>
    </div>
  );
}
