import { type RefObject, useLayoutEffect } from 'react';
import { observeResize } from '../../kit/resize.ts';

/** The styles of the strip say what each level leaves out. */
const LEVELS = 4;

/** Sets `data-fit` to the first level at which the strip's list fits, so that a label is dropped but never cut. */
export function useFitLabels(strip: RefObject<HTMLElement | null>, isLarge: boolean): void {
  useLayoutEffect(() => {
    const element = strip.current;
    if (element === null) return;
    const refit = () => fit(element);
    refit();
    // Labels change with the step, and buttons arrive lazily or through a portal.
    const changes = new MutationObserver(refit);
    changes.observe(element, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-state'],
    });
    const stopResize = observeResize([element], refit);
    void document.fonts.ready.then(refit);
    return () => {
      changes.disconnect();
      stopResize();
    };
    // On a phone, the text size can change while the strip keeps its size.
  }, [strip, isLarge]);
}

function fit(strip: HTMLElement): void {
  const list = strip.querySelector('ol');
  for (let level = 0; level < LEVELS; level += 1) {
    strip.dataset['fit'] = String(level);
    // The typed command may end in an ellipsis, but only after the buttons have made room.
    const details = level === 0 ? [...strip.querySelectorAll('[data-detail]')] : [];
    if (list === null || [list, ...details].every(fits)) return;
  }
}

const fits = (element: Element): boolean => element.scrollWidth <= element.clientWidth;
