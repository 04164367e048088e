import type { LogField } from '../../../../protocol/addons/logs.ts';
import { useText } from '../../../kit/i18n.ts';
import { type AddFilter, FilterButtons } from './filter-buttons.tsx';
import css from './logs.module.css';

interface FieldListProps {
  readonly fields: readonly LogField[];
  /** Lines that were looked at. */
  readonly sampled: number;
  readonly onNarrow: AddFilter;
}

/** Fields of the newest lines; one that is opened shows its most frequent values. */
export function FieldList({ fields, sampled, onNarrow }: FieldListProps) {
  const t = useText();
  return (
    <details className={css.fields} open>
      <summary>
        {t('discover.fields')} <small>{fields.length}</small>
      </summary>
      {fields.map(({ name, type, count, top }) => (
        <details key={name} className={css.field} name="field">
          <summary>
            <span>{name}</span>
            <small>{type}</small>
          </summary>
          <ul>
            {top.map(({ value, count: times }) => (
              <li key={value}>
                <span className={css.share} aria-hidden>
                  <i style={{ width: `${(100 * times) / Math.max(1, sampled)}%` }} />
                </span>
                <span className={css.value} title={value}>
                  {value}
                </span>
                <small>{Math.round((100 * times) / Math.max(1, sampled))} %</small>
                <FilterButtons name={name} value={value} onNarrow={onNarrow} />
              </li>
            ))}
          </ul>
          <small>{t('discover.inSample', { n: count, all: sampled })}</small>
        </details>
      ))}
    </details>
  );
}
