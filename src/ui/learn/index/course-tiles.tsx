/** The course in four parts, with each lesson's key frame. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { lessonCardOf } from '../../../lessons/catalog.ts';
import { COURSE, FIRST_PAGE_IN_MINUTES } from '../../../lessons/course.ts';
import { useText } from '../../kit/i18n.ts';
import css from './lesson-list.module.css';
import { LessonItem, type ListContext } from './lesson-list.tsx';
import { KeyFrame } from './lesson-picture.tsx';

const FIRST_PAGE_CARD = { number: '1', minutes: FIRST_PAGE_IN_MINUTES, title: undefined };

const TILES = COURSE.map(({ id, part }) => {
  const { number, minutes, title } = lessonCardOf(id) ?? FIRST_PAGE_CARD;
  return { id, part, number, minutes, title };
});

export const COURSE_IN_MINUTES: number = TILES.reduce((sum, { minutes }) => sum + minutes, 0);

export function CourseTiles({ list }: { readonly list: ListContext }) {
  const t = useText();
  return (
    <div className={css.parts}>
      {[...groupBy(TILES, ({ part }) => part)].map(([part, tiles]) => (
        <section key={part} aria-label={t(`course.part.${part}`)}>
          <h3>{t(`course.part.${part}`)}</h3>
          <ul className={css.tiles}>
            {tiles.map(({ id, number, minutes, title }) => (
              <LessonItem
                key={id}
                {...{ id, number, minutes, list }}
                title={title?.[t.locale] ?? t('shell.firstPage')}
                picture={<KeyFrame id={id} />}
              />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
