/** Keyboard and clicker handling while presenting. */
import { useEffect } from 'react';
import { pageCommands } from '../../panels/commands/commands.ts';
import { commandOfKey, type KeyPress, keyPressOf, singleKeyLabel } from '../../panels/commands/keys.ts';
import type { TextCode } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import type { CustomShortcuts, SessionState } from '../../session/state.ts';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import { type PresenterController, showPressedKey } from './presenter-controller.ts';
import { type PresenterCommand, presenterCommands } from './presenter-commands.ts';

const ALL: readonly PresenterCommand[] = Object.values(presenterCommands);

/** Under which id a key of the reader's own is kept for it. */
export const keyIdOf = (command: PresenterCommand): string => command.twin ?? command.id;

/** The one of its keys that a reader may change. The others are those that clickers send. */
export const singleKeyOf = ({ keys }: PresenterCommand): string | undefined =>
  keys.find((key) => key.length === 1 && key !== ' ');

function keysOf(command: PresenterCommand, own: CustomShortcuts): readonly string[] {
  const single = singleKeyOf(command);
  return command.keys.map((key) => (key === single ? (own[keyIdOf(command)] ?? key) : key));
}

/** The page's commands that also work while presenting. Other letters do nothing, because clickers send some. */
export const ALLOWED_PAGE_COMMANDS: ReadonlySet<string> = new Set([
  'palette',
  'terminal',
  'undo',
  'redo',
  'shortcuts',
  'zoom-in',
  'zoom-out',
  'fit',
  'depth-1',
  'depth-2',
  'depth-3',
]);
const allowedPageCommands = new Map(
  pageCommands.filter(({ id }) => ALLOWED_PAGE_COMMANDS.has(id)).map((one) => [one.id, one]),
);

/** What a key means while presenting, or null. Shift makes no difference: some clickers send it, and some keyboards need it for a full stop. */
export function presenterCommandOf(press: KeyPress, own: CustomShortcuts = {}): PresenterCommand | null {
  if (press.alt || press.ctrlOrMeta) return null;
  const key = press.key.length === 1 ? press.key.toLowerCase() : press.key;
  return ALL.find((command) => keysOf(command, own).includes(key)) ?? null;
}

/** Keys as they are printed on a keyboard. */
const PRINTED: Readonly<Record<string, string>> = {
  PageDown: 'PgDn',
  PageUp: 'PgUp',
  ArrowRight: '→',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowUp: '↑',
  Escape: 'Esc',
  ' ': 'Space',
};

export const presenterKeyLabel = (key: string): string =>
  PRINTED[key] ?? (key.length === 1 ? singleKeyLabel(key) : key);

/** The key in force that is shown for a command. */
export function useKeyLabel(): (command: PresenterCommand) => string {
  const own = useSessionState((state) => state.ownKeys);
  return (command) => presenterKeyLabel(keysOf(command, own)[0] ?? '');
}

const TYPED = 'input, textarea, select, [contenteditable="true"], [role="textbox"]';
const OVER = '[role="dialog"], [role="menu"], [data-actions-menu]';
const isClicker = (key: string): boolean => key === 'PageDown' || key === 'PageUp';

const isBlackKey = (key: string): boolean =>
  presenterCommands.black.keys.some((one) => one === key.toLowerCase());

/** How the user has been working. */
interface Habit {
  /** The focus was moved with Tab. */
  isTabbed: boolean;
  /** Nothing has been typed or clicked since the clicker's last press. */
  isClicking: boolean;
}

function isEmptyPrompt(focused: Element, session: Session): boolean {
  if (focused.matches('[data-prompt] input')) return (focused as HTMLInputElement).value === '';
  const terminal = focused.closest('.xterm')?.closest<HTMLElement>('[data-session]')?.dataset['session'];
  return terminal !== undefined && terminalInputOf(session, terminal).state.line.text === '';
}

