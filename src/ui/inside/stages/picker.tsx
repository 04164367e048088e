import { type ReactNode, useState } from 'react';
import css from './stages.module.css';

interface PickerProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly onChange: (value: string) => void;
}

export function Picker({ label, value, options, onChange }: PickerProps): ReactNode {
  return (
    <select
      className={css.picker}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      {options.map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))}
    </select>
  );
}

/** The user's choice, or empty. It lapses when `scope` changes, so that a lesson step regains control. */
export function useChoice(scope: string): readonly [string, (value: string) => void] {
  const [choice, setChoice] = useState({ scope, value: '' });
  if (choice.scope !== scope) setChoice({ scope, value: '' });
  return [choice.value, (value) => setChoice({ scope, value })];
}
