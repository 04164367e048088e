/** What a student sees after opening an assignment: its terms and labs, and a field for their name. */
import { Play } from 'lucide-react';
import { useMemo, useState } from 'react';
import { NAME_LENGTH_MAX, nameKey } from '../../../labs/assignment.ts';
import { PASS_MARK_IN_PERCENT } from '../../../labs/exams.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { openLabsPage, startRun } from '../state/actions.ts';
import { type SavedRun, useSavedRuns } from '../state/saved-runs.ts';
import { runOf } from './assignment-run.ts';
import css from './assignments.module.css';
import type { LoadedAssignment } from './load-assignment.ts';
import { type OpenedAssignment, sendToGrading } from './store.ts';
import { termsText } from './terms-text.ts';
import { setTypedName, useTypedName } from './typed-name.ts';

export function StartAssignment({ opened }: { readonly opened: OpenedAssignment }) {
  const t = useText();
  const session = useSession();
  const [openedInMs] = useState(Date.now);
  const runs = useSavedRuns();
  if (opened.kind === 'refused')
    return (
      <div className={`${css.page} ${css.narrow}`} role="alert">
        <h2>{t('assignment.open.failed')}</h2>
        <p className={css.problem}>{t.say(opened.cause)}</p>
      </div>
    );
  if (runs === undefined) return null;
  const { outline, labs } = opened.assignment;
  const grade = () => {
    sendToGrading([opened]);
    openLabsPage(session, 'grading');
  };
  return (
    <div className={`${css.page} ${css.narrow}`}>
      <header>
        <p className={css.hint}>{t('assignment.open')}</p>
        <h2>{outline.title}</h2>
        <p>{termsText(outline, t)}</p>
        <p className={css.hint}>
          {outline.mockExam
            ? t('assignment.exam.rules', { n: labs.size, percent: PASS_MARK_IN_PERCENT })
            : t(`assignment.mode.${outline.mode}.detail`)}
        </p>
        {openedInMs > (outline.dueInMs ?? Infinity) && (
          <p className={css.warning}>{t('assignment.due.past')}</p>
        )}
      </header>
      <NameForm assignment={opened.assignment} runs={runs} />
      {outline.mockExam === undefined && (
        <ol className={css.chosen} aria-label={t('assignment.labs')}>
          {[...labs].map(([id, { card }]) => (
            <li key={id}>
              <span>{card.title[t.locale]}</span>
              <small>{t('assignment.minutes', { n: card.minutes })}</small>
            </li>
          ))}
        </ol>
      )}
      <p className={css.hint}>{t('assignment.start.detail')}</p>
      <p className={css.hint}>{t('assignment.homework')}</p>
      <div>
        <Button onClick={grade}>{t('assignment.start.grade')}</Button>
      </div>
    </div>
  );
}

interface NameFormProps {
  readonly assignment: LoadedAssignment;
  readonly runs: readonly SavedRun[];
}

function NameForm({ assignment, runs }: NameFormProps) {
  const t = useText();
  const session = useSession();
  const record = useMemo(() => runOf(assignment, '').handIn?.assignment ?? '', [assignment]);
  const started = runs.flatMap(({ run }) => (run.handIn?.assignment === record ? [run] : []));
  const name = useTypedName(record) ?? started[0]?.handIn?.student ?? '';
  const resumed = started.find(({ handIn }) => nameKey(handIn?.student ?? '') === nameKey(name));
  return (
    <form
      className={css.card}
      onSubmit={(event) => {
        event.preventDefault();
        void startRun(session, resumed ?? runOf(assignment, name)).then(() => setTypedName(null));
      }}
    >
      <div className={css.row}>
        <label className={css.field}>
          {t('assignment.name')}
          <input
            value={name}
            maxLength={NAME_LENGTH_MAX}
            autoComplete="name"
            aria-describedby="name-detail"
            onChange={(event) => setTypedName({ assignment: record, name: event.target.value })}
          />
        </label>
        <Button type="submit" look="primary" icon={Play} disabled={nameKey(name) === ''}>
          {t(resumed ? 'assignment.resume' : 'assignment.start')}
        </Button>
      </div>
      <p id="name-detail" className={css.hint}>
        {t('assignment.name.detail')}
      </p>
    </form>
  );
}
