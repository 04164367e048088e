import { expect, test } from 'vitest';
import type { Action } from '../protocol/action.ts';
import { GRADER_SESSION } from '../protocol/terminal.ts';
import { gradeOf, labAtRevision, pointsByCheck, recordOf } from './attempt.ts';
import { labOf } from './testing/lab-of.ts';

const lab = labOf(`
checks:
  small: { expect: &any { object: pods/a/b } }
  large: { weight: 3, expect: *any }
  free: { expect: *any }
  guard: { guard: true, expect: *any }
solutions: [ls]`);

function grade(passing: readonly string[], hints = 0) {
  const results = lab.checks.map(({ id }) => ({
    id,
    passed: passing.includes(id),
    passedAtStart: id === 'free' || id === 'guard',
    observed: { code: 'exists' },
  }));
  const { passed, score } = gradeOf(lab, results, hints);
  return [passed, score];
}

test('the score is the weighted share of what was not passing at the start, minus hints', () => {
  expect(grade(['free', 'guard'])).toEqual([false, 0]);
  expect(grade(['large', 'free', 'guard'])).toEqual([false, 75]);
  expect(grade(['small', 'large', 'guard'])).toEqual([false, 80]);
  expect(grade(['small', 'large', 'free', 'guard'], 2)).toEqual([true, 80]);
  expect(grade(['small', 'free', 'guard'], 3)).toEqual([false, 0]);
});

test('a check is worth its share, unless it is a guard or passed from the start', () => {
  const free = { id: 'free', passed: true, passedAtStart: true, observed: { code: 'exists' } };
  expect(Object.fromEntries(pointsByCheck(lab, [free]))).toEqual({ small: 25, large: 75 });
  const thirds = { ...lab, checks: lab.checks.map((check) => ({ ...check, weight: 1 })) };
  expect([...pointsByCheck(thirds, []).values()]).toEqual([33.3, 33.3, 33.3]);
});

test('a broken guard or a missing result does not pass', () => {
  expect(grade(['small', 'large', 'free'])).toEqual([false, 0]);
  expect(gradeOf(lab, [], 0)).toMatchObject({ passed: false, score: 0 });
});

test('a record leaves out what a student cannot do', () => {
  const typed: Action = { kind: 'kubectl', session: 't1', line: 'ls' };
  const actions = [typed, { ...typed, session: GRADER_SESSION }, { kind: 'heal-all' } as const];
  const entries = [{ atUs: 0, action: typed }, ...actions.map((action) => ({ atUs: lab.startUs, action }))];
  expect(recordOf(lab, entries)).toMatchObject({ journal: [{ atUs: lab.startUs, action: typed }] });
});

test('an attempt without a revision gets neither later checks nor the corrected cluster', () => {
  const changed = labOf(`
world: kubeadm-2+single-cp
checks:
  old: { expect: &any { object: pods/a/b } }
  new: { since: 2, expect: *any }
solutions: [ls]`);
  expect(labAtRevision(changed, {})).toMatchObject({
    world: { preset: 'kubeadm-2+single-cp+legacy' },
    checks: [{ id: 'old' }],
  });
  expect(labAtRevision(changed, { revision: 2 })).toEqual(changed);
});
