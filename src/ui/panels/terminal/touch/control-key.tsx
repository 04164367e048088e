import { type FormEvent, useRef, useState } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import { Key } from './key.tsx';
import css from './touch.module.css';

/** A character without a control code is typed as it is. */
const withControl = (text: string): string =>
  /^[a-z[]$/i.test(text) ? String.fromCharCode(text.charCodeAt(0) % 32) : text;

interface ControlKeyProps {
  readonly prepare: () => void;
  readonly onKey: (sequence: string) => void;
}

/**
 * Ctrl for the next key of the screen keyboard. Android reports no keys, only text, and a composition cannot be
 * cancelled. So a hidden field has the focus while Ctrl is on, and takes the text however it arrives.
 */
export function ControlKey({ prepare, onKey }: ControlKeyProps) {
  const t = useText();
  const field = useRef<HTMLInputElement>(null);
  const typedIn = useRef<Element | null>(null);
  const [isOn, setOn] = useState(false);
  const turnOn = () => {
    prepare();
    typedIn.current = document.activeElement;
    field.current?.focus({ preventScroll: true });
  };
  const turnOff = () => {
    if (typedIn.current instanceof HTMLElement) typedIn.current.focus({ preventScroll: true });
  };
  const onInput = ({ currentTarget }: FormEvent<HTMLInputElement>) => {
    const text = currentTarget.value;
    if (text === '' || document.activeElement !== currentTarget) return;
    turnOff();
    currentTarget.value = '';
    onKey(withControl(text));
  };
  return (
    <>
      <Key aria-pressed={isOn} onClick={isOn ? turnOff : turnOn}>
        Ctrl
      </Key>
      <input
        ref={field}
        className={css.controlField}
        aria-label={t('terminal.keys.afterControl')}
        tabIndex={-1}
        {...LITERAL_INPUT}
        onFocus={() => setOn(true)}
        onBlur={() => setOn(false)}
        onInput={onInput}
        onKeyDown={(event) => {
          if (!['Enter', 'Backspace', 'Escape'].includes(event.key)) return;
          event.preventDefault();
          event.stopPropagation();
          turnOff();
        }}
      />
    </>
  );
}
