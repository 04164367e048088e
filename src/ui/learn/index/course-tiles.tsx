/** The course in four parts, with each lesson's key frame. */
import { CircleCheck, Play } from 'lucide-react';
import { useCallback } from 'react';
import { groupBy } from '../../../base/collections/group-by.ts';
import { COURSE, type CourseEntry } from '../../../lessons/course.ts';
import { useText } from '../../kit/i18n.ts';
import css from './learn-home.module.css';

/** Inlined, so that they inherit the theme's colours. */
const THUMBNAILS = import.meta.glob<string>('./thumbnails/*.svg', {
  query: '?raw',
  import: 'default',
  eager: true,
});

function Thumbnail({ id }: { readonly id: string }) {
  const fill = useCallback(
    (svg: SVGSVGElement | null) =>
      svg?.replaceChildren(
        new DOMParser().parseFromString(THUMBNAILS[`./thumbnails/${id}.svg`] ?? '', 'image/svg+xml')
          .documentElement,
      ),
    [id],
  );
  return <svg ref={fill} aria-hidden />;
}

interface CourseTilesProps {
  readonly next: CourseEntry | undefined;
  readonly isDone: (id: string) => boolean;
  readonly onOpen: (id: string) => void;
}

export function CourseTiles({ next, isDone, onOpen }: CourseTilesProps) {
  const t = useText();
  return (
    <div className={css.parts}>
      {[...groupBy(COURSE, ({ part }) => part)].map(([part, entries]) => (
        <section key={part} aria-label={t(`course.part.${part}`)}>
          <h3>{t(`course.part.${part}`)}</h3>
          <ul>
            {entries.map((entry) => (
              <li key={entry.id}>
                <button
                  type="button"
                  className={css.tile}
                  data-lesson={entry.id}
                  aria-current={entry === next}
                  onClick={() => onOpen(entry.id)}
                >
                  <Thumbnail id={entry.id} />
                  <span>
                    {isDone(entry.id) ? (
                      <CircleCheck size={18} aria-label={t('index.isDone')} />
                    ) : (
                      <small>{COURSE.indexOf(entry) + 1}</small>
                    )}
                    {t(`course.${entry.id}`)}
                    {entry === next && <Play size={16} aria-hidden />}
                  </span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
