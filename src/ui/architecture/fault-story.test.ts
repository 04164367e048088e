import { expect, test } from 'vitest';
import type { StoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { faultStepAt } from './fault-story.ts';

const SECOND_IN_US = 1_000_000;

test('after a burst of steps, the caption catches up with the map instead of telling each one late', () => {
  const trace = { faultHistory: [{ atUs: 0, faults: [{ id: 1 }] }], eventById: () => undefined };
  const steps = [0, 50, 50.1, 50.2, 51].map((seconds) => ({ atUs: seconds * SECOND_IN_US }) as StoryStep);
  const shownAt = (seconds: number) => {
    const step = faultStepAt(trace as unknown as TraceWindow, steps, seconds * SECOND_IN_US);
    return step && steps.indexOf(step);
  };
  expect([1, 20, 53, 54, 60, 64].map(shownAt)).toEqual([0, undefined, 1, 4, 4, undefined]);
});
