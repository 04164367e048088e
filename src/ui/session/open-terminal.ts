/** Opens a panel without leaving the current view. */
import { isOpenOnCanvas, openPartOf, viewOf } from './canvas.ts';
import { isPresentationLayout } from './presenting.ts';
import type { Session } from './session.ts';
import { type BottomTab, cardsClosed, type SessionState } from './state.ts';
import { permits } from './permissions.ts';

/** The inside of the user's controller is open. It is drawn to fit beside its code. */
export const showsOwnController = (state: SessionState): boolean =>
  /\/orrery-extensions\/.*\/controller$/.test(openPartOf(state) ?? '');

/** Whether the view needs the whole height, so that the panels are a drawer that starts closed. */
export const usesDrawer = (state: SessionState): boolean =>
  (isOpenOnCanvas(state, 'inside') && !(showsOwnController(state) && state.place.kind !== 'lesson')) ||
  viewOf(state) === 'architecture' ||
  state.canvas.kind === 'decision' ||
  state.compare !== null ||
  permits(state, 'story') ||
  isPresentationLayout(state);

const needsRoom = (state: SessionState): boolean =>
  (isOpenOnCanvas(state, 'composer') || isOpenOnCanvas(state, 'pending')) &&
  !isOpenOnCanvas(state, 'inside') &&
  state.compare === null;

/** Whether one line of the terminal takes the place of the panels. */
export const showsPrompt = (state: SessionState): boolean =>
  needsRoom(state) ||
  (isPresentationLayout(state)
    ? !state.drawerOpen && (viewOf(state) !== 'architecture' || state.place.kind === 'lesson')
    : state.isTerminalFolded && permits(state, 'gestures'));

export const arePanelsOpen = (state: SessionState): boolean =>
  !showsPrompt(state) &&
  (usesDrawer(state) ? state.drawerOpen : permits(state, 'gestures') || state.bottomOpen);

export const showsCode = (state: SessionState): boolean =>
  arePanelsOpen(state) && [state.bottomTab, state.splitTab].includes('code');

export function setPanelsOpen(session: Session, isOpen: boolean): void {
  const { state } = session;
  const folds = permits(state, 'gestures') && !isPresentationLayout(state);
  if (isOpen) session.set({ isTerminalAside: false });
  if (isOpen && needsRoom(state)) session.set(cardsClosed(state.canvas));
  if (usesDrawer(state))
    session.set({ drawerOpen: isOpen, ...(folds && isOpen && { isTerminalFolded: false }) });
  else session.set(folds ? { isTerminalFolded: !isOpen } : { bottomOpen: isOpen });
}

export function openPanel(session: Session, tab: BottomTab): void {
  if (tab !== session.state.splitTab) session.set({ bottomTab: tab });
  setPanelsOpen(session, true);
}

/** Here the Evidence panel hides the other panels, except in a lab: see shell.module.css. */
const PANELS_HIDDEN_QUERY = '(max-width: 899px)';

/** For a button in the Evidence panel whose result is in another panel. */
export function closeEvidenceIfCovering(session: Session): void {
  if (typeof matchMedia === 'undefined' || session.state.place.kind === 'lab') return;
  if (matchMedia(PANELS_HIDDEN_QUERY).matches) session.select(null);
}

/** Shows a tab in the second pane, so that the terminal stays. Where only one pane fits, it comes to the front. */
export function openSecondPane(session: Session, tab: BottomTab): void {
  if (tab !== session.state.bottomTab) session.set({ splitTab: tab });
  setPanelsOpen(session, true);
}

/** Shows the table of a resource, such as `deployments.apps`. */
export function openTable(session: Session, tableResource: string): void {
  session.set({ tableResource });
  openPanel(session, 'resources');
}

/** Shows the terminal and, unless `focus` is false, puts the cursor in it. */
export function openTerminal(session: Session, { focus = true } = {}): void {
  openPanel(session, 'terminal');
  if (focus) focusTerminal();
}

/** While presenting, a chapter hides the terminal, so this leaves the chapter first. */
export function unfoldTerminal(session: Session): void {
  if (session.state.replay !== null) session.player.leave();
  openTerminal(session);
}

/** vi and nano cover the terminal, and come before it in the document. */
export const focusTerminal = (): void =>
  focusWhenMounted('[data-session] .cm-content, [data-session] .xterm-helper-textarea');

const MOUNT_TIMEOUT_IN_MS = 10_000;
const INPUTS = ['pointerdown', 'keydown'] as const;

/** Panels load lazily, so this waits for the element. A click, Tab or an open dialog cancels it. */
export function focusWhenMounted(selector: string): void {
  // Sessions also run in Node, in tests.
  if (typeof document === 'undefined') return;
  let deadlineInMs = performance.now() + MOUNT_TIMEOUT_IN_MS;
  const cancel = (event: PointerEvent | KeyboardEvent) => {
    if (!('key' in event) || event.key === 'Tab') deadlineInMs = 0;
  };
  const poll = () => {
    const element = document.querySelector<HTMLElement>(selector);
    const isWanted = performance.now() < deadlineInMs;
    if (isWanted && element === null) return void requestAnimationFrame(poll);
    for (const type of INPUTS) window.removeEventListener(type, cancel, true);
    if (isWanted && !document.activeElement?.closest('[role="dialog"]')) element?.focus();
  };
  for (const type of INPUTS) window.addEventListener(type, cancel, true);
  // Wait a frame, or the letter of the shortcut would be typed into the element.
  requestAnimationFrame(poll);
}
