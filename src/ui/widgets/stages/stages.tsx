/** Small parts of the add-ons' inside views. Sizes are in `em`. */
import type { ReactNode } from 'react';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import css from './stages.module.css';

/** A status shape and its words, at the size of the surrounding text. */
export function Status({ status, children }: { readonly status: GlyphStatus; readonly children: ReactNode }) {
  return (
    <span className={css.status} style={{ color: `var(--st-${status === 'stopped' ? 'failed' : status})` }}>
      <StatusShape status={status} />
      <span>{children}</span>
    </span>
  );
}

export function Note({ children }: { readonly children: ReactNode }) {
  return <p className={css.note}>{children}</p>;
}

interface SubjectPickerProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly string[];
  readonly onChange: (value: string) => void;
}

/** Chooses what the pipeline follows. */
export function SubjectPicker({ label, value, options, onChange }: SubjectPickerProps) {
  return (
    <select
      className={css.picker}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    >
      {!options.includes(value) && <option value={value}>{label}</option>}
      {options.map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  );
}
