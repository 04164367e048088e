/** The score, Submit, and the ways to move on. */
import { Ellipsis, Eye, Flag, RotateCcw, Shuffle, SquareTerminal } from 'lucide-react';
import { useState } from 'react';
import { FULL_SCORE, type Grade, hintCost } from '../../../labs/attempt.ts';
import { describeObservation } from '../../../labs/observations/describe.ts';
import { FINAL_TASK } from '../../../lessons/course.ts';
import { Button } from '../../kit/button.tsx';
import { type Confirmation, ConfirmDialog } from '../../kit/confirm-dialog.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu, type MenuEntry } from '../../kit/menu.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { unfoldTerminal } from '../../session/open-terminal.ts';
import type { Session } from '../../session/session.ts';
import { openLabsPage, restartTask, showTask, startLab } from '../state/actions.ts';
import { useConnectEngine } from '../state/check-lab.ts';
import { LabLine } from '../state/lab-text.tsx';
import { isSingleLab, type LabRun } from '../state/run.ts';
import { type LabTask, labsStore, useLabs } from '../state/store.ts';
import { continueInPlayground } from './continue-in-playground.ts';
import { MockExamActions } from './mock-exam-actions.tsx';
import { saveRunEntry } from './save-run-file.ts';
import { finishRun, nextOpenTask, submitTask } from './submit.ts';
import css from './task-panel.module.css';
import { STATUS_GLYPHS, taskStatusOf } from './task-status.ts';

interface FooterProps {
  readonly task: LabTask;
  readonly run: LabRun;
}

export function TaskFooter({ task }: Pick<FooterProps, 'task'>) {
  const run = useLabs((state) => state.run);
  const isSubmitting = useLabs((state) => state.isSubmitting);
  if (run === null) return null;
  return (
    <footer className={css.footer}>
      <div role="status">
        {task.attempt.isSubmitted ? (
          <Verdict task={task} />
        ) : (
          task.grade !== null && !isSubmitting && <FailedSubmit task={task} grade={task.grade} />
        )}
      </div>
      {!task.attempt.isSubmitted && <BackToTerminal />}
      {task.attempt.isSubmitted ? (
        <EndedActions task={task} run={run} />
      ) : run.mockExam !== undefined ? (
        <MockExamActions task={task} />
      ) : (
        <OpenActions task={task} run={run} />
      )}
    </footer>
  );
}

/** A replay covers the terminal, and its picture needs the whole workspace. */
function BackToTerminal() {
  const t = useText();
  const session = useSession();
  if (useSessionState((state) => state.replay === null)) return null;
  return (
    <Button icon={SquareTerminal} className={css.backToTerminal} onClick={() => unfoldTerminal(session)}>
      {t('lab.backToTerminal')}
    </Button>
  );
}

/** Consecutive seeds plant different faults. */
function startNextVariant(session: Session, { attempt }: LabTask, { mode }: LabRun): void {
  const { id, seed, source } = attempt;
  void startLab(session, { id, seed: seed + 1, ...(source && { source }) }, mode);
}

function Verdict({ task }: Pick<FooterProps, 'task'>) {
  const t = useText();
  const status = taskStatusOf(task);
  return (
    <p className={css.verdict} data-verdict={status}>
      <StatusGlyph status={STATUS_GLYPHS[status]} size={18} word={t(`lab.status.${status}`)} />
      {task.grade !== null && <span>{t('lab.score', { score: task.grade.score, total: FULL_SCORE })}</span>}
    </p>
  );
}

/** Names a check that passed live and still failed, because the list would not show it. */
function FailedSubmit({ task, grade }: { readonly task: LabTask; readonly grade: Grade }) {
  const t = useText();
  const failed = grade.results.filter(({ passed }) => !passed);
  const unstable = failed.find(({ id }) => id === task.unstableId);
  return (
    <p className={css.notPassed}>
      {t('lab.submit.failed', { n: failed.length, total: grade.results.length })}
      {unstable !== undefined && (
        <>
          {' '}
          <LabLine text={t('lab.submit.unstable', { what: describeObservation(unstable, t.locale) })} />
        </>
      )}
    </p>
  );
}

