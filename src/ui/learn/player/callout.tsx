/** A callout about an item on the map. It sits beside or below the map, with a leader line to the item. */
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import css from './player.module.css';
import { leaderLinePath } from './leader-line.ts';
import { relativeBox, findCard, measureCards } from './use-cards.ts';

/**
 * A few words about a thing on the map, and what can be done about it. They have room of their own beside or below the map (`app/shell.tsx`) and so
 * cover nothing; where the way is free, a line leads from the thing to them.
 */
export function Callout({
  layer,
  about = [],
  label,
  children,
}: {
  readonly layer?: RefObject<HTMLDivElement | null>;
  /** Part ids and object keys; the first that is on the map counts. */
  readonly about?: readonly string[];
  readonly label: string;
  readonly children: ReactNode;
}) {
  const holder = useHolder();
  const plate = useRef<HTMLDivElement>(null);
  // The list is made anew with each rendering; what it holds is what counts.
  const line = useLeaderLine(layer, plate, about.join(' '));
  return createPortal(
    <div ref={plate} className={css.plate} role="group" aria-label={label} data-lesson-card>
      {children}
      {line !== '' &&
        // Outside the plate's room, which would cut it off.
        createPortal(
          <svg className={css.line} aria-hidden>
            <path d={line} />
          </svg>,
          layer?.current ?? holder,
        )}
    </div>,
    holder,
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

/** In px of the page; it follows the map, the cards and the plate, whatever moves them. */
function useLeaderLine(
  layer: RefObject<HTMLElement | null> | undefined,
  plate: RefObject<HTMLElement | null>,
  subjects: string,
): string {
  const [line, setLine] = useState('');
  useEffect(() => {
    let frame = 0;
    let known: string | undefined;
    const look = () => {
      frame = requestAnimationFrame(look);
      if (!layer?.current || !plate.current) return;
      const page = new DOMRect();
      const cards = measureCards(layer.current.parentElement, page);
      const thing = findCard(layer.current, cards, subjects.split(' '));
      const others = cards.filter((card) => card !== thing);
      const now = thing
        ? leaderLinePath(thing, others, relativeBox(page, layer.current), relativeBox(page, plate.current))
        : '';
      // An update in every frame, even to the same, would keep React from ever showing a panel that has loaded.
      if (now !== known) setLine(now);
      known = now;
    };
    look();
    return () => cancelAnimationFrame(frame);
  }, [layer, plate, subjects]);
  return line;
}
