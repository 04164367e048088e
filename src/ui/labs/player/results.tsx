/** The end of a run: the total, and each task with its score. */
import { useState } from 'react';
import { failedChecksOf, FULL_SCORE } from '../../../labs/attempt.ts';
import { type Exam, mainDomainOf } from '../../../labs/competencies.ts';
import { passesExam } from '../../../labs/exams.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { HandIn } from '../assignments/hand-in.tsx';
import { NextSteps } from '../index/next-steps.tsx';
import { MockExamResult } from '../index/mock-exam-result.tsx';
import { runTitleOf } from '../index/mock-exam.ts';
import { showTask } from '../state/actions.ts';
import { LabLine } from '../state/lab-text.tsx';
import { type LabTask, useLabs } from '../state/store.ts';
import { formatTime } from './format-time.ts';
import css from './results.module.css';
import { isUngraded } from './submit.ts';
import { failuresFirst, STATUS_GLYPHS, taskStatusOf } from './task-status.ts';
import { hasUnwritten } from './unwritten-files.ts';

const COLUMNS = ['task', 'domain', 'result', 'time', 'hints', 'score'] as const;

/** Grading adds the unwritten files to the work. Once it has failed, the rest can be handed in without them. */
function useIsHandInReady(): boolean {
  const isFailing = useLabs(({ error }) => error !== null);
  const [hasFailed, setFailed] = useState(false);
  if (isFailing && !hasFailed) setFailed(true);
  return useLabs(({ tasks }) => !tasks.some(hasUnwritten)) || hasFailed;
}

export function Results() {
  const t = useText();
  const run = useLabs((state) => state.run);
  const tasks = useLabs((state) => state.tasks);
  const isHandInReady = useIsHandInReady();
  const sum = (of: (task: LabTask) => number) => tasks.reduce((total, task) => total + of(task), 0);
  const [score, total] = [sum(({ grade }) => grade?.score ?? 0), tasks.length * FULL_SCORE];
  const graded = sum((task) => Number(!isUngraded(task)));
  const isGraded = graded === tasks.length;
  const { failed, others } = failuresFirst(tasks);
  const percent = Math.floor((100 * score) / total);
  const verdict = run?.mockExam && t(passesExam(percent) ? 'labs.passed' : 'labs.notPassed');
  return (
    <div className={css.results}>
      <header>
        <h2>{t('lab.results')}</h2>
        <p>{[run && runTitleOf(t, run), run?.handIn?.student].filter(Boolean).join(' · ')}</p>
      </header>
      <div className={css.summary} role="status">
        {isGraded ? (
          <>
            <Figure
              value={`${percent}%`}
              label={[verdict, t('lab.score', { score, total })].filter(Boolean).join(' · ')}
            />
            <Figure
              value={`${sum(({ grade }) => Number(grade?.passed === true))} / ${tasks.length}`}
              label={t('lab.results.passed')}
            />
            <Figure
              value={formatTime(sum(({ attempt }) => attempt.spentInSeconds))}
              label={t('lab.results.spent')}
            />
          </>
        ) : (
          <label className={css.grading}>
            {t('lab.results.grading', { n: graded + 1, total: tasks.length })}
            <progress value={graded} max={tasks.length} />
          </label>
        )}
      </div>
      {isHandInReady && <HandIn />}
      <TaskTable tasks={failed} heading={t('lab.results.failed')} />
      {isGraded && run?.mockExam !== undefined && <MockExamResult mockExam={run.mockExam} />}
      {isGraded && run?.mockExam !== undefined && <NextSteps exam={run.mockExam.exam} />}
      <TaskTable tasks={others} heading={t(failed.length > 0 ? 'lab.results.others' : 'lab.results.task')} />
    </div>
  );
}

function TaskTable({ tasks, heading }: { readonly tasks: readonly LabTask[]; readonly heading: string }) {
  const t = useText();
  const all = useLabs((state) => state.tasks);
  const exam = useLabs(({ run }) => run?.mockExam?.exam);
  if (tasks.length === 0) return null;
  return (
    <table aria-label={heading}>
      <thead>
        <tr>
          {COLUMNS.filter((column) => column !== (exam ? 'hints' : 'domain')).map((column) => (
            <th key={column} scope="col" data-column={column}>
              {column === 'task' ? heading : t(`lab.results.${column}`)}
            </th>
          ))}
          <th scope="col">
            <span className="unseen">{t('lab.results.review')}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {tasks.map((task) => (
          <Row key={all.indexOf(task)} task={task} index={all.indexOf(task)} exam={exam} />
        ))}
      </tbody>
    </table>
  );
}

function Figure({ value, label }: { readonly value: string; readonly label: string }) {
  return (
    <p className={css.figure}>
      <strong className="numbers">{value}</strong> {label}
    </p>
  );
}

function Row({
  task,
  index,
  exam,
}: {
  readonly task: LabTask;
  readonly index: number;
  readonly exam: Exam | undefined;
}) {
  const t = useText();
  const { lab, attempt, grade } = task;
  const status = taskStatusOf(task);
  const title = lab.title[t.locale];
  return (
    <tr>
      <th scope="row">
        <span className={`${css.number} numbers`}>{index + 1}</span> {title}
        {failedChecksOf(lab, grade).map(({ id, label }) => (
          <small key={id}>
            <LabLine text={t('lab.results.failedCheck', { label: label[t.locale] })} />
          </small>
        ))}
      </th>
      {exam && <td data-column="domain">{t.say({ code: `index.exam.${mainDomainOf(lab, exam)}` })}</td>}
      <td>
        <StatusGlyph status={STATUS_GLYPHS[status]} word={t(`lab.status.${status}`)} />
      </td>
      <td data-column="time">{formatTime(attempt.spentInSeconds)}</td>
      {!exam && <td data-column="hints">{attempt.hints}</td>}
      <td data-column="score">{grade?.score}</td>
      <td>
        <Button
          size="small"
          aria-label={`${t('lab.results.review')}: ${title}`}
          onClick={() => showTask(index)}
        >
          {t('lab.results.review')}
        </Button>
      </td>
    </tr>
  );
}
