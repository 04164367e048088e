/** A labelled text area that grows with its content. */
import css from './lesson-editor.module.css';

interface Props {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A field for a sentence or two: it grows with them. */
export function TextAreaField({ label, value, onChange }: Props) {
  return (
    <label className={css.lines}>
      <span>{label}</span>
      <textarea rows={1} value={value} onChange={(event) => onChange(event.currentTarget.value)} />
    </label>
  );
}
