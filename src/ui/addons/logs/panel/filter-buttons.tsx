/** The buttons that filter log lines for a value or filter it out. */
import { Minus, Plus } from 'lucide-react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import css from './logs.module.css';

export type AddFilter = (name: string, value: string, isWanted: boolean) => void;

interface ValueButtonsProps {
  readonly name: string;
  readonly value: string;
  readonly onNarrow: AddFilter;
}

/** Only lines with this value, or only those without it. */
export function FilterButtons({ name, value, onNarrow }: ValueButtonsProps) {
  const t = useText();
  return (
    <span className={css.buttons}>
      <IconButton
        icon={Plus}
        label={t('discover.with', { name })}
        onClick={() => onNarrow(name, value, true)}
      />
      <IconButton
        icon={Minus}
        label={t('discover.without', { name })}
        onClick={() => onNarrow(name, value, false)}
      />
    </span>
  );
}
