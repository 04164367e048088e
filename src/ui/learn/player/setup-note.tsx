/** Tells the reader what a lesson has set up so that its effect occurs. */
import { useText } from '../../kit/i18n.ts';
import css from './player.module.css';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { Callout } from './callout.tsx';
import type { LessonPlayer } from './play-lesson.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** A stage direction is no secret: what was arranged, so that the thing to be seen does happen. */
export function SetupNote({
  played,
  moment,
}: {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}) {
  const t = useText();
  const code = lessonTextCode(played.lesson, `${moment.step.text}.stage`);
  return (
    <Callout label={t('lesson-aids.arranged')}>
      <strong className={css.arranged}>{t('lesson-aids.arranged')}</strong>
      <p className={css.why}>{t.say({ code, params: moment.names })}</p>
    </Callout>
  );
}
