/** What an assignment consists of: chosen labs, or a mock exam. */
import { Shuffle } from 'lucide-react';
import { useEffect, useState } from 'react';
import { type Exam, EXAMS } from '../../../labs/competencies.ts';
import { drawExam, EXAM_MINUTES, type ExamTask, latestExam } from '../../../labs/exams.ts';
import type { LabCard } from '../../../labs/format/lab.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { mockExamTitle } from '../index/mock-exam.ts';
import { randomSeed } from '../state/run.ts';
import css from './assignments.module.css';
import { LabPicker } from './lab-picker.tsx';
import { loadBuiltInLab } from './load-assignment.ts';
import { changeDraft, type Draft, mockExamOf, savedDraft, useDraft } from './draft-store.ts';

const CONTENTS = ['labs', ...EXAMS] as const;

const defaultMinutesOf = (content: Draft['content']): string =>
  content === 'labs' ? '' : String(EXAM_MINUTES);

const drawNumber = (exam: Exam): string => String(latestExam(exam, randomSeed()).seed);

/** Keeps the exam numbers, and a time limit that the teacher has typed. */
function choose(content: Draft['content']): void {
  const draft = savedDraft.get();
  const earlierNumbers = { ...draft.earlierNumbers, [draft.content]: draft.examNumber };
  changeDraft({
    content,
    earlierNumbers,
    examNumber: content === 'labs' ? '' : earlierNumbers[content] || drawNumber(content),
    minutes: draft.minutes === defaultMinutesOf(draft.content) ? defaultMinutesOf(content) : draft.minutes,
  });
}

export function ContentPicker() {
  const t = useText();
  const { content } = useDraft();
  const options = CONTENTS.map((id) => ({
    id,
    label: id === 'labs' ? t('assignment.content.labs') : mockExamTitle(t, { exam: id }),
  }));
  return (
    <div className={css.side}>
      <div className={css.mode}>
        <SegmentedControl
          label={t('assignment.content')}
          options={options}
          value={content}
          onChange={choose}
        />
      </div>
      {content === 'labs' ? <LabPicker /> : <ExamPicker exam={content} />}
    </div>
  );
}

function ExamPicker({ exam }: { readonly exam: Exam }) {
  const t = useText();
  const draft = useDraft();
  const mockExam = mockExamOf(draft);
  return (
    <section className={css.card} aria-label={mockExamTitle(t, { exam })}>
      <div className={css.row}>
        <label className={css.field}>
          {t('assignment.exam.number')}
          <input
            value={draft.examNumber}
            inputMode="numeric"
            aria-invalid={mockExam === undefined}
            onChange={(event) => changeDraft({ examNumber: event.target.value.normalize('NFKC').trim() })}
          />
        </label>
        <Button icon={Shuffle} onClick={() => changeDraft({ examNumber: drawNumber(exam) })}>
          {t('labs.exam.draw')}
        </Button>
      </div>
      {mockExam === undefined ? (
        <p className={css.problem} role="alert">
          {t('assignment.exam.badNumber')}
        </p>
      ) : (
        <ol className={css.chosen}>
          {drawExam(mockExam).map((task) => (
            <TaskItem key={task.id} task={task} />
          ))}
        </ol>
      )}
    </section>
  );
}

function TaskItem({ task: { id, domain } }: { readonly task: ExamTask }) {
  const t = useText();
  const [card, setCard] = useState<LabCard>();
  useEffect(() => {
    // The assignment needs only the ID, which is shown if the title does not load.
    loadBuiltInLab(id).then(
      (lab) => setCard(lab?.card),
      () => undefined,
    );
  }, [id]);
  return (
    <li>
      <span>{card?.title[t.locale] ?? id}</span>
      <small>{t(`index.exam.${domain}`)}</small>
    </li>
  );
}
