/** The form that makes an assignment. Its link follows the fields. */
import { ArrowUp, X } from 'lucide-react';
import { useMemo, useState } from 'react';
import {
  type Assignment,
  cleanLine,
  LIMIT_MAX_IN_MINUTES,
  TITLE_LENGTH_MAX,
} from '../../../labs/assignment.ts';
import { drawExam, PASS_MARK_IN_PERCENT } from '../../../labs/exams.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { StorageWarning } from '../state/storage-warning.tsx';
import { assignmentEnvelope } from './assignment-format.ts';
import css from './assignments.module.css';
import { ContentPicker } from './content-picker.tsx';
import { encodeFile } from './envelope.ts';
import { ShareRecord } from './share-record.tsx';
import { changeDraft, DRAFT_KEY, type Draft, mockExamOf, savedDraft, useDraft } from './draft-store.ts';
import { TeacherHeader } from './teacher-header.tsx';

const MODES = ['practice', 'exam'] as const;

const isValidLimit = (minutes: string): boolean =>
  minutes === '' ||
  (/^\d+$/.test(minutes) && Number(minutes) >= 1 && Number(minutes) <= LIMIT_MAX_IN_MINUTES);

function contentOf(draft: Draft): Pick<Assignment, 'mode' | 'labs' | 'mockExam'> {
  const mockExam = mockExamOf(draft);
  if (mockExam) return { mode: 'exam', mockExam, labs: drawExam(mockExam).map(({ id }) => ({ id })) };
  const labs = draft.content === 'labs' ? draft.labs : [];
  return {
    mode: draft.mode,
    labs: labs.map(({ card, source }) => ({ id: card.id, ...(source && { source }) })),
  };
}

/** Null while the form is incomplete. */
function assignmentOf(draft: Draft): Assignment | null {
  const { title, minutes, due } = draft;
  const content = contentOf(draft);
  if (cleanLine(title) === '' || content.labs.length === 0 || !isValidLimit(minutes)) return null;
  return {
    title: cleanLine(title),
    limitInSeconds: minutes === '' ? null : Number(minutes) * 60,
    dueInMs: Number.isNaN(Date.parse(due)) ? null : Date.parse(due),
    ...content,
  };
}

export function AssignmentForm() {
  const t = useText();
  const draft = useDraft();
  const isLoaded = savedDraft.useIsLoaded();
  const envelope = useMemo(() => {
    const assignment = assignmentOf(draft);
    return assignment && assignmentEnvelope(assignment);
  }, [draft]);
  const fileName = fileNameOf(draft.title.slice(0, 60), 'assignment.json');
  const incompleteCode = isValidLimit(draft.minutes) ? 'assignment.send.incomplete' : 'assignment.send.limit';
  return (
    <div className={css.page}>
      <TeacherHeader page="assignments" />
      {isLoaded && (
        <div className={css.columns}>
          <ContentPicker />
          <div className={css.side}>
            <section className={css.card}>
              <Terms />
              {draft.content === 'labs' && <ChosenLabs />}
              <StorageWarning prefixes={[DRAFT_KEY]} />
            </section>
            <section className={css.card}>
              <h3>{t('assignment.send')}</h3>
              <p className={css.hint}>{t(envelope ? 'assignment.send.keep' : incompleteCode)}</p>
              {envelope && (
                <ShareRecord
                  envelope={envelope}
                  label={t('assignment.link')}
                  onSave={() => saveFile(fileName, encodeFile(envelope), 'application/json')}
                />
              )}
            </section>
          </div>
        </div>
      )}
    </div>
  );
}

function Terms() {
  const t = useText();
  const { title, mode, minutes, due, content } = useDraft();
  const [openedInMs] = useState(Date.now);
  return (
    <>
      <label className={css.field}>
        {t('assignment.title')}
        <input
          value={title}
          maxLength={TITLE_LENGTH_MAX}
          placeholder={t('assignment.title.example')}
          onChange={(event) => changeDraft({ title: event.target.value })}
        />
      </label>
      {content === 'labs' ? (
        <div className={css.mode}>
          <SegmentedControl
            label={t('assignment.mode')}
            options={MODES.map((id) => ({ id, label: t(`assignment.mode.${id}`) }))}
            value={mode}
            onChange={(chosen) => changeDraft({ mode: chosen })}
          />
          <p className={css.hint}>{t(`assignment.mode.${mode}.detail`)}</p>
        </div>
      ) : (
        <p className={css.hint}>{t('assignment.exam.detail', { percent: PASS_MARK_IN_PERCENT })}</p>
      )}
      <div className={css.row}>
        <label className={css.field}>
          {t('assignment.limit.field')}
          <input
            value={minutes}
            inputMode="numeric"
            placeholder={t('assignment.none')}
            aria-invalid={!isValidLimit(minutes)}
            onChange={(event) => changeDraft({ minutes: event.target.value.normalize('NFKC').trim() })}
          />
        </label>
        <label className={css.field}>
          {t('assignment.due.field')}
          <input
            type="datetime-local"
            max="9998-12-31T23:59"
            value={due}
            onChange={(event) => changeDraft({ due: event.target.value })}
          />
        </label>
      </div>
      {!isValidLimit(minutes) && (
        <p className={css.problem} role="alert">
          {t('assignment.limit.range', { most: LIMIT_MAX_IN_MINUTES })}
        </p>
      )}
      {Date.parse(due) < openedInMs && (
        <p className={css.warning} role="alert">
          {t('assignment.due.field.past')}
        </p>
      )}
    </>
  );
}

function ChosenLabs() {
  const t = useText();
  const { labs } = useDraft();
  if (labs.length === 0) return <p className={css.hint}>{t('assignment.labs.none')}</p>;
  const minutes = labs.reduce((sum, { card }) => sum + card.minutes, 0);
  return (
    <>
      <h3>{t('assignment.labs.summary', { n: labs.length, minutes })}</h3>
      <ol className={css.chosen}>
        {labs.map((lab, i) => {
          const title = lab.card.title[t.locale];
          const others = labs.toSpliced(i, 1);
          return (
            <li key={lab.card.id}>
              <span>{title}</span>
              {lab.source && <small>{t('assignment.labs.custom')}</small>}
              <IconButton
                size="small"
                icon={ArrowUp}
                label={t('assignment.labs.up', { title })}
                disabled={i === 0}
                onClick={() => changeDraft({ labs: others.toSpliced(i - 1, 0, lab) })}
              />
              <IconButton
                size="small"
                icon={X}
                label={t('assignment.labs.remove', { title })}
                onClick={() => changeDraft({ labs: others })}
              />
            </li>
          );
        })}
      </ol>
    </>
  );
}
