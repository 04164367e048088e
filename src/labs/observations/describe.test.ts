import { expect, test } from 'vitest';
import { loadLabSource } from '../catalog.ts';
import type { GradedCheck, LabSource } from '../format/lab.ts';
import { readLab } from '../format/read-lab.ts';
import { describeFailure } from './describe.ts';

const { lab } = readLab((await loadLabSource('task-namespace-policy')) as LabSource, 1);
const check = lab?.checks[0] as GradedCheck;
const observed = { code: 'output', params: { output: 'connected' } };
const result = { id: check.id, passed: false, observed };

test("the author's wording of the condition that failed replaces the grader's", () => {
  const failure = {
    condition: 2,
    tried: { code: 'command' },
    expected: { code: 'success' },
    actual: observed,
  };
  expect(describeFailure(check, { ...result, failure }, 'en')).toEqual({
    tried: 'Opened a connection from a new Pod in `jade` itself to port 80 of `web`',
    expected: 'The connection is blocked',
    actual: '`connected`',
  });
});

test('a grade that an earlier release saved keeps its observation', () => {
  expect(describeFailure(check, result, 'en').actual).toBe('`connected`');
});
