/** After a mock exam: a lab and a lesson for each task that lost points. */
import './texts.ts';
import type { Exam } from '../../../labs/competencies.ts';
import { practiceLabFor } from '../../../labs/exams.ts';
import { lessonCardOf } from '../../../lessons/catalog.ts';
import { useText } from '../../kit/i18n.ts';
import { isPassed } from '../progress/progress.ts';
import { labProgress } from '../progress/store.ts';
import { useLabs } from '../state/store.ts';
import css from './details.module.css';
import { listedLabs } from './find-labs.ts';

const LINKS_MAX = 6;

export function NextSteps({ exam }: { readonly exam: Exam }) {
  const t = useText();
  const progress = labProgress.use();
  // A task that was tried and failed says more than one that was skipped.
  const missed = useLabs((state) => state.tasks)
    .filter(({ grade }) => grade?.passed !== true)
    .toSorted((a, b) => Number(a.attempt.actions.length === 0) - Number(b.attempt.actions.length === 0));
  if (missed.length === 0) return null;
  const unpassedFirst = listedLabs.toSorted(
    (a, b) => Number(isPassed(progress, a.id)) - Number(isPassed(progress, b.id)),
  );
  const links = {
    lab: missed.flatMap(({ lab }) => practiceLabFor(lab, exam, unpassedFirst) ?? []),
    lesson: missed.flatMap(({ lab }) => lessonCardOf(lab.problems[0]?.lesson ?? '') ?? []),
  };
  return (
    <div className={css.nextSteps}>
      {Object.entries(links).map(([kind, cards]) => (
        <section key={kind}>
          <h3>{t(kind === 'lab' ? 'labs.exam.nextLabs' : 'labs.exam.nextLessons')}</h3>
          <ul>
            {[...new Map(cards.map(({ id, title }) => [id, title]))]
              .slice(0, LINKS_MAX)
              .map(([id, title]) => (
                <li key={id}>
                  <a href={kind === 'lab' ? `?lab=${id}` : `#lessons/${id}`}>{title[t.locale]}</a>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
