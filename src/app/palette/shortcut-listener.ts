import { useEffect } from 'react';
import { useSession } from '../../ui/session/hooks.ts';
import { isClusterOnScreen } from '../../ui/session/place.ts';
import { ensureCluster } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import { permits } from '../../ui/session/permissions.ts';
import { needsCluster, pageCommands } from '../../ui/panels/commands/commands.ts';
import { commandOfKey, isClickerKey, isSingleKey, keyPressOf } from '../../ui/panels/commands/keys.ts';
import { isKeyAvailable } from './available-keys.ts';

const commandById = new Map(pageCommands.map((command) => [command.id, command]));

/** Where a key has a meaning of its own: text fields, menus, dialogs, sliders, tab rows. */
const TEXT = 'input, textarea, select, [contenteditable="true"], .xterm, .cm-editor, [role="textbox"]';
const OWN_ARROWS =
  '[role="menu"], [role="listbox"], [role="radiogroup"], [role="tablist"], [role="grid"], [role="tree"], [data-own-arrows]';

function isTaken(event: KeyboardEvent, command: string): boolean {
  // Where the focus is now: a clicked button has just lost it, and the event still names that button.
  const target = document.activeElement ?? event.target;
  if (!(target instanceof Element)) return false;
  if (command === 'palette') return false;
  if (target.closest(TEXT) !== null) return true;
  if (target.closest('[role="dialog"], [role="menu"]') !== null) return true;
  if (event.key.startsWith('Arrow') || event.key === 'Home' || event.key === 'End')
    return target.closest(OWN_ARROWS) !== null;
  return event.key === ' ' && target.closest('button, [role="button"], a, summary') !== null;
}

/** A button that was clicked keeps the focus, but nobody means to press it again by Space: Space plays. */
let clicked: EventTarget | null = null;

function noteClick(event: PointerEvent): void {
  clicked = event.target instanceof Element ? event.target.closest('button, [role="button"]') : null;
}

function leaveClicked(event: KeyboardEvent): void {
  if (event.key === 'Tab') clicked = null;
  const { activeElement } = document;
  if (event.key !== ' ' || activeElement === null || activeElement !== clicked) return;
  if (
    activeElement instanceof HTMLElement &&
    activeElement.closest('[role="dialog"], [role="menu"]') === null
  )
    activeElement.blur();
}

const PLAYBACK = /^(?:play|(?:step|hop)-(?:forward|back))$/;

/** Without a cluster on screen, the keys for time keep their usual meaning, such as scrolling. */
function applies(id: string, session: Session, shown: Session): boolean {
  const isAboutTime = commandById.get(id)?.group === 'time' || id === 'undo' || id === 'redo';
  return !isAboutTime || isClusterOnScreen((PLAYBACK.test(id) ? shown : session).state);
}

/** Playback keys go to `shown`, the session on screen, and all others to the page's. */
function run(id: string, session: Session, shown: Session): void {
  if (id === 'up' && shown !== session && session.state.overlay === null) {
    shown.select(null);
    shown.view('leave');
  }
  if (needsCluster(id) && !PLAYBACK.test(id)) ensureCluster(session);
  commandById.get(id)?.run(PLAYBACK.test(id) ? shown : session);
}

function handle(event: KeyboardEvent, session: Session, shown: Session): void {
  // An input method is composing (Chinese, Japanese): its keys are not for us.
  if (event.defaultPrevented || event.isComposing || event.key === 'Process') return;
  const press = keyPressOf(event);
  const id = commandOfKey(press, session.state.ownKeys);
  if (id === null || !isKeyAvailable(id, session.state) || !applies(id, session, shown) || isTaken(event, id))
    return;
  if (isSingleKey(press) && !session.state.shortcutsOn) return;
  event.preventDefault();
  // Some clickers send B for their black key: before a class it must not heal what was broken.
  const isBlackKey = id === 'heal' && press.key.toLowerCase() === 'b' && session.state.textSize === 'large';
  run(isBlackKey ? 'blackout' : id, session, shown);
}

/** Here Page Up and Page Down scroll. The terminal passes them on, because it has the focus after each command. */
const OWN_PAGE_KEYS = '[data-covers-scene], .cm-editor';

/** Before anything on the page hears of it: the terminal would keep the clicker's keys for itself. */
function handleFirst(event: KeyboardEvent, session: Session, shown: Session): void {
  leaveClicked(event);
  const press = keyPressOf(event);
  // Behind a black screen nothing goes on: the key only brings the page back.
  if (!isClickerKey(press) || event.isComposing || session.state.overlay === 'black') return;
  if (!isClusterOnScreen(shown.state) || document.activeElement?.closest(OWN_PAGE_KEYS)) return;
  // In a lab, Page Up and Page Down scroll, unless captions are shown.
  if (!permits(session.state, 'allKeys') && (session.state.isLive || !press.key.startsWith('Page'))) return;
  event.preventDefault();
  event.stopPropagation();
  run(commandOfKey(press) ?? '', session, shown);
}

/** Listens to the keys of the whole page, unless somebody else does (`isOn`). */
export function useShortcuts(isOn: boolean, other: Session | null = null): void {
  const session = useSession();
  const shown = other ?? session;
  useEffect(() => {
    if (!isOn) return undefined;
    const first = (event: KeyboardEvent) => handleFirst(event, session, shown);
    const listen = (event: KeyboardEvent) => handle(event, session, shown);
    window.addEventListener('pointerdown', noteClick, true);
    window.addEventListener('keydown', first, true);
    window.addEventListener('keydown', listen);
    return () => {
      window.removeEventListener('pointerdown', noteClick, true);
      window.removeEventListener('keydown', first, true);
      window.removeEventListener('keydown', listen);
    };
  }, [session, shown, isOn]);
}
