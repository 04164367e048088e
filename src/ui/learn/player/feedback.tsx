import { ArrowRight, Check } from 'lucide-react';
import { useEffect } from 'react';
import { feedbackOf, misconceptionOf, type Verdict } from '../../../lessons/format/measure.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import css from './player.module.css';
import { continuePlayback } from './continue-playback.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { NO_ANSWER } from '../../lesson-state/progress.ts';
import { Callout } from './callout.tsx';
import { markRead, recordResult, uncoverQuestion } from './pending-verdict.ts';
import type { LessonPlayer } from './play-lesson.ts';
import { WhatIfButton } from './what-if-button.tsx';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** What the run did, said to who expected something: kindly, and at the thing that answered. */
export function AnswerFeedback({
  played,
  question,
  verdict,
  said,
}: {
  readonly played: LessonPlayer;
  readonly question: LessonMoment;
  readonly verdict: Verdict;
  readonly said: string;
}) {
  const t = useText();
  const session = useSession();
  const { answer, moment } = verdict;
  const isRight = said === answer;
  const code = lessonTextCode(played.lesson, feedbackOf(question, said, answer));
  const misconception = misconceptionOf(question, said, answer);
  const params = { ...moment.names, answer, said };
  // It can only be read when nothing else goes on.
  useEffect(() => session.playhead.pause(), [session]);
  useEffect(
    () => recordResult(played.lesson.id, question.step.text, answer),
    [played.lesson.id, question.step.text, answer],
  );
  return (
    <Callout label={t('lessons.answer')}>
      {(said === NO_ANSWER || moment.step.ask !== null) && moment.step !== question.step && (
        <p className={css.why}>
          <CodeText
            text={{ code: lessonTextCode(played.lesson, question.step.text), params: question.names }}
          />
        </p>
      )}
      <p className={css.what} role="status">
        {isRight && (
          <span className={css.right}>
            <Check size={18} strokeWidth={2.25} aria-hidden />
            {t('lessons.right')}
          </span>
        )}
        {!isRight && said !== NO_ANSWER && <span className={css.other}>{t('lessons.notRight')} </span>}
        {said === NO_ANSWER && <span className={css.right}>{t('lesson-aids.revealed')}</span>}
        <CodeText text={{ code, params }} />
      </p>
      <p className={css.why}>
        <CodeText text={{ code: `${code}.why`, params }} />
      </p>
      <div className={css.actions}>
        {misconception !== undefined && <WhatIfButton misconception={misconception} />}
        <Button
          icon={ArrowRight}
          className={css.onward}
          size="large"
          onClick={() => {
            if (uncoverQuestion(session)) return;
            markRead(played.lesson.id, question);
            continuePlayback(session);
          }}
        >
          {t('lessons.on')}
        </Button>
      </div>
    </Callout>
  );
}
