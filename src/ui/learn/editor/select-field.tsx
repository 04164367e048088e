/** A labelled drop-down list. */
import css from './lesson-editor.module.css';

interface Props<Value extends string> {
  readonly label: string;
  /** A value that is not among the options, such as one from a file, is listed as it is. */
  readonly value: Value;
  readonly options: readonly (readonly [value: Value, label: string])[];
  readonly onChange: (value: Value) => void;
}

export function SelectField<Value extends string>({ label, value, options, onChange }: Props<Value>) {
  const all = options.some(([id]) => id === value) ? options : [...options, [value, value] as const];
  return (
    <label className={css.lines}>
      <span>{label}</span>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value as Value)}>
        {all.map(([id, text]) => (
          <option key={id} value={id}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
