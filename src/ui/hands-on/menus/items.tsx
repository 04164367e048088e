import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Gesture } from '../../session/state.ts';
import { GestureButton } from '../controls/gesture-button.tsx';
import css from './menus.module.css';

export interface ActionsProps {
  /** An object key. */
  readonly subject: string;
  /** Called when an action ends the menu's use. */
  readonly onDone: () => void;
  /** Further items, above the destructive ones. */
  readonly children?: ReactNode;
}

interface ItemProps {
  readonly icon: LucideIcon;
  readonly label: string;
}

export function PlainItem({ icon: Icon, label, onClick }: ItemProps & { readonly onClick: () => void }) {
  return (
    <button type="button" className={css.item} onClick={onClick}>
      <Icon size={18} aria-hidden />
      {label}
    </button>
  );
}

export function GestureItem({
  icon: Icon,
  label,
  isDestructive,
  ...rest
}: ItemProps & {
  readonly gesture: Gesture | undefined;
  readonly onRun: () => void;
  readonly isDestructive?: boolean;
}) {
  return (
    <GestureButton className={css.item} data-destructive={isDestructive} {...rest}>
      <Icon size={18} aria-hidden />
      {label}
    </GestureButton>
  );
}
