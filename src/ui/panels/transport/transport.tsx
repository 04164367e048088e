import { useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { offersGestures } from '../../session/gesture.ts';
import { useTimeAttribute, useSessionState } from '../../session/hooks.ts';
import { DecisionMarks } from '../../widgets/caption/decision-marks.tsx';
import { ProgressRow } from '../../widgets/caption/progress.tsx';
import { BranchMenu, useHasBranches } from './branch-menu.tsx';
import { ChapterBar } from './chapter-bar.tsx';
import { Clock } from './clock.tsx';
import { LiveButton } from './live-button.tsx';
import { SkipNote } from './skip-note.tsx';
import { SlowMotionSwitch } from './slow-motion-switch.tsx';
import { SpeedMenu } from './speed-menu.tsx';
import { Timeline } from './timeline.tsx';
import css from './transport.module.css';
import { useChapterFocus } from './use-chapter-focus.ts';

/** The player's row: the way to Live, then the timeline or a story's steps, then the settings. */
export function Transport() {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const replay = useSessionState((state) => state.replay);
  const isPodPath = useSessionState(({ canvas }) => canvas.kind === 'decision');
  const hasSwitch = useSessionState(offersGestures);
  useChapterFocus(replay !== null);
  return (
    <section
      ref={box}
      id="transport"
      className={css.bar}
      aria-label={t(replay === null ? 'transport.label' : 'transport.replay')}
      tabIndex={-1}
    >
      <LiveButton />
      {replay === null && !isPodPath ? (
        <Time />
      ) : (
        <div className={css.chapters}>{replay === null ? <PodPath /> : <ChapterBar replay={replay} />}</div>
      )}
      {hasSwitch && <SlowMotionSwitch />}
      <SpeedMenu />
    </section>
  );
}

function PodPath() {
  return (
    <ProgressRow>
      <DecisionMarks />
    </ProgressRow>
  );
}

function Time() {
  const hasBranches = useHasBranches();
  return (
    <>
      <Clock />
      <div className={css.line}>
        <Timeline />
        <SkipNote />
      </div>
      {hasBranches && (
        <div className={css.menus}>
          <BranchMenu />
        </div>
      )}
    </>
  );
}
