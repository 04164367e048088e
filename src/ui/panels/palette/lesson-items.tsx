import { Command } from 'cmdk';
import { GraduationCap } from 'lucide-react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { useText } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { startLesson } from '../../learn/state/lesson-lifecycle.ts';
import css from './palette.module.css';

/** The lessons, by their titles in both languages and by what else people look them up by. */
export function LessonItems({
  session,
  close,
}: {
  readonly session: Session;
  readonly close: (run: () => void) => () => void;
}) {
  const t = useText();
  const locale = useSessionState((state) => state.locale);
  return (
    <Command.Group heading={t('shell.palette.group.lessons')}>
      {lessonCards.map(({ id, title, line, keywords }) => (
        <Command.Item
          key={id}
          className={css.item}
          value={`${title[locale]} ${id}`}
          keywords={[keywords, ...Object.values(title), ...Object.values(line)]}
          onSelect={close(() => void startLesson(session, id))}
        >
          <GraduationCap size={14} strokeWidth={1.75} aria-hidden />
          {title[locale]}
        </Command.Item>
      ))}
    </Command.Group>
  );
}
