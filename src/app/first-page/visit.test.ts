import { expect, test } from 'vitest';
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { initialState, type SessionState } from '../../ui/session/state.ts';
import type { Visit } from './first-visit.ts';
import { beginsOnFirstPage, leavesFirstPage } from './visit.ts';

const FRESH: SessionState = { ...initialState, depth: 1, world: '' };
const PLAIN: Visit = { search: '', hash: '', hasLeft: false };

test.each<[Partial<Visit>, boolean]>([
  [{}, true],
  [{ search: '?utm_source=course' }, true],
  [{ search: '?mode=playground' }, false],
  [{ search: '?x=1&view=architecture' }, false],
  [{ search: '?lesson=my.lesson' }, false],
  [{ hash: '#first-pod@5' }, false],
  [{ hasLeft: true }, false],
])('a visit with %j begins on the first page: %s', (visit, expected) => {
  expect(beginsOnFirstPage(FRESH, { ...PLAIN, ...visit })).toBe(expected);
});

test('a user who has chosen a deeper view keeps it', () => {
  expect(beginsOnFirstPage({ ...FRESH, depth: 2 }, PLAIN)).toBe(false);
});

test.each<[Partial<SessionState>, boolean]>([
  [{ world: DEFAULT_WORLD.preset }, false],
  [{ theme: 'light', locale: 'zh-CN' }, false],
  [{ overlay: 'playlists' }, false],
  [{ hasActed: true }, true],
  [{ lesson: 'first-pod' }, true],
  [{ mode: 'playground' }, true],
  [{ drawerOpen: true }, true],
  [{ world: 'kubeadm' }, true],
  [{ overlay: 'lesson-maker' }, true],
])('the change %j leaves the first page: %s', (change, expected) => {
  expect(leavesFirstPage({ ...FRESH, ...change }, FRESH)).toBe(expected);
});
