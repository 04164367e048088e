/** The engine and other lazy code wait for what the user sees first, which then has the network to itself. */
import { isFirstVisit } from './first-page/first-visit.ts';
import { expectsPoster, withoutLanguage } from './prepared/entrance-address.ts';

function firstSightOf(): 'page' | 'poster' | 'prompt' | undefined {
  if (expectsPoster) return 'poster';
  if (withoutLanguage(location.search) === '?mode=playground' && location.hash === '') return 'prompt';
  return isFirstVisit() ? 'page' : undefined;
}

export const firstSight = firstSightOf();

let release: (() => void) | undefined;

/** Undefined if nothing has to wait. A hidden tab paints nothing. */
export const firstPaint: Promise<void> | undefined =
  firstSight !== undefined && !document.hidden
    ? new Promise((resolve) => {
        release = resolve;
      })
    : undefined;

/** Call it once `sight` has rendered, or has failed to. */
export function releaseAfterPaint(sight: typeof firstSight): void {
  if (sight !== firstSight) return;
  if (document.hidden) release?.();
  else requestAnimationFrame(() => setTimeout(() => release?.()));
}
