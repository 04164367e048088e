import type { CitedText } from '../../protocol/cited-text.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { LessonStep } from './lesson.ts';
import type { LessonVariables } from './pattern.ts';

/** The point in a run at which a lesson step was reached. */
export interface LessonMoment {
  readonly step: LessonStep;
  readonly atUs: number;
  /** Where the playhead stops when stepping: for a message, halfway along its path. */
  readonly standUs: number;
  readonly event: EventId;
  readonly lights: readonly string[];
  /** The variables bound so far. */
  readonly names: LessonVariables;
  /** What each of them was read from. A name that the lesson itself gives has none. */
  readonly sources: CitedText['sources'];
  /** How many mutating actions it took to get here. */
  readonly actsTaken: number;
  /** Set if the step is shown late because of a learner's command. Answers are measured at the original. */
  readonly postponedFrom?: LessonMoment;
}
