/** The details of the selected lesson: its start button, the questions it answers and its prerequisites. */
import { Check, FileText, Play, RotateCcw } from 'lucide-react';
import type { StepKind } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { lessonPageUrl, openSitePage } from '../../kit/site-pages.ts';
import { lessonLabel } from '../../lesson-state/lesson-label.ts';
import { useSession } from '../../session/hooks.ts';
import { type ProgressByLesson, type SavedLessonProgress, NO_PROGRESS } from '../../lesson-state/progress.ts';
import { startFromBeginning, startOrContinue } from './enter-lesson.ts';
import css from './lesson-details.module.css';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';
import { LessonPicture } from './lesson-picture.tsx';
import { isInProgress } from './next-lesson.ts';

interface Props {
  readonly entry: LessonIndexEntry;
  readonly progress: ProgressByLesson;
  readonly onSelect: (id: string | undefined) => void;
}

/** One lesson: the way into it, what it answers, what is better known before. */
export function LessonDetails({ entry: { card, outline }, progress, onSelect }: Props) {
  const t = useText();
  const own = progress[card.id] ?? NO_PROGRESS;
  const before = lessonEntries.filter((other) => outline.after.includes(other.card.id));
  return (
    <Sheet open place="right" title={card.title[t.locale]} onOpenChange={() => onSelect(undefined)}>
      <div className={css.chosen}>
        <div className={css.picture}>
          <LessonPicture card={card} />
        </div>
        <p className={css.number}>
          {t('lessons.number', { number: card.number })} · {t('index.minutes', { n: card.minutes })}
        </p>
        <p className={css.line}>{card.line[t.locale]}</p>
        <StartButtons id={card.id} progress={own} />
        <Steps steps={outline.steps} progress={own} />
        <h3>{t('index.answers')}</h3>
        <ul>
          {outline.asks[t.locale].map((asked) => (
            <li key={asked}>{asked}</li>
          ))}
        </ul>
        {before.length > 0 && (
          <>
            <h3>{t('index.after')}</h3>
            <ul className={css.before}>
              {before.map((other) => (
                <li key={other.card.id}>
                  <button type="button" onClick={() => onSelect(other.card.id)}>
                    {progress[other.card.id]?.isDone === true && (
                      <Check size={16} strokeWidth={2} aria-label={t('index.isDone')} />
                    )}
                    {lessonLabel(t, other.card.id, other.card.title[t.locale])}
                  </button>
                </li>
              ))}
            </ul>
          </>
        )}
        {outline.exams.length > 0 && (
          <>
            <h3>{t('index.exams')}</h3>
            <ul>
              {outline.exams.map((domain) => (
                <li key={domain}>
                  {domain.split('/')[0]?.toUpperCase()} · {t(`index.exam.${domain}`)}
                </li>
              ))}
            </ul>
          </>
        )}
      </div>
    </Sheet>
  );
}

function StartButtons({ id, progress }: { readonly id: string; readonly progress: SavedLessonProgress }) {
  const t = useText();
  const session = useSession();
  const goesOn = isInProgress(progress);
  const { step } = progress;
  const pageUrl = lessonPageUrl(t.locale, id);
  return (
    <div className={css.ways}>
      <Button look="primary" size="large" icon={Play} onClick={() => startOrContinue(session, id)}>
        {goesOn ? (step === 0 ? t('lessons.goOn') : t('index.goOn', { n: step })) : t('index.begin')}
      </Button>
      {goesOn && (
        <Button look="quiet" size="large" icon={RotateCcw} onClick={() => startFromBeginning(session, id)}>
          {t('index.restart')}
        </Button>
      )}
      {pageUrl !== undefined && (
        <Button look="quiet" size="large" role="link" icon={FileText} onClick={() => openSitePage(pageUrl)}>
          {t('index.read')}
        </Button>
      )}
    </div>
  );
}

const ASKED: readonly StepKind[] = ['predict', 'check'];

/** One mark a step: round where the reader is asked, open where something is to be broken; filled as far as one has come. */
function Steps({
  steps,
  progress,
}: {
  readonly steps: readonly StepKind[];
  readonly progress: SavedLessonProgress;
}) {
  const t = useText();
  const came = progress.isDone ? steps.length : progress.step;
  const answers = Object.values(progress.right);
  const count = (kinds: readonly StepKind[]) => steps.filter((kind) => kinds.includes(kind)).length;
  const all = t('index.steps.all', { n: steps.length, asked: count(ASKED), broken: count(['break']) });
  return (
    <div className={css.steps}>
      <div aria-hidden>
        {steps.map((kind, i) => (
          // oxlint-disable-next-line react/no-array-index-key -- a step is its place
          <i key={i} data-kind={kind} data-came={i < came} />
        ))}
      </div>
      <p>
        {all}
        {answers.length > 0 &&
          ` ${t('index.right', { n: answers.filter(Boolean).length, of: answers.length })}`}
      </p>
    </div>
  );
}
