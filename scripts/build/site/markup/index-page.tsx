/** The course, and the other lessons by topic. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { groupBy } from '../../../../src/base/collections/group-by.ts';
import { COURSE, FIRST_PAGE } from '../../../../src/lessons/course.ts';
import { LESSON_TOPICS } from '../../../../src/lessons/format/lesson.ts';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { LessonThumbnail } from '../../../../src/ui/learn/player/lesson-thumbnail.tsx';
import { lessonPath, MAP_PATH } from '../addresses.ts';
import { catalog, type Entry } from '../content/catalog.ts';
import { Document } from './document.tsx';
import { useLinks } from './links.ts';
import { PlayLink } from './prose.tsx';

const THUMBNAILS = join(import.meta.dirname, '../../../../src/ui/learn/index/thumbnails');

function KeyFrame({ id }: Pick<Entry, 'id'>) {
  const svg = readFileSync(join(THUMBNAILS, `${id}.svg`), 'utf8');
  return <span className="key-frame" aria-hidden dangerouslySetInnerHTML={{ __html: svg }} />;
}

function Item({ entry, isTile }: { readonly entry: Entry; readonly isTile: boolean }) {
  const t = useText();
  const { id, number, minutes, title, line } = entry;
  return (
    <li>
      <a href={useLinks().page(lessonPath(id))}>
        {isTile ? <KeyFrame id={id} /> : <LessonThumbnail card={entry} />}
        <span>
          <b>{title[t.locale]}</b>
          <span>{line[t.locale]}</span>
          <small>{`${t('lessons.number', { number })} · ${t('index.minutes', { n: minutes })}`}</small>
        </span>
      </a>
    </li>
  );
}

export function IndexPage() {
  const t = useText();
  const { page, app } = useLinks();
  const [course, others] = [catalog().slice(0, COURSE.length), catalog().slice(COURSE.length)];
  const parts = groupBy(course, ({ id }) => COURSE.find((one) => one.id === id)?.part ?? 'run');
  const minutes = Math.round(course.reduce((sum, entry) => sum + entry.minutes, 0) / 5) * 5;
  const [title, line] = [t('site.index.title'), t('site.index.line')];
  return (
    <Document className="index" title={title} description={line} pictureOf={lessonPath(FIRST_PAGE)}>
      <header className="title">
        <h1>{title}</h1>
        <p>{line}</p>
        <div className="start">
          <PlayLink href={app('#intro')}>{t('site.index.start')}</PlayLink>
          <a href={page(MAP_PATH)}>{t('site.index.map')}</a>
        </div>
        <nav className="chips" aria-label={t('site.index.topics')}>
          {LESSON_TOPICS.map((topic) => (
            <a key={topic} href={`#${topic}`}>
              {t(`course.topic.${topic}`)}
            </a>
          ))}
        </nav>
      </header>
      <section id="course">
        <h2>{t('course.title', { count: course.length })}</h2>
        <p>{t('course.minutes', { minutes })}</p>
        {[...parts].map(([part, entries]) => (
          <div key={part}>
            <h3>{t(`course.part.${part}`)}</h3>
            <ul className="tiles">
              {entries.map((entry) => (
                <Item key={entry.id} entry={entry} isTile />
              ))}
            </ul>
          </div>
        ))}
      </section>
      {LESSON_TOPICS.map((topic) => (
        <section key={topic} id={topic}>
          <h2>{t(`course.topic.${topic}`)}</h2>
          <ul className="rows">
            {others
              .filter((entry) => entry.topic === topic)
              .map((entry) => (
                <Item key={entry.id} entry={entry} isTile={false} />
              ))}
          </ul>
        </section>
      ))}
    </Document>
  );
}
