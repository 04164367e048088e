import { type RefObject, useEffect, useRef } from 'react';

const GAP_IN_PX = 8;

/** The vertical distance that takes `box` off `control`, toward the middle of the window. */
function shiftOff(box: DOMRect, control: DOMRect): number {
  const overlapsAcross = box.left < control.right && control.left < box.right;
  const overlapsDown = box.top < control.bottom && control.top < box.bottom;
  // A larger element, such as the map or the editor, is still in sight.
  const canBeHidden = control.width <= box.width && control.height <= box.height;
  if (!overlapsAcross || !overlapsDown || !canBeHidden) return 0;
  return control.top > window.innerHeight / 2
    ? control.top - GAP_IN_PX - box.bottom
    : control.bottom + GAP_IN_PX - box.top;
}

/** Moves a floating box aside when a control under it gets the focus, and back when the focus goes elsewhere. */
export function useClearOfFocus(): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const place = ({ target }: FocusEvent) => {
      const box = ref.current;
      // Its own buttons must not move from under the pointer.
      if (box === null || !(target instanceof Element) || box.contains(target)) return;
      box.style.removeProperty('translate');
      if (box.childElementCount === 0) return;
      const shiftInPx = shiftOff(box.getBoundingClientRect(), target.getBoundingClientRect());
      if (shiftInPx !== 0) box.style.setProperty('translate', `0 ${shiftInPx}px`);
    };
    document.addEventListener('focusin', place);
    return () => document.removeEventListener('focusin', place);
  }, []);
  return ref;
}
