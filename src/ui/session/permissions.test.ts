import { expect, test } from 'vitest';
import { type ActiveMode, activeModeOf, type Permission, permits } from './permissions.ts';
import { initialState, type SessionState } from './state.ts';

const playground: SessionState = { ...initialState, mode: 'playground' };

const STATES: Readonly<Record<ActiveMode, SessionState>> = {
  learn: initialState,
  playground,
  practice: { ...playground, lab: { startUs: 60_000_000, isExam: false } },
  exam: { ...playground, lab: { startUs: 60_000_000, isExam: true } },
  review: { ...playground, lab: { startUs: 0, isExam: false } },
};

const modesWith = (permission: Permission): readonly string[] =>
  Object.values(STATES)
    .filter((state) => permits(state, permission))
    .map(activeModeOf);

test.each(Object.entries(STATES))('recognizes %s', (mode, state) => {
  expect(activeModeOf(state)).toBe(mode);
});

test("the page's own session keeps its mode while Labs is shown", () => {
  const behindLabs: SessionState = { ...playground, isInLabs: true };
  expect(activeModeOf(behindLabs)).toBe('playground');
});

test.each<Permission>([
  'anyAction',
  'faults',
  'reset',
  'compare',
  'allViews',
  'allKeys',
  'lessons',
  'manifestEdit',
])('no lab permits %s, even after its task has ended', (permission) => {
  expect(modesWith(permission)).toEqual(['learn', 'playground']);
});

test.each<Permission>(['map', 'rewind', 'diagnosis'])('only an exam forbids %s', (permission) => {
  expect(modesWith(permission)).toEqual(['learn', 'playground', 'practice', 'review']);
});

test('a lab hides its solution until the task has ended', () => {
  expect(modesWith('solutions')).toEqual(['learn', 'playground', 'review']);
});

test.each<[Permission, readonly ActiveMode[]]>([
  ['story', ['learn']],
  ['live', ['playground', 'practice', 'exam', 'review']],
  ['firstCommands', ['playground']],
  ['largeTerminal', ['practice', 'exam', 'review']],
  ['debrief', ['review']],
])('%s belongs to %j', (permission, modes) => {
  expect(modesWith(permission)).toEqual(modes);
});
