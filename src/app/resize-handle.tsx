import type { KeyboardEvent, PointerEvent } from 'react';
import { useText } from '../ui/kit/i18n.ts';
import { PANEL_HEIGHT_MIN_IN_PX } from './panel-layout.ts';
import css from './panels.module.css';

const KEY_STEPS_IN_PX: Readonly<Record<string, number>> = { ArrowUp: 24, ArrowDown: -24 };

interface ResizeHandleProps {
  readonly height: number;
  readonly maxHeight: number;
  readonly onResize: (height: number) => void;
}

/** Changes the height of the panels by dragging or with the arrow keys. */
export function ResizeHandle({ height, maxHeight, onResize }: ResizeHandleProps) {
  const t = useText();
  const onPointerMove = (event: PointerEvent) => {
    if (event.buttons === 1) onResize(height - event.movementY);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = KEY_STEPS_IN_PX[event.key];
    if (step === undefined) return;
    event.preventDefault();
    onResize(height + step);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be dragged
    <div
      className={css.handle}
      role="separator"
      aria-orientation="horizontal"
      aria-label={t('shell.resize')}
      aria-valuenow={height}
      aria-valuemin={PANEL_HEIGHT_MIN_IN_PX}
      aria-valuemax={maxHeight}
      tabIndex={0}
      data-own-arrows
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    />
  );
}
