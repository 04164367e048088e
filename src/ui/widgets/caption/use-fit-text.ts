/** Shrinks a caption's text until it fits its box. */
import { type RefObject, useLayoutEffect } from 'react';
import { observeResize } from '../../kit/resize.ts';

/** Steps of type from the size it is set in down to the smallest; the styles say what each means. */
const STEPS = 4;

/** Writes into `data-fit` the first step at which the text fits into its box, so that a long sentence gets smaller and the box never grows. */
export function useFitText(box: RefObject<HTMLElement | null>, text: string): void {
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    fit(element);
    let width = element.clientWidth;
    // The code font loads when a caption first uses it.
    const refit = () => fit(element);
    document.fonts.addEventListener('loadingdone', refit);
    const stop = observeResize([element], () => {
      if (element.clientWidth === width) return;
      width = element.clientWidth;
      fit(element);
    });
    return () => {
      document.fonts.removeEventListener('loadingdone', refit);
      stop();
    };
  }, [box, text]);
}

function fit(element: HTMLElement): void {
  for (let step = 0; step < STEPS; step += 1) {
    element.setAttribute('data-fit', String(step));
    if (element.scrollHeight <= element.clientHeight) return;
  }
}
