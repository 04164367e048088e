/** The selected lab: what it is about, the two ways to start it, and the student's attempts and best result. */
import { Play, Timer } from 'lucide-react';
import { groupBy } from '../../../base/collections/group-by.ts';
import { RANDOM_INCIDENT } from '../../../labs/exams.ts';
import type { LabCard } from '../../../labs/format/lab.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import type { LabProgress } from '../progress/progress.ts';
import { startLab, startRun } from '../state/actions.ts';
import { LabLine } from '../state/lab-text.tsx';
import { isSingleLab } from '../state/run.ts';
import { actionCountOf, isUnfinished, type SavedRun } from '../state/saved-runs.ts';
import css from './details.module.css';
import { competencyName } from './find-labs.ts';
import { TOPIC_ICONS } from './icons.ts';
import { LabFacts } from './lab-list.tsx';

const STEPS = ['task', 'checks', 'submit'] as const;

interface Props {
  readonly card: LabCard;
  readonly progress: LabProgress;
  readonly runs: readonly SavedRun[];
}

export function LabDetails({ card, progress, runs }: Props) {
  const t = useText();
  const session = useSession();
  const { id, topic, minutes } = card;
  const Icon = TOPIC_ICONS[topic];
  const best = progress.labs[id];
  const byExam = groupBy(card.competencies, (competency) => competency.split('/')[0]?.toUpperCase());
  return (
    <section className={css.details} aria-labelledby="lab-details">
      <p className={css.topic}>
        <Icon size={16} strokeWidth={1.75} aria-hidden />
        {t(`labs.topic.${topic}`)}
      </p>
      <h3 id="lab-details">{card.title[t.locale]}</h3>
      <LabFacts card={card} />
      <p className={css.summary}>
        <LabLine text={card.summary[t.locale]} />
      </p>
      <Button look="primary" icon={Play} data-start-selected onClick={() => void startLab(session, { id })}>
        {t('labs.practice')}
      </Button>
      <Button icon={Timer} onClick={() => void startLab(session, { id }, 'exam')}>
        {t('labs.examMode')}
      </Button>
      <p className={css.note}>
        {t('labs.examMode.note', { minutes })}
        {t.locale === 'en' && ' '}
        {t(id === RANDOM_INCIDENT ? 'labs.incident.variants' : 'labs.variants')}
      </p>
      <UnfinishedAttempts card={card} runs={runs} />
      {best !== undefined && (
        <>
          <h4>{t('labs.best')}</h4>
          <p className={css.result}>
            <StatusGlyph
              status={best.passed ? 'ready' : 'pending'}
              word={t(best.passed ? 'labs.passed' : 'labs.notPassed')}
            />
            {[t('labs.points', { score: best.score }), t(`labs.mode.${best.mode}`), best.date].join(' · ')}
          </p>
        </>
      )}
      {Object.keys(progress.labs).length === 0 && (
        <>
          <h4>{t('labs.how')}</h4>
          <ol>
            {STEPS.map((step) => (
              <li key={step}>{t(`labs.how.${step}`)}</li>
            ))}
          </ol>
        </>
      )}
      {byExam.size > 0 && <h4>{t('index.exams')}</h4>}
      {[...byExam].map(([exam, ids]) => (
        <p key={exam} className={css.competencies}>
          <b>{exam}</b>
          {ids.map((competency) => competencyName(t, competency)).join(' · ')}
        </p>
      ))}
    </section>
  );
}

/** Every start draws a new variant, so starting the lab does not lead back to these. */
function UnfinishedAttempts({ card, runs }: Omit<Props, 'progress'>) {
  const t = useText();
  const session = useSession();
  const attempts = runs
    .filter(({ run }) => isSingleLab(run) && run.labs[0]?.id === card.id && run.labs[0].source === undefined)
    .filter((saved) => isUnfinished(saved) && actionCountOf(saved) > 0);
  if (attempts.length === 0) return null;
  const dates = new Intl.DateTimeFormat(t.locale, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <>
      <h4 id="lab-attempts">{t('labs.attempts')}</h4>
      <div role="group" aria-labelledby="lab-attempts">
        {attempts.map(({ key, run, savedAtInMs }) => (
          <p key={key} className={css.result}>
            {dates.format(savedAtInMs)} · {t(`labs.mode.${run.mode}`)}
            <Button size="small" onClick={() => void startRun(session, run)}>
              {t('labs.continue')}
            </Button>
          </p>
        ))}
      </div>
    </>
  );
}
