/** What a caption offers when it sums up a part of a lesson: the dial, or a note on which step it shows again. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { useText } from '../../kit/i18n.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import { useStoryStep } from '../../session/hooks.ts';
import { DialPicture, DialSlider } from '../dial/scene-dial.tsx';
import type { DialRuns } from '../dial/use-dial-runs.ts';
import '../exhibits/texts.ts';
import { Callout } from './callout.tsx';
import css from './player.module.css';

interface RecapProps {
  readonly lesson: Lesson;
  readonly runs: DialRuns | undefined;
}

export function RecapControls({ lesson, runs }: RecapProps) {
  const t = useText();
  const recalled = asLessonStep(useStoryStep())?.recalled?.position.step ?? 0;
  if (runs) return <DialSlider {...{ lesson, runs }} />;
  return recalled > 0 && <p className={css.recalled}>{t('lessons.closing.recalled', { step: recalled })}</p>;
}

export function Recap({ lesson, runs }: RecapProps) {
  const t = useText();
  return (
    <>
      {runs && <DialPicture runs={runs} />}
      <Callout label={t('lessons.recap')}>
        <RecapControls {...{ lesson, runs }} />
      </Callout>
    </>
  );
}
