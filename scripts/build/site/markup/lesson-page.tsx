import { ChevronLeft, ChevronRight } from 'lucide-react';
import { Fragment } from 'react';
import { COURSE } from '../../../../src/lessons/course.ts';
import type { Lesson } from '../../../../src/lessons/format/lesson.ts';
import { type Translate, useText } from '../../../../src/ui/kit/i18n.ts';
import { localUrl } from '../../../../src/ui/learn/exhibits/docs-url.ts';
import { lessonTextCode } from '../../../../src/ui/lesson-state/lesson-narration.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import { INDEX_PATH, lessonPath } from '../addresses.ts';
import { catalog, type Entry } from '../content/catalog.ts';
import type { PageStep } from '../content/page-step.ts';
import { CodeBox } from './code-box.tsx';
import { Document } from './document.tsx';
import { LessonLinks } from './lesson-links.tsx';
import { useLinks } from './links.ts';
import { PlayLink, sentenceGapOf } from './prose.tsx';
import { Step } from './step.tsx';

/** The subtitle, and the questions that people search for. */
function descriptionOf({ line, lesson }: Entry, t: Translate): string {
  const asks = lesson?.course.asks.map((id) => t.say({ code: lessonTextCode(lesson, id) })) ?? [];
  const first = line[t.locale];
  return [/[.?!。？！]$/.test(first) ? first : first + t('site.period'), ...asks].join(sentenceGapOf(t));
}

function Summary({ lesson }: { readonly lesson: Lesson }) {
  const t = useText();
  const { terms, commands, docs } = lesson.summary;
  const url = localUrl(docs, t.locale);
  const parts = url.replaceAll(/^https?:\/\/|\/?(?:#.*)?$/g, '').split(/(?<=\/)/);
  return (
    <>
      {terms.length > 0 && (
        <section>
          <h2>{t('exhibit.terms')}</h2>
          <dl>
            {terms.map((id) => (
              <Fragment key={id}>
                <dt>
                  <CodeText text={{ code: lessonTextCode(lesson, id) }} />
                </dt>
                <dd>
                  <CodeText text={{ code: `${lessonTextCode(lesson, id)}.why` }} />
                </dd>
              </Fragment>
            ))}
          </dl>
        </section>
      )}
      {commands.length > 0 && (
        <section>
          <h2>{t('exhibit.commands')}</h2>
          <CodeBox rows={commands.map((line) => ({ kind: 'command', line, output: [] }))} />
        </section>
      )}
      {url !== '' && (
        <p className="related">
          <span>{t('exhibit.docs')}</span>
          <a href={url}>{parts.flatMap((part, i) => [part, <wbr key={i} />])}</a>
        </p>
      )}
    </>
  );
}

function Pager({ id }: Pick<Entry, 'id'>) {
  const t = useText();
  const { page } = useLinks();
  const index = catalog().findIndex((entry) => entry.id === id);
  const [previous, next] = [catalog()[index - 1], catalog()[index + 1]];
  return (
    <nav className="pager" aria-label={t('site.pager')}>
      {previous && (
        <a rel="prev" href={page(lessonPath(previous.id))}>
          <small>
            <ChevronLeft aria-hidden />
            {t('site.previous')}
          </small>
          {previous.title[t.locale]}
        </a>
      )}
      {next && (
        <a rel="next" href={page(lessonPath(next.id))}>
          <small>
            {t('site.next')}
            <ChevronRight aria-hidden />
          </small>
          {next.title[t.locale]}
        </a>
      )}
    </nav>
  );
}

export function LessonPage({ entry, steps }: { readonly entry: Entry; readonly steps: readonly PageStep[] }) {
  const t = useText();
  const { page, app } = useLinks();
  const { id, number, minutes, lesson } = entry;
  const topic = COURSE.some((one) => one.id === id) ? undefined : entry.topic;
  const exams = new Set(lesson?.course.exams.map((domain) => domain.split('/')[0]?.toUpperCase()));
  const play = <PlayLink href={app(steps[0]?.place ?? '#intro')}>{t('site.play')}</PlayLink>;
  return (
    <Document title={entry.title[t.locale]} description={descriptionOf(entry, t)}>
      <article>
        <header className="title">
          <small>
            <a href={`${page(INDEX_PATH)}#${topic ?? 'course'}`}>
              {topic ? t(`course.topic.${topic}`) : t('course.title', { count: COURSE.length })}
            </a>
            {` · ${t('lessons.number', { number })}`}
          </small>
          <h1>{entry.title[t.locale]}</h1>
          <p>{entry.line[t.locale]}</p>
          <div className="start">
            {play}
            <span>
              {[t('site.minutes', { n: minutes }), [...exams].join(t('site.comma'))]
                .filter(Boolean)
                .join(' · ')}
            </span>
          </div>
          <LessonLinks label={t('index.after')} ids={lesson?.course.after} />
        </header>
        {steps.map((step, i) => (
          <Step key={step.id} step={step} number={i + 1} />
        ))}
        <div className="summary">
          {lesson && <Summary lesson={lesson} />}
          <div className="start">{play}</div>
        </div>
      </article>
      <Pager id={id} />
    </Document>
  );
}
