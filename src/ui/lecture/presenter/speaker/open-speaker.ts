import type { PresenterController } from '../presenter-controller.ts';

const NAME = 'kube-orrery-speaker';
const LOOK = 'popup,width=1280,height=760';
/** Set while the speaker has a window: a class's page that is opened again finds it. */
const KEPT = 'kube-orrery.speaker';

/** From now on the desk can open the speaker's window. After a reload the class's page takes up the one that stayed. */
export function enableSpeakerView(controller: PresenterController): void {
  controller.openSpeaker = () => openSpeaker(controller);
  if (!isKept() || controller.store.getState().speaker === 'open') return;
  const opened = window.open('', NAME, LOOK);
  if (opened !== null) fill(controller, opened);
}

/** A browser that blocks the window is told of beside the button. */
function openSpeaker(controller: PresenterController): void {
  const opened = window.open('', NAME, LOOK);
  if (opened === null) return controller.store.setState({ speaker: 'blocked', hasTools: true });
  opened.focus();
  fill(controller, opened);
}

function fill(controller: PresenterController, opened: Window): void {
  if (controller.store.getState().speaker === 'open') return;
  controller.store.setState({ speaker: 'open' });
  keep(true);
  void import('./speaker-window.tsx').then(({ renderSpeakerWindow }) => {
    const close = renderSpeakerWindow(opened, controller);
    const stop = controller.session.store.subscribe(
      ({ presenting }) => presenting === null && controller.closeSpeaker(),
    );
    controller.closeSpeaker = () => {
      stop();
      controller.closeSpeaker = () => undefined;
      controller.store.setState({ speaker: 'closed' });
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
