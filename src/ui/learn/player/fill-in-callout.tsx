import { SkipForward } from 'lucide-react';
import { Fragment, useMemo } from 'react';
import { useStore } from 'zustand';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import { readRecord } from '../../forms/api/manifest/read-record.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { lessonTextCode, openTaskOf } from '../../lesson-state/lesson-narration.ts';
import { directionOf } from '../../lesson-state/step-subjects.ts';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { Callout } from './callout.tsx';
import { Hints } from './hints.tsx';
import type { LessonPlayer } from './play-lesson.ts';
import { answerStatus } from '../fill-in/answer-status.ts';
import { answerAt } from '../fill-in/fill-in-tasks.ts';

import css from './fill-in.module.css';

interface FillInProps {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}

/** Says what the preview or the checks found, and offers the hints and Skip. */
export function FillInCallout({ played, moment }: FillInProps) {
  const t = useText();
  const session = useSession();
  const { lesson, reading } = played;
  const { step, names } = moment;
  const typed = useStore(played.fillIns.store, (answers) => answers[step.text]);
  const isSkipRequested = useStore(played.store, (state) => state.skipRequestedAt === step.text);
  const us = useAtPlayhead((_, now) => now);
  const solution = useAtPlayhead(() => reading.progress(session.wholeTrace).next)[0];
  const status = useMemo(() => {
    const answer = answerAt(typed ?? openTaskOf(lesson, step), us);
    const manifest = directionOf(moment).form?.manifest;
    if (manifest === undefined) return [];
    const record = readRecord(session.trace, us, manifest, { ...answer, checks: [] });
    return answerStatus(answer, record, (id) => t.say({ code: lessonTextCode(lesson, id) }), t);
  }, [typed, step, moment, session, us, lesson, t]);
  return (
    <Callout label={t.say({ code: lessonTextCode(lesson, step.text), params: names })}>
      <p className={css.status} role="status">
        {isSkipRequested
          ? t('lesson-aids.confirmSkip')
          : status.map((text) => (
              <Fragment key={text.code}>
                <CodeText text={text} />
                {t.locale === 'en' && ' '}
              </Fragment>
            ))}
      </p>
      <Hints played={played} moment={moment}>
        {typeof solution === 'object' && (
          <Button look="quiet" icon={SkipForward} onClick={() => played.act(solution)}>
            {t('manifest-step.skip')}
          </Button>
        )}
      </Hints>
    </Callout>
  );
}
