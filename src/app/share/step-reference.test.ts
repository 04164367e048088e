import { expect, test } from 'vitest';
import { readLesson } from '../../lessons/format/read-lesson.ts';
import { stepRangeOf } from '../../ui/lecture/playlist/references.ts';
import {
  lastStepNumber,
  parseStepReference,
  resolveStep,
  type StepReference,
  stepsUpTo,
} from './step-reference.ts';

const read = (replaces: string) =>
  readLesson({
    id: 'x',
    en: '# Title\n\nSubtitle',
    chinese: '# Title\n\nSubtitle',
    yaml: `minutes: 1
goal: [{ object: nodes/node-1 }]
steps:
  - question: intro
  - { say: inserted, numbered: no }
  - { say: merged, replaces: ${replaces} }
  - end: summary`,
  });

test('the numbers and IDs of merged steps lead to the step that replaces them', () => {
  const { lesson } = read('[old, { step: old-inserted, numbered: no }]');
  expect([0, 1, 2, 3, 4, 5].map((number) => stepsUpTo(lesson, number))).toEqual([0, 1, 3, 3, 4, 0]);
  expect(lastStepNumber(lesson.steps)).toBe(4);
  const item = { from: 'old', to: 'old-inserted' } as Parameters<typeof stepRangeOf>[0];
  expect(stepRangeOf(item, lesson)).toEqual([2, 2]);
});

test('with a colon, the number is the one on screen', () => {
  const { lesson } = read('[old, older, oldest]');
  const countOf = (text: string) => resolveStep(lesson, parseStepReference(text) as StepReference).count;
  expect(['x:0', 'x:2', 'x：4', 'x:5'].map(countOf)).toEqual([0, 2, 4, 0]);
  expect(['x@2', 'x@4', 'x@6'].map(countOf)).toEqual([3, 3, 4]);
});

test('a step cannot replace one that still exists', () => {
  expect(read('[intro]').problems.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('two steps are called "intro"'),
  );
});
