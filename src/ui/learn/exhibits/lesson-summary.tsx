/** The last picture of a lesson: its dial, key terms, commands to try on a real cluster and the official docs. */
import { BookOpen, ExternalLink, Terminal } from 'lucide-react';
import { type Exhibit, exhibitSubject } from '../../../protocol/step-view.ts';
import { useText } from '../../kit/i18n.ts';
import { useLesson } from '../../lesson-state/current-lesson.ts';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { LessonDial } from '../dial/lesson-dial.tsx';
import { localUrl } from './docs-url.ts';
import css from './lesson-summary.module.css';

export function LessonSummary({ summary }: { readonly summary: Extract<Exhibit, { kind: 'summary' }> }) {
  const t = useText();
  const url = localUrl(summary.docs, t.locale);
  const lesson = useLesson(summary.of);
  const { connectAnother } = useSession();
  // The layout depends on whether there is a dial.
  if (lesson === null) return null;
  const dial = connectAnother && lesson.dial && 'plot' in lesson.dial && (
    <LessonDial key={lesson.id} lesson={lesson} dial={lesson.dial} connect={connectAnother} />
  );
  return (
    <div className={css.summary} data-has-dial={dial ? '' : undefined}>
      {dial}
      <section data-subject={dial ? undefined : exhibitSubject(0)}>
        <h2>
          <BookOpen size="1em" aria-hidden />
          {t('exhibit.terms')}
        </h2>
        <dl>
          {summary.termCodes.map((code) => (
            <div key={code}>
              <dt>
                <CodeText text={{ code }} />
              </dt>
              <dd>
                <CodeText text={{ code: `${code}.why` }} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
      <section className={css.further}>
        {summary.commands.length > 0 && (
          <h2>
            <Terminal size="1em" aria-hidden />
            {t('exhibit.commands')}
          </h2>
        )}
        {summary.commands.map((command) => (
          <Command key={command} line={command} />
        ))}
        {url !== '' && dial && (
          <a href={url} target="_blank" rel="noreferrer">
            {t('exhibit.docs')} <ExternalLink size="0.9em" aria-hidden />
          </a>
        )}
        {url !== '' && !dial && (
          <>
            <h2>
              <ExternalLink size="1em" aria-hidden />
              {t('exhibit.docs')}
            </h2>
            <a href={url} target="_blank" rel="noreferrer">
              {/* A line breaks after a slash, not inside a name such as zh-cn. */}
              {url
                .replace('https://', '')
                .split(/(?<=\/)/)
                .map((part, i) => (
                  <span key={String(i)}>{part}</span>
                ))}
            </a>
          </>
        )}
      </section>
    </div>
  );
}

/** Each word is a box of its own, so that a line does not break after the dashes of a flag. */
function Command({ line }: { readonly line: string }) {
  return (
    <pre>
      {line.split(/( )/).map((word, i) => (word === ' ' ? word : <span key={String(i)}>{word}</span>))}
    </pre>
  );
}
