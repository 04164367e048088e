/** The heading of a teacher's page, the way to the other one, and what assignments are not for. */
import { ClipboardList, ListChecks } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { openLabsPage } from '../state/actions.ts';
import css from './assignments.module.css';
import './texts.ts';

export function TeacherHeader({ page }: { readonly page: 'assignments' | 'grading' }) {
  const t = useText();
  const session = useSession();
  const isGrading = page === 'grading';
  return (
    <header className={css.header}>
      <div>
        <h2>{t(isGrading ? 'assignment.grade' : 'assignment.create')}</h2>
        <p className={css.hint}>{t('assignment.homework')}</p>
      </div>
      <Button
        icon={isGrading ? ClipboardList : ListChecks}
        onClick={() => openLabsPage(session, isGrading ? 'assignments' : 'grading')}
      >
        {t(isGrading ? 'assignment.create' : 'assignment.grade')}
      </Button>
    </header>
  );
}
