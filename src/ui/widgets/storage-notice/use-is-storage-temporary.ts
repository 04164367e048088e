import { useEffect } from 'react';
import { useStore } from 'zustand';
import { checkPersistentStorage, persistence } from '../../storage/persistent-storage.ts';

/** Whether the browser may delete what the page has saved. */
export function useIsStorageTemporary(): boolean {
  useEffect(() => void checkPersistentStorage(), []);
  return useStore(persistence, ({ isGranted }) => !isGranted);
}
