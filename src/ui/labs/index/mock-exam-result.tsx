/** On the results screen of a mock exam: the verdict, and the score in each domain. It also saves the result. */
import './texts.ts';
import { useEffect } from 'react';
import { examResultOf, type MockExam, PASS_MARK_IN_PERCENT, passesExam } from '../../../labs/exams.ts';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { recordMockExam } from '../progress/store.ts';
import { useLabs } from '../state/store.ts';
import css from './details.module.css';
import { mockExamLink } from './mock-exam.ts';

export function MockExamResult({ mockExam }: { readonly mockExam: MockExam }) {
  const t = useText();
  const tasks = useLabs((state) => state.tasks);
  const scored = tasks.map(({ lab, grade }) => ({ card: lab, score: grade?.score ?? 0 }));
  const { percent, domains } = examResultOf(mockExam.exam, scored);
  useEffect(() => recordMockExam(mockExam, percent), [mockExam, percent]);
  const passed = passesExam(percent);
  return (
    <section className={css.verdict} aria-label={t('labs.exam.byDomain')}>
      <p className={css.result}>
        <StatusGlyph
          status={passed ? 'ready' : 'failed'}
          size={18}
          word={t(passed ? 'labs.passed' : 'labs.notPassed')}
        />
        <span>{t('labs.exam.passMark', { percent: PASS_MARK_IN_PERCENT })}</span>
        {t('labs.exam.seed', { seed: String(mockExam.seed) })}
        <CopyButton text={mockExamLink(mockExam)} label={t('labs.exam.copy')} />
      </p>
      <ul>
        {domains.map((result) => (
          <li key={result.domain}>
            {t(`index.exam.${result.domain}`)}
            <i aria-hidden>
              <i style={{ width: `${result.percent}%` }} />
            </i>
            <span className="numbers">
              {result.percent}% · {t('labs.exam.tasks', { n: result.tasks })}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
