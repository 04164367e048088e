import type { LucideIcon } from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useSlot } from '../../kit/slot.tsx';
import css from './scene-tool-button.module.css';

interface SceneToolButtonProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly hint: string;
  readonly onClick: () => void;
}

/** A button for the slot beside the zoom buttons. Over the picture, they leave room for an icon only. */
export function SceneToolButton({ icon, label, hint, onClick }: SceneToolButtonProps) {
  const hasToolbar = useSlot('canvas-tools') !== undefined;
  if (!hasToolbar) return <IconButton {...{ icon, label, onClick }} />;
  return (
    <Button look="quiet" icon={icon} aria-label={label} title={hint} onClick={onClick}>
      <span className={css.label}>{label}</span>
    </Button>
  );
}
