import { Keyboard, Play, SquareTerminal } from 'lucide-react';
import { useStore } from 'zustand';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { arePanelsOpen, openTerminal } from '../../session/open-terminal.ts';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import css from './player.module.css';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { Hints } from './hints.tsx';
import { Callout } from './callout.tsx';
import type { LessonPlayer } from './play-lesson.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';

/** A task that the learner can solve in any way, with hints and the lesson's own solution on request. */
export function YourTurn({
  played,
  moment,
}: {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}) {
  const t = useText();
  const session = useSession();
  const isTerminalShown = useSessionState((state) => arePanelsOpen(state) && state.bottomTab === 'terminal');
  const { lesson, reading } = played;
  const next = useAtPlayhead(() => reading.progress(session.wholeTrace).next);
  const hasTried = useAtPlayhead(() => reading.progress(session.wholeTrace).triedAtUs > 0);
  const isSkipRequested = useStore(played.store, (state) => state.skipRequestedAt === moment.step.text);
  const [solution] = typeof next === 'string' ? [] : next;
  const command = solution?.kind === 'kubectl' ? solution : undefined;
  const input = terminalInputOf(session, command?.session ?? 't1');
  const isTyped = useStore(input.store, ({ line }) => line.text === command?.line);
  if (solution?.kind !== 'kubectl') return null;
  const type = () => {
    input.write(solution.line);
    openTerminal(session);
  };
  const progress = isTyped ? 'lesson-aids.typed' : hasTried ? 'lesson-aids.tried' : null;
  const said = isSkipRequested ? 'lesson-aids.confirmSkip' : progress;
  return (
    <Callout label={t.say({ code: lessonTextCode(lesson, moment.step.text), params: moment.names })}>
      {said !== null && (
        <p className={css.why} role="status">
          {t(said)}
        </p>
      )}
      {!isTerminalShown && (
        <Button icon={SquareTerminal} size="large" onClick={() => openTerminal(session)}>
          {t('lesson-aids.terminal')}
        </Button>
      )}
      <Hints played={played} moment={moment}>
        <Button look="quiet" icon={Keyboard} onClick={type}>
          {t('lesson-aids.solution')}
        </Button>
        <Button look="quiet" icon={Play} onClick={() => played.act(solution)}>
          {t('lesson-aids.showSolution')}
        </Button>
        <CommandButton commands={[{ ...solution, isAsIs: true }]} />
      </Hints>
    </Callout>
  );
}

/** Says how many commands it took to solve the task. */
export function GoalReached({ moment }: { readonly moment: LessonMoment }) {
  const t = useText();
  const said = t('lesson-aids.reached', { n: moment.actsTaken });
  return (
    <Callout label={said}>
      <p className={css.why} role="status">
        {said}
      </p>
    </Callout>
  );
}
