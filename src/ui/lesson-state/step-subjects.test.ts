import { expect, test } from 'vitest';
import type { LessonMoment } from '../../lessons/format/lesson-moment.ts';
import type { LessonStep } from '../../lessons/format/lesson.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import { directionReader } from './step-subjects.ts';

test('a prediction hides its form’s conclusion, unless the step chooses for itself', () => {
  const flagsOf = (kind: LessonStep['kind'], ...options: string[]) => {
    const subjects = ['rollout:deployments.apps/default/shop', ...options];
    const step = {
      kind,
      subjects,
      xray: null,
      inside: '',
      view: 'cluster',
      ask: null,
    } as unknown as LessonStep;
    return directionReader()(new TraceWindow(), { step, names: {}, standUs: 0 } as LessonMoment).form?.flags;
  };
  expect([flagsOf('predict'), flagsOf('say'), flagsOf('predict', 'with:broken')]).toEqual([
    ['hide:limits'],
    [],
    ['with:broken'],
  ]);
});
