/** Opens the snapshot page. Its files stay out of every session's state, so nothing can save or share them. */
import { createStore } from 'zustand/vanilla';

/** Null while the page is closed. Without files, it asks for some. */
export const snapshotRequest = createStore<{ readonly files: readonly File[] | null }>(() => ({
  files: null,
}));

export const openSnapshot = (files: readonly File[] = []): void => snapshotRequest.setState({ files });

export const isSnapshotOpen = (): boolean => snapshotRequest.getState().files !== null;
