import { goTo } from '../ui/session/places/navigator.ts';
import type { Session } from '../ui/session/session.ts';
import { holdSnapshotText } from '../ui/session/snapshot-paste.ts';
import { answerSnapshotQuestion } from '../ui/session/snapshot-question.ts';
import { snapshotRequest } from '../ui/session/snapshot-request.ts';

/** Opens the place when it is asked for, and holds back a snapshot's text before the terminal or an editor can save it. */
export function listenForSnapshots(session: Session): void {
  window.addEventListener('paste', holdSnapshotText, { capture: true });
  window.addEventListener('drop', holdSnapshotText, { capture: true });
  snapshotRequest.subscribe(({ files }) => {
    if (files !== null && session.state.place.kind !== 'snapshot') void goTo(session, { kind: 'snapshot' });
  });
  session.store.subscribe(({ place }, before) => {
    if (place.kind === before.place.kind) return;
    // The text's destination is gone.
    answerSnapshotQuestion('cancel');
    if (before.place.kind === 'snapshot') snapshotRequest.setState({ files: null });
  });
}