/** Whether a key is meant for what has the focus. A clicker's never is; Space and arrows are only for who came there by Tab. */
function isTaken({ key, target }: KeyboardEvent, { isTabbed, isClicking }: Habit, session: Session): boolean {
  const focused = (target as Node | null)?.ownerDocument?.activeElement;
  if (isClicker(key) || !focused) return false;
  // The prompt keeps the focus for the next command, while the clicker plays the last one.
  if (isClicking && isEmptyPrompt(focused, session)) return false;
  if (focused.closest(TYPED) !== null || focused.closest(OVER) !== null) return true;
  if (key.startsWith('Arrow') && focused.matches('main [role="slider"], [data-node]')) return true;
  return isTabbed && (key === ' ' || key.startsWith('Arrow')) && !focused.matches('body, #map');
}

function leaveButton({ target }: KeyboardEvent): void {
  const focused = (target as Node | null)?.ownerDocument?.activeElement;
  if (focused?.matches('button')) (focused as HTMLElement).blur();
}

const isLetter = ({ key }: KeyPress): boolean => key.length === 1 && key !== ' ';

interface Meaning {
  readonly name: TextCode;
  readonly run: () => void;
}

function meaningOf(press: KeyPress, controller: PresenterController): Meaning | null {
  const { ownKeys } = controller.session.state;
  const own = presenterCommandOf(press, ownKeys);
  if (own !== null) return { name: own.name, run: () => own.run(controller) };
  const kept = allowedPageCommands.get(commandOfKey(press, ownKeys) ?? '');
  return kept === undefined ? null : { name: kept.name, run: () => kept.run(controller.session) };
}

const isMapHidden = (overlay: SessionState['overlay'], key: string): boolean =>
  overlay === 'black' || (overlay === 'code' && isClicker(key));

function answer(event: KeyboardEvent, controller: PresenterController, habit: Habit): void {
  // An input method is composing: its keys are not for us.
  if (event.isComposing || event.key === 'Process') return;
  const { state } = controller.session;
  const press = keyPressOf(event);
  const isBlack = state.overlay === 'black';
  const meaning = meaningOf(press, controller);
  if (!isBlack && (meaning === null || isTaken(event, habit, controller.session))) return;
  if (isLetter(press) && !press.ctrlOrMeta && !state.shortcutsOn && !isBlack) return;
  event.preventDefault();
  event.stopPropagation();
  // A key that is held down is one press.
  if (event.repeat) return;
  // Behind a black screen or the QR code nothing goes on: the key only brings the map back.
  if (isMapHidden(state.overlay, event.key)) return controller.session.set({ overlay: null });
  if (meaning === null) return;
  // Else a button that was only clicked would now wear the ring of the keyboard.
  if (!habit.isTabbed) leaveButton(event);
  // A clicker's press is no key to learn, and its label would cover the picture at every step.
  if (!isClicker(event.key))
    showPressedKey(
      controller,
      presenterKeyLabel(press.ctrlOrMeta ? `Ctrl ${event.key.toUpperCase()}` : event.key),
      meaning.name,
    );
  meaning.run();
}

/** Listens to the keys of a window before anything in it does. Returns the way to stop. */
export function listenToPresenterKeys(target: Window, controller: PresenterController): () => void {
  const habit: Habit = { isTabbed: false, isClicking: false };
  const press = (event: KeyboardEvent): void => {
    // A clicker's start button sends F5, which would reload the page in front of the class.
    if (event.key === 'F5' && !event.ctrlKey) event.preventDefault();
    if (event.key === 'Tab') habit.isTabbed = true;
    habit.isClicking = isClicker(event.key) || (habit.isClicking && isBlackKey(event.key));
    // The playlist page covers the lecture, and may be stepping through it to make slides.
    if (controller.session.state.overlay !== 'playlists') answer(event, controller, habit);
  };
  const point = (): void => {
    habit.isTabbed = false;
    habit.isClicking = false;
  };
  target.addEventListener('keydown', press, true);
  target.addEventListener('pointerdown', point, true);
  return () => {
    target.removeEventListener('keydown', press, true);
    target.removeEventListener('pointerdown', point, true);
  };
}

export function usePresenterKeys(controller: PresenterController): void {
  useEffect(() => listenToPresenterKeys(window, controller), [controller]);
}
