import { Lightbulb } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import css from './player.module.css';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { LessonPlayer } from './play-lesson.ts';

/** A step's hints, opened one at a time. `children` are further buttons in the same row. */
export function Hints({
  played: { lesson, store },
  moment,
  children,
}: {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
  readonly children?: ReactNode;
}) {
  const t = useText();
  const { step, names } = moment;
  // Kept in the player, because this component remounts when an action recomputes the trace.
  const shown = useStore(store, ({ hintsShown }) => hintsShown[step.text] ?? 0);
  const showNext = () =>
    store.setState(({ hintsShown }) => ({ hintsShown: { ...hintsShown, [step.text]: shown + 1 } }));
  const hint = (n: number) =>
    t.say({ code: lessonTextCode(lesson, `${step.text}.hint-${n}`), params: names });
  return (
    <>
      {shown > 0 && (
        <ol className={css.hints} role="status">
          {Array.from({ length: shown }, (_, i) => (
            <li key={hint(i + 1)}>{hint(i + 1)}</li>
          ))}
        </ol>
      )}
      {(shown < step.hints || children !== undefined) && (
        <div className={css.ways}>
          {shown < step.hints && (
            <Button look="quiet" icon={Lightbulb} onClick={showNext}>
              {t('lesson-aids.hint', { n: shown + 1, of: step.hints })}
            </Button>
          )}
          {children}
        </div>
      )}
    </>
  );
}
