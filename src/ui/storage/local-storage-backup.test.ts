import { afterEach, expect, test, vi } from 'vitest';
import { LocalStorageBackup } from './local-storage-backup.ts';
import { emptyLocalStorage } from './testing/local-storage.ts';

afterEach(() => vi.unstubAllGlobals());

test('restores what is missing, but neither overwrites a newer item nor brings back a pending write', () => {
  vi.stubGlobal('localStorage', emptyLocalStorage());
  for (const key of ['kube-orrery.playlists', 'kube-orrery.preferences', 'kube-orrery.note.1', 'other-site'])
    localStorage.setItem(key, 'old');
  const backup = new LocalStorageBackup();
  backup.update();

  vi.stubGlobal('localStorage', emptyLocalStorage());
  localStorage.setItem('kube-orrery.preferences', 'new');
  backup.restore();
  expect(Object.fromEntries(Object.entries(localStorage))).toEqual({
    'kube-orrery.playlists': 'old',
    'kube-orrery.preferences': 'new',
  });
});
