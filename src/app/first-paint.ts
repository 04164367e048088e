/** On a first visit, the engine and other lazy code wait for the first picture, which then has the network to itself. */
import { isFirstVisit } from './first-page/first-visit.ts';

let release: (() => void) | undefined;

/** Undefined if nothing has to wait. */
export const firstPaint: Promise<void> | undefined = isFirstVisit()
  ? new Promise((resolve) => {
      release = resolve;
    })
  : undefined;

/** Call it once the page has rendered. */
export function releaseAfterPaint(): void {
  if (document.hidden) release?.();
  else requestAnimationFrame(() => setTimeout(() => release?.()));
}
