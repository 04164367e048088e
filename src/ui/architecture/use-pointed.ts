/** The card that the user points at. A click or a tap keeps it. */
import { useEffect, useState } from 'react';
import { clickedCitationOf } from '../session/citation.ts';
import { layerOf, tourOf } from '../session/canvas.ts';
import { useSessionState } from '../session/hooks.ts';
import type { SessionState } from '../session/state.ts';

/** A pointer that only crosses a component opens nothing. */
const ENTER_IN_MS = 250;
/** Long enough to move from the component to its card. */
const LEAVE_IN_MS = 700;

export interface Pointed {
  readonly id: string | undefined;
  readonly isKept: boolean;
  /** Call it when the pointer enters or leaves the card. */
  readonly hold: (isHeld: boolean) => void;
}

/** In a layer, the pointer would hide the path on its way to Next. */
const isOverview = (state: SessionState): boolean =>
  state.place.kind !== 'lesson' && layerOf(state) === 'overview';

/** While a fault is on, only a click counts, so that its effects stay in view. */
export function usePointed(isBroken: boolean): Pointed {
  const isHoverIgnored = !useSessionState(isOverview) || isBroken;
  const isTouring = useSessionState((state) => tourOf(state) !== null);
  const selected = useSessionState(({ selection }) =>
    // An arrow that was clicked has the Evidence panel, and leaves the picture as it is.
    clickedCitationOf(selection) === undefined ? selection?.id : undefined,
  );
  const hovered = useSessionState(({ highlight }) => (highlight.length === 1 ? highlight[0] : undefined));
  const [shown, setShown] = useState<string>();
  const [isHeld, hold] = useState(false);
  // A card that was closed stays closed until the pointer has moved on.
  const [closed, setClosed] = useState({ selected, id: undefined as string | undefined });
  if (closed.selected !== selected) {
    setClosed({ selected, id: closed.selected });
    setShown(undefined);
    hold(false);
  } else if (closed.id !== undefined && hovered !== closed.id && hovered !== undefined)
    setClosed({ selected, id: undefined });
  const wanted = isHoverIgnored || hovered === closed.id ? undefined : hovered;
  useEffect(() => {
    if (isHeld && !isHoverIgnored) return undefined;
    const timer = setTimeout(() => setShown(wanted), wanted === undefined ? LEAVE_IN_MS : ENTER_IN_MS);
    return () => clearTimeout(timer);
  }, [wanted, isHeld, isHoverIgnored]);
  const id = selected ?? (isHoverIgnored ? undefined : shown);
  return { id: isTouring ? undefined : id, isKept: selected !== undefined, hold };
}
