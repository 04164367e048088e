import { Keyboard, Play, SquareTerminal } from 'lucide-react';
import { type RefObject, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { pageCommands } from '../../panels/commands/commands.ts';
import { terminalInputOf } from '../../panels/terminal/terminal-input.ts';
import css from './player.module.css';
import { lessonTextCode } from './lesson-narration.ts';
import { Hints } from './hints.tsx';
import { Callout } from './callout.tsx';
import type { LessonPlayer } from './play-lesson.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** Something to reach, in whatever way: hints, a line that is typed but not entered, or the lesson does it. */
export function YourTurn({
  layer,
  played,
  moment,
}: {
  readonly layer: RefObject<HTMLDivElement | null>;
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}) {
  const t = useText();
  const session = useSession();
  const [isTyped, setTyped] = useState(false);
  const isStory = useSessionState((state) => state.depth === 1);
  const { lesson, reading } = played;
  const next = useAtPlayhead(() => reading.progress(session.wholeTrace).next);
  const hasTried = useAtPlayhead(() => reading.progress(session.wholeTrace).triedAtUs > 0);
  const [solution] = typeof next === 'string' ? [] : next;
  if (solution?.kind !== 'kubectl') return null;
  // A Story has no room for a terminal: it stands below the components, and takes the keys so that Enter is its own.
  const openTerminal = () => pageCommands.find(({ id }) => id === 'terminal')?.run(session);
  const type = () => {
    terminalInputOf(session, solution.session).write(solution.line);
    openTerminal();
    setTyped(true);
  };
  const said = isTyped ? 'lesson-aids.typed' : hasTried ? 'lesson-aids.tried' : null;
  return (
    <Callout
      layer={layer}
      about={moment.lights}
      label={t.say({ code: lessonTextCode(lesson, moment.step.text), params: moment.names })}
    >
      {said !== null && (
        <p className={css.why} role="status">
          {t(said)}
        </p>
      )}
      {isStory && (
        <Button icon={SquareTerminal} size="large" onClick={openTerminal}>
          {t('lesson-aids.terminal')}
        </Button>
      )}
      <Hints lesson={lesson} moment={moment}>
        <Button look="quiet" icon={Keyboard} onClick={type}>
          {t('lesson-aids.solution')}
        </Button>
        <Button look="quiet" icon={Play} onClick={() => played.act(solution)}>
          {t('lessons.justShowMe')}
        </Button>
        <CommandButton commands={[{ ...solution, isAsIs: true }]} />
      </Hints>
    </Callout>
  );
}

/** The goal is reached: how many acts that took, beside the one line that the lesson knows. */
export function GoalReached({
  layer,
  moment,
}: {
  readonly layer: RefObject<HTMLDivElement | null>;
  readonly moment: LessonMoment;
}) {
  const t = useText();
  const said = t('lesson-aids.reached', { n: moment.actsTaken });
  return (
    <Callout layer={layer} about={moment.lights} label={said}>
      <p className={css.why} role="status">
        {said}
      </p>
    </Callout>
  );
}
