/** A lesson's question, feedback or task. It has a place in the caption band, so that the picture keeps its size. */
import { type ReactNode, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import css from './player.module.css';

interface CalloutProps {
  readonly label: string;
  /** It has only a few buttons, and leaves the rest of the band to the caption. */
  readonly isCompact?: boolean;
  readonly children: ReactNode;
}

export function Callout({ label, isCompact = false, children }: CalloutProps) {
  return createPortal(
    <div className={css.plate} role="group" aria-label={label} data-lesson-card data-compact={isCompact}>
      {children}
    </div>,
    useHolder(),
  );
}

/** An element that moves from slot to slot as depth and window change: a portal into another one would forget the hints that were opened. */
function useHolder(): HTMLElement {
  const slot = useSlot('plate');
  const [holder] = useState(() => document.createElement('div'));
  useLayoutEffect(() => {
    slot?.append(holder);
    return () => holder.remove();
  }, [slot, holder]);
  return holder;
}
