import type { KeyboardEvent, PointerEvent } from 'react';
import { useText } from '../ui/kit/i18n.ts';
import css from './panels.module.css';

const KEY_STEPS_IN_PX: Readonly<Record<PanelSize['axis'], Readonly<Record<string, number>>>> = {
  height: { ArrowUp: 24, ArrowDown: -24 },
  width: { ArrowRight: 24, ArrowLeft: -24 },
};

/** The panels' height below the canvas, or their width beside it, in pixels. */
export interface PanelSize {
  readonly axis: 'height' | 'width';
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly onResize: (value: number) => void;
}

/** Resizes the panels by dragging or with the arrow keys. */
export function ResizeHandle({ axis, value, min, max, onResize }: PanelSize) {
  const t = useText();
  const onPointerMove = (event: PointerEvent) => {
    if (event.buttons === 1) onResize(value + (axis === 'width' ? event.movementX : -event.movementY));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = KEY_STEPS_IN_PX[axis][event.key];
    if (step === undefined) return;
    event.preventDefault();
    onResize(value + step);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be dragged
    <div
      className={css.handle}
      role="separator"
      aria-orientation={axis === 'width' ? 'vertical' : 'horizontal'}
      aria-label={t(`shell.resize.${axis}`)}
      aria-valuenow={value}
      aria-valuemin={min}
      aria-valuemax={max}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a separator with a value is a widget
      tabIndex={0}
      data-own-arrows
      onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    />
  );
}
