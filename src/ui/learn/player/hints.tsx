import { Lightbulb } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import css from './player.module.css';
import { lessonTextCode } from './lesson-narration.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** Where the reader is waited for: one hint after the other, each says more than the one before; beside the button for the next stand the other ways on. */
export function Hints({
  lesson,
  moment,
  children,
}: {
  readonly lesson: Lesson;
  readonly moment: LessonMoment;
  readonly children?: ReactNode;
}) {
  const t = useText();
  const [shown, setShown] = useState(0);
  const { step, names } = moment;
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
            <Button look="quiet" icon={Lightbulb} onClick={() => setShown(shown + 1)}>
              {t('lesson-aids.hint', { n: shown + 1, of: step.hints })}
            </Button>
          )}
          {children}
        </div>
      )}
    </>
  );
}