function OpenActions({ task, run }: FooterProps) {
  const t = useText();
  const session = useSession();
  const connect = useConnectEngine();
  const isSubmitting = useLabs((state) => state.isSubmitting);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const [question, setQuestion] = useState<Confirmation | null>(null);
  const next = useLabs(nextOpenTask);
  const [isExam, isSingle] = [run.mode === 'exam', isSingleLab(run)];
  const item = (
    id: 'restart' | 'variant' | 'giveUp' | 'finish',
    icon: typeof Eye,
    go: () => void,
  ): MenuEntry => ({
    kind: 'item',
    id,
    icon,
    label: t(`lab.${id}`),
    disabled: isSubmitting,
    onSelect: () => setQuestion({ title: t(`lab.${id}`), text: t(`lab.${id}.confirm`), run: go }),
  });
  const menu = [
    saveRunEntry(t('share.savePrivate')),
    item('restart', RotateCcw, restartTask),
    ...(isSingle ? [item('variant', Shuffle, () => startNextVariant(session, task, run))] : []),
    ...(isExam ? [] : [item('giveUp', Eye, () => void submitTask(connect, { givesUp: true }))]),
    ...(isSingle ? [] : [item('finish', Flag, finishRun)]),
  ];
  const submit = () => {
    const go = () => void submitTask(connect);
    if (isExam && !isSubmitting)
      setQuestion({ title: t('lab.submit.now'), text: t('lab.submit.confirm'), run: go });
    else go();
  };
  return (
    <div className={css.actions}>
      <p className={css.score}>{t('lab.score.best', { score: FULL_SCORE - hintCost(task.attempt.hints) })}</p>
      <Menu label={t('lab.more')} lines={menu} side="top" align="end">
        <Button look="quiet" icon={Ellipsis} className={css.more} aria-label={t('lab.more')} />
      </Menu>
      {next !== undefined && <Button onClick={() => showTask(next)}>{t('lab.skip')}</Button>}
      <Button look="primary" disabled={isStarting} aria-busy={isSubmitting} onClick={submit}>
        {t(isSubmitting ? 'lab.submit.running' : 'lab.submit')}
      </Button>
      {question !== null && <ConfirmDialog {...question} onClose={() => setQuestion(null)} />}
    </div>
  );
}

function RestartButton() {
  const t = useText();
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button icon={RotateCcw} onClick={() => setAsking(true)}>
        {t('lab.restart')}
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={t('lab.restart')}
          text={t('lab.restart.ended')}
          run={restartTask}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

function EndedActions({ task, run }: FooterProps) {
  const t = useText();
  const session = useSession();
  const isReview = useLabs((state) => state.review !== null);
  const next = useLabs(nextOpenTask);
  if (isReview) return null;
  if (isSingleLab(run) && task.lab.id === FINAL_TASK.id)
    return (
      <div className={css.actions}>
        <RestartButton />
        <Button look="primary" onClick={() => void continueInPlayground(session)}>
          {t('shell.playground.continue')}
        </Button>
      </div>
    );
  if (isSingleLab(run))
    return (
      <div className={css.actions}>
        <RestartButton />
        {task.lab.hasVariants && (
          <Button icon={Shuffle} onClick={() => startNextVariant(session, task, run)}>
            {t('lab.variant')}
          </Button>
        )}
        <Button look="primary" onClick={() => openLabsPage(session)}>
          {t('lab.all')}
        </Button>
      </div>
    );
  return (
    <div className={css.actions}>
      <Button
        look="primary"
        onClick={() => (next === undefined ? labsStore.setState({ page: 'results' }) : showTask(next))}
      >
        {t(next === undefined ? 'lab.results.show' : 'lab.next')}
      </Button>
    </div>
  );
}
