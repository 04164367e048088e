/** Counts the work of a container's shell, and stops a script that would exhaust the engine. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';

/** Ends the shell, as running out of memory does. */
export class ShellLimitError extends Error {}

/** The work since the shell last paused. Subshells add to it. */
export interface Work {
  steps: number;
}

const BYTES_PER_STEP = 64;

export function countSteps(work: Work, steps: number): void {
  work.steps += steps;
  if (work.steps > LIMITS.shellSteps)
    throw new ShellLimitError(`a command exceeds ${describeLimit(LIMITS.shellSteps, 'steps')}`);
}

export const countBytes = (work: Work, length: number): void =>
  countSteps(work, Math.floor(length / BYTES_PER_STEP));

/** Call this while a text grows, before it can become too long for JavaScript. */
export function checkLength(length: number): void {
  if (length > LIMITS.shellTextInBytes)
    throw new ShellLimitError(
      `out of memory: a text exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`,
    );
}

/** Returns a function that checks the total length of the texts that pass through it. */
export function lengthChecker(): (text: string) => string {
  let length = 0;
  return (text) => {
    checkLength((length += text.length));
    return text;
  };
}
