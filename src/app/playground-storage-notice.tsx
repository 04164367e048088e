import { useSession, useSessionState } from '../ui/session/hooks.ts';
import { isPlaceReady } from '../ui/session/place.ts';
import type { SessionState } from '../ui/session/state.ts';
import { PERSIST_FROM_ACTIONS } from '../ui/storage/persistent-storage.ts';
import { StorageNotice } from '../ui/widgets/storage-notice/storage-notice.tsx';

function hasWorkToLose(state: SessionState): boolean {
  const { place, presenting, banners, branches, branch } = state;
  if (place.kind !== 'playground' || !isPlaceReady(state) || presenting !== null) return false;
  // That banner says that nothing is saved at all.
  if (banners.some(({ id }) => id === 'storage')) return false;
  return (branches.find(({ id }) => id === branch)?.journal.length ?? 0) >= PERSIST_FROM_ACTIONS;
}

export function PlaygroundStorageNotice() {
  const session = useSession();
  const save = async () => {
    const { savePrivateCopy } = await import('./share/save-private-copy.ts');
    await savePrivateCopy(session);
  };
  return useSessionState(hasWorkToLose) && <StorageNotice work="playground" onSave={() => void save()} />;
}
