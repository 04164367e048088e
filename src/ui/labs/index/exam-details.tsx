/** The selected mock exam: its rules, its tasks by domain, its link and earlier results. */
import { Play, Shuffle } from 'lucide-react';
import { CURRICULUM, domainsOf } from '../../../labs/competencies.ts';
import {
  drawExam,
  EXAM_MINUTES,
  type MockExam,
  PASS_MARK_IN_PERCENT,
  passesExam,
  latestExam,
} from '../../../labs/exams.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import type { LabProgress, MockExamResult } from '../progress/progress.ts';
import { startRun } from '../state/actions.ts';
import { randomSeed, runKeyOf } from '../state/run.ts';
import { isUnfinished, type SavedRun } from '../state/saved-runs.ts';
import css from './details.module.css';
import { mockExamLink, mockExamRun, mockExamTitle } from './mock-exam.ts';

const RESULTS_SHOWN = 5;

interface Props {
  readonly mockExam: MockExam;
  readonly progress: LabProgress;
  readonly runs: readonly SavedRun[];
  readonly onChange: (mockExam: MockExam) => void;
}

export function ExamDetails({ mockExam, progress, runs, onChange }: Props) {
  const t = useText();
  const session = useSession();
  const { exam, seed } = mockExam;
  const tasks = drawExam(mockExam);
  const run = mockExamRun(t, mockExam);
  const key = runKeyOf(run);
  const isOpen = runs.some((saved) => saved.key === key && isUnfinished(saved));
  const results = progress.exams
    .filter((result) => result.exam === exam)
    .slice(-RESULTS_SHOWN)
    .reverse();
  return (
    <section className={css.details} aria-labelledby="lab-details">
      <h3 id="lab-details">{mockExamTitle(t, mockExam)}</h3>
      <p className={css.summary}>
        {t('labs.exam.rules', { n: tasks.length, minutes: EXAM_MINUTES, percent: PASS_MARK_IN_PERCENT })}
      </p>
      <Button
        look="primary"
        icon={Play}
        data-start-selected
        onClick={() => void startRun(session, run, { isRetake: !isOpen })}
      >
        {t(isOpen ? 'labs.continue' : 'labs.exam.start')}
      </Button>
      <p className={css.seed}>
        <span className="numbers">{t('labs.exam.seed', { seed: String(seed) })}</span>
        <CopyButton text={mockExamLink(mockExam)} label={t('labs.exam.copy')} />
        <IconButton
          size="small"
          icon={Shuffle}
          iconSize={14}
          label={t('labs.exam.draw')}
          onClick={() => onChange(latestExam(exam, randomSeed()))}
        />
      </p>
      <h4>{t('labs.exam.domains')}</h4>
      <table>
        <tbody>
          {domainsOf(exam).map((domain) => (
            <tr key={domain}>
              <th scope="row">{t(`index.exam.${domain}`)}</th>
              <td>{CURRICULUM[domain].percent}%</td>
              <td>{t('labs.exam.tasks', { n: tasks.filter((task) => task.domain === domain).length })}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {results.length > 0 && <h4>{t('labs.exam.results')}</h4>}
      {results.map((result) => (
        <PastResult key={result.seed} result={result} runs={runs} />
      ))}
      <p className={css.note}>{t('labs.exam.disclaimer')}</p>
    </section>
  );
}

function PastResult({ result, runs }: { readonly result: MockExamResult } & Pick<Props, 'runs'>) {
  const t = useText();
  const session = useSession();
  const key = runKeyOf(mockExamRun(t, result));
  const finished = runs.find((saved) => saved.key === key && !isUnfinished(saved));
  const isPassed = passesExam(result.percent);
  return (
    <p className={`${css.result} numbers`}>
      <StatusGlyph
        status={isPassed ? 'ready' : 'failed'}
        word={t(isPassed ? 'labs.passed' : 'labs.notPassed')}
      />
      {result.percent}% · {result.date}
      {finished && (
        <Button size="small" onClick={() => void startRun(session, finished.run)}>
          {t('labs.exam.review')}
        </Button>
      )}
    </p>
  );
}
