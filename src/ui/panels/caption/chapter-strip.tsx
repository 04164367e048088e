/** The strip below a lesson's caption, with its steps. */
import { Share2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Slot } from '../../kit/slot.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { isCloseUp, viewOf } from '../../session/canvas.ts';
import { useSession, useSessionState, useStoryStep, useStorySteps } from '../../session/hooks.ts';
import { DecisionMarks, pauseAt } from '../../widgets/caption/decision-marks.tsx';
import { Progress, type ProgressMark, ProgressRow } from '../../widgets/caption/progress.tsx';
import { TerminalButton } from '../../widgets/terminal-button.tsx';
import css from './chapter-strip.module.css';

interface ChapterStripProps {
  readonly story: boolean;
  /** Shown at the right instead of Share. */
  readonly children: ReactNode;
}

export function ChapterStrip({ story, children }: ChapterStripProps) {
  // On a phone, the terminal button is beside the view switch.
  const isOffMap = useSessionState((state) => isCloseUp(state) || viewOf(state) !== 'cluster');
  const terminal = (!useIsPhone() || isOffMap) && <TerminalButton className={css.terminal} />;
  return (
    <ProgressRow>
      <RunProgress />
      <div className={css.end}>
        {children || <ShareButton story={story} />}
        {terminal}
      </div>
      <Slot name="way" className={css.way} />
    </ProgressRow>
  );
}

/** The steps of the first page's scene, with links at the end. */
export function SceneStrip({ children }: { readonly children: ReactNode }) {
  return (
    <ProgressRow>
      <DecisionMarks />
      <div className={css.end}>{children}</div>
    </ProgressRow>
  );
}

/** The steps of a lesson, or of an open decision. */
export function RunProgress() {
  const step = useStoryStep();
  if (step?.kind === 'lesson') return <LessonProgress {...step.position} />;
  return step?.kind === 'motion' && <DecisionMarks />;
}

/** A step that has been played leads back to it. */
function LessonProgress({ step, of }: { readonly step: number; readonly of: number }) {
  const t = useText();
  const { playhead } = useSession();
  const known = useStorySteps();
  const marks = Array.from({ length: of }, (_, i): ProgressMark => {
    const target = i < step ? known[i] : undefined;
    return {
      label: t('story.position', { step: i + 1, of }),
      state: i + 1 === step ? 'now' : i < step ? 'past' : 'later',
      go: target && pauseAt(playhead, target.standUs),
    };
  });
  return (
    <Progress label={t('story.lessonSteps')} groups={[{ name: t('story.position', { step, of }), marks }]} />
  );
}

function ShareButton({ story }: { readonly story: boolean }) {
  const t = useText();
  const session = useSession();
  return (
    <Button
      look="quiet"
      size={story ? 'medium' : 'small'}
      className={css.share}
      icon={Share2}
      title={t('story.share')}
      onClick={() => session.set({ overlay: 'share' })}
    >
      {t('story.share')}
    </Button>
  );
}
