import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { readingSeconds } from '../../../narration/story-step.ts';

/** So long a reader looks at the map before they answer, or do something. */
const THOUGHT_IN_SECONDS = 4;

/** Playing stands still where the reader is asked: what it takes to read the question and its answer, and to think. */
export function secondsAtQuestions({ steps, texts }: Lesson): number {
  const { said } = texts.en;
  const secondsFor = (id: string) => readingSeconds(`${said[id]?.what ?? ''} ${said[id]?.why ?? ''}`);
  return steps.reduce((sum, { ask, kind, text }) => {
    if (ask !== null) return sum + secondsFor(text) + secondsFor(`${text}.after`) + THOUGHT_IN_SECONDS;
    return kind === 'break' || kind === 'try' ? sum + secondsFor(text) + THOUGHT_IN_SECONDS : sum;
  }, 0);
}
