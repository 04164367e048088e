import { Snail } from 'lucide-react';
import { useEffect } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { endReplay } from '../../session/end-replay.ts';
import { useAtPlayhead, useSession, useSessionState, useStorySteps } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import type { Replay } from '../../session/state.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import css from './replay-controls.module.css';

const SPEEDS = [0.5, 1, 2, 4];

/** What is being replayed, how far it has come, and the way back to now. */
export function ReplayControls({ replay }: { readonly replay: Replay }) {
  const t = useText();
  const session = useSession();
  const { playhead } = session;
  const speed = useSessionState((state) => state.speed);
  useEffect(() => listenForEscape(session), [session]);
  useEffect(restoreFocusLater, []);
  return (
    <>
      <div className={css.subject}>
        <p className={css.title}>
          <Snail size={16} strokeWidth={1.75} aria-hidden />
          <b>{t('transport.replay.title')}</b>
          <code className="mono" title={replay.prompt.text}>
            {replay.prompt.text}
          </code>
        </p>
        <Progress replay={replay} />
      </div>
      <div className={css.speed}>
        <SegmentedControl
          small
          label={t('transport.replay.speed')}
          value={String(SPEEDS.findLast((each) => each <= speed) ?? SPEEDS[0])}
          options={SPEEDS.map((each) => ({ id: String(each), label: `${each}×` }))}
          onChange={(id) => playhead.setPace({ speed: Number(id) })}
        />
      </div>
      <Button className={css.back} keyName="Esc" onClick={() => endReplay(session)}>
        {t('transport.replay.back')}
      </Button>
    </>
  );
}

function Progress({ replay }: { readonly replay: Replay }) {
  const t = useText();
  const session = useSession();
  // The last entry only marks the end of the replay.
  const steps = useStorySteps().slice(0, -1);
  const reached = useAtPlayhead((_, us) => countUpTo(session.storySteps, us, ({ atUs }) => atUs));
  const number = Math.max(1, Math.min(reached, steps.length));
  const span = Math.max(0, (steps[number - 1]?.atUs ?? 0) - replay.prompt.atUs);
  const text = t('transport.replay.progress', { number, count: steps.length });
  return (
    <div className={css.progress}>
      <input
        type="range"
        min={1}
        max={Math.max(1, steps.length)}
        value={number}
        aria-label={t('transport.replay.position')}
        aria-valuetext={text}
        data-own-arrows
        onChange={(event) =>
          session.playhead.seek(steps[event.currentTarget.valueAsNumber - 1]?.standUs ?? 0)
        }
      />
      <span className="numbers">
        {text}{' '}
        <span className={css.elapsed}>
          · {span <= 1 ? t('transport.replay.atEnter') : t('transport.replay.elapsed', { span })}
        </span>
      </span>
    </div>
  );
}

/** Listens in the capture phase, because the terminal and the editor keep Esc for themselves. */
function listenForEscape(session: Session): () => void {
  const listen = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.isComposing) return;
    const { overlay, faultMenu } = session.state;
    const isInPopup = document.activeElement?.closest('[role="dialog"], [role="menu"]') instanceof Element;
    if (overlay !== null || faultMenu !== null || isInPopup) return;
    event.preventDefault();
    event.stopPropagation();
    endReplay(session);
  };
  window.addEventListener('keydown', listen, true);
  return () => window.removeEventListener('keydown', listen, true);
}

/** If the focus disappears with these controls, it returns to where it was before the replay. */
function restoreFocusLater(): () => void {
  const before = document.activeElement;
  return () => {
    if (document.activeElement !== document.body) return;
    const isThere = before instanceof HTMLElement && before.isConnected && before !== document.body;
    (isThere ? before : document.querySelector<HTMLElement>('#transport'))?.focus({ preventScroll: true });
  };
}
