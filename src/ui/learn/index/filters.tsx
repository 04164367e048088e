import { Search, SlidersHorizontal } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { lessonEntries } from './entries.ts';
import { type Exam, EXAMS, type LessonFilter, TIMES_IN_MINUTES } from './filter-lessons.ts';
import css from './filters.module.css';

interface SearchProps {
  readonly typed: string;
  readonly onType: (typed: string) => void;
  readonly showsFilters: boolean;
  readonly onToggleFilters: () => void;
}

/** The field does not take the focus by itself, because it would swallow the page's shortcuts. */
export function LessonSearch({ typed, onType, showsFilters, onToggleFilters }: SearchProps) {
  const t = useText();
  return (
    <search className={css.bar}>
      <label className={css.search}>
        <Search size={16} strokeWidth={1.75} aria-hidden />
        <input
          type="search"
          aria-label={t('index.search')}
          placeholder={t('index.search')}
          value={typed}
          onChange={(event) => onType(event.target.value)}
        />
      </label>
      <Button
        look={showsFilters ? 'fill' : 'quiet'}
        icon={SlidersHorizontal}
        aria-expanded={showsFilters}
        onClick={onToggleFilters}
      >
        {t('index.filters')}
      </Button>
    </search>
  );
}

interface FilterProps {
  readonly filter: LessonFilter;
  readonly onChange: (filter: LessonFilter) => void;
}

export function LessonFilters({ filter, onChange }: FilterProps) {
  const t = useText();
  const [exam, setExam] = useState<Exam>('cka');
  const chooseExam = (other: Exam) => {
    setExam(other);
    onChange({ ...filter, domain: null });
  };
  return (
    <div className={css.filters} role="group" aria-label={t('index.filters')}>
      <SegmentedControl
        label={t('index.exam')}
        value={exam}
        options={[
          { id: 'cka', label: 'CKA' },
          { id: 'ckad', label: 'CKAD' },
        ]}
        onChange={chooseExam}
      />
      <Domains exam={exam} filter={filter} onChange={onChange} />
      <select
        aria-label={t('index.time')}
        value={filter.timeInMinutes}
        onChange={(event) => onChange({ ...filter, timeInMinutes: Number(event.target.value) })}
      >
        {TIMES_IN_MINUTES.map((n) => (
          <option key={n} value={n}>
            {n === 0 ? t('index.time.any') : t('index.time.fits', { n })}
          </option>
        ))}
      </select>
    </div>
  );
}

/** The exam as a bar: each domain is as wide as its share of it. A second click shows all again. */
function Domains({ exam, filter, onChange }: FilterProps & { readonly exam: Exam }) {
  const t = useText();
  const { domain } = filter;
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
            onClick={() => onChange({ ...filter, domain: id === domain ? null : id })}
          >
            <span>{name}</span>
            <span>{share}%</span>
          </button>
        );
      })}
    </div>
  );
}
