import { expect, test } from 'vitest';
import { type Permission, permits } from './permissions.ts';
import type { Place } from './place.ts';

const PLACES: Readonly<Record<string, Place>> = {
  lesson: { kind: 'lesson', id: 'first-pod', title: { en: '', 'zh-CN': '' }, step: 1 },
  playground: { kind: 'playground' },
  practice: { kind: 'lab', rules: { startUs: 60_000_000, isExam: false } },
  exam: { kind: 'lab', rules: { startUs: 60_000_000, isExam: true } },
  review: { kind: 'lab', rules: { startUs: 0, isExam: false } },
};

const modesWith = (permission: Permission): readonly string[] =>
  Object.entries(PLACES).flatMap(([name, place]) => (permits({ place }, permission) ? name : []));

test("a lab's rules do not restrict the page's own session", () => {
  expect(permits({ place: { kind: 'lab' } }, 'reset')).toBe(true);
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
  expect(modesWith(permission)).toEqual(['lesson', 'playground']);
});

test.each<Permission>(['map', 'rewind', 'diagnosis'])('only an exam forbids %s', (permission) => {
  expect(modesWith(permission)).toEqual(['lesson', 'playground', 'practice', 'review']);
});

test('a lab hides its solution until the task has ended', () => {
  expect(modesWith('solutions')).toEqual(['lesson', 'playground', 'review']);
});

test.each<[Permission, readonly string[]]>([
  ['story', ['lesson']],
  ['live', ['playground', 'practice', 'exam', 'review']],
  ['firstCommands', ['playground']],
  ['largeTerminal', ['practice', 'exam', 'review']],
  ['debrief', ['review']],
])('%s belongs to %j', (permission, modes) => {
  expect(modesWith(permission)).toEqual(modes);
});
