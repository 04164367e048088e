import { afterEach, expect, test, vi } from 'vitest';
import { orphanedPendingWrites, savePendingWrite } from './pending-writes.ts';
import { emptyLocalStorage } from './testing/local-storage.ts';

afterEach(() => vi.unstubAllGlobals());

test('a page takes over the pending writes of closed tabs only, oldest first', async () => {
  const held = [{ name: 'kube-orrery.session' }, { name: 'kube-orrery.visit.3-open' }];
  vi.stubGlobal('navigator', { locks: { query: () => Promise.resolve({ held }) } });
  vi.stubGlobal('localStorage', emptyLocalStorage());
  const place = { seed: 1, preset: 'standard', playheadUs: 0, playedTo: {}, bookmarks: [] };
  for (const visit of ['2-closed', '1-closed', '3-open', '4-own'])
    savePendingWrite(visit, { visit, behind: 0, steps: [], hasMet: true, place, aside: [], taken: [] });
  const orphans = await orphanedPendingWrites('4-own');
  expect(orphans.map(({ visit }) => visit)).toEqual(['1-closed', '2-closed']);
});
