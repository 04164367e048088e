/** The lessons outside the course, folded by topic. One topic is open at a time. */
import {
  Activity,
  Boxes,
  ChevronDown,
  Database,
  KeyRound,
  type LucideIcon,
  Network,
  Puzzle,
  Scale,
  Server,
} from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { lessonCards } from '../../../lessons/catalog.ts';
import { COURSE } from '../../../lessons/course.ts';
import { LESSON_TOPICS, type LessonTopic } from '../../../lessons/format/lesson.ts';
import { useText } from '../../kit/i18n.ts';
import css from './learn-home.module.css';
import { LessonRows, type ListContext } from './lesson-list.tsx';

const ICONS: Readonly<Record<LessonTopic, LucideIcon>> = {
  workloads: Boxes,
  networking: Network,
  scheduling: Scale,
  nodes: Server,
  api: KeyRound,
  'control-plane': Database,
  observability: Activity,
  extending: Puzzle,
};

const cardsOf = (topic: LessonTopic) =>
  lessonCards.filter((card) => card.topic === topic && COURSE.every(({ id }) => id !== card.id));

export function TopicFolds({ list }: { readonly list: ListContext }) {
  const t = useText();
  const [open, setOpen] = useState<LessonTopic | null>(null);
  const fold = useRef<HTMLDivElement>(null);
  useEffect(() => {
    fold.current?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  return (
    <section aria-label={t('course.more')}>
      <h3>{t('course.more')}</h3>
      <div className={css.topics}>
        {LESSON_TOPICS.map((topic) => {
          const Icon = ICONS[topic];
          return (
            <button
              key={topic}
              type="button"
              aria-expanded={topic === open}
              onClick={() => setOpen(topic === open ? null : topic)}
            >
              <Icon size={18} aria-hidden />
              <strong>{t(`course.topic.${topic}`)}</strong>
              {cardsOf(topic).length}
              <ChevronDown size={16} aria-hidden />
            </button>
          );
        })}
      </div>
      {open !== null && (
        <div ref={fold} className={css.fold}>
          <LessonRows label={t(`course.topic.${open}`)} cards={cardsOf(open)} list={list} />
        </div>
      )}
    </section>
  );
}
