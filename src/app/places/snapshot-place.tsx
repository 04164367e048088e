import { useStore } from 'zustand';
import { snapshotRequest } from '../../ui/session/snapshot-request.ts';
import { SnapshotPage } from '../../ui/snapshot/snapshot-page.tsx';
import { ErrorBoundary } from '../error-boundary.tsx';

export function SnapshotView() {
  const { files } = useStore(snapshotRequest);
  return files && <SnapshotPage files={files} Boundary={ErrorBoundary} />;
}
