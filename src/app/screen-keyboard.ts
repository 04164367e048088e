/**
 * Keeps the focused field above a screen keyboard. On iOS and Android the keyboard covers the page without resizing
 * it, so only the visual viewport tells how much is left. `screen-keyboard.css` applies the result.
 */
import { isTouchScreen } from '../ui/kit/use-is-touch.ts';
import './screen-keyboard.css';

/** A browser's own bars take less. */
const KEYBOARD_MIN_IN_PX = 120;
/** Below this height, there is no room for a picture above the panels. */
const TIGHT_BELOW_IN_PX = 600;
const MARGIN_IN_PX = 12;
const RECHECK_IN_MS = 200;

const focusedField = (): HTMLElement | null =>
  document.querySelector(':is(input, textarea, [contenteditable="true"]):focus');

/** How the page makes room: it gets lower for a field in the panels, and slides up for any other. */
function modeOf(field: HTMLElement, heightInPx: number): 'fit' | 'tight' | 'slide' {
  if (field.closest('[data-fits-keyboard]') === null) return 'slide';
  return heightInPx < TIGHT_BELOW_IN_PX ? 'tight' : 'fit';
}

/** How far the page must slide for the field to be seen, after what the browser has panned itself. */
function slideOf(field: HTMLElement, { pageTop, height }: VisualViewport): number {
  const page = field.closest('#root');
  if (page === null) return 0;
  // Measured within the page, which may have slid already.
  const box = field.getBoundingClientRect();
  const top = box.top - page.getBoundingClientRect().top - pageTop;
  return Math.max(0, Math.min(top, top + box.height + MARGIN_IN_PX - height));
}

/** A dialog or a panel has got lower, and may have to scroll. xterm keeps its cursor in view itself. */
function revealCursor(field: HTMLElement): void {
  if (field.closest('[role="dialog"], [data-fits-keyboard]') === null || field.closest('.xterm') !== null)
    return;
  const node = field.isContentEditable ? getSelection()?.focusNode : field;
  (node instanceof Element ? node : node?.parentElement)?.scrollIntoView({ block: 'nearest' });
}

const setLength = (name: string, lengthInPx: number): void =>
  document.documentElement.style.setProperty(name, `${Math.round(lengthInPx)}px`);

/** Returns the way to stop. */
export function followScreenKeyboard(): () => void {
  const { visualViewport: viewport } = window;
  const root = document.documentElement;
  if (!viewport) return () => undefined;
  let full = { width: root.clientWidth, height: root.clientHeight };
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Until they type again, the user may scroll the field out of sight. */
  let hasScrolled = false;
  const update = (event?: Event): void => {
    clearTimeout(timer);
    if (!isTouchScreen()) return;
    if (event && event.type !== 'scroll') hasScrolled = false;
    const field = focusedField();
    // Some browsers do resize the page for the keyboard.
    const before = field !== null && full.width === root.clientWidth ? full.height : 0;
    full = { width: root.clientWidth, height: Math.max(before, root.clientHeight) };
    // Pinch zoom makes the visual viewport smaller too.
    const heightInPx = viewport.height * viewport.scale;
    if (full.height - heightInPx < KEYBOARD_MIN_IN_PX) return root.removeAttribute('data-keyboard');
    // The user pans a zoomed page, and it must not follow.
    if (field === null || viewport.scale > 1.01) return;
    const mode = modeOf(field, heightInPx);
    root.dataset['keyboard'] = mode;
    setLength('--visible-top', viewport.offsetTop);
    setLength('--visible-page-top', viewport.pageTop);
    setLength('--visible-h', heightInPx);
    if (event?.type === 'resize') revealCursor(field);
    if (mode !== 'slide' || hasScrolled) return;
    setLength('--keyboard-slide', slideOf(field, viewport));
    // A command can change the layout, and no event says that a field has moved.
    timer = setTimeout(() => update(), RECHECK_IN_MS);
  };
  const stop = new AbortController();
  const options = { signal: stop.signal, passive: true };
  viewport.addEventListener('resize', update, options);
  viewport.addEventListener('scroll', update, options);
  // Not on `focusout`: the button that a tap has taken the focus for would move before its click.
  document.addEventListener('focusin', update, options);
  document.addEventListener('input', (event) => hasScrolled && update(event), options);
  document.addEventListener('touchmove', () => (hasScrolled = true), options);
  return () => {
    clearTimeout(timer);
    stop.abort();
  };
}
