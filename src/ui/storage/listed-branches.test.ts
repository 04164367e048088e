import { expect, test } from 'vitest';
import type { SessionStep } from '../../protocol/action.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import type { SessionPosition } from './journal.ts';
import { listedBranchesOf } from './listed-branches.ts';

const act = (playedToUs: number, files: Record<string, string> = {}): SessionStep => ({
  kind: 'act',
  atUs: 20,
  playedToUs,
  action: { kind: 'kubectl', session: 't1', line: 'kubectl apply -f .', files },
});
const [WORK, IN_PAST, SAMPLE] = [act(20), act(30), act(20, { 'shop.yaml': '' })];
const LESSON: SessionStep = { kind: 'begin', atUs: 10, name: 'A lesson' };
const RESET: SessionStep = { kind: 'begin', atUs: 10 };
const FORK: SessionStep = { kind: 'fork', atUs: 30, name: 'Any name' };

function listed(steps: readonly SessionStep[], current: number, more: Partial<SessionPosition> = {}): string {
  const place = { seed: 1, preset: 'standard', playheadUs: 30, playedTo: {}, bookmarks: [], ...more };
  return listedBranchesOf({ steps, place }, current === 1 ? 'main' : `branch-${current}`).join(' ');
}

test('acting in the past, a fork, a reset and a hand-in are listed', () => {
  const handIn = [RESET, { kind: 'rename-branch', branch: 'branch-5', name: 'Ada', guest: 'a' }] as const;
  const steps = [IN_PAST, FORK, RESET, ...handIn];
  expect(listed(steps, 1, { usedAt: { 'branch-4': 1 } })).toBe('main branch-2 branch-3 branch-4 branch-5');
});

test('a lesson, its retry and its copy are not listed with each other or with the user’s work', () => {
  const steps = [WORK, LESSON, WORK, IN_PAST, FORK];
  expect([1, 2, 3, 4].map((current) => listed(steps, current))).toEqual([
    'main',
    'branch-2',
    'branch-3',
    'branch-4',
  ]);
});

test('a copy is listed with its own forks, and with the reset that left it', () => {
  const steps = [LESSON, WORK, FORK, IN_PAST];
  expect(listed(steps, 4)).toBe('branch-3 branch-4');
  expect(listed([...steps, RESET], 5, { usedAt: { 'branch-4': 1 } })).toBe('branch-3 branch-4 branch-5');
});

test('a reset in a lesson lists neither the lesson nor an unused first branch', () => {
  expect(listed([LESSON, WORK, RESET], 3)).toBe('branch-3');
});

test('the sample is listed with the user’s forks, but not with the copy of What if', () => {
  const preset = FULL_PRESET;
  expect(listed([SAMPLE, IN_PAST, FORK], 1, { preset })).toBe('main branch-2');
  expect(listed([SAMPLE, FORK], 1, { preset, usedAt: { main: 1 } })).toBe('main branch-2');
  expect(listed([SAMPLE, FORK], 1, { preset, usedAt: { main: 1, 'branch-2': 0 } })).toBe('main');
});
