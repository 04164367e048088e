import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { looksLikeSnapshot } from '../snapshot/detect.ts';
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
  const take = (event: Event, data: DataTransfer | null) => {
    const text = data?.getData('text/plain') ?? '';
    const isAskedFor = event.type === 'paste' && document.querySelector('[data-takes-snapshot]') !== null;
    if (text === '' || !(isAskedFor || looksLikeSnapshot(text))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    openSnapshot([new File([text], '')]);
  };
  const openFromUrl = () => {
    if (location.hash === '#snapshot' && !isSnapshotOpen()) openSnapshot();
  };
  window.addEventListener('paste', (event) => take(event, event.clipboardData), { capture: true });
  window.addEventListener('drop', (event) => take(event, event.dataTransfer), { capture: true });
  window.addEventListener('hashchange', openFromUrl);
  openFromUrl();
}
