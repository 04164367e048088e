/** A pipeline drawn as numbered cards in rows of three, joined by arrows. Sizes are in `em`. */
import type { ReactNode } from 'react';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import css from './stages.module.css';

/** `current` is where the followed item is now; `empty` is a stage that it has not reached, or has left for good. */
export type StageLook = 'normal' | 'current' | 'empty';

export function Stages({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <ol className={css.stages} aria-label={label}>
      {children}
    </ol>
  );
}

interface StageProps {
  readonly title: string;
  /** Shown at the right of the title. */
  readonly aside?: ReactNode;
  /** The value of `data-subject`. */
  readonly subject: string;
  readonly look: StageLook;
  /** Nothing passes from this stage to the next. */
  readonly isBlocked?: boolean;
  readonly children: ReactNode;
}

export function Stage({ title, aside, subject, look, isBlocked = false, children }: StageProps) {
  return (
    <li className={css.stage} data-blocked={isBlocked} aria-current={look === 'current' ? 'step' : undefined}>
      <div className={css.card} data-subject={subject} data-look={look}>
        <header>
          <h3>{title}</h3>
          <span>{aside}</span>
        </header>
        {children}
      </div>
    </li>
  );
}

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

/** Literal text: a configuration snippet or a log line. */
export function Snippet({ children }: { readonly children: ReactNode }) {
  return <div className={css.snippet}>{children}</div>;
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
