/** The debrief of a finished task, as a bottom sheet. */
import './texts.ts';
import { BookOpen, ChevronDown, ChevronUp, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { FULL_SCORE, type Grade } from '../../../labs/attempt.ts';
import { lessonCardOf } from '../../../lessons/catalog.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { solutionLines } from '../hints/findings.ts';
import { formatTime } from '../player/format-time.ts';
import { LabLine, LabText } from '../state/lab-text.tsx';
import { type LabTask, useTask } from '../state/store.ts';
import { analyzeAttempt } from './analyze.ts';
import css from './debrief.module.css';
import { commandText, outcomeText, type Verdict } from './outcome-text.ts';
import { type DebriefFacts, isEmphasized, type ProblemHistory } from './outcomes.ts';
import { replayAttempt } from './replay.ts';
import { Timeline } from './timeline.tsx';

export function Debrief() {
  const task = useTask();
  return (
    task?.attempt.isSubmitted === true && task.grade !== null && <Sheet task={task} grade={task.grade} />
  );
}

function useFacts(
  { lab, attempt: { actions, endUs } }: LabTask,
  passed: boolean,
): DebriefFacts | Error | null {
  const session = useSession();
  const [facts, setFacts] = useState<DebriefFacts | Error | null>(null);
  useEffect(() => {
    analyzeAttempt(session, lab, { actions, endUs }, passed).then(setFacts, setFacts);
  }, [session, lab, actions, endUs, passed]);
  return facts;
}

/** A build lab has no fault to replay, only the student's changes. */
const mayHaveReplay = ({ lab }: LabTask, facts: DebriefFacts | null): boolean =>
  facts === null || lab.kind !== 'build' || facts.commands.some(({ changes }) => changes.length > 0);

function Sheet({ task, grade: { passed, score } }: { readonly task: LabTask; readonly grade: Grade }) {
  const t = useText();
  const session = useSession();
  const { lab, attempt } = task;
  const result = useFacts(task, passed);
  const facts = result instanceof Error ? null : result;
  const [isOpen, setOpen] = useState(true);
  const [isPlaying, setPlaying] = useState(false);
  const isReplaying = useSessionState((state) => state.replay !== null) || isPlaying;
  const isShown = isOpen && !isReplaying;
  const replay = () => {
    if (facts === null || isPlaying) return;
    setPlaying(true);
    void replayAttempt(session, lab, facts).finally(() => setPlaying(false));
  };
  return (
    <section className={css.sheet} aria-labelledby="lab-debrief" data-debrief={isPlaying ? 'replaying' : ''}>
      <header>
        <h2 id="lab-debrief">{t('debrief.title')}</h2>
        <StatusGlyph
          status={passed ? 'ready' : 'failed'}
          word={t(passed ? 'debrief.passed' : 'debrief.notPassed')}
        />
        <p>
          {t('debrief.score', { score, total: FULL_SCORE, time: formatTime(attempt.spentInSeconds) })}
          {attempt.hints > 0 && ` · ${t('debrief.hints', { n: attempt.hints })}`}
        </p>
        {mayHaveReplay(task, facts) && (
          <Button icon={Play} disabled={facts === null} aria-disabled={isPlaying} onClick={replay}>
            {t(isPlaying ? 'debrief.replaying' : 'debrief.replay')}
          </Button>
        )}
        <IconButton
          icon={isShown ? ChevronDown : ChevronUp}
          label={t(isShown ? 'debrief.collapse' : 'debrief.expand')}
          aria-expanded={isShown}
          disabled={isReplaying}
          onClick={() => setOpen(!isOpen)}
        />
      </header>
      {isShown && (
        <div className={css.body}>
          {facts === null ? (
            <p className={css.waiting} role="status">
              {result instanceof Error
                ? t('debrief.error', { message: result.message })
                : t('debrief.loading')}
            </p>
          ) : (
            <Findings
              facts={facts}
              verdict={{ lab, stillFails: !passed && facts.problems.every(({ isFixed }) => isFixed) }}
            />
          )}
        </div>
      )}
    </section>
  );
}

function Findings({ facts, verdict }: { readonly facts: DebriefFacts; readonly verdict: Verdict }) {
  const t = useText();
  const { problems, commands } = facts;
  // The advice is about the problem that the student did not solve, or else the one that took longest.
  const hardest =
    problems.find(({ isFixed }) => !isFixed) ?? problems.toSorted((a, b) => b.fixedBy - a.fixedBy)[0];
  const advice = hardest?.problem.advice[t.locale] ?? '';
  return (
    <>
      <Timeline facts={facts} verdict={verdict} />
      <div className={css.notes}>
        {advice !== '' && (
          <>
            <h3>{t('debrief.advice')}</h3>
            <p className={css.advice}>
              <LabLine text={advice} />
            </p>
          </>
        )}
        <h3>{t('debrief.explanation')}</h3>
        <div className={css.explanations}>
          {problems.map((history) => (
            <Explanation
              key={history.problem.id}
              history={history}
              showsSolution={!history.isFixed || verdict.stillFails}
            />
          ))}
          {commands.length > 0 && (
            <details>
              <summary>{t('debrief.all', { n: commands.length })}</summary>
              <ol className={css.log}>
                {commands.map((command) => (
                  <li key={command.prompt.id} data-key={isEmphasized(command.outcome)}>
                    <span className="numbers">
                      {formatTime((command.actsAtUs - verdict.lab.startUs) / 1_000_000)}
                    </span>
                    <code>{commandText(t, command, 'whole')}</code>
                    <span>{outcomeText(t, command, verdict)}</span>
                  </li>
                ))}
              </ol>
            </details>
          )}
        </div>
      </div>
    </>
  );
}

function Explanation({
  history,
  showsSolution,
}: {
  readonly history: ProblemHistory;
  readonly showsSolution: boolean;
}) {
  const t = useText();
  const { problem, revealedBy } = history;
  const lesson = lessonCardOf(problem.lesson);
  return (
    <div className={css.explanation}>
      <LabText text={problem.explanation} />
      {revealedBy < 0 && problem.clue !== null && (
        <p>
          <LabLine text={t('debrief.clue', { line: problem.clue.line })} />
        </p>
      )}
      <div className={css.more}>
        {lesson !== undefined && (
          <a href={`#lessons/${lesson.id}`}>
            <BookOpen size={14} strokeWidth={1.75} aria-hidden />
            {t('debrief.lesson', { title: lesson.title[t.locale] })}
          </a>
        )}
        <details open={showsSolution}>
          <summary>{t('debrief.solution')}</summary>
          <pre>{solutionLines(problem).join('\n')}</pre>
        </details>
      </div>
    </div>
  );
}
