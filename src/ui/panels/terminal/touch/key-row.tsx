/** The keys that a screen keyboard lacks. */
import { ArrowDown, ArrowLeft, ArrowRight, ArrowUp } from 'lucide-react';
import { type ButtonHTMLAttributes, type ReactNode, useEffect, useRef, useState } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { ControlKey } from './control-key.tsx';
import { Key } from './key.tsx';
import css from './touch.module.css';

const ARROWS = [
  { name: 'left', Icon: ArrowLeft, sequence: '\x1b[D' },
  { name: 'up', Icon: ArrowUp, sequence: '\x1b[A' },
  { name: 'down', Icon: ArrowDown, sequence: '\x1b[B' },
  { name: 'right', Icon: ArrowRight, sequence: '\x1b[C' },
] as const;
const REPEAT_AFTER_IN_MS = 400;
const REPEAT_EVERY_IN_MS = 70;

interface KeyRowProps {
  /** Gets what a terminal sends for the key. */
  readonly onKey: (sequence: string) => void;
  /** Gives the focus to where the user types, and ends a word that the keyboard is composing there. */
  readonly prepare: () => void;
  /** Buttons after the keys. */
  readonly children: ReactNode;
}

export function KeyRow({ onKey, prepare, children }: KeyRowProps) {
  const t = useText();
  const press = (sequence: string) => {
    prepare();
    onKey(sequence);
  };
  return (
    <div className={css.row} role="group" aria-label={t('terminal.keys')}>
      <div className={css.keys}>
        <Key onClick={() => press('\x1b')}>Esc</Key>
        <Key onClick={() => press('\t')}>Tab</Key>
        <ControlKey prepare={prepare} onKey={onKey} />
        {ARROWS.map(({ name, Icon, sequence }) => (
          <RepeatingKey key={name} aria-label={t(`terminal.keys.${name}`)} onPress={() => press(sequence)}>
            <Icon size={18} strokeWidth={1.75} aria-hidden />
          </RepeatingKey>
        ))}
      </div>
      <div className={css.actions}>{children}</div>
    </div>
  );
}

function RepeatingKey({
  onPress,
  ...rest
}: ButtonHTMLAttributes<HTMLButtonElement> & { readonly onPress: () => void }) {
  const [isHeld, setHeld] = useState(false);
  const latest = useRef(onPress);
  useEffect(() => {
    latest.current = onPress;
  });
  useEffect(() => {
    if (!isHeld) return undefined;
    const repeat = () => {
      latest.current();
      timer = setTimeout(repeat, REPEAT_EVERY_IN_MS);
    };
    let timer = setTimeout(repeat, REPEAT_AFTER_IN_MS);
    return () => clearTimeout(timer);
  }, [isHeld]);
  return (
    <Key
      {...rest}
      onClick={onPress}
      onPointerDown={() => setHeld(true)}
      onPointerUp={() => setHeld(false)}
      onPointerLeave={() => setHeld(false)}
      onContextMenu={(event) => event.preventDefault()}
    />
  );
}
