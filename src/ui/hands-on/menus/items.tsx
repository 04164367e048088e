import { type LucideIcon, Zap } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import type { Gesture, Selection } from '../../session/state.ts';
import { GestureButton } from '../controls/gesture-button.tsx';
import css from './menus.module.css';

export interface ActionsProps {
  /** An object key, or a part's id. */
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

export function PlainItem({
  icon: Icon,
  label,
  onClick,
}: ItemProps & { readonly onClick: (event: MouseEvent) => void }) {
  return (
    <button type="button" className={css.item} onClick={onClick}>
      <Icon size={18} aria-hidden />
      {label}
    </button>
  );
}

/** Replaces the menu with that of all the target's faults. */
export function MoreFaultsItem({
  target,
  onDone,
}: {
  readonly target: Selection;
  readonly onDone: () => void;
}) {
  const t = useText();
  const session = useSession();
  const open = ({ currentTarget }: MouseEvent) => {
    const { left, top } = (currentTarget.parentElement ?? currentTarget).getBoundingClientRect();
    onDone();
    session.openFaultMenu(target, left, top);
  };
  return <PlainItem icon={Zap} label={t('hands.moreFaults')} onClick={open} />;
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
