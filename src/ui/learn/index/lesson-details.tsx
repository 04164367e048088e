/** The details of the selected lesson: its start button, the questions it answers and its prerequisites. */
import { Check, Play, RotateCcw } from 'lucide-react';
import type { StepKind } from '../../../lessons/format/lesson.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { LessonThumbnail } from '../player/lesson-thumbnail.tsx';
import { startLesson, resumeLesson, isLessonInProgress } from '../../lesson-state/lesson-lifecycle.ts';
import { type ProgressByLesson, type SavedLessonProgress, NO_PROGRESS } from '../../lesson-state/progress.ts';
import css from './lesson-details.module.css';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';

interface Props {
  readonly entry: LessonIndexEntry;
  readonly progress: ProgressByLesson;
  readonly onChoose: (id: string) => void;
}

/** One lesson: the way into it, what it answers, what is better known before. */
export function LessonDetails({ entry: { card, outline }, progress, onChoose }: Props) {
  const t = useText();
  const own = progress[card.id] ?? NO_PROGRESS;
  const before = lessonEntries.filter((other) => outline.after.includes(other.card.id));
  return (
    <aside className={css.chosen} aria-label={card.title[t.locale]}>
      <div className={css.picture}>
        <LessonThumbnail card={card} />
      </div>
      <p className={css.number}>
        {card.number !== '' && `${t('index.lesson', { number: card.number })} · `}
        {t('index.minutes', { n: card.minutes })}
      </p>
      <h2>{card.title[t.locale]}</h2>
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
                <button type="button" onClick={() => onChoose(other.card.id)}>
                  {progress[other.card.id]?.isDone === true && (
                    <Check size={16} strokeWidth={2} aria-label={t('index.isDone')} />
                  )}
                  <span className="numbers">{other.card.number}</span> {other.card.title[t.locale]}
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
    </aside>
  );
}

function StartButtons({ id, progress }: { readonly id: string; readonly progress: SavedLessonProgress }) {
  const t = useText();
  const session = useSession();
  const isStarting = useSessionState((state) => state.engine === 'starting' && state.frontierUs === 0);
  // The branches say whether a lesson can be gone on with.
  useSessionState((state) => state.branches);
  const goesOn = isLessonInProgress(session, id);
  const { step } = progress;
  const leave = (begin: () => Promise<void>) => () => {
    session.set({ overlay: null });
    void begin();
  };
  const begin = leave(() => startLesson(session, id));
  return (
    <div className={css.ways}>
      <Button
        look="primary"
        size="large"
        icon={Play}
        disabled={isStarting}
        onClick={goesOn ? leave(() => resumeLesson(session, id)) : begin}
      >
        {goesOn ? (step === 0 ? t('lessons.goOn') : t('index.goOn', { n: step })) : t('index.begin')}
      </Button>
      {goesOn && (
        <Button look="quiet" size="large" icon={RotateCcw} disabled={isStarting} onClick={begin}>
          {t('index.restart')}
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
