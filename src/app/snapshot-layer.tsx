import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { holdSnapshotText } from '../ui/session/snapshot-paste.ts';
import { answerSnapshotQuestion } from '../ui/session/snapshot-question.ts';
import { isSnapshotOpen, openSnapshot, snapshotRequest } from '../ui/session/snapshot-request.ts';
import { ErrorBoundary } from './error-boundary.tsx';

const SnapshotPage = lazy(async () => ({
  default: (await import('../ui/snapshot/snapshot-page.tsx')).SnapshotPage,
}));

/** Covers the page in every mode, and leaves it as it is. */
export function SnapshotLayer() {
  const { files } = useStore(snapshotRequest);
  return (
    files && (
      <ErrorBoundary>
        <Suspense fallback={null}>
          <SnapshotPage files={files} Boundary={ErrorBoundary} />
        </Suspense>
      </ErrorBoundary>
    )
  );
}

/** Opens `#snapshot`, and takes a pasted or dragged snapshot before the terminal or an editor can save it. */
export function listenForSnapshots(): void {
  const openFromUrl = () => {
    if (location.hash === '#snapshot' && !isSnapshotOpen()) openSnapshot();
  };
  window.addEventListener('paste', holdSnapshotText, { capture: true });
  window.addEventListener('drop', holdSnapshotText, { capture: true });
  // After Back or Forward, the text's destination is gone.
  window.addEventListener('popstate', () => answerSnapshotQuestion('cancel'));
  window.addEventListener('hashchange', openFromUrl);
  openFromUrl();
}
