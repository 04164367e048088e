/** The keyboard and the mouse of one window. */
import { userEvent, type UserEvent } from '@testing-library/user-event';
import type { DOMWindow } from 'jsdom';

/** xterm reads the legacy `keyCode`, which user-event does not set. */
const KEY_CODES: Readonly<Record<string, number>> = {
  Backspace: 8,
  Tab: 9,
  Enter: 13,
  Shift: 16,
  Control: 17,
  Alt: 18,
  Escape: 27,
  ' ': 32,
  PageUp: 33,
  PageDown: 34,
  End: 35,
  Home: 36,
  ArrowLeft: 37,
  ArrowUp: 38,
  ArrowRight: 39,
  ArrowDown: 40,
  Delete: 46,
};
const PUNCTUATION_CODE = 186;

const keyCodeOf = (key: string): number =>
  KEY_CODES[key] ??
  (/^[a-z\d]$/i.test(key) ? key.toUpperCase().charCodeAt(0) : key.length === 1 ? PUNCTUATION_CODE : 0);

export function createUser(window: DOMWindow): UserEvent {
  const define = (event: Event, name: string, value: unknown) =>
    Object.defineProperty(event, name, { value });
  for (const type of ['keydown', 'keyup'] as const)
    window.addEventListener(type, (event) => define(event, 'keyCode', keyCodeOf(event.key)), true);
  // React Flow's dragging needs the event's window. user-event's null can be replaced only if the field exists.
  window['MouseEvent'] = class extends window.MouseEvent {
    override readonly view = null;
  };
  for (const type of ['mousedown', 'mousemove', 'mouseup'] as const)
    window.addEventListener(type, (event) => define(event, 'view', window), true);
  return userEvent.setup({ document: window.document, delay: null, pointerEventsCheck: 0 });
}

/** Text in user-event's notation. */
export const literalKeys = (text: string): string =>
  text.replaceAll(/[{[]/g, '$&$&').replaceAll('\n', '{Enter}');

/** A chord such as `Control+k`, in user-event's notation. */
export function chordKeys(chord: string): string {
  const modifiers = chord.split(/\+(?=.)/);
  const key = (modifiers.pop() ?? '').replace(/^Space$/, ' ');
  const down = modifiers.map((name) => `{${name}>}`).join('');
  const up = modifiers.map((name) => `{/${name}}`).join('');
  return `${down}${key.length === 1 ? literalKeys(key) : `{${key}}`}${up}`;
}
