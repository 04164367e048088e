import type { PresenterController } from '../presenter-controller.ts';

const NAME = 'kube-orrery-speaker';
const LOOK = 'popup,width=1280,height=760';
/** Set while the speaker has a window: a class's page that is opened again finds it. */
const KEPT = 'kube-orrery.speaker';

/** From now on the desk can open the speaker's window. After a reload the class's page takes up the one that stayed. */
export function enableSpeakerView(desk: PresenterController): void {
  desk.openSpeaker = () => openSpeaker(desk);
  if (!isKept() || desk.store.getState().speaker === 'open') return;
  const opened = window.open('', NAME, LOOK);
  if (opened !== null) fill(desk, opened);
}

/** A browser that blocks the window is told of beside the button. */
function openSpeaker(desk: PresenterController): void {
  const opened = window.open('', NAME, LOOK);
  if (opened === null) return desk.store.setState({ speaker: 'blocked', hasTools: true });
  opened.focus();
  fill(desk, opened);
}

function fill(desk: PresenterController, opened: Window): void {
  if (desk.store.getState().speaker === 'open') return;
  desk.store.setState({ speaker: 'open' });
  keep(true);
  void import('./speaker-window.tsx').then(({ renderSpeakerWindow }) => {
    const close = renderSpeakerWindow(opened, desk);
    const stop = desk.session.store.subscribe(({ presenting }) => presenting === null && desk.closeSpeaker());
    desk.closeSpeaker = () => {
      stop();
      desk.closeSpeaker = () => undefined;
      desk.store.setState({ speaker: 'closed' });
      keep(false);
      close();
    };
  });
}

function isKept(): boolean {
  try {
    return sessionStorage.getItem(KEPT) !== null;
  } catch {
    return false;
  }
}

function keep(isOpen: boolean): void {
  try {
    if (isOpen) sessionStorage.setItem(KEPT, 'open');
    else sessionStorage.removeItem(KEPT);
  } catch {
    // Storage is blocked: after a reload the speaker opens the window again.
  }
}
