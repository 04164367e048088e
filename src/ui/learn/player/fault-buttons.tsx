/** The buttons of a lesson step that invite the reader to break something. */
import { Zap } from 'lucide-react';
import type { LessonAction } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import css from './player.module.css';
import { Hints } from './hints.tsx';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { Callout } from './callout.tsx';
import type { LessonPlayer } from './play-lesson.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

const NONE: readonly LessonAction[] = [];

/** Something to break: a button at the thing itself. The next step does it, too. */
export function LessonFaultButtons({
  played,
  moment,
}: {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}) {
  const t = useText();
  const session = useSession();
  const { lesson, reading } = played;
  const next = useAtPlayhead(() => reading.progress(session.wholeTrace).next);
  const isLast = reading.progress(session.wholeTrace).moments.at(-1)?.step === moment.step;
  const acts = isLast && typeof next !== 'string' ? next : NONE;
  if (acts.length === 0) return null;
  return (
    <Callout label={t.say({ code: lessonTextCode(lesson, moment.step.text), params: moment.names })}>
      <div className={css.offers}>
        {acts.map((act) => (
          <Button key={act.text} icon={Zap} size="large" onClick={() => played.act(act)}>
            {t.say({ code: lessonTextCode(lesson, act.text), params: moment.names })}
          </Button>
        ))}
        <CommandButton
          commands={acts.flatMap((act) =>
            act.kind === 'kubectl'
              ? [
                  {
                    ...act,
                    title: t.say({ code: lessonTextCode(lesson, act.text), params: moment.names }),
                    isAsIs: true,
                  },
                ]
              : [],
          )}
        />
      </div>
      <Hints played={played} moment={moment} />
    </Callout>
  );
}
