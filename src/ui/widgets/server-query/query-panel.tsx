/** The frame of a panel that queries a server: a sticky toolbar with a query form and a time range. */
import type { FormEvent, ReactNode, Ref } from 'react';
import { type TextCode, useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import css from './query-panel.module.css';

/** The class of the element in which a query is typed. */
export const QUERY_INPUT_CLASS = css.input;

interface QueryPanelProps {
  readonly ref: Ref<HTMLElement>;
  readonly label: string;
  readonly className?: string;
  /** The time of the answer that is shown; tests wait for it. */
  readonly answerAtUs: number | undefined;
  readonly toolbar: ReactNode;
  readonly children: ReactNode;
}

export function QueryPanel({ ref, label, className = '', answerAtUs, toolbar, children }: QueryPanelProps) {
  return (
    <section ref={ref} className={`${css.panel} ${className}`} aria-label={label} data-t={answerAtUs}>
      <div className={css.toolbar}>{toolbar}</div>
      {children}
    </section>
  );
}

interface QueryFormProps {
  readonly onSubmit: () => void;
  readonly examplesLabel: string;
  readonly examples: readonly { readonly query: string; readonly why: TextCode }[];
  readonly onExample: (query: string) => void;
  /** The input and its buttons. */
  readonly children: ReactNode;
}

/** A form that ends in a menu of example queries. */
export function QueryForm({ onSubmit, examplesLabel, examples, onExample, children }: QueryFormProps) {
  const t = useText();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSubmit();
  };
  return (
    <form className={css.form} onSubmit={submit}>
      {children}
      <select
        className={css.examples}
        aria-label={examplesLabel}
        value=""
        onChange={(event) => onExample(event.currentTarget.value)}
      >
        <option value="" disabled>
          {examplesLabel}
        </option>
        {examples.map(({ query, why }) => (
          <option key={query} value={query}>
            {t(why)}: {query}
          </option>
        ))}
      </select>
    </form>
  );
}

interface TimeRangePickerProps {
  readonly choicesInMinutes: readonly number[];
  readonly minutes: number;
  readonly onChange: (minutes: number) => void;
}

export function TimeRangePicker({ choicesInMinutes, minutes, onChange }: TimeRangePickerProps) {
  const t = useText();
  return (
    <SegmentedControl
      small
      label={t('query.width')}
      value={String(minutes)}
      onChange={(id) => onChange(Number(id))}
      options={choicesInMinutes.map(String).map((id) => ({ id, label: t('query.minutes', { n: id }) }))}
    />
  );
}

/** A sentence in place of results: loading, nothing found, server not running. */
export function Notice({ children }: { readonly children: ReactNode }) {
  return <p className={css.notice}>{children}</p>;
}

/** Says that the view still shows an earlier answer. It appears only if the engine is slow to answer. */
export function Updating({ isOutdated }: { readonly isOutdated: boolean }): ReactNode {
  const t = useText();
  if (!isOutdated) return null;
  return (
    <span className={css.updating} aria-busy>
      {t('query.updating')}
    </span>
  );
}
