import { ListVideo, Search } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useSession } from '../../session/hooks.ts';
import { type LessonFilter, type Exam, EXAMS, totalMinutes, TIMES_IN_MINUTES } from './filter-lessons.ts';
import { lessonEntries, type LessonIndexEntry } from './entries.ts';
import css from './filters.module.css';

export interface FilterValues extends LessonFilter {
  readonly typed: string;
  readonly exam: Exam;
}

interface Props {
  readonly chosen: FilterValues;
  readonly found: readonly LessonIndexEntry[];
  readonly onChange: (chosen: FilterValues) => void;
  /** Outside a dialog, a focused field would swallow the page's shortcuts. */
}

/** What one looks for: a word or a question, a part of an exam, as much as fits into an hour. */
export function LessonFilters({ chosen, found, onChange }: Props) {
  const t = useText();
  const session = useSession();
  const { typed, exam, timeInMinutes } = chosen;
  return (
    <search className={css.filters}>
      <label className={css.search}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          type="search"
          // oxlint-disable-next-line jsx-a11y/no-autofocus -- a dialog's first field; not where a keyboard would pop up
          autoFocus={!matchMedia('(pointer: coarse)').matches}
          aria-label={t('index.search')}
          placeholder={t('index.search')}
          value={typed}
          onChange={(event) => onChange({ ...chosen, typed: event.target.value })}
        />
      </label>
      <label className={css.time}>
        <span className="unseen">{t('index.time')}</span>
        <select
          value={timeInMinutes}
          onChange={(event) => onChange({ ...chosen, timeInMinutes: Number(event.target.value) })}
        >
          {TIMES_IN_MINUTES.map((n) => (
            <option key={n} value={n}>
              {n === 0 ? t('index.time.any') : t('index.time.fits', { n })}
            </option>
          ))}
        </select>
        <span role="status">{t('index.time.sum', { n: found.length, minutes: totalMinutes(found) })}</span>
      </label>
      <Button icon={ListVideo} onClick={() => session.set({ overlay: 'playlists' })}>
        {t('lessons.playlists')}
      </Button>
      <div className={css.exams}>
        <SegmentedControl
          label={t('index.exam')}
          value={exam}
          options={[
            { id: 'cka', label: 'CKA' },
            { id: 'ckad', label: 'CKAD' },
          ]}
          onChange={(other) => onChange({ ...chosen, exam: other, domain: null })}
        />
        <Domains chosen={chosen} onChange={onChange} />
      </div>
    </search>
  );
}

/** The exam as a bar: each domain is as wide as its share of it. A second click shows all again. */
function Domains({ chosen, onChange }: Pick<Props, 'chosen' | 'onChange'>) {
  const t = useText();
  const { exam, domain } = chosen;
  return (
    <div
      className={css.domains}
      role="group"
      aria-label={t('index.exam.domains', { exam: exam.toUpperCase() })}
    >
      {EXAMS[exam].map(([id, share]) => {
        const name = t(`index.exam.${id}`);
        const n = lessonEntries.filter(({ outline }) => outline.exams.includes(id)).length;
        return (
          <button
            key={id}
            type="button"
            style={{ flexGrow: share }}
            aria-pressed={id === domain}
            aria-label={t('index.exam.domain', { name, share, n })}
            title={t('index.exam.domain', { name, share, n })}
            disabled={n === 0}
            onClick={() => onChange({ ...chosen, domain: id === domain ? null : id })}
          >
            <span>{name}</span>
            <span>{share}%</span>
          </button>
        );
      })}
    </div>
  );
}
