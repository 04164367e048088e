/** Moves the focus to a part of the page that is no control, such as the main region. */

/**
 * It gets a ring only if the keyboard has led there. With `:focus-visible` alone, the first key after a click would
 * draw one too.
 */
export function focusRegion(region: HTMLElement | null): void {
  if (region === null) return;
  region.focus({ preventScroll: true });
  region.toggleAttribute('data-focus-ring', region.matches(':focus-visible'));
  region.addEventListener('blur', () => region.removeAttribute('data-focus-ring'), { once: true });
}

export const focusMain = (): void => focusRegion(document.querySelector<HTMLElement>('#map'));
