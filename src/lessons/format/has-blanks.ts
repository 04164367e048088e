import { blanksOf } from '../../protocol/step-manifest.ts';
import type { LessonStep } from './lesson.ts';

/** A task whose learner fills in blanks, instead of typing a command. */
export const hasBlanks = (step: LessonStep | undefined): boolean =>
  step?.kind === 'try' && step.manifest !== undefined && blanksOf(step.manifest).length > 0;
