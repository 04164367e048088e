import { expect, test } from 'vitest';
import { joinRuns } from './late-run.ts';
import type { SavedWork } from './saved-runs.ts';

function runOf(lines: readonly string[], deadlineInMs: number, isSubmitted = false): SavedWork {
  const actions = lines.map((line, atUs) => ({
    atUs,
    action: { kind: 'kubectl', session: 't1', line } as const,
  }));
  const attempt = { id: 'lab', seed: 1, actions, endUs: 9, hints: 0, spentInSeconds: 0, isSubmitted };
  return {
    run: { title: '', mode: 'exam', limitInSeconds: 60, labs: [attempt] },
    tasks: [{ attempt, grade: null, passingSinceUs: {} }],
    current: 0,
    deadlineInMs,
  };
}

test('stalled storage gives neither a second attempt nor more time', () => {
  const [stored, recent] = [runOf(['a'], 100, true), runOf(['b', 'c'], 200)];
  expect(joinRuns(stored, recent)).toMatchObject({
    deadlineInMs: 100,
    tasks: [
      { attempt: stored.tasks[0]?.attempt, branches: [{}, { actions: recent.tasks[0]?.attempt.actions }] },
    ],
  });
});

test('work that continues the stored run adds no branch', () => {
  const recent = runOf(['a', 'b'], 100);
  expect(joinRuns(runOf(['a'], 100), recent)).toEqual(recent);
});
